package specs

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestSkippedResults(t *testing.T) {
	for _, test := range []struct {
		verdict reports.Verdict
		code    string
		want    bool
	}{
		{reports.Inapplicable, "line", true},
		{reports.Unsupported, "declared", true},
		{reports.NotRun, engine.NotSelected, true},
		{reports.NotRun, engine.SkippedAsSlow, true},
		{reports.NotRun, engine.SkippedAsDestructive, true},
		{reports.NotRun, engine.NotInBudget, true},
		{reports.NotRun, string(reports.CauseTargetLost), false},
		{reports.NotRun, string(reports.CauseInterrupted), false},
		{reports.Fail, "too-late", false},
		{reports.Undeclared, "silent", false},
		{reports.Untestable, "prerequisite", false},
		{reports.Inconclusive, "too-late", false},
		{reports.HarnessError, "panic", false},
	} {
		if got := isSkipped(reports.Result{Verdict: test.verdict, Code: test.code}); got != test.want {
			t.Errorf("%s (%s): expected skipped = %t, found %t", test.verdict, test.code, test.want, got)
		}
	}
}
