//go:build !race

package snapshot

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/cutover"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

var undoCommand = regexp.MustCompile(`nacos-tck snapshot restore '?(.*\.yaml)'? --apply`)

// backupIn returns the file of the last printed command, "" for none.
func backupIn(output string) (file string) {
	for _, match := range undoCommand.FindAllStringSubmatch(output, -1) {
		file = match[1]
	}

	return file
}

// undo runs the printed command, and returns its exit code.
func (s *site) undo(file string) int {
	plain := Command{Options: s.command.Options, Out: &s.out, WithTarget: s.command.WithTarget, Connect: s.command.Connect}
	err := plain.Restore(s.t.Context(), file, "new", true)
	fmt.Fprintln(&s.out, err)

	return exit.Code(err)
}

// values returns the durable items of the new server, without the results of health checks.
func (s *site) values() map[snapshot.Key]string {
	time.Sleep(time.Second) // virtual time, until the push

	all := map[snapshot.Key]string{}
	for key, it := range s.itemsOf(s.nodes["new"]) {
		if key.Kind != snapshot.Service {
			all[key] = fmt.Sprint(it.Attributes)
		}
	}

	return all
}

// settings returns the keys of the settings in anyState that have a value on the new server, which may be the default.
func (s *site) settings() []snapshot.Key {
	keys := []snapshot.Key{{Kind: snapshot.Switch, Name: "pushCacheMillis"}}
	for key := range s.itemsOf(s.nodes["new"]) {
		switch key.Kind {
		case snapshot.Service:
			key.Kind = snapshot.Settings
			keys = append(keys, key)
		case snapshot.Instance:
			_, cluster, _ := strings.Cut(strings.TrimSuffix(key.Member, ")"), "(")
			key.Kind = snapshot.Cluster
			key.Member = cmp.Or(cluster, api.DefaultCluster)
			keys = append(keys, key)
		}
	}

	return keys
}

// anyState has alternatives between < and >. The innermost alternatives are chosen first.
const anyState = `
namespaces: [<|{id: prod, name: <one|two><|, description: live>}>]
services: [
  <|{name: db, <|protectThreshold: 0.<3|5>,> <|metadata: {k: <a|b>},>
    clusters: [{name: DEFAULT, checker: {type: NONE}<|, metadata: {zone: <a|b>}>}],
    instances: [{ip: 127.9.0.1, port: 9<|, weight: 2><|, healthy: false>}<|, {ip: 127.9.0.2, port: 9<|, metadata: {<k|j>: v}>}>]},>
  {name: web, namespace: prod, <|protectThreshold: 0.4,> <|clusters: [{name: east, checker: {type: HTTP, path: /<a|b>}}],>
    instances: [<|{ip: 127.9.0.3, port: 9, cluster: east<|, enabled: false>},> {ip: 127.9.0.<4|5>, port: 9<|, weight: <0.5|3>>}]}]
configs: [
  <|{dataId: a, content: <x|y>}, <|{dataId: a, beta: 127.9.9.<8|9>, content: <next|later>},>>
  <|{dataId: b, namespace: prod, content: <x|"名: 1\r\n "><|, type: yaml><|, desc: d><|, tags: [<t|u>]><|, appName: web>},>
  {dataId: <c|d>, content: <x|y|z>}]
switches: [<|{entry: pushCacheMillis, value: "<2|3>0000"}>]
<|users: [{name: bob, passwordHash: ` + hash + `}]
<|roles: [{role: dev, user: bob}]
permissions: [<|{role: dev, resource: "<prod|>:*:*", action: <r|w>}>]>>`

var alternatives = regexp.MustCompile(`<[^<>]*>`)

// randomState prefers an alternative that is not empty.
func randomState(random *rand.Rand) string {
	state := anyState
	for alternatives.MatchString(state) {
		state = alternatives.ReplaceAllStringFunc(state, func(group string) string {
			all := strings.Split(strings.Trim(group, "<>"), "|")
			return cmp.Or(all[random.IntN(len(all))], all[random.IntN(len(all))])
		})
	}

	return state
}

// killer lets some writes and then some more requests reach a server. At the last of them, it calls kill.
type killer struct {
	mu               sync.Mutex
	writes, requests int
	kill             func()
}

func (k *killer) arm(writes, requests int, kill func()) {
	k.mu.Lock()
	defer k.mu.Unlock()

	k.writes = writes
	k.requests = requests
	k.kill = kill
}

func (k *killer) filter(r refserver.IncomingRequest) *refserver.Failure {
	k.mu.Lock()
	defer k.mu.Unlock()

	if !strings.HasPrefix(r.Operation, "GET ") {
		k.writes--
	}
	if k.kill == nil || k.writes > 0 {
		return nil
	}

	k.requests--
	if k.requests < -1 {
		return &refserver.Failure{Status: http.StatusServiceUnavailable}
	}
	if k.requests == -1 {
		k.kill()
	}

	return nil
}

// catchUpUntilKilled returns a file with the backup that was printed and on disk when the catch-up ended, or "".
func (s *site) catchUpUntilKilled(k *killer, random *rand.Rand, state string) (backup string) {
	dir := s.t.TempDir()
	s.Expect(os.WriteFile(filepath.Join(dir, "source.yaml"), []byte(state), 0o600)).To(Succeed())

	ctx, cancel := context.WithCancel(s.t.Context())
	defer cancel()
	end := sync.OnceFunc(func() {
		if text, err := os.ReadFile(backupIn(s.out.String())); err == nil {
			backup = filepath.Join(dir, "backup.yaml")
			os.WriteFile(backup, text, 0o600)
		}
		cancel()
	})

	s.out.Reset()
	k.arm(random.IntN(16), random.IntN(4), end)
	s.t.Log("the catch-up has the exit code", exit.Code(s.command.Restore(ctx, filepath.Join(dir, "source.yaml"), "new", true)))
	end()
	k.arm(0, 0, nil)

	return backup
}

// editAtRandom changes or creates a few items of the new server, with values that no other step uses.
func (s *site) editAtRandom(server *refserver.Server, random *rand.Rand, value int) {
	for _, edit := range []string{
		`configs: [{dataId: a, content: own%d}]`,
		`configs: [{dataId: c, content: x, desc: own%d}]`,
		`namespaces: [{id: prod, name: own%d}]`,
		`switches: [{entry: pushCacheMillis, value: "%d0000"}]`,
		`services: [{name: web, namespace: prod, instances: [{ip: 127.9.0.4, port: 9, weight: %d}]}]`,
	} {
		if random.IntN(6) == 0 {
			s.Expect(server.Apply(s.parse(fmt.Sprintf(edit, value)))).To(Succeed())
		}
	}
}

func (s *site) deleteConfig(id api.Config) {
	for _, v := range []*api.Version{api.V1, api.V3} {
		members.Ask(s.t.Context(), s.nodes["new"].HTTPOptions(), v.DeleteConfig(id))
	}
}

// NACOS_TCK_STATES sets the number of seeds.
func TestThePrintedCommandPutsBackWhatAnyCatchUpHasReplaced(t *testing.T) {
	count, err := strconv.Atoi(cmp.Or(os.Getenv("NACOS_TCK_STATES"), "60"))
	NewWithT(t).Expect(err).To(Succeed())

	var seeds []uint64
	for n := range uint64(count) {
		seeds = append(seeds, n)
	}

	for _, n := range testenv.Some(t, seeds, 6) {
		line := []behaviour.Line{"1.4", "2.0", "2.5", "3.2"}[n%4]
		t.Run(fmt.Sprint("seed ", n, " on ", line), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { checkUndo(newSite(t), line, rand.New(rand.NewPCG(n, 0))) })
		})
	}
}

func checkUndo(s *site, line behaviour.Line, random *rand.Rand) {
	var k killer
	var open refserver.Authentication
	open.CheapHashes = true
	server := s.start("new", line, "{}", refserver.WithRequestFilter(k.filter), refserver.WithAuthentication(open))
	s.command.IsSameSource = true
	s.command.HealthyInstances = restore.Delete
	s.Expect(s.restore(randomState(random))).To(BeZero(), s.out.String)

	s.editAtRandom(server, random, 7)
	if random.IntN(4) == 0 {
		s.deleteConfig(api.Config{DataID: "d"})
	}
	before := s.values()
	settings := s.settings()

	backup := s.catchUpUntilKilled(&k, random, randomState(random))
	time.Sleep(time.Duration(random.IntN(2)) * 3 * time.Minute) // virtual time, in which the server removes empty services
	caughtUp := s.values()

	s.editAtRandom(server, random, 8)
	edited := s.values()

	code := 0
	if backup != "" {
		s.out.Reset()
		code = s.undo(backup)
	}

	for _, key := range settings {
		if before[key] == "" && edited[key] != "" {
			before[key] = "" // the default must come back too
		}
	}

	expected := maps.Clone(edited)
	for key, was := range before {
		if edited[key] == caughtUp[key] {
			expected[key] = was
		} else if was != caughtUp[key] {
			s.Expect(s.out.String()).To(ContainSubstring("conflict   " + key.String()))
			s.Expect(code).To(Equal(reports.ExitFailed))
		}
	}

	after := s.values()
	for _, items := range []map[snapshot.Key]string{expected, after} {
		for key := range items {
			s.Expect(after[key]).To(Equal(expected[key]), "%s\n%s", key, &s.out)
		}
	}
	if maps.Equal(edited, caughtUp) {
		s.Expect(code).To(BeZero(), s.out.String)
	}
}

func TestABackupIsPrivateAndStaysAsItIs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSite(t)
		s.start("new", "2.5", "{}")
		s.Expect(s.restore(configs("abcd"))).To(BeZero())
		s.Expect(backupIn(s.out.String())).To(BeEmpty())

		s.Expect(s.restore(configs("abc"))).To(BeZero())
		first := backupIn(s.out.String())
		s.Expect(s.restore(configs("ab"))).To(BeZero())
		if runtime.GOOS != "windows" {
			s.Expect(os.Stat(first)).To(HaveField("Mode()", os.FileMode(0o600)))
		}

		s.Expect(s.command.Restore(t.Context(), first, "new", true)).To(MatchError(restore.ErrPartialSource))
		s.Expect(s.undo(first)).To(BeZero(), s.out.String)
		s.Expect(s.undo(first)).To(BeZero(), s.out.String)
		s.Expect(s.restore(configs("ab"))).To(BeZero())
		s.Expect(s.values()).To(And(HaveKey(configKey("a")), HaveKey(configKey("d")), Not(HaveKey(configKey("c")))))
	})
}

func TestNothingIsWrittenWithoutABackup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSite(t)
		s.start("new", "2.5", "{}")
		s.Expect(s.restore(configs("abcd"))).To(BeZero())
		dir, _ := restore.BackupsDir()
		s.Expect(os.WriteFile(dir, nil, 0o600)).To(Succeed())

		s.Expect(s.restore(configs("abc"))).To(BeZero())
		beside := filepath.Dir(backupIn(s.out.String()))
		source := filepath.Join(beside, "seed.yaml")
		s.Expect(source).To(BeARegularFile())

		before := s.values()
		s.Expect(os.WriteFile(source, []byte(configs("abe")), 0o600)).To(Succeed())
		s.command.Connect = func(name string, use func(*fixtures.Target) error) error {
			s.Expect(os.RemoveAll(beside)).To(Succeed())
			s.Expect(os.WriteFile(beside, nil, 0o600)).To(Succeed())
			return use(s.nodes[name])
		}

		s.Expect(s.command.Restore(t.Context(), source, "new", true)).To(MatchError(restore.ErrNoBackup))
		s.Expect(s.values()).To(Equal(before))
	})
}

func TestAnUndoKeepsALaterDeletionAndAnotherUserOfTheSameName(t *testing.T) {
	const first = `{configs: [{dataId: a, content: w}], users: [{name: bob, passwordHash: ` + hash + `}], roles: [{role: dev, user: bob}]}`

	synctest.Test(t, func(t *testing.T) {
		s := newSite(t)
		server := s.start("new", "2.5", first)
		s.command.IsSameSource = true
		s.Expect(s.restore(first)).To(BeZero())
		s.Expect(s.restore(configs("a"))).To(BeZero())
		s.Expect(s.out.String()).To(ContainSubstring("no undo    user bob: it would come back with a random password"))

		s.deleteConfig(api.Config{DataID: "a"})
		s.Expect(server.Apply(s.parse(`users: [{name: bob, passwordHash: ` + strings.ReplaceAll(hash, ".", "a") + `}]`))).To(Succeed())
		before := s.values()

		s.Expect(s.undo(backupIn(s.out.String()))).To(Equal(reports.ExitFailed))
		s.Expect(s.values()).To(Equal(before), s.out.String)
	})
}

const provider = `
services: [{name: db, protectThreshold: 0.3, clusters: [{name: DEFAULT, checker: {type: NONE}}], instances: [{ip: 127.9.0.1, port: 9}]}]`

var providerKey = snapshot.InstanceKey(seed.Service{Name: "db"}, seed.Instance{IP: "127.9.0.1", Port: 9})

func TestAnUndoPutsBackAHealthThatACheckHasOverwritten(t *testing.T) {
	for _, line := range []behaviour.Line{"1.4", "2.5", "3.2"} {
		synctest.Test(t, func(t *testing.T) {
			s := newSite(t)
			s.start("new", line, provider)
			s.Expect(s.restore(provider)).To(BeZero())
			before := s.values()

			s.Expect(s.restore(strings.Replace(provider, "NONE", "TCP", 1))).To(BeZero(), s.out.String)
			s.Eventually(func() bool { return s.itemsOf(s.nodes["new"])[providerKey].IsUnhealthy }, "5m", "20s").Should(BeTrue())

			s.Expect(s.undo(backupIn(s.out.String()))).To(BeZero(), s.out.String)
			s.Expect(s.values()).To(Equal(before), s.out.String)
		})
	}
}

func TestAHealthyInstanceStaysUntilTheUserChooses(t *testing.T) {
	for _, choice := range []restore.Choice{restore.Keep, restore.Delete} {
		synctest.Test(t, func(t *testing.T) {
			s := newSite(t)
			s.start("old", "2.5", configs("abc")+provider)
			s.start("new", "2.5", "{}")
			s.Expect(s.copyAll()).To(BeZero())
			instance := api.Instance{Service: api.Service{Name: "db"}, IP: "127.9.0.1", Port: 9}.With("ephemeral", "false")
			members.Ask(t.Context(), s.nodes["old"].HTTPOptions(), api.V1.Deregister(instance))
			time.Sleep(3 * time.Minute) // virtual time, in which the old server removes the service

			s.command.IsSameSource = true
			s.Expect(s.copyAll()).To(Equal(reports.ExitFailed))
			s.Expect(s.out.String()).To(ContainSubstring("it is healthy on the server"))
			s.Expect(s.cutover().Answer).To(Equal(cutover.No))

			s.command.IsSameSource = choice == restore.Delete
			s.command.HealthyInstances = choice
			s.Expect(s.copyAll()).To(BeZero(), s.out.String)

			s.command.HealthyInstances = restore.Delete // a kept instance is no longer a copy
			s.Expect(s.copyAll()).To(BeZero(), s.out.String)
			s.Expect(s.values()[providerKey] != "").To(Equal(choice == restore.Keep))
			s.Expect(s.cutover().Answer).To(Equal(cutover.Yes), s.out.String)
		})
	}
}

func TestEachStoreNeedsMostOfItsCopiedItems(t *testing.T) {
	for _, c := range [][2]string{{configs("abcdef") + provider, configs("abcdef")}, {configs("a") + provider, provider}} {
		synctest.Test(t, func(t *testing.T) {
			s := newSite(t)
			s.start("new", "2.5", "{}")
			s.command.HealthyInstances = restore.Delete
			s.Expect(s.restore(c[0])).To(BeZero())
			before := s.values()

			s.Expect(s.restore(c[1])).To(Equal(reports.ExitFailed))
			s.Expect(s.values()).To(Equal(before))
		})
	}
}

func TestCutoverRefusesTwoNamesOfOneServerAndOnlyReads(t *testing.T) {
	for _, lines := range moves {
		synctest.Test(t, func(t *testing.T) {
			s := newSite(t)
			s.start("old", lines[0], configs("a"), refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
				s.Expect(r.Operation).To(HavePrefix("GET "))
				return nil
			}))
			tunnel := func(ctx context.Context, _ string) (net.Conn, error) { return s.network.Dial(ctx, s.nodes["old"].HTTP) }
			s.nodes["new"] = &fixtures.Target{HTTP: "127.0.0.2:80", ContextPath: "/nacos", Dial: tunnel}

			err := s.command.Cutover(t.Context(), "old", "new", false)

			s.Expect(err).To(MatchError(ContainSubstring("both lead to the server")))
			s.Expect(exit.Code(err)).To(Equal(reports.ExitUsage))
		})
	}
}

func TestAnUndoPutsBackDefaults(t *testing.T) {
	const switches = "\nswitches: [{entry: pushEnabled, value: 'false'}, {entry: pushVersion, value: 'go:1.2.3'}]"

	for i, line := range []behaviour.Line{"1.4", "2.0", "2.5", "3.2"} {
		synctest.Test(t, func(t *testing.T) {
			s := newSite(t)
			s.start("new", line, "services: [{name: db, instances: [{ip: 127.9.0.1, port: 9}]}]")
			s.command.CatchUp = i%2 == 0
			before := s.values()

			s.Expect(s.restore(strings.Replace(provider, "NONE", "HTTP, path: /a", 1)+switches)).To(BeZero(), s.out.String)
			restored := s.values()
			s.Expect(restored).To(HaveLen(len(before) + 4))

			// The second run takes the backup of the first run.
			for _, expected := range []map[snapshot.Key]string{before, restored} {
				s.Expect(s.undo(backupIn(s.out.String()))).To(BeZero(), s.out.String)
				s.Expect(s.values()).To(Equal(expected), s.out.String)
			}

			s.restore(provider + "\nswitches: [{entry: masters, value: a}]")
			s.Expect(s.out.String()).To(ContainSubstring("no undo    switch masters"))
		})
	}
}

func TestTheLastProviderOfAClusterCanMove(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSite(t)
		s.start("old", "2.5", configs("abc")+`
services: [{name: db, clusters: [{name: DEFAULT, checker: {type: NONE}}], instances: [{ip: 127.9.0.1, port: 9}, {ip: 127.9.0.2, port: 9, cluster: b}]}]`)
		s.start("new", "2.5", "{}")
		s.Expect(s.copyAll()).To(BeZero())

		instance := api.Instance{Service: api.Service{Name: "db"}, IP: "127.9.0.1", Port: 9}.With("ephemeral", "false")
		members.Ask(t.Context(), s.nodes["old"].HTTPOptions(), api.V1.Deregister(instance))
		s.Eventually(func() snapshot.Items { return s.itemsOf(s.nodes["old"]) }, "1m", "1s").ShouldNot(HaveKey(providerKey))
		before := s.values()

		s.command.HealthyInstances = restore.Keep
		s.Expect(s.copyAll()).To(BeZero(), s.out.String)
		s.Expect(s.values()).To(Equal(before))
		s.Expect(s.cutover().Answer).To(Equal(cutover.Yes), s.out.String)
	})
}
