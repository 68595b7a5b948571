package snapshot_test

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/client"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

const data = `
namespaces: [{id: prod, name: Production, description: live}]
services:
  - name: orders
    group: SHOP
    namespace: prod
    protectThreshold: 0.3
    metadata: {team: "支付 & co"}
    clusters: [{name: east, checker: {type: HTTP, path: /health}, checkPort: 9, useInstancePort: false}]
    instances:
      - {ip: 127.9.0.1, port: 9, cluster: east, weight: 2.5, metadata: {token: "s3cret=a,b"}}
      - {ip: 127.9.0.2, port: 9, cluster: west, enabled: false}
  - {name: stray, namespace: unlisted, instances: [{ip: 127.9.0.3, port: 9}]}
configs:
  - {dataId: app.yaml, type: yaml, tags: [a, b], appName: web, desc: main, content: "password: hunter2\r\n名: 1 "}
  - {dataId: app.yaml, beta: 127.9.9.9, content: next}
  - {dataId: db, group: G, namespace: nowhere, content: x}
users: [{name: alice, passwordHash: "$2a$04$....................................................."}]
roles: [{role: dev, user: alice}]
permissions: [{role: dev, resource: ":*:*", action: rw}]
switches: [{entry: pushCacheMillis, value: "20000"}]
`

func parse(t testing.TB, text string) snapshot.Snapshot {
	t.Helper()
	s, err := seed.Parse("data.yaml", []byte(text), nil)
	if err != nil {
		t.Fatal(err)
	}
	return snapshot.Snapshot{Seed: s}
}

func start(t *testing.T, line behaviour.Line, s snapshot.Snapshot, options ...refserver.Option) []*fixtures.Target {
	var open refserver.Authentication
	open.CheapHashes = true
	options = append([]refserver.Option{refserver.WithAuthentication(open)}, options...)

	network := &memnet.Network{}
	server := refserver.RunT(t, append(options, refserver.WithLine(line), refserver.WithMemoryNetwork(network), refserver.WithSeed(s.Seed))...)
	settle()
	return []*fixtures.Target{{HTTP: server.Addr(), GRPC: server.GRPCAddr(), ContextPath: "/nacos", Dial: network.Dial}}
}

// settle lets virtual time pass until the first push, which some lines need to list the right kind of instances.
func settle() { time.Sleep(time.Second) }

func take(t *testing.T, nodes []*fixtures.Target, o capture.Options) snapshot.Snapshot {
	t.Helper()
	s, err := capture.Take(t.Context(), nodes, o)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// filter lets a function see each request, and fail it with a status.
func filter(status func(request string) int) refserver.Option {
	return refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
		if code := status(r.Operation + "?" + r.Query); code != 0 {
			return &refserver.Failure{Status: code}
		}
		return nil
	})
}

func onEachLine(t *testing.T, test func(*testing.T, *WithT, behaviour.Line)) {
	for _, line := range fixtures.Lines() {
		t.Run(line, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { test(t, NewWithT(t), behaviour.Line(line)) })
		})
	}
}

func TestASnapshotHasAllDataAndGivesACopy(t *testing.T) {
	onEachLine(t, func(t *testing.T, g *WithT, line behaviour.Line) {
		wanted := parse(t, data)
		nodes := start(t, line, wanted, filter(func(request string) int {
			g.Expect(request).To(HavePrefix("GET "))
			return 0
		}))
		s := take(t, nodes, capture.Options{Contents: true, Clients: true})
		g.Expect(s.About().Unread).To(BeEmpty())
		g.Expect(s.About().Anonymous).To(HaveKeyWithValue("read configurations", seed.Allowed))
		g.Expect(compare.Snapshots(wanted, s).HasLoss()).To(BeFalse(), compare.Snapshots(wanted, s).Text())

		file := filepath.Join(t.TempDir(), "before.yaml")
		g.Expect(s.Save(file)).To(Succeed())
		read, err := snapshot.Read(file)
		g.Expect(err).To(Succeed())
		g.Expect(read.About().Mode).To(Equal("standalone"))
		copied := take(t, start(t, line, read), capture.Options{})
		g.Expect(compare.Snapshots(s, copied).Changes).To(BeEmpty())
	})
}

func TestAFileWithoutContentsHasNoSecretsAndCanBeServed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, file := NewWithT(t), filepath.Join(t.TempDir(), "before.yaml")
		g.Expect(take(t, start(t, "2.5", parse(t, data)), capture.Options{}).Save(file)).To(Succeed())
		text, _ := os.ReadFile(file)
		g.Expect(string(text)).NotTo(Or(ContainSubstring("hunter2"), ContainSubstring("$2a$")))
		if info, _ := os.Stat(file); runtime.GOOS != "windows" {
			g.Expect(info.Mode().Perm()).To(BeEquivalentTo(0o600))
		}
		s, err := snapshot.Read(file)
		g.Expect(err).To(Succeed())
		g.Expect(compare.Snapshots(s, take(t, start(t, "2.5", s), capture.Options{})).Losses(snapshot.Missing)).To(Equal("2 of 2 configurations, 1 of 1 beta"))

		plan, err := restore.NewPlan(t.Context(), s, start(t, "2.5", snapshot.Snapshot{}), restore.Options{})
		g.Expect(err).To(Succeed())
		g.Expect(plan.Text()).To(ContainSubstring("app.yaml: the snapshot has only the hash"))
	})
}

func TestRestoreCreatesWhatIsMissingAndNothingElse(t *testing.T) {
	onEachLine(t, func(t *testing.T, g *WithT, line behaviour.Line) {
		wanted := parse(t, data)
		var writes atomic.Int32
		nodes := start(t, line, parse(t, "configs: [{dataId: db, group: G, namespace: nowhere, content: newer}]"), filter(func(request string) int {
			if !strings.HasPrefix(request, "GET ") {
				writes.Add(1)
			}
			return 0
		}))
		plan, err := restore.NewPlan(t.Context(), wanted, nodes, restore.Options{})
		g.Expect(err).To(Succeed())
		g.Expect(writes.Load()).To(BeZero())
		g.Expect(plan.Apply(t.Context())).To(Succeed())

		again, err := restore.NewPlan(t.Context(), wanted, nodes, restore.Options{})
		g.Expect(err).To(Succeed())
		g.Expect(again.Steps).To(BeEmpty())
		g.Expect(again.Diff.Losses(snapshot.Missing)).To(BeEmpty())
		g.Expect(again.Diff.Losses(snapshot.Changed)).To(Equal("1 of 2 configurations"), again.Diff.Text())
	})
}

func TestRestoreNamesAWriteThatFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		nodes := start(t, "2.5", snapshot.Snapshot{}, filter(failing(http.StatusForbidden, "POST /nacos/v1/console/namespaces")))
		plan, _ := restore.NewPlan(t.Context(), parse(t, data), nodes, restore.Options{})
		NewWithT(t).Expect(plan.Apply(t.Context())).To(MatchError(HavePrefix("namespace prod was not created: status 403")))
	})
}

func TestRestoreRepeatsAWriteThatIsLost(t *testing.T) {
	for lost, outcome := range map[int32]OmegaMatcher{
		2:  Succeed(),
		99: MatchError("namespace prod was written, but the server does not show it"),
	} {
		synctest.Test(t, func(t *testing.T) {
			var writes atomic.Int32
			nodes := start(t, "2.5", snapshot.Snapshot{}, refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
				if r.Operation == "POST /nacos/v1/console/namespaces" && writes.Add(1) <= lost {
					return &refserver.Failure{Status: http.StatusOK, Message: "true"}
				}
				return nil
			}))
			plan, _ := restore.NewPlan(t.Context(), parse(t, data), nodes, restore.Options{})
			NewWithT(t).Expect(plan.Apply(t.Context())).To(outcome)
			NewWithT(t).Expect(writes.Load()).To(BeEquivalentTo(3))
		})
	}
}

// A server can refuse a write and show the item all the same, as MySQL does for a duplicate.
func TestRestoreRepeatsALostWriteAfterAnotherWasRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		var switches atomic.Int32
		nodes := start(t, "2.5", snapshot.Snapshot{}, refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
			if r.Operation == "PUT /nacos/v1/ns/operator/switches" && switches.Add(1) == 1 {
				return &refserver.Failure{Status: http.StatusOK, Message: "ok"}
			}
			return nil
		}))
		plan, err := restore.NewPlan(t.Context(), parse(t, data), nodes, restore.Options{})
		g.Expect(err).To(Succeed())
		user := slices.IndexFunc(plan.Steps, func(s restore.Step) bool { return s.Kind == snapshot.User })
		plan.Steps = slices.Insert(plan.Steps, user, plan.Steps[user])
		g.Expect(plan.Apply(t.Context())).To(Succeed())
		g.Expect(switches.Load()).To(BeEquivalentTo(2))
	})
}

func failing(status int, text string) func(string) int {
	return func(request string) int {
		if strings.Contains(request, text) {
			return status
		}
		return 0
	}
}

func TestWhatWasNotReadIsNeitherMissingNorRestored(t *testing.T) {
	for text, says := range map[string]string{
		"/catalog/services": "services in prod: not allowed",
		"/catalog/service?": "services SHOP@@orders in prod: not allowed",
		"show=all":          "configurations DEFAULT_GROUP@@app.yaml in public: not allowed",
		"beta=true":         "betas in public: not allowed",
		"/auth/":            "users: not allowed",
		"/switches":         "switches: not allowed",
	} {
		synctest.Test(t, func(t *testing.T) {
			g, wanted := NewWithT(t), parse(t, data)
			plan, err := restore.NewPlan(t.Context(), wanted, start(t, "2.5", wanted, filter(failing(http.StatusForbidden, text))), restore.Options{})
			g.Expect(err).To(Succeed())
			g.Expect(plan.Steps).To(BeEmpty())
			g.Expect(plan.Diff.HasLoss() || plan.Diff.IsComplete()).To(BeFalse())
			g.Expect(plan.Diff.Text()).To(ContainSubstring(says))
		})
	}
}

func TestAListedServiceThatIsNotFoundIsOnlyLeftOutIfItIsEmpty(t *testing.T) {
	notFound := refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
		if strings.HasSuffix(r.Operation, "/catalog/service") {
			return &refserver.Failure{Status: http.StatusInternalServerError, Message: "caused: service is not found!;"}
		}
		return nil
	})
	for service, isComplete := range map[string]bool{
		"{name: empty}": true,
		"{name: 'a+b'}": false,
		"{name: used, instances: [{ip: 127.0.0.9, port: 9}]}": false,
	} {
		synctest.Test(t, func(t *testing.T) {
			taken := take(t, start(t, "2.2", parse(t, "services: ["+service+"]"), notFound), capture.Options{})
			NewWithT(t).Expect(taken.IsComplete()).To(Equal(isComplete), service)
		})
	}
}

func TestDiff(t *testing.T) {
	for _, c := range []struct{ old, now, says string }{
		{old: "weight: 2.5", now: "weight: 3", says: "127.9.0.1:9 (east) of SHOP@@orders in prod: weight was 2.5, is 3"},
		{old: "s3cret", now: "other", says: "metadata token differs"},
		{old: "hunter2", now: "hunter3", says: "configuration app.yaml: content differs"},
		{old: "cluster: west", now: "cluster: north", says: "Missing: 1 of 3 persistent instances."},
		{old: `"20000"`, now: `"10000"`, says: "20000 before, now the default 10000"},
		{old: "dataId: app.yaml,", now: "dataId: app.yaml, namespace: public, group: DEFAULT_GROUP,", says: "Nothing is missing or changed"},
		{old: "port: 9}]}", now: "port: 9, healthy: false}]}", says: "Nothing is missing or changed"},
	} {
		text := compare.Snapshots(parse(t, data), parse(t, strings.ReplaceAll(data, c.old, c.now))).Text()
		if !strings.Contains(text, c.says) || strings.Contains(text, "s3cret") || strings.Contains(text, "hunter") {
			t.Errorf("from %s to %s: expected %q and no secret, found:\n%s", c.old, c.now, c.says, text)
		}
	}
}

func TestNodesThatDisagreeAreNamed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		other := parse(t, strings.Replace(data, "127.9.0.3", "127.9.0.4", 1))
		s := take(t, append(start(t, "2.5", parse(t, data)), start(t, "2.5", other)...), capture.Options{})
		NewWithT(t).Expect(s.Text()).To(ContainSubstring("persistent instance 127.9.0.3:9 of stray in unlisted: missing at"))
	})
}

// large returns services with ten instances each, and as many configurations.
func large(services int) (s snapshot.Snapshot) {
	for n := range services {
		service := seed.Service{Name: fmt.Sprint("service-", n), Group: fmt.Sprint("G", n%7), Clusters: []seed.Cluster{
			{Name: "DEFAULT", Checker: seed.Checker{Type: "NONE"}},
		}}
		for i := range 10 {
			service.Instances = append(service.Instances, seed.Instance{IP: fmt.Sprintf("127.%d.%d.%d", 10+i, n/250, n%250), Port: 9})
		}
		s.Services = append(s.Services, service)
		s.Configs = append(s.Configs, seed.Config{DataID: fmt.Sprint("config-", n), Content: strings.Repeat("key=value\n", 50)})
	}
	return s
}

func TestAllPagesAreReadAtTheRate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const rate = 100
		g, wanted := NewWithT(t), large(client.PageSize+1)
		for i := range wanted.Services {
			wanted.Services[i].Instances = wanted.Services[i].Instances[:1]
		}
		var requests atomic.Int32
		nodes := start(t, "2.5", wanted, filter(func(string) int {
			requests.Add(1)
			return 0
		}))
		began, progress := time.Now(), 0
		s := take(t, nodes, capture.Options{Rate: rate, Progress: func(string) { progress++ }})
		g.Expect(compare.Snapshots(wanted, s).Changes).To(BeEmpty())
		g.Expect(float64(requests.Load()) / time.Since(began).Seconds()).To(BeNumerically("~", rate, 2))
		g.Expect(progress).To(BeNumerically(">", 5))
	})
}

func TestClientsAreCountedByVersion(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, nodes := NewWithT(t), start(t, "2.5", parse(t, data))
		node := nodes[0]
		subscribe := api.V1.ListInstances(api.Service{Namespace: "prod", Group: "SHOP", Name: "orders"}).
			With("udpPort", "9").With("clientIP", "127.0.0.1")
		subscribe.Header = map[string]string{"User-Agent": "Nacos-Java-Client:v1.4.1"}
		c := client.New(node, 0)
		defer c.Close()
		g.Expect(c.Send(t.Context(), subscribe).Status).To(Equal(http.StatusOK))
		conn, err := session.Open(t.Context(), node.GRPCOptions(), session.Setup("web", wire.ModuleNaming), time.Minute)
		g.Expect(err).To(Succeed())
		defer conn.Close()
		g.Expect(take(t, nodes, capture.Options{Clients: true}).About().Clients).To(ConsistOf(
			seed.Clients{Version: "Nacos-Java-Client:v1.4.1", Protocol: "udp", Count: 1},
			seed.Clients{Version: "web", Protocol: "grpc", Count: 1},
		))
	})
}
