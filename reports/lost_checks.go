package reports

import "slices"

// NoLongerApplies is the reason code of a check that has passed before, and is now inapplicable or unsupported.
const NoLongerApplies = "no-longer-applies"

// failIfLost fails a check that is expected to pass, and was not decided because of the target. For example, a library that can no longer
// resolve any name does not reach the subject of the checks with host names. Without this rule, its run would pass with fewer checks.
func (c *CheckResult) failIfLost(expectations []Expectation) {
	if c.Verdict != Inapplicable && c.Verdict != Unsupported {
		return
	}

	at := slices.IndexFunc(expectations, func(e Expectation) bool { return e.Verdict == Pass && e.Check == c.ID })
	if at < 0 {
		return
	}

	c.Reason += "; " + expectations[at].Reason
	c.Verdict = Fail
	c.Code = NoLongerApplies
}
