package decision

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/reports"
)

// newlyRefused is the reason code for a request that only the old build of a chaos run has taken.
const newlyRefused = "newly-refused"

// addRefusedRequests fails a check of a chaos run for each such request. The first request gives the finding its title.
func addRefusedRequests(run *reports.Run, end *reports.End) {
	if end == nil || end.Errors == nil {
		return
	}

	for _, d := range slices.Backward(end.Errors.Differences) {
		at := slices.IndexFunc(run.Checks, func(c reports.CheckResult) bool { return c.ID == d.Check })
		if at < 0 {
			continue
		}

		c := &run.Checks[at]
		var others []reports.Symptom
		if c.Verdict == reports.Fail {
			others = c.Observed()
		}

		c.Symptoms = slices.Concat([]reports.Symptom{{Code: newlyRefused, Case: d.Case, IsLasting: true}}, others)
		c.Verdict = reports.Fail
		c.Code = newlyRefused
		c.Violation = d.Cause
		c.Reason = strings.TrimSpace("Only the old build takes this request. " + d.Cause + ": " + d.Detail + "\n" + c.Reason)
	}
}
