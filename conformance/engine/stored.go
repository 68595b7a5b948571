package engine

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/reports"
)

// NotRecorded is the reason code of a check whose scenario or steps a log lacks.
const NotRecorded = "not-recorded"

// newStoredEvaluation is for a log whose run has ended, perhaps in a release with other scenarios.
func newStoredEvaluation(log *reports.Log, trust LatenessPolicy) *evaluation {
	b := newEvaluation(log, trust)
	b.isStored = true
	return b
}

// mayLackSteps reports whether a missing step shows that the log is older than the check. In a live run, and for a check that the run
// itself has objected to, the server can be the cause.
func (b *evaluation) mayLackSteps(c Check) bool {
	isObjection := func(r reports.Result) bool {
		return r.Check == c.ID && !slices.Contains([]reports.Verdict{reports.Pass, reports.Inapplicable, reports.NotRun}, r.Verdict)
	}
	return b.isStored && !slices.ContainsFunc(b.log.Results, isObjection)
}

// ReportMissingStep ends the check without a verdict if the recording is older than a step that it lacks. Otherwise it returns, and the
// check must fail.
func (h History) ReportMissingStep(name string) {
	if h.mayLackSteps {
		h.Decide(reports.NotRun, NotRecorded, fmt.Sprintf("the recording is older than the step %q", name))
	}
}
