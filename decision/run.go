package decision

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Assemble returns the outcome of a run from its log.
func Assemble(log *reports.Log) *reports.Run {
	run := reports.NewRun(log)
	if log.Header.Kind == reports.ChaosRun {
		addRefusedRequests(run, log.End)
	}
	run.Unmatched = Apply(log.Expectations, run.Checks)

	confirmation := log.Confirmation()
	switch {
	case log.Header.Kind == reports.ChaosRun:
		applyToChaos(run, confirmation, log.Expectations)
	case log.Header.Baseline != nil:
		compareWithBaseline(run, log)
	default:
		run.Suspects = confirmation.Suspects
		for i := range run.Checks {
			applyDecisions(&run.Checks[i], run, log.Expectations)
		}
	}

	run.Describe(log)
	run.Exit = exitCode(run)
	return run
}

// Complete returns the record that ends a log with all results. If the log has an end already, only its length and its exit code change.
func Complete(log *reports.Log, lasted time.Duration) reports.End {
	closed := *log
	closed.End = &reports.End{}
	if log.End != nil {
		*closed.End = *log.End
	}

	closed.End.Lasted = lasted
	closed.End.Exit = Assemble(&closed).Exit
	return *closed.End
}

// exitCode returns the code of the most serious problem of a run.
func exitCode(r *reports.Run) int {
	isBroken := func(c reports.Canary) bool { return c.Got != c.Want }

	switch {
	case r.Summary.Verdicts[reports.HarnessError] > 0 || slices.ContainsFunc(r.Canaries, isBroken):
		return reports.ExitDefect
	case r.Stop != nil && r.Stop.Cause == reports.CauseTargetLost:
		return reports.ExitTarget
	case r.Stop != nil:
		return reports.ExitInterrupted
	case slices.ContainsFunc(r.Checks, reports.CheckResult.IsNewFailure) || r.Cleanup.Failed():
		return reports.ExitFailed
	case r.Summary.Expectations[reports.Stale] > 0 || len(r.Unmatched) > 0:
		return reports.ExitStale
	case slices.ContainsFunc(r.Checks, isUndecided):
		return reports.ExitInconclusive
	case r.Summary.Ran() == 0 && !r.HasOnlyKeptAnswers():
		return reports.ExitUsage
	}
	return reports.ExitExpected
}

// excusesOfDoubt let a run pass with an inconclusive check. An entry that only lists the check as inconclusive does not.
var excusesOfDoubt = []reports.Excuse{
	reports.ExcuseKnownOutcome, reports.ExcuseNewCheck, reports.ExcuseNewlyDecided,
	reports.ExcuseFailedInBaseline, reports.ExcuseDecidedByBaseline, reports.ExcuseNoResultInBaseline,
}

func isUndecided(c reports.CheckResult) bool {
	isKnownFailure := isUnreachable(c) && c.Expectation.Status == reports.Expected
	return c.Verdict == reports.Inconclusive && !isKnownFailure && !slices.Contains(excusesOfDoubt, c.Expectation.Excuse)
}
