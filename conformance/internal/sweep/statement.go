package sweep

import (
	"fmt"
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Statements say which routes the sweep of a run has not tested, and where it has only warnings. A run without the sweep has none.
func Statements(run *reports.Run) []reports.Statement {
	results := map[string]reports.CheckResult{}
	for _, c := range run.Checks {
		if c.Area == Area && !c.Unselected {
			results[c.ID] = c
		}
	}
	if len(results) == 0 {
		return nil
	}
	return slices.Concat(warnings(run), customWarning(run), incompleteBaseline(run), repetitionNote(run), []reports.Statement{coverage(run, results)})
}

// reasonsWith returns the reasons of the checks with a reason code.
func reasonsWith(run *reports.Run, code string, prefix func(reports.CheckResult) string) (reasons []string) {
	for _, c := range run.Checks {
		if c.Area == Area && c.Code == code {
			reasons = append(reasons, prefix(c)+c.Reason)
		}
	}
	return reasons
}

func warnings(run *reports.Run) []reports.Statement {
	details := reasonsWith(run, judge.MayBeIntended, func(reports.CheckResult) string { return "" })
	if len(details) == 0 {
		return nil
	}

	return []reports.Statement{{
		Topic: "sweep-warnings", Kind: reports.StatementWarning, Details: details,
		Text: fmt.Sprintf("nacos-tck has no recorded answers of this very build. %d checks have a difference that may be intended, and "+
			"does not change the exit code; --baseline compares with the build before it.", len(details)),
	}}
}

func incompleteBaseline(run *reports.Run) []reports.Statement {
	details := reasonsWith(run, judge.AnswersNotKept, func(c reports.CheckResult) string { return c.ID + ": " })
	if len(details) == 0 || (run.Baseline != nil && run.Exit != reports.ExitExpected) { // such a run will not become a baseline
		return nil
	}

	return []reports.Statement{{
		Topic: "incomplete-baseline", Kind: reports.StatementWarning, Details: details,
		Text: "As a baseline, this run lacks answers of some checks. If the server was too slow, repeat the run on a machine with less load.",
	}}
}

func repetitionNote(run *reports.Run) []reports.Statement {
	details := reasonsWith(run, judge.PassedWhenRepeated, func(c reports.CheckResult) string { return c.ID + ": " })
	if len(details) == 0 {
		return nil
	}

	return []reports.Statement{{
		Topic: reports.TopicRecordedAgain, Kind: reports.StatementNote, Details: details,
		Text: fmt.Sprintf("In %d checks, generated requests have passed only when they were repeated with longer waits.", len(details)),
	}}
}

// LeftOut returns a statement about the cases of the selected checks that are not sent, to protect the server.
func (s *Sweep) LeftOut() (statements []reports.Statement) {
	total := 0
	counts := map[string]int{}
	for _, cases := range s.selected {
		total += len(cases)
		for _, c := range cases {
			counts[s.deployment.ObstacleTo(c)]++
		}
	}
	delete(counts, "")

	for _, reason := range slices.Sorted(maps.Keys(counts)) {
		statements = append(statements, reports.Statement{
			Topic: "sweep-cases", Kind: reports.StatementNote,
			Text: fmt.Sprintf("The run has left out %d of %d generated requests: %s.", counts[reason], total, reason),
		})
	}
	return statements
}
