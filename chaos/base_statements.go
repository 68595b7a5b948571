package chaos

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/reports"
)

// baseStatements say which failures the old build has cleared, and why it has not cleared the others. They also list the flaky
// failures.
func baseStatements(run *reports.Run, log *reports.Log) (all []reports.Statement) {
	if log.End == nil || log.End.Confirmation == nil {
		return nil
	}
	outcome := log.End.Confirmation

	cleared := reports.Statement{
		Topic: "cleared-by-base", Kind: reports.StatementSummary,
		Text: fmt.Sprintf("The old build, %s, has these defects too, so they do not fail the run:", outcome.BaseName),
	}
	uncleared := reports.Statement{
		Topic: "not-cleared-by-base", Kind: reports.StatementWarning,
		Text: fmt.Sprintf("The old build, %s, has not cleared these failures:", outcome.BaseName),
	}
	flaky := reports.Statement{
		Topic: "flaky", Kind: reports.StatementWarning, Text: "These failures have come too seldom in further runs to fail the run:",
	}

	for _, s := range run.Suspects {
		c := run.Checks[slices.IndexFunc(run.Checks, func(c reports.CheckResult) bool { return c.ID == s.Check })]

		switch {
		case s.Decision == reports.DecisionFlaky:
			flaky.Details = append(flaky.Details, c.ID+": "+describe(c.Observed())+"; "+s.Evidence())
		case !outcome.HasBase, s.Decision == reports.DecisionUndecided: // the check has the counts
		case s.Decision == reports.DecisionRare: // the verdict names it
		case s.Decision.Clears():
			cleared.Details = append(cleared.Details, c.ID+": "+describe(c.Observed()))
		case s.Old.Of == 0:
			uncleared.Details = append(uncleared.Details, c.ID+": no run of that build has decided the check")
		default:
			detail := fmt.Sprintf("%s: %s of that build did not show %s", c.ID, runs(s.Old.Of), describe(unmatched(c, log)))
			uncleared.Details = append(uncleared.Details, detail)
		}
	}

	all = slices.DeleteFunc([]reports.Statement{cleared, uncleared, flaky}, func(s reports.Statement) bool { return len(s.Details) == 0 })
	if outcome.Problem != "" {
		text := "A further run could not be made: " + outcome.Problem
		all = append(all, reports.Statement{Topic: "not-repeated", Kind: reports.StatementWarning, Text: text})
	}
	return all
}

func describe(symptoms []reports.Symptom) string {
	var texts []string
	for _, s := range symptoms {
		texts = append(texts, s.String())
	}
	return strings.Join(texts, "; ")
}

func runs(count int) string {
	if count == 1 {
		return "1 run"
	}
	return fmt.Sprintf("%d runs", count)
}
