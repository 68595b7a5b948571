package conformance

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/decision/suspect"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/reports"
)

// compareErrors returns the routes that fail or answer wrongly now and then, unless the old build does so about as often.
func (c *confirmation) compareErrors(ctx context.Context) *reports.BaselineComparison {
	b := c.options.Baseline
	run := decision.Assemble(c.log)
	inNewChecks, inOldChecks := errorsOfClearedChecks(run)

	inRepetitions := slices.Concat(withoutFailures(run, c.newErrors), inNewChecks)
	if c.oldSide == nil { // the old build has had no repetitions, so only the main runs can be compared
		inRepetitions = slices.DeleteFunc(inRepetitions, b.file.HasByChance)
	}

	found := withoutChanges(run, slices.Concat(errorsOf(c.log), inRepetitions))
	onOld := slices.Concat(withoutFailures(run, c.oldErrors), inOldChecks)
	leftOut := b.checksWithoutComparison(c.log)
	beyond := func(underLoad []baseline.Error) []reports.Difference {
		return b.file.NewErrors(found, slices.Concat(underLoad, onOld), c.log.Header.Tool, leftOut)
	}

	differences := beyond(b.file.Errors)
	if len(differences) == 0 || c.oldSide == nil {
		return &reports.BaselineComparison{Differences: differences}
	}

	// The baseline may be from a faster machine, so the old build gets the load of the same checks here.
	round := suspect.WholeChecks(baseline.ChecksWith(differences, found))
	c.announce(round, "on the old build, to count its errors under load")
	control := c.oldSide.run(ctx, round, nil)
	if control.log == nil {
		c.noteNotRepeated(differences)
		return &reports.BaselineComparison{}
	}

	confirmed := beyond(withoutChanges(run, errorsOf(control.log)))
	differences = slices.DeleteFunc(differences, func(d reports.Difference) bool {
		return !slices.ContainsFunc(confirmed, func(other reports.Difference) bool { return other.Cause == d.Cause })
	})
	return &reports.BaselineComparison{Differences: differences}
}

func (c *confirmation) noteNotRepeated(differences []reports.Difference) {
	for _, d := range differences {
		s := reports.Suspect{Check: d.Check, Case: d.Case, Cause: d.Cause, Detail: d.Detail, Decision: reports.DecisionUndecided}
		c.outcome.Suspects = append(c.outcome.Suspects, s)
	}
}

// withoutChanges removes the wrong answers that the run lists as changes of their cases, and the answers of undecided suspects.
func withoutChanges(run *reports.Run, errors []baseline.Error) []baseline.Error {
	type change struct{ testCase, cause string }
	isListed := map[change]bool{}
	for _, c := range run.Checks {
		if c.Baseline == nil {
			continue
		}
		for _, d := range c.Baseline.Differences {
			isListed[change{d.Case, d.Cause}] = true
		}
	}
	for _, s := range run.Suspects {
		if s.Decision == reports.DecisionUndecided {
			isListed[change{s.Case, s.Cause}] = true
		}
	}

	return slices.DeleteFunc(errors, func(e baseline.Error) bool { return isListed[change{e.Place, e.Change}] })
}

// withoutFailures removes the errors of the scenarios that fail the run anyway. Each repetition has multiplied those errors.
func withoutFailures(run *reports.Run, errors []baseline.Error) []baseline.Error {
	fails := map[string]bool{}
	for _, c := range run.Checks {
		fails[c.ID] = c.Area != sweep.Area && c.Expectation.Status == reports.Unexpected
	}
	return slices.DeleteFunc(slices.Clone(errors), func(e baseline.Error) bool { return fails[e.Check] })
}

// errorsOfClearedChecks returns an error for each recording in which a cleared check has met open access or wrong data.
func errorsOfClearedChecks(run *reports.Run) (onNew, onOld []baseline.Error) {
	isCounted := map[baseline.Error]bool{}
	for _, s := range run.Suspects {
		c := run.Checks[slices.IndexFunc(run.Checks, func(c reports.CheckResult) bool { return c.ID == s.Check })]
		if s.Case != "" || !s.Decision.Clears() || c.Deviation == nil || c.Area == sweep.Area {
			continue
		}

		// The checks of one scenario read the same answers.
		e := baseline.Error{Route: c.Deviation.Route, Kind: errorKindOf(c, s), Place: c.Timelines[0], IsIntermittent: true}
		if e.Kind == "" || isCounted[e] {
			continue
		}
		isCounted[e] = true

		e.Check = c.ID
		onNew = append(onNew, slices.Repeat([]baseline.Error{e}, 1+s.New.Shown)...)
		onOld = append(onOld, slices.Repeat([]baseline.Error{e}, s.Old.Shown)...)
	}
	return onNew, onOld
}

// errorKindOf returns "" for a failure that a late write explains. A stale or missing value must therefore have shown without load too.
func errorKindOf(c reports.CheckResult, s reports.Suspect) string {
	isAboutData := slices.Contains([]reports.DeviationKind{reports.WrongContent, reports.MissingEntry, reports.Refused}, c.Deviation.Kind)

	switch {
	case slices.Contains(Trust().TimedReasons, c.Code):
		return ""
	case decision.SeverityOf(c.ID, c.Observed()...) == decision.OpenAccess:
		return baseline.OpenAccess
	case isAboutData && s.New.Shown+s.Old.Shown > 0:
		return baseline.WrongData
	}
	return ""
}
