package reports

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/page"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// shownFinding is a problem as the page shows it.
type shownFinding struct {
	Problem
	Number  int
	Outcome page.Outcome
	Extent  string
	// Example is the first check, with its evidence.
	Example shownCheck
	// Items are unfolded, and MoreItems folded.
	Items, MoreItems []string
	// Timeline is the scenario whose time line shows the example, or empty.
	Timeline string
}

func (v *checkView) findings(problems []Problem) (all []shownFinding) {
	const mostUnfolded = 6

	for i, p := range problems {
		first := p.Checks[0]
		f := shownFinding{
			Problem: p, Number: i + 1, Outcome: first.pageOutcome(), Extent: string(first.Level) + ", " + p.extent(),
			Example: v.example(first, i+1), Items: p.items(),
		}

		if len(f.Items) > mostUnfolded+1 {
			f.MoreItems = f.Items[mostUnfolded:]
			f.Items = f.Items[:mostUnfolded]
		}
		if slices.ContainsFunc(v.run.Timelines, func(t TimelineResult) bool { return t.Overview != nil && t.Area == first.Area }) {
			f.Timeline = first.Area
		}
		all = append(all, f)
	}
	return all
}

// example returns the check whose evidence a finding shows.
func (v *checkView) example(c CheckResult, finding int) shownCheck {
	if len(c.Evidence) > 0 {
		v.inFinding[c.ID] = finding
	}
	return v.withEvidence(c)
}

// shownPart has the changes of one impact.
type shownPart struct {
	Title   string
	Changes []shownChange
}

// shownChange is an entry of the list of changes as the page shows it.
type shownChange struct {
	entry
	Outcome page.Outcome
	// Label is the outcome, or says why the change does not fail the run.
	Label string
	// Example is nil if the entry has differences. OldLines and NewLines are then the responses of the first difference.
	Example            *shownCheck
	OldLines, NewLines []responseLine
	// The commands are empty for a change that they do not apply to.
	Repeat, Accepting, MarkVarying string
}

func (v *checkView) changes() (failing []shownPart, harmless []shownChange) {
	parts, others := partsOf(v.run.changes())
	for _, p := range parts {
		shown := shownPart{Title: p.Title}
		for _, e := range p.Entries {
			shown.Changes = append(shown.Changes, v.change(e))
		}
		failing = append(failing, shown)
	}

	for _, e := range others {
		harmless = append(harmless, v.change(e))
	}
	return failing, harmless
}

func (v *checkView) change(e entry) shownChange {
	shown := shownChange{entry: e}
	if len(e.Differences) == 0 {
		shown.Example = new(v.example(e.Checks[0], e.Number))
	} else if d := e.Differences[0]; d.Before != "" {
		shown.OldLines, shown.NewLines = compareResponses(d.Before, d.After)
	}

	if e.Impact == changes.NoImpact {
		shown.Outcome = page.Passed
		shown.Label = e.Word
		return shown
	}

	shown.Repeat = e.Again(v.run)
	shown.Outcome = page.Inconclusive
	if e.Fails() {
		shown.Outcome = page.Failed
		shown.Accepting = e.Accept(v.run)
		shown.MarkVarying = e.Varying(v.run)
	}
	shown.Label = string(shown.Outcome)
	return shown
}

// responseLine is a line of a response, with its line break.
type responseLine struct {
	Text    string
	Differs bool
}

// compareResponses indents two responses, and marks the lines that only one of them has.
func compareResponses(before, after string) (oldLines, newLines []responseLine) {
	before = indentedResponse(before)
	after = indentedResponse(after)
	return markLines(before, after), markLines(after, before)
}

// indentedResponse expects a status, and the body after a space.
func indentedResponse(response string) string {
	status, body, _ := strings.Cut(response, " ")
	return status + "\n" + indented(body)
}

func markLines(text, other string) (lines []responseLine) {
	// A comma only says that another property follows.
	content := func(line string) string { return strings.TrimRight(line, ",\n") }

	inOther := map[string]int{}
	for line := range strings.Lines(other) {
		inOther[content(line)]++
	}

	for line := range strings.Lines(text) {
		lines = append(lines, responseLine{Text: line, Differs: inOther[content(line)] <= 0})
		inOther[content(line)]--
	}
	return lines
}
