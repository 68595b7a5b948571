package sweep

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Statements say which routes and cases the sweep of a run has not tested. A run without the sweep has none.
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

	all := confirmedOn(run.Line)
	if len(all.recorded) == 0 {
		text := fmt.Sprintf("The sweep of all routes has not run: it has no recorded answers for line %s.", run.Line)
		return []reports.Statement{{Topic: reports.TopicSweep, Kind: reports.StatementNote, Text: text}}
	}

	reasons := description.Omissions(all.served)
	isTested := map[string]bool{}
	for _, c := range all.ordinary {
		route, result := c.route.String(), results[c.check()]
		isTested[route] = isTested[route] || result.Verdict == reports.Pass || result.Verdict == reports.Fail
		reasons[route] = cmp.Or(result.Reason, "not selected")
	}

	tested := 0
	untested := map[string][]string{} // by reason
	for _, route := range all.served {
		if isTested[route] {
			tested++
			continue
		}
		reason := cmp.Or(reasons[route], "the sweep was not confirmed for them on Nacos "+all.Version)
		untested[reason] = append(untested[reason], route)
	}

	statement := reports.Statement{
		Topic: reports.TopicSweep, Kind: reports.StatementNote,
		Text: fmt.Sprintf("The sweep has tested %d of the %d routes of line %s. It has left out:", tested, len(all.served), run.Line),
	}
	for _, reason := range slices.Sorted(maps.Keys(untested)) {
		routes := untested[reason]
		detail := fmt.Sprintf("%d of them: %s (%s)", len(routes), reason, strings.Join(routes, ", "))
		statement.Details = append(statement.Details, detail)
	}
	return []reports.Statement{statement}
}

// LeftOut returns a statement about the cases of the selected checks that are not sent, to protect the server.
func (s *Sweep) LeftOut() (statements []reports.Statement) {
	total := 0
	counts := map[string]int{}
	for _, cases := range s.selected {
		total += len(cases)
		for _, c := range cases {
			counts[s.obstacleTo(c)]++
		}
	}
	delete(counts, "")

	for _, reason := range slices.Sorted(maps.Keys(counts)) {
		statements = append(statements, reports.Statement{
			Topic: "sweep-cases", Kind: reports.StatementNote,
			Text: fmt.Sprintf("The sweep has left out %d of %d cases: %s.", counts[reason], total, reason),
		})
	}
	return statements
}
