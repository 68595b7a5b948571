package harm_test

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
)

// onRunningCluster calls use with a cluster that shows embedded storage, has a configuration of its user, and refuses the request for a
// Raft snapshot. It returns the requests that have changed a configuration.
func onRunningCluster(t *testing.T, use func(context.Context, fixtures.Source)) (changes []string) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())

	var mu sync.Mutex
	filter := refserver.WithRequestFilter(func(r refserver.IncomingRequest) *refserver.Failure {
		if strings.HasSuffix(r.Operation, "/ops/raft") {
			return &refserver.Failure{Status: http.StatusForbidden, Message: "blocked"}
		}

		isOfHTTP := strings.Contains(r.Operation, "/cs/config") && !strings.HasPrefix(r.Operation, http.MethodGet)
		if (isOfHTTP && !strings.HasSuffix(r.Operation, "/listener")) || r.Operation == "ConfigPublishRequest" || r.Operation == "ConfigRemoveRequest" {
			mu.Lock()
			defer mu.Unlock()
			changes = append(changes, r.Operation+"?"+r.Query)
		}
		return nil
	})

	inprocess.InVirtualTime(func() {
		ctx := context.WithoutCancel(t.Context())
		servers := func() []refserver.Option { return []refserver.Option{filter} }
		cluster, err := inprocess.Start(ctx, inprocess.Options{Nodes: 3, Line: "2.5", Password: "secret", Servers: servers})
		if err != nil {
			t.Error(err)
			return
		}
		defer cluster.Close()

		if err := cluster.Servers().Node(0).Apply(seed.Seed{Configs: []seed.Config{{DataID: "orders.yaml", Content: "a"}}}); err != nil {
			t.Error(err)
		}
		source, err := fixtures.Reconnect(ctx, cluster.Nodes())
		if err != nil {
			t.Error(err)
			return
		}
		defer source.Close()
		use(ctx, source)
	})
	return changes
}

func TestNoScenarioChangesAConfigurationWhereARestartCouldHideOthers(t *testing.T) {
	testenv.Long(t)
	g := NewWithT(t)

	var log *reports.Log
	var err error
	changes := onRunningCluster(t, func(ctx context.Context, source fixtures.Source) {
		o := conformance.Options{Source: source, Sweep: true, OneWay: true}
		o.Tiers = []string{"core", "complete", "strict"}
		log, err = conformance.Run(ctx, o)
	})

	g.Expect(err).To(Succeed())
	g.Expect(changes).To(BeEmpty())

	run := reports.Assemble(log)
	at := slices.IndexFunc(run.Checks, func(c reports.CheckResult) bool { return c.ID == "config.published.v1" })
	g.Expect(run.Checks[at].Code).To(Equal(engine.NotHarmless))
	g.Expect(run.Exit).To(Equal(reports.ExitExpected))
}

func TestDestructiveRunsChangeConfigurationsAnyway(t *testing.T) {
	changes := onRunningCluster(t, func(ctx context.Context, source fixtures.Source) {
		o := conformance.Options{Source: source}
		o.Select = []string{"config.published.v1"}
		o.Destructive = true
		if _, err := conformance.Run(ctx, o); err != nil {
			t.Error(err)
		}
	})
	NewWithT(t).Expect(changes).NotTo(BeEmpty())
}

func TestExploreChangesNoConfigurationWhereARestartCouldHideOthers(t *testing.T) {
	changes := onRunningCluster(t, func(ctx context.Context, source fixtures.Source) {
		o := conformance.ExploreOptions{Source: source, Against: source, Budget: 5 * time.Second, Areas: []string{"config"}, HistoryRows: 1000}
		o.Dir = t.TempDir()
		if _, err := conformance.Explore(ctx, o); err != nil {
			t.Error(err)
		}
	})
	NewWithT(t).Expect(changes).To(BeEmpty())
}
