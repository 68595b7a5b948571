package reports

import (
	"fmt"
	"slices"
)

// The reasons why a failure is expected in a run with a baseline.
const (
	failedInBaseline   = "it has failed in the baseline too"
	decidedByBaseline  = "only its differences from the baseline count"
	noResultInBaseline = "the baseline has no result for it"
)

// standingAgainstOld makes a result expected that is not new, or that cannot be compared. The expectations have been applied.
func (b *Baseline) standingAgainstOld(c CheckResult) Standing {
	before := b.Verdicts[c.ID]
	known := b.Symptoms[c.ID]
	hasUndecidedCases := c.Baseline != nil && c.Baseline.Undecided > 0
	hasKnownCode := slices.ContainsFunc(known, func(s Symptom) bool { return s.Code == c.Code })
	asBefore := Standing{Status: Expected, Excuse: ExcuseFailedInBaseline, Reason: failedInBaseline}

	switch {
	case c.Expectation.Status != Unexpected || c.Verdict == HarnessError:
		return c.Expectation
	case (hasUndecidedCases || c.Code == LacksBaseline) && c.Verdict == Inconclusive: // any of those cases could be a change
		return c.Expectation
	case c.Code == DiffersFromNacos && !failed(before):
		return Standing{Status: Expected, Excuse: ExcuseDecidedByBaseline, Reason: decidedByBaseline}
	case before == Pass, before == Inapplicable: // the baseline has the answers of such a check
		return c.Expectation
	case !failed(before):
		return Standing{Status: Expected, Excuse: ExcuseNoResultInBaseline, Reason: noResultInBaseline}

	// From here on, the check has failed in the baseline.
	case c.Code == DiffersFromNacos: // the comparison of the whole answers finds each change of these cases
		return asBefore
	case len(known) == 0: // a baseline of release 0.6.0
		return asBefore
	case c.Verdict == Inconclusive && (hasKnownCode || c.isUnreachable()):
		return asBefore
	case c.Verdict == Inconclusive:
		return c.Expectation
	}

	if symptoms := Unexcused(c, Expecting(c.ID, known)); len(symptoms) > 0 {
		standing := c.Expectation
		standing.NewSymptoms = describeSymptoms(symptoms)
		return standing
	}
	return asBefore
}

// isExcusedByBaseline reports whether a result would change the exit code without the baseline.
func (c CheckResult) isExcusedByBaseline() bool {
	return slices.Contains([]Excuse{ExcuseFailedInBaseline, ExcuseDecidedByBaseline, ExcuseNoResultInBaseline}, c.Expectation.Excuse)
}

// withoutSymptoms returns the warning about a baseline that does not say how its checks have failed, or none.
func (b *Baseline) withoutSymptoms() []Statement {
	checks := 0
	for id, verdict := range b.Verdicts {
		if failed(verdict) && len(b.Symptoms[id]) == 0 {
			checks++
		}
	}
	if checks == 0 {
		return nil
	}

	text := fmt.Sprintf("The baseline is from nacos-tck 0.6.0, so any failure of %s counts as a known failure, also a worse one. "+
		"To renew it, test the last good build again: nacos-tck conformance --out DIRECTORY", number(checks, "failed check"))
	return []Statement{{Topic: TopicBroadExcuses, Kind: StatementWarning, Text: text}}
}
