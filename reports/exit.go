package reports

import "slices"

// Exit codes of a run; see ExitMeaning.
const (
	ExitExpected     = 0
	ExitFailed       = 1
	ExitInconclusive = 2
	ExitStale        = 3
	ExitUsage        = 64
	ExitTarget       = 69
	ExitDefect       = 70
	ExitInterrupted  = 130
)

// exit returns the code of the most serious problem of the run.
func (r *Run) exit() int {
	v := r.Summary.Verdicts
	broken := func(c Canary) bool { return c.Got != c.Want }
	failedUnexpectedly := func(c CheckResult) bool {
		return failed(c.Verdict) && c.Expectation.Status == Unexpected
	}
	inconclusive := func(c CheckResult) bool {
		isKnownFailure := c.isKnownDoubt() || (c.isUnreachable() && c.Expectation.Status == Expected)
		return c.Verdict == Inconclusive && !c.isExcusedAsNew() && !c.isExcusedByBaseline() && !isKnownFailure
	}
	switch {
	case v[HarnessError] > 0 || slices.ContainsFunc(r.Canaries, broken):
		return ExitDefect
	case r.Stop != nil && r.Stop.Cause == CauseTargetLost:
		return ExitTarget
	case r.Stop != nil:
		return ExitInterrupted
	case slices.ContainsFunc(r.Checks, failedUnexpectedly) || r.Cleanup.Failed():
		return ExitFailed
	case r.Summary.Expectations[Stale] > 0 || len(r.Unmatched) > 0:
		return ExitStale
	case slices.ContainsFunc(r.Checks, inconclusive):
		return ExitInconclusive
	case r.Summary.Ran() == 0 && !r.hasOnlyKeptAnswers():
		return ExitUsage
	}
	return ExitExpected
}
