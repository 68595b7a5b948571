package decision

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// The reasons why a failure is expected in a run with a baseline.
const (
	failedInBaseline   = "it has failed in the baseline too"
	decidedByBaseline  = "only its differences from the baseline count"
	noResultInBaseline = "the baseline has no result for it"
)

// addErrors gives the new errors of the run to their checks.
func addErrors(r *reports.Run, end *reports.End) {
	if end == nil || end.Errors == nil {
		return
	}

	for _, d := range end.Errors.Differences {
		if at := slices.IndexFunc(r.Checks, func(c reports.CheckResult) bool { return c.ID == d.Check }); at >= 0 {
			addDifferences(&r.Checks[at], []reports.Difference{d})
		}
	}
}

// compareWithBaseline makes the run fail for what has changed since the baseline, and for nothing else. The expectations have been applied.
func compareWithBaseline(r *reports.Run, log *reports.Log) {
	b := log.Header.Baseline
	r.Baseline = new(b.Run)
	r.Baseline.HasBase = log.Confirmation().HasBase
	r.Suspects = log.Confirmation().Suspects
	addErrors(r, log.End)

	isStrict := slices.Contains(r.Selection.Tiers, "strict")
	used := map[reports.Acceptance]bool{}

	for i := range r.Checks {
		c := &r.Checks[i]
		before := b.Verdicts[c.ID]
		c.Select = "--select " + c.ID // the command has the other flags, which must be those of the baseline
		c.Expectation = standingAgainstOld(b, *c)
		addDifferences(c, differenceOfVerdict(c, before, log.Expectations))
		applyDecisions(c, r, log.Expectations)
		if c.Expectation.Status == reports.Unexpected {
			c.BaselineSymptoms = b.Symptoms[c.ID]
		}
		if c.Baseline == nil {
			listFindings(c)
			continue
		}

		for j := range c.Baseline.Differences {
			d := &c.Baseline.Differences[j]
			accepting := Accepting(*d, b.Accepted)
			for _, a := range accepting {
				d.Accepted = a.Reason
				used[a] = true
			}
			d.Fails = len(accepting) == 0 && (d.Kind == reports.ChangedBehaviour || isStrict)
		}
		doubtUndecided(c)
		listFindings(c)
		failForDifferences(c)
	}

	r.UnusedAcceptances = lists.Filter(b.Accepted, func(a reports.Acceptance) bool { return !used[a] })
	r.UntestedAcceptances = untested(r, b, r.UnusedAcceptances)
}

// standingAgainstOld makes a result expected that is not new, or that cannot be compared. The expectations have been applied.
func standingAgainstOld(b *reports.Baseline, c reports.CheckResult) reports.Standing {
	before := b.Verdicts[c.ID]
	known := b.Symptoms[c.ID]
	hasUndecidedCases := c.Baseline != nil && c.Baseline.Undecided > 0
	hasKnownCode := slices.ContainsFunc(known, func(s reports.Symptom) bool { return s.Code == c.Code })
	asBefore := reports.Standing{Status: reports.Expected, Excuse: reports.ExcuseFailedInBaseline, Reason: failedInBaseline}

	switch {
	case c.Expectation.Status != reports.Unexpected || c.Verdict == reports.HarnessError:
		return c.Expectation
	case (hasUndecidedCases || c.Code == reports.LacksBaseline) && c.Verdict == reports.Inconclusive: // any of those cases could be a change
		return c.Expectation
	case c.Code == reports.DiffersFromNacos && !before.IsFailure():
		return reports.Standing{Status: reports.Expected, Excuse: reports.ExcuseDecidedByBaseline, Reason: decidedByBaseline}
	case before == reports.Pass, before == reports.Inapplicable: // the baseline has the answers of such a check
		return c.Expectation
	case !before.IsFailure():
		return reports.Standing{Status: reports.Expected, Excuse: reports.ExcuseNoResultInBaseline, Reason: noResultInBaseline}

	// From here on, the check has failed in the baseline.
	case c.Code == reports.DiffersFromNacos: // the comparison of the whole answers finds each change of these cases
		return asBefore
	case len(known) == 0: // a baseline of release 0.6.0
		return asBefore
	case c.Verdict == reports.Inconclusive && (hasKnownCode || isUnreachable(c)):
		return asBefore
	case c.Verdict == reports.Inconclusive:
		return c.Expectation
	}

	if symptoms := Unexcused(c, Expecting(c.ID, known)); len(symptoms) > 0 {
		standing := c.Expectation
		standing.NewSymptoms = describeSymptoms(symptoms)
		return standing
	}
	return asBefore
}

// differenceOfVerdict returns the changes of a verdict that are no failures by themselves.
func differenceOfVerdict(c *reports.CheckResult, before reports.Verdict, expectations []reports.Expectation) []reports.Difference {
	// A known defect need not show in every run. The cases of a check of the sweep say more exactly what has changed.
	mayPass := slices.ContainsFunc(expectations, func(e reports.Expectation) bool { return e.MayPass && e.Covers(c.ID) })
	hasCases := c.Baseline != nil && c.Baseline.Compared+c.Baseline.NotSent > 0

	// A known failure of a permission does not excuse an API that asks for no login at all.
	hasApplied := before == reports.Pass || (before == reports.Fail && c.Obstacle == reports.ObstacleOpenAPI)

	switch {
	case hasApplied && c.Verdict == reports.Inapplicable && c.Code != reports.NoRequest && !cannotBeCompared(*c):
		return []reports.Difference{{
			Case: c.ID, Kind: reports.ChangedBehaviour, Cause: "A check that has passed no longer applies", Detail: c.Reason, Value: c.Code,
			IsInapplicable: true, IsOpenAccess: c.Obstacle == reports.ObstacleOpenAPI, Route: c.OpenRoute,
		}}
	case before.IsFailure() && c.Verdict == reports.Pass && !mayPass && !hasCases:
		return []reports.Difference{{Case: c.ID, Kind: reports.FailureGone, Cause: "A check no longer fails", Detail: c.Sentence, Value: string(reports.Pass)}}
	}
	return nil
}

// cannotBeCompared reports whether the run, and not the server, keeps a check from applying: the check is not selected,
// it now has other cases than the baseline, or the flags allow no server with other settings.
func cannotBeCompared(c reports.CheckResult) bool {
	const sweepArea = "sweep"
	hasOtherCases := c.Baseline != nil && c.Baseline.NotInBaseline+c.Baseline.NotSent > 0
	return c.Unselected || hasOtherCases || (c.Area == sweepArea && c.Obstacle == reports.ObstacleSetting)
}

// addDifferences also makes the comparison a copy, because it belongs to the log.
func addDifferences(c *reports.CheckResult, more []reports.Difference) {
	if c.Baseline == nil && len(more) == 0 {
		return
	}

	var copied reports.BaselineComparison
	if c.Baseline != nil {
		copied = *c.Baseline
	}
	copied.Differences = slices.Concat(copied.Differences, more)
	c.Baseline = &copied
}

// doubtUndecided keeps an excused failure from hiding the undecided cases of its check.
func doubtUndecided(c *reports.CheckResult) {
	isExcused := c.Expectation.Excuse == reports.ExcuseFailedInBaseline || c.Expectation.Excuse == reports.ExcuseCleared
	if c.Baseline.Undecided == 0 || !isExcused {
		return
	}

	c.Verdict = reports.Inconclusive
	c.Reason = "the server was too slow for " + reports.Number(c.Baseline.Undecided, "case")
	c.Deviation = nil
	c.Expectation = reports.Standing{Status: reports.Unexpected}
}
