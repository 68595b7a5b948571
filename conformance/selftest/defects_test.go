package selftest

import (
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/reports"
)

// TestDefectsRunOnRequest runs a check that line 2.5 fails and line 1.4 passes.
func TestDefectsRunOnRequest(t *testing.T) {
	const check = "naming.health.set-by-hand.v1"
	for _, test := range []struct {
		line, selected string
		defects        bool
		want           reports.Verdict
	}{
		{"2.5", "naming.health.set-by", false, reports.NotRun}, {"2.5", "naming.health.set-by", true, reports.Fail},
		{"2.5", check, false, reports.Fail}, {"1.4", "naming.health.set-by", false, reports.Pass},
	} {
		o := engine.Options{Select: []string{test.selected}, Defects: test.defects, NamedDefects: true}
		results := recordChecks(t, embedded.Options{Line: test.line}, o).Results
		if r := results[slices.IndexFunc(results, func(r reports.Result) bool { return r.Check == check })]; r.Verdict != test.want {
			t.Errorf("%+v: found %s: %s", test, r.Verdict, r.Reason)
		}
	}
}
