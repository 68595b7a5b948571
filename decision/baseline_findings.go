package decision

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// listFindings lists an unexpected result of the check itself, and then each cause of its failing differences.
func listFindings(c *reports.CheckResult) {
	if c.Expectation.Status != reports.Expected {
		c.Findings = []reports.CheckFinding{{Verdict: c.Verdict, Code: c.Code, Reason: c.Reason, Expectation: c.Expectation}}
	}
	if c.Baseline == nil {
		return
	}

	failing := lists.Filter(c.Baseline.Differences, func(d reports.Difference) bool { return d.Fails })
	for _, alike := range lists.GroupBy(failing, func(d reports.Difference) string { return d.Cause }) {
		d := alike[0]
		c.Findings = append(c.Findings, reports.CheckFinding{
			Cause: d.Cause, Verdict: reports.Fail, Code: reports.Changed, Reason: d.Case + ": " + d.Detail, Expectation: reports.Standing{Status: reports.Unexpected},
		})
	}
}

// failForDifferences overrides the expectations of the whole check, because a change is accepted case by case.
// A new failure of the check itself stays its result, because its repetitions and its known failure need the symptoms.
func failForDifferences(c *reports.CheckResult) {
	at := slices.IndexFunc(c.Findings, func(f reports.CheckFinding) bool { return f.Code == reports.Changed })
	hasOwnFailure := c.Verdict.IsFailure() && c.Expectation.Status == reports.Unexpected
	if at < 0 || hasOwnFailure {
		return
	}

	c.TakeResultOf(c.Findings[at])
	c.Deviation = nil
	c.Symptoms = nil
	c.Evidence = []reports.Evidence{}
}

// untested returns the acceptances whose cases the run may not have compared. No run shows that intermittent errors are gone.
func untested(r *reports.Run, b *reports.Baseline, all []reports.Acceptance) []reports.Acceptance {
	isCompared := map[string]bool{}
	hasOtherValue := map[[2]string]bool{}
	for _, c := range r.Checks {
		isCompared[c.ID] = b.Verdicts[c.ID] != "" && (c.Verdict == reports.Pass || c.Verdict == reports.Fail)
		if c.Baseline == nil {
			continue
		}

		for _, id := range c.Baseline.AcceptedCases {
			isCompared[id] = true
		}
		for _, d := range c.Baseline.Differences {
			hasOtherValue[[2]string{d.Case, d.Cause}] = true
		}
	}

	for _, s := range r.Suspects {
		if s.Decision == reports.DecisionUndecided {
			isCompared[s.Case] = false
		}
	}
	return lists.Filter(all, func(a reports.Acceptance) bool {
		return !isCompared[a.Case] && !hasOtherValue[[2]string{a.Case, a.Cause}]
	})
}
