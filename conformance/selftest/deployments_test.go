package selftest

import (
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// staleCache serves a configuration that was deleted by its id until it is published again, as clusters of Nacos before 2.4 do.
type staleCache struct {
	mu sync.Mutex
	// read are the data ids whose ids were read, and stale those of them that the cache still has.
	read  []string
	stale map[string]bool
}

func (c *staleCache) answer(w http.ResponseWriter, r *http.Request) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	query := r.URL.Query()
	dataID := query.Get("dataId")
	switch {
	case query.Has("ids"):
		for _, deleted := range c.read {
			c.stale[deleted] = true
		}
	case query.Has("show"):
		c.read = append(c.read, dataID)
	case r.Method == http.MethodPost:
		delete(c.stale, publishedDataID(r))
	case r.Method == http.MethodGet && c.stale[dataID]:
		io.WriteString(w, "from the cache")
		return true
	}
	return false
}

func publishedDataID(r *http.Request) string {
	body, _ := io.ReadAll(r.Body)
	r.Body = io.NopCloser(strings.NewReader(string(body)))
	parsed := r.Clone(r.Context())
	parsed.Body = io.NopCloser(strings.NewReader(string(body)))
	return parsed.FormValue("dataId")
}

func TestTheCleanUpEmptiesACacheThatMissedADeletionByID(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		cache := &staleCache{stale: map[string]bool{}}
		target := behindFilter(t, *startInMemory(t, "2.0").Target(), cache.answer)
		target.Undo = undo.NewLog("server")
		o := engine.Options{Select: []string{"config.removed-by-id.v1"}}
		log := record(t, conformance.Options{Source: fixtures.NewRemote(&target), Options: o})
		g.Expect(resultOf(log, "config.removed-by-id.v1").Verdict).To(Equal(reports.Fail))
		g.Expect(log.End.Cleanup.Failures()).To(BeEmpty())
		g.Expect(cache.stale).To(BeEmpty())
	})
}

func resultOf(log *reports.Log, check string) reports.Result {
	for _, r := range log.Results {
		if r.Check == check {
			return r
		}
	}
	return reports.Result{}
}

func TestPublicationsOverGRPCNameTheirQuotaRow(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	onUsersServer(t, lineWithV3, func(t *testing.T, o conformance.Options) {
		target := behindProxy(t, *o.Source.Target(), "/v3/admin/")
		o.Source = fixtures.NewRemote(&target)
		o.Select = []string{"config.published.grpc"}
		NewWithT(t).Expect(record(t, o).End.Cleanup.Expiring).To(ContainElement(HaveField("Description", string(undo.QuotaRows))))
	})
}

// detect starts a server of Nacos 3 whose API for administrators needs a login, and returns it as a run with that user finds it.
func detect(t *testing.T, protectsClients bool, user string, prepare func(*fixtures.Target)) *fixtures.Remote {
	g := NewWithT(t)
	authentication := refserver.WithAuthentication(withSwitches(protectsClients, true))
	server, err := embedded.StartInMemory(embedded.Options{Line: "3.2", Options: []refserver.Option{authentication}})
	g.Expect(err).To(Succeed())
	t.Cleanup(func() { server.Close() })
	open := func(user string) *fixtures.Remote {
		address := fixtures.Address{URL: server.Target().HTTP}
		if user != "" {
			address.User = user
			address.Password = adminPassword
		}
		source, err := fixtures.Await(t.Context(), 0, address, server.Target().Dial)
		g.Expect(err).To(Succeed())
		source.Target().Listen = server.Target().Listen
		source.Target().ListenPacket = server.Target().ListenPacket
		return source
	}
	prepare(open("nacos").Target())
	return open(user)
}

func TestFailuresThatAHiddenSwitchCanCauseAreInconclusive(t *testing.T) {
	const check = "naming.health.recovery-pushed.grpc"
	for _, c := range []struct {
		user, checkTimes string
		want             reports.Verdict
	}{
		{checkTimes: "3", want: reports.Pass},
		{checkTimes: "30", want: reports.Inconclusive},
		{checkTimes: "30", user: "nacos", want: reports.Inapplicable},
	} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			source := detect(t, false, c.user, func(administrator *fixtures.Target) {
				change := api.V3.SetSwitch("healthCheckTimes", c.checkTimes).HTTPRequest
				g.Expect(api.HTTPAnswer(administrator.HTTPOptions().Send(t.Context(), change, time.Minute)).Acknowledged()).To(BeTrue())
			})
			o := conformance.Options{Source: source, Options: engine.Options{Select: []string{check}}}
			o.Header.Line = "3.2"
			log := record(t, o)
			g.Expect(resultOf(log, check).Verdict).To(Equal(c.want), "%+v", resultOf(log, check))

			suites, err := conformance.SuitesOf(log)
			g.Expect(err).To(Succeed())
			var checks []engine.Check
			for _, suite := range suites {
				checks = append(checks, suite.Checks...)
			}
			g.Expect(resultOf(engine.EvaluateLog(checks, log, conformance.Trust()), check).Verdict).To(Equal(c.want), "evaluated again")
		})
	}
}

func TestADefectOfOpenServersDoesNotConcernThoseThatProtectClients(t *testing.T) {
	for _, protectsClients := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			target := detect(t, protectsClients, "nacos", func(*fixtures.Target) {}).Target()
			isOpen := requirements.DeploymentOf(t.Context(), target)[requirements.OpenToClients]
			NewWithT(t).Expect(isOpen).To(Equal(!protectsClients))
		})
	}
}

func TestAClientForConfigurationsIsNeverIdle(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var questions int
		rec := engine.NewRecorder("idle", time.Now(), func(e reports.Event) {
			if e.Name == "a.detection" {
				questions++
			}
		})
		err := client.Run(t.Context(), startInMemory(t, line).Target(), rec, api.V1, func(s *client.Session) {
			s.Configs("a", api.GRPC)
			s.Sleep(time.Minute)
		})
		g := NewWithT(t)
		g.Expect(err).To(Succeed())
		g.Expect(questions).To(BeZero())
	})
}
