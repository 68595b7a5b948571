package reports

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

// TakeResultOf makes a finding the result of the check.
func (c *CheckResult) TakeResultOf(f CheckFinding) {
	c.Verdict = f.Verdict
	c.Code = f.Code
	c.Reason = f.Reason
	c.Expectation = f.Expectation
}

// ownResults returns the checks that have an unexpected result besides their differences, each with that result.
func (r *Run) ownResults() (all []CheckResult) {
	for _, c := range r.Checks {
		if c.Code == Changed && len(c.Findings) > 0 {
			c.TakeResultOf(c.Findings[0])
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
