package chaos_test

import (
	"context"
	"errors"
	"net/http"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

var (
	sound         = inprocess.Options{Nodes: 1, Line: "1.4"}
	neverStarts   = inprocess.Options{}
	keepsTheDead  = inprocess.Options{Nodes: 1, Line: "1.4", Defect: func(b *behaviour.Behaviour) { b.Heartbeat.Expires = false }}
	storesNothing = inprocess.Options{Nodes: 1, Line: "1.4", Servers: func() []refserver.Option {
		return []refserver.Option{refserver.WithRequestFilter(func(refserver.IncomingRequest) *refserver.Failure {
			return &refserver.Failure{Status: http.StatusInternalServerError}
		})}
	}}
)

// runOnSupply runs two scenarios on the given clusters, and returns the lines of their verdicts. It expects that all clusters are used.
func runOnSupply(t *testing.T, reuses bool, clusters ...inprocess.Options) (run *reports.Run, verdicts []string) {
	return runOnSupplyWith(t, func(o *chaos.Options) { o.Supply.Reuses = reuses }, clusters...)
}

func runOnSupplyWith(t *testing.T, change func(*chaos.Options), clusters ...inprocess.Options) (run *reports.Run, verdicts []string) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		running := 0
		start := func(ctx context.Context, _ string) (cluster.Cluster, func(), error) {
			next := clusters[0]
			clusters = clusters[1:]
			if next.Nodes == 0 {
				return nil, nil, errors.New("it ended")
			}

			c, err := inprocess.Start(ctx, next)
			running++
			return c, func() {
				running--
				c.Close()
			}, err
		}

		first, remove, err := start(t.Context(), "")
		g.Expect(err).To(Succeed())
		o := chaos.Options{
			Scenarios: []scenario.Scenario{{Name: "first"}, {Name: "second"}}, Cluster: first, Period: chaos.ExplorePeriod,
			Supply:   &chaos.Supply{Start: start, RemoveFirst: remove},
			Finished: func(v chaos.Verdict) { verdicts = append(verdicts, v.String()) },
		}
		o.Header.Kind = reports.ChaosRun
		change(&o)
		run, err = chaos.Run(t.Context(), o)

		g.Expect(err).To(Succeed())
		g.Expect(clusters).To(BeEmpty())
		g.Expect(running).To(BeZero())
	})
	return run, verdicts
}

func TestACostlyClusterIsUsedAgainWhileItIsSound(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	g := NewWithT(t)

	_, verdicts := runOnSupply(t, true, sound)
	g.Expect(verdicts).To(HaveExactElements("first: passed", "second: passed"))

	_, verdicts = runOnSupply(t, true, keepsTheDead, sound)
	g.Expect(verdicts).To(HaveExactElements("first: FAILED: dead-instances", "second: passed"))
}

func TestAClusterWithEmbeddedStorageWritesARaftSnapshotBeforeItIsUsedAgain(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	g := NewWithT(t)

	var requests atomic.Int32
	servers := filteringSnapshots(&requests, nil)
	servers.Nodes = 2

	_, verdicts := runOnSupply(t, true, servers)

	g.Expect(verdicts).To(HaveExactElements(HavePrefix("first: passed"), HavePrefix("second: passed")))
	g.Expect(requests.Load()).To(BeNumerically(">=", servers.Nodes))
}

func TestANodeLosesItsDataOnANewClusterIfTheLeaderCannotSendASnapshot(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)

	for version, clusters := range map[string][]inprocess.Options{"2.2.0": {threeNodes, threeNodes}, "2.2.1": {threeNodes}} {
		t.Run(version, func(t *testing.T) {
			t.Parallel()

			run, _ := runOnSupplyWith(t, func(o *chaos.Options) {
				asRelease(version)(o)
				o.Supply.Reuses = true
				o.Scenarios = []scenario.Scenario{shipped(t, "partition"), shipped(t, "data-loss")} // the longer one runs first
				o.Select = []string{"chaos.persistent-instances"}
			}, clusters...)

			NewWithT(t).Expect(run.Exit).To(Equal(reports.ExitExpected), "%s", console(run))
		})
	}
}

func TestAClusterThatFailsItsStartIsReplacedTwice(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)

	run, verdicts := runOnSupply(t, false, storesNothing, neverStarts, sound, neverStarts, neverStarts, neverStarts)

	g.Expect(verdicts).To(HaveExactElements("first: passed"))
	g.Expect(run.Timelines).To(HaveExactElements(HaveField("Outcome", reports.OutcomeRecorded), HaveField("Outcome", reports.OutcomeUntestable)))
	g.Expect(run.Statements).To(ContainElement(HaveField("Details", HaveExactElements(
		ContainSubstring("first: expected a healthy cluster"), "first: it ended", "second: it ended", "second: it ended",
	))))
}

// crashed is a cluster whose nodes have printed a panic.
type crashed struct{ cluster.Cluster }

func (crashed) Crashes(int) ([]string, string) { return []string{"panic: at the start"}, "node.log" }

func TestOnlyTheLastCrashedClusterGetsTheWholeTimeForItsFirstWrites(t *testing.T) {
	t.Parallel()

	var lifetimes []time.Duration
	start := func(ctx context.Context, _ string) (cluster.Cluster, func(), error) {
		c, err := inprocess.Start(ctx, storesNothing)
		began := time.Now()
		return crashed{c}, func() {
			lifetimes = append(lifetimes, time.Since(began).Truncate(15*time.Second))
			c.Close()
		}, err
	}

	run := simulate(t, sound, shipped(t, "steady"), func(o *chaos.Options) { o.Supply = &chaos.Supply{Start: start} })

	g := NewWithT(t)
	g.Expect(lifetimes).To(HaveExactElements(15*time.Second, 15*time.Second, time.Minute))
	g.Expect(inOneLine(run)).To(ContainSubstring("Node 0 has printed to node.log: panic: at the start"))
}
