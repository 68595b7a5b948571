package reports

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// CheckFinding is one reason why a check changes the exit code of a run with a baseline. Each is confirmed and accepted by itself.
type CheckFinding struct {
	// Cause is that of some differences of the check. It is absent from the finding for the result of the check itself.
	Cause string `json:"cause,omitempty"`
	// Verdict, Code, Reason and Expectation are what the check would have without its other findings.
	Verdict     Verdict  `json:"verdict"`
	Code        string   `json:"code"`
	Reason      string   `json:"reason"`
	Expectation Standing `json:"expectation"`
}

// listFindings lists an unexpected result of the check itself, and then each cause of its failing differences.
func (c *CheckResult) listFindings() {
	if c.Expectation.Status != Expected {
		c.Findings = []CheckFinding{{Verdict: c.Verdict, Code: c.Code, Reason: c.Reason, Expectation: c.Expectation}}
	}
	if c.Baseline == nil {
		return
	}

	failing := lists.Filter(c.Baseline.Differences, func(d Difference) bool { return d.Fails })
	for _, alike := range lists.GroupBy(failing, func(d Difference) string { return d.Cause }) {
		d := alike[0]
		c.Findings = append(c.Findings, CheckFinding{
			Cause: d.Cause, Verdict: Fail, Code: Changed, Reason: d.Case + ": " + d.Detail, Expectation: Standing{Status: Unexpected},
		})
	}
}

// failForDifferences overrides the expectations of the whole check, because a change is accepted case by case.
// A new failure of the check itself stays its result, because its repetitions and its known failure need the symptoms.
func (c *CheckResult) failForDifferences() {
	at := slices.IndexFunc(c.Findings, func(f CheckFinding) bool { return f.Code == Changed })
	hasOwnFailure := failed(c.Verdict) && c.Expectation.Status == Unexpected
	if at < 0 || hasOwnFailure {
		return
	}

	c.takeResultOf(c.Findings[at])
	c.Deviation = nil
	c.Symptoms = nil
	c.Evidence = []Evidence{}
}

func (c *CheckResult) takeResultOf(f CheckFinding) {
	c.Verdict = f.Verdict
	c.Code = f.Code
	c.Reason = f.Reason
	c.Expectation = f.Expectation
}

// ownResults returns the checks that have an unexpected result besides their differences, each with that result.
func (r *Run) ownResults() (all []CheckResult) {
	for _, c := range r.Checks {
		if c.Code == Changed && len(c.Findings) > 0 {
			c.takeResultOf(c.Findings[0])
		}
		if c.Expectation.Status != Expected && c.Code != Changed {
			all = append(all, c)
		}
	}
	return all
}

// firstFailing returns the zero value if no difference fails.
func (c CheckResult) firstFailing() Difference {
	if c.Baseline != nil {
		for _, d := range c.Baseline.Differences {
			if d.Fails {
				return d
			}
		}
	}
	return Difference{}
}
