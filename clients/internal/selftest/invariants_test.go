package selftest

import (
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/clients/internal/suite"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// tracesIn returns the recordings of a log by their scenarios.
func tracesIn(log *reports.Log) map[string]*trace.Trace {
	events := map[string][]reports.Event{}
	for _, e := range log.Events {
		events[e.Timeline] = append(events[e.Timeline], e)
	}

	traces := map[string]*trace.Trace{}
	for scenario, logged := range events {
		traces[scenario] = trace.Of(engine.NewHistory(engine.Window{}, logged...))
	}
	return traces
}

// expectAllInvariantsListed finds the scenarios that have something for an invariant to look at, and lack its check.
func expectAllInvariantsListed(t *testing.T, log *reports.Log) {
	t.Helper()
	rules, err := suite.Rules()
	if err != nil {
		t.Fatal(err)
	}

	traces := tracesIn(log)
	for _, scenario := range suite.Scenarios() {
		for _, check := range scenario.Invariants() {
			recorded := traces[scenario.ID]
			if _, isListed := rules[check.ID]; isListed || recorded == nil {
				continue
			}

			if result := check.Verify(recorded); result.Verdict != reports.Inapplicable {
				dot := strings.LastIndex(check.ID, ".")
				t.Errorf("add the variant %s to %s in the catalogue: %s", check.ID[dot+1:], check.ID[:dot], result.Reason)
			}
		}
	}
}
