//go:build !race

package snapshot

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/internal/test/failing"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/cutover"
	"github.com/nacos-tck/nacos-tck/upgrade/prepare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// withoutSecondCount matches the lists that Nacos counts nowhere else.
var withoutSecondCount = regexp.MustCompile(`/auth/|1\.4 .*/subscribers`)

// likeNull matches the omissions that look like a value that is null, because Nacos leaves such a value out,
// or because the answer has no other null.
var likeNull = regexp.MustCompile(`healthChecker/(path|headers|expectedResponseCode|user|pwd|cmd)$|selector/expression$|namespaceDesc$`)

func onEachFailure(t *testing.T, sampleSize int, run func(*testing.T, *failing.Proxy)) {
	failing.OnEach(t, sampleSize, func(t *testing.T, p *failing.Proxy) {
		looksEmpty := p.Failure.How == failing.EmptyList && withoutSecondCount.MatchString(p.Failure.Request)
		if !looksEmpty && !likeNull.MatchString(p.Failure.How) {
			run(t, p)
		}
	})
}

// unlisted has the names of the data that no API lists.
var unlisted = []string{"tag variants", "tag variants and gray releases by rule", "betas without a released configuration", snapshot.AIRegistry}

const (
	hash = `"$2a$04$....................................................."`
	// allKinds has items of each kind, also in namespaces that were never created.
	allKinds = `
namespaces: [{id: prod, name: prod, description: live}]
services:
  - name: db
    protectThreshold: 0.3
    clusters: [{name: DEFAULT, checker: {type: NONE}}]
    instances: [{ip: 127.9.0.1, port: 9}, {ip: 127.9.0.2, port: 9}]
  - {name: stray, namespace: unlisted, clusters: [{name: DEFAULT, checker: {type: NONE}}], instances: [{ip: 127.9.0.3, port: 9}]}
configs:
  - {dataId: a, content: x}
  - {dataId: a, beta: 127.9.9.9, content: next}
  - {dataId: b, namespace: nowhere, content: x}
  - {dataId: c, content: x}
users: [{name: alice, passwordHash: ` + hash + `}]
roles: [{role: dev, user: alice}]
permissions: [{role: dev, resource: "prod:*:*", action: r}]
switches: [{entry: pushCacheMillis, value: "20000"}]`
)

// moves has each version of the API as the old and as the new side.
var moves = [][2]behaviour.Line{{"1.4", "2.5"}, {"2.5", "3.2"}, {"3.2", "2.0"}}

// site runs the commands on servers in memory, which it knows by their names.
type site struct {
	*WithT
	t       *testing.T
	command Command
	out     strings.Builder
	network memnet.Network
	nodes   map[string]*fixtures.Target
}

func newSite(t *testing.T) *site {
	cache := t.TempDir()
	for _, name := range []string{"XDG_CACHE_HOME", "HOME", "LocalAppData"} {
		t.Setenv(name, cache)
	}

	s := &site{WithT: NewWithT(t), t: t, nodes: map[string]*fixtures.Target{}}
	s.command = Command{
		Options: capture.Options{Contents: true, Progress: func(string) {}}, CatchUp: true, Out: &s.out, AcceptedLosses: unlisted,
		WithTarget: func(words ...string) string { return strings.Join(words, " ") },
		Connect:    func(name string, use func(*fixtures.Target) error) error { return use(s.nodes[name]) },
	}

	return s
}

func (s *site) parse(data string) seed.Seed {
	parsed, err := seed.Parse("data.yaml", []byte(data), nil)
	s.Expect(err).To(Succeed())

	return parsed
}

func (s *site) start(name string, line behaviour.Line, data string, options ...refserver.Option) *refserver.Server {
	defaults := []refserver.Option{
		refserver.WithLine(line), refserver.WithMemoryNetwork(&s.network), refserver.WithSeed(s.parse(data)), refserver.WithPort(8848 + 10*len(s.nodes)),
	}
	server := refserver.RunT(s.t, append(defaults, options...)...)
	s.nodes[name] = &fixtures.Target{HTTP: server.Addr(), GRPC: server.GRPCAddr(), ContextPath: "/nacos", Dial: s.network.Dial}
	time.Sleep(time.Second) // virtual time, until the first push

	return server
}

func (s *site) putBehind(p *failing.Proxy, lines [2]behaviour.Line) {
	for i, name := range []string{"old", "new"} {
		s.nodes[name] = p.Before(s.t, fmt.Sprint(name, " ", lines[i]), s.nodes[name])
	}
}

// copyAll returns the exit code of the restore.
func (s *site) copyAll() int {
	file := filepath.Join(s.t.TempDir(), "copy.yaml")
	s.Expect(exit.Code(s.command.Save(s.t.Context(), "old", file))).To(BeElementOf(0, 2))

	return exit.Code(s.command.Restore(s.t.Context(), file, "new", true))
}

func (s *site) restore(data string) int { return exit.Code(s.restoreError(data)) }

func (s *site) restoreError(data string) error {
	file := filepath.Join(s.t.TempDir(), "seed.yaml")
	s.Expect(os.WriteFile(file, []byte(data), 0o600)).To(Succeed())

	return s.command.Restore(s.t.Context(), file, "new", true)
}

func (s *site) itemsOf(node *fixtures.Target) snapshot.Items {
	taken, err := capture.Take(s.t.Context(), []*fixtures.Target{node}, capture.Options{})
	s.Expect(err).To(Succeed())

	return taken.Items()
}

func (s *site) cutover() (r cutover.Result) {
	s.out.Reset()
	err := s.command.Cutover(s.t.Context(), "old", "new", true)
	s.Expect(json.Unmarshal([]byte(s.out.String()), &r)).To(Succeed())
	s.Expect(err == nil).To(Equal(r.Answer == cutover.Yes))

	return r
}

// repeat sends a request to the old server until the test ends, as a client does.
func (s *site) repeat(r api.Request) {
	node := s.nodes["old"].HTTPOptions()
	go poll.Until(s.t.Context(), 24*time.Hour, 4*time.Second, func() bool {
		node.Send(s.t.Context(), r.HTTPRequest, 24*time.Hour)
		return false
	})
	synctest.Wait()
}

func (s *site) addListener() {
	listen := api.LongPoll(time.Hour, api.KnownConfig{Config: api.Config{DataID: "c"}, MD5: api.MD5("x")})
	listen.Header["X-Forwarded-For"] = "127.0.0.12"
	s.repeat(listen)
}

func configKey(dataID string) snapshot.Key { return snapshot.KeyOf(seed.Config{DataID: dataID}) }

func TestNoFailureMakesACatchUpLoseAnItem(t *testing.T) {
	for _, lines := range moves {
		var before snapshot.Items
		onEachFailure(t, 3, func(t *testing.T, p *failing.Proxy) {
			s := newSite(t)
			old := s.start("old", lines[0], allKinds)
			s.start("new", lines[1], allKinds)
			unobserved := maps.Clone(s.nodes)
			s.Expect(s.copyAll()).To(BeZero(), s.out.String)
			if p.IsHealthy() {
				before = s.itemsOf(unobserved["new"])
			}

			s.Expect(old.Apply(s.parse("configs: [{dataId: a, content: changed}]"))).To(Succeed())
			for _, v := range []*api.Version{api.V1, api.V3} {
				members.Ask(t.Context(), s.nodes["old"].HTTPOptions(), v.DeleteConfig(api.Config{DataID: "c"}))
			}
			s.putBehind(p, lines)

			code := s.copyAll()

			after := s.itemsOf(unobserved["new"])
			for key, was := range before {
				if key != configKey("a") && key != configKey("c") {
					s.Expect(after[key]).To(Equal(was), "%s\n%s", key, &s.out)
				}
			}

			content := after[configKey("a")].Attributes["content"]
			s.Expect(content).To(BeElementOf(snapshot.Hash("x"), snapshot.Hash("changed")))
			if code == 0 {
				s.Expect(content).To(Equal(snapshot.Hash("changed")), s.out.String)
				s.Expect(after).NotTo(HaveKey(configKey("c")), s.out.String)
			}
			if p.IsHealthy() {
				s.Expect(code).To(BeZero(), s.out.String)
				s.nodes = unobserved
				s.Expect(s.cutover().Answer).To(Equal(cutover.Yes), s.out.String)
			}
		})
	}
}

// Each client and each difference could be the only reason against a yes. So a result must have all of them, or name what it lacks.
func TestNoFailureHidesAReasonAgainstTheCutover(t *testing.T) {
	other := strings.NewReplacer("live", "other", "0.3\n", "0.4\n", "unlisted", "unnamed", "nowhere", "elsewhere", "next", "later",
		"127.9.0.2", "127.9.0.4", "alice", "bob", "action: r", "action: w", "20000", "30000").Replace(allKinds)
	subscribe := api.V1.ListInstances(api.Service{Name: "db"}).With("udpPort", "9").With("clientIP", "127.0.0.11")
	subscribe.Header = map[string]string{"User-Agent": "Nacos-Java-Client:v1.4.1"}

	for _, lines := range moves {
		var whole cutover.Result
		onEachFailure(t, 3, func(t *testing.T, p *failing.Proxy) {
			s := newSite(t)
			s.start("old", lines[0], allKinds)
			s.start("new", lines[1], other)
			if lines[0] == "3.2" {
				s.connectOverGRPC()
			} else {
				s.repeat(subscribe)
				s.addListener()
			}
			s.putBehind(p, lines)
			s.command.AcceptedLosses = append(s.command.AcceptedLosses, "record of copies")

			r := s.cutover()

			if p.IsHealthy() {
				whole = r
				s.Expect(r.Unread).To(BeEmpty())
			}
			if len(r.Unread) > 0 {
				return
			}

			s.Expect(r.Differences).To(ContainElements(whole.Differences))
			// A client is a reason also without its address or its version.
			s.Expect(r.Text()).To(And(ContainSubstring("subscribes to db"), ContainSubstring("listens to c")))
			if !p.Failure.IsOmission() {
				s.Expect(r.Clients).To(Equal(whole.Clients))
			}
		})
	}
}

func (s *site) connectOverGRPC() {
	for module, r := range map[string]api.Request{
		wire.ModuleNaming: api.Subscribe(api.Service{Name: "db"}, true),
		wire.ModuleConfig: api.Listen(true, api.KnownConfig{Config: api.Config{DataID: "c"}, MD5: api.MD5("x")}),
	} {
		conn, err := session.Open(s.t.Context(), s.nodes["old"].GRPCOptions(), session.Setup("sdk", module), time.Minute)
		s.Expect(err).To(Succeed())
		s.t.Cleanup(func() { conn.Close() })
		conn.Request(s.t.Context(), r.Payload)
	}
}

func answering(part string, status int, body string) refserver.Option {
	return refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
		if strings.Contains(r.Operation+"?"+r.Query, part) {
			return &refserver.Failure{Status: status, Message: body}
		}
		return nil
	})
}

func TestTheAnswerOfUnusualServers(t *testing.T) {
	for _, c := range []struct {
		option      refserver.Option
		hasListener bool
		answer      cutover.Answer
	}{
		{answering("GET /nacos/v1/cs/configs/listener", http.StatusOK, `{"lisentersGroupkeyStatus":{}}`), true, cutover.No},
		{answering("/communication/", http.StatusForbidden, ""), false, cutover.Yes},
		{answering("/service/names", http.StatusNotImplemented, ""), false, cutover.Yes},
		{answering("/core/cluster/", http.StatusForbidden, ""), false, cutover.Unknown},
		{answering("/auth/", http.StatusNotFound, "closed"), false, cutover.Unknown},
		{answering("/auth/permissions", http.StatusMethodNotAllowed, ""), false, cutover.Unknown},
		{answering("/switches", http.StatusNotFound, ""), false, cutover.Unknown},
		{answering("beta=true", http.StatusNotFound, ""), false, cutover.Unknown},
		{answering("/service/names", http.StatusNotFound, ""), false, cutover.Unknown},
		{answering("search=blur", http.StatusForbidden, ""), false, cutover.Unknown},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := newSite(t)
			s.start("old", "2.5", "configs: [{dataId: c, content: x}]", c.option)
			s.start("new", "2.5", "configs: [{dataId: c, content: x}]")
			s.command.AcceptedLosses = append(s.command.AcceptedLosses, "record of copies")
			if c.hasListener {
				s.addListener()
			}

			s.Expect(s.cutover().Answer).To(Equal(c.answer), s.out.String)
		})
	}
}

func TestNoFailureLetsPrepareOverlookAMember(t *testing.T) {
	const service = `services: [{name: db, namespace: unlisted, protectThreshold: 0.3, instances: [{ip: 127.9.0.1, port: 9}]},
  {name: plain, instances: [{ip: 127.9.0.2, port: 9}]}]`

	onEachFailure(t, 2, func(t *testing.T, p *failing.Proxy) {
		s := newSite(t)
		cluster, err := inprocess.Start(t.Context(), inprocess.Options{Nodes: 3, Line: "1.4"})
		s.Expect(err).To(Succeed())
		t.Cleanup(func() { cluster.Close() })
		s.Expect(cluster.Servers().Node(0).Apply(s.parse(service))).To(Succeed())
		time.Sleep(20 * time.Second) // virtual time, until the members know each other

		var nodes []*fixtures.Target
		for i, node := range cluster.Nodes() {
			nodes = append(nodes, p.Before(t, fmt.Sprint("node ", i), node))
		}
		run := func(named ...*fixtures.Target) (int, error) {
			return prepare.Nodes(t.Context(), named, 0, func(string) {})
		}
		isRefused := And(MatchError(prepare.ErrNotReady), MatchError(ContainSubstring("name all nodes")))

		s.Expect(run(nodes[0])).Error().To(isRefused)
		s.Expect(run(nodes[0], nodes[1], nodes[1])).Error().To(isRefused)

		written, err := run(nodes...)
		switch {
		case !p.Failure.IsOmission() && regexp.MustCompile(`GET .*/(catalog/|service/names|namespaces)`).MatchString(p.Failure.Request):
			s.Expect(err).To(isRefused)
		case err == nil || p.IsHealthy():
			s.Expect(written, err).To(Equal(1))
		}
	})
}

// configs returns a seed with a configuration for each letter.
func configs(letters string) string {
	var rows []string
	for _, letter := range letters {
		rows = append(rows, fmt.Sprintf("{dataId: %c, content: x}", letter))
	}

	return "configs: [" + strings.Join(rows, ", ") + "]"
}

func TestACatchUpNeedsMostOfTheCopiedItemsOrAConfirmation(t *testing.T) {
	for _, c := range []struct {
		first, second string
		code          int
	}{{"abc", "bc", 0}, {"ab", "bc", 1}, {"a", "b", 1}, {"abc", "", 1}, {"abcd", "cd", 1}, {"abc", "cdefgh", 1}} {
		synctest.Test(t, func(t *testing.T) {
			s := newSite(t)
			s.start("new", "2.5", "{}")
			s.Expect(s.restore(configs(c.first))).To(BeZero())
			before := s.itemsOf(s.nodes["new"])

			s.Expect(s.restore(configs(c.second))).To(Equal(c.code), "%v", c)
			if c.code != 0 {
				s.Expect(s.itemsOf(s.nodes["new"])).To(Equal(before))
				s.command.IsSameSource = true
				s.Expect(s.restore(configs(c.second))).To(BeZero())
			}
			s.Expect(s.itemsOf(s.nodes["new"])).NotTo(HaveKey(configKey("a")))
		})
	}
}

func TestAPlainRestoreDoesNotJoinTheRecordsOfTwoSources(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSite(t)
		s.start("new", "2.5", "{}")
		s.command.CatchUp = false
		s.Expect(s.restore(configs("a"))).To(BeZero())
		s.Expect(s.restore(configs("bcd"))).To(BeZero())

		s.command.CatchUp = true
		s.Expect(s.restore(configs("bc"))).To(BeZero())
		s.Expect(s.itemsOf(s.nodes["new"])).To(And(HaveKey(configKey("a")), Not(HaveKey(configKey("d")))))
	})
}

func TestAnItemThatStaysKeepsWhatItNeeds(t *testing.T) {
	const (
		user   = `users: [{name: bob, passwordHash: ` + hash + `}]`
		role   = "\nroles: [{role: dev, user: bob}]\n"
		copied = user + role + `namespaces: [{id: prod, name: prod}]
configs: [{dataId: a, namespace: prod, content: x}]
services: [{name: db, namespace: prod, protectThreshold: 0.5, instances: [{ip: 127.9.0.1, port: 9}]}]`
	)
	namespace := snapshot.Key{Kind: snapshot.Namespace, Name: "prod"}

	for name, c := range map[string]struct {
		own, fails, source string
		only               []string
		needed             snapshot.Key
	}{
		"nothing stays":      {},
		"a conflict":         {own: `configs: [{dataId: a, namespace: prod, content: z}]`, needed: namespace},
		"a changed instance": {own: `services: [{name: db, namespace: prod, instances: [{ip: 127.9.0.1, port: 9, weight: 2}]}]`, needed: namespace},
		"a copied item":      {source: `configs: [{dataId: a, namespace: prod, content: x}]`, needed: namespace},
		"a failed deletion":  {fails: "DELETE /nacos/v1/cs/configs", needed: namespace},
		"an unread list":     {fails: "/catalog/services", needed: namespace},
		"another namespace":  {only: []string{"public"}, needed: namespace},
		"a beta": {
			own:    `configs: [{dataId: a, namespace: prod, beta: 127.9.9.9, content: z}]`,
			needed: snapshot.KeyOf(seed.Config{DataID: "a", Namespace: "prod"}),
		},
		"a role": {own: user + "\nroles: [{role: ops, user: bob}]", needed: snapshot.Key{Kind: snapshot.User, Name: "bob"}},
		"a permission": {
			own:    user + role + `permissions: [{role: dev, resource: "p:*:*", action: r}]`,
			needed: snapshot.RoleKey(seed.Role{Role: "dev", User: "bob"}),
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			s := newSite(t)
			server := s.start("new", "2.5", copied, answering(cmp.Or(c.fails, "no request"), http.StatusForbidden, ""))
			s.restore(copied)
			s.Expect(server.Apply(s.parse(cmp.Or(c.own, "{}")))).To(Succeed())
			time.Sleep(time.Second) // virtual time, until the push
			s.command.IsSameSource = true
			s.command.HealthyInstances = restore.Delete
			s.command.Options.Only = c.only

			code := s.restore(cmp.Or(c.source, "{}"))

			isNeeded := c.needed != snapshot.Key{}
			s.Expect(code != 0).To(Equal(isNeeded), "%s\n%s", name, &s.out)
			s.Expect(s.itemsOf(s.nodes["new"])[cmp.Or(c.needed, namespace)].Count > 0).To(Equal(isNeeded), "%s\n%s", name, &s.out)
		})
	}
}

func TestACatchUpDeletesAUserWhoseRoleTheSourceHasKept(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSite(t)
		s.start("old", "2.5", allKinds)
		s.start("new", "2.5", allKinds)
		s.Expect(s.copyAll()).To(BeZero())

		members.Ask(t.Context(), s.nodes["old"].HTTPOptions(), api.V1.DeleteAccount(api.User, map[string][]string{"username": {"alice"}}))

		s.Expect(s.copyAll()).To(BeZero(), s.out.String)
		s.Expect(s.itemsOf(s.nodes["new"])).NotTo(HaveKey(snapshot.Key{Kind: snapshot.User, Name: "alice"}))
	})
}

func TestAnotherImplementationMayLackTheSearch(t *testing.T) {
	const data = "configs: [{dataId: a, content: x}, {dataId: b, content: x}, {dataId: c, namespace: nowhere, content: x}]"

	for _, search := range []refserver.Failure{{Status: http.StatusOK, Message: `{"totalCount":0,"pageItems":[]}`}, {Status: http.StatusBadRequest}} {
		isOther := refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
			switch {
			case r.Value("tenant") == "*":
				return &search
			case strings.HasSuffix(r.Operation, "/state"):
				return &refserver.Failure{Status: http.StatusOK, Message: `{"version":"0.6.1"}`}
			}
			return nil
		})

		synctest.Test(t, func(t *testing.T) {
			s := newSite(t)
			s.start("old", "2.5", data, isOther)
			s.start("new", "2.5", data)
			s.command.Options.Only = []string{"public", "nowhere"}
			s.Expect(s.copyAll()).To(BeZero(), s.out.String)

			s.command.Options.Only = nil
			s.Expect(s.copyAll()).To(BeZero(), s.out.String)
			s.Expect(s.itemsOf(s.nodes["new"])).To(HaveKey(snapshot.KeyOf(seed.Config{DataID: "c", Namespace: "nowhere"})))

			s.nodes["old"], s.nodes["new"] = s.nodes["new"], s.nodes["old"]
			s.command.AcceptedLosses = append(s.command.AcceptedLosses, "record of copies")
			s.Expect(s.cutover().Answer).To(Equal(cutover.Yes), s.out.String)
		})
	}
}

func TestAnOutdatedCountOfServicesHidesNoPersistentInstance(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSite(t)
		s.start("old", "3.2", `services: [{name: a, instances: [{ip: 127.9.0.1, port: 9}]},
  {name: b, namespace: unlisted, instances: [{ip: 127.9.0.1, port: 9}]}]`,
			answering("/metrics", http.StatusOK, `{"code":0,"data":{"status":"UP","serviceCount":1}}`))

		s.Expect(s.itemsOf(s.nodes["old"])).To(HaveKey(HaveField("Namespace", "unlisted")))
	})
}

func TestAnItemThatMovesToAnEarlierPageIsRead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		data := "configs:"
		for i := range 501 {
			data += fmt.Sprintf("\n- {dataId: c%03d, content: x}", i)
		}

		s := newSite(t)
		replaceFirst := sync.OnceFunc(func() {
			members.Ask(t.Context(), s.nodes["old"].HTTPOptions(), api.V1.DeleteConfig(api.Config{DataID: "c000"}))
			members.Ask(t.Context(), s.nodes["old"].HTTPOptions(), api.V1.PublishConfig(api.Config{DataID: "c999"}, "x"))
		})
		s.start("old", "2.5", data, refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
			if r.Value("pageNo") == "2" && r.Value("search") == "accurate" {
				replaceFirst()
			}
			return nil
		}))

		isEarly := func(name string) bool { return name >= "c000" && name < "c500" }
		taken, err := capture.Take(t.Context(), []*fixtures.Target{s.nodes["old"]}, capture.Options{Skip: isEarly})

		s.Expect(taken.Items(), err).To(And(HaveKey(configKey("c500")), HaveKey(configKey("c999"))))
	})
}
