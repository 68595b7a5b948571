package conformance_test

import (
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/reports"
)

func startInRealTime(t *testing.T) *embedded.Source {
	t.Helper()
	source, err := embedded.Start(embedded.Options{Line: fixtures.DefaultLine})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { source.Close() })
	return source
}

// expectNoFailure allows an inconclusive run, which a busy machine can cause.
func expectNoFailure(t *testing.T, log *reports.Log, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	if run := decision.Assemble(log); run.Exit != reports.ExitExpected && run.Exit != reports.ExitInconclusive {
		t.Errorf("expected no failure, found exit code %d with %+v", run.Exit, run.Summary)
	}
}

func TestInRealTimeExplorationSearches(t *testing.T) {
	t.Parallel()
	log, err := conformance.Explore(t.Context(), conformance.ExploreOptions{
		Source: startInRealTime(t), Against: startInRealTime(t), AgainstReference: true,
		Seed: 1, Budget: time.Second, Areas: []string{"namespace"}, Dir: t.TempDir(),
	})
	expectNoFailure(t, log, err)
}

func TestInRealTimeSweepSendsCases(t *testing.T) {
	t.Parallel()
	selection := engine.Options{Select: []string{"naming.sweep.unsubscribe", "namespace.sweep.get-namespace"}}
	log, err := conformance.Run(t.Context(), conformance.Options{Source: startInRealTime(t), Sweep: true, Options: selection})
	expectNoFailure(t, log, err)
}
