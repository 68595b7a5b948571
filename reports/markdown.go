package reports

import (
	"fmt"
	"io"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// mostProblems is the number of findings that a summary lists.
const mostProblems = 10

// mostMarkdown is the size of a summary in bytes. Comments on GitHub have at most 65,536 characters, summaries of jobs 1 MiB.
const mostMarkdown = 60_000

// WriteMarkdown writes a summary for a pull request or the page of a CI job. No text of the run can become a link,
// HTML or the name of a user.
func WriteMarkdown(w io.Writer, run *Run) error {
	if run.Baseline != nil {
		_, err := io.WriteString(w, gateMarkdown(run))
		return err
	}

	var b strings.Builder
	problems := run.Problems()
	fmt.Fprintf(&b, "### %s: %s\n\n", run.title(plaintext.Code), run.Conclusion())
	b.WriteString(clientsMarkdown(run))
	b.WriteString(statementsMarkdown(run.statements(StatementSummary)))
	fmt.Fprintf(&b, "%s, on release line %s.\n\n", run.counts(), plaintext.Code(run.Line))
	b.WriteString(paragraphs(run.doubts()))
	b.WriteString(upgradeMarkdown(run))
	b.WriteString(statementsMarkdown(run.statements(StatementWarning)))
	ending := areasMarkdown(run) + defectsMarkdown(run) + statementsMarkdown(run.statements(StatementNote))
	if tool := run.Tool.Title(); tool != "" {
		ending = strings.TrimRight(ending, "\n") + "\n\nTested with " + plaintext.Code(tool) + ".\n"
	}
	for i, p := range problems {
		text := problemMarkdown(run, p)
		if i == mostProblems && len(problems) > mostProblems+1 || b.Len()+len(text)+len(ending) > mostMarkdown {
			fmt.Fprintf(&b, "\n%d more findings are in %s.\n", len(problems)-i, HTMLFile)
			break
		}
		b.WriteString(text)
	}
	if len(problems) > 0 {
		b.WriteString("\n")
	}
	_, err := io.WriteString(w, b.String()+ending)
	return err
}

func statementsMarkdown(all []Statement) string {
	var b strings.Builder
	for _, s := range all {
		if s.Topic == TopicSweep { // the page names the untested routes
			s = Statement{Text: s.shortNote()}
		}

		fmt.Fprintf(&b, "%s\n", prose(s.Text))
		for _, detail := range s.attached() {
			fmt.Fprintf(&b, "- %s\n", plaintext.Code(detail))
		}
		b.WriteString("\n")
	}
	return b.String()
}

func upgradeMarkdown(run *Run) string {
	if run.Upgrade == nil {
		return ""
	}

	var b strings.Builder
	fmt.Fprintf(&b, "%s\n\n", run.occasion())
	if shown := run.Upgrade.Shown; shown != "" {
		fmt.Fprintf(&b, "Shown: %s\n\n", prose(shown))
	}

	b.WriteString("What to do next:\n")
	for _, step := range run.Upgrade.Next {
		fmt.Fprintf(&b, "- %s\n", prose(step.Text))
		if step.Command != "" {
			fmt.Fprintf(&b, "  - %s\n", plaintext.Code(step.Command))
		}
	}
	return b.String() + "\n"
}

func defectsMarkdown(run *Run) string {
	defects := run.knownDefects()
	if len(defects) == 0 {
		return ""
	}
	var b strings.Builder
	b.WriteString("<details><summary>" + knownDefectsTitle + "</summary>\n\n")
	for _, defect := range defects {
		fmt.Fprintf(&b, "- %s\n", prose(defect))
	}
	return b.String() + "</details>\n\n"
}

func areasMarkdown(run *Run) string {
	var b strings.Builder
	total := run.total()
	fmt.Fprintf(&b, "| %s | checks |", run.Kind.areaName())
	for _, g := range total.groups() {
		fmt.Fprintf(&b, " %s |", g)
	}
	b.WriteString("\n|---|--:|" + strings.Repeat("--:|", len(total.groups())) + "\n")
	for _, row := range append(run.tallies(), total) {
		fmt.Fprintf(&b, "| %s | %d |", cell(row.Name), row.Checks)
		for _, g := range total.groups() {
			fmt.Fprintf(&b, " %s |", row.shown(g))
		}
		b.WriteString("\n")
	}
	if leftOut := run.leftOut(); leftOut != "" {
		fmt.Fprintf(&b, "\n%s\n", prose(leftOut))
	}
	return b.String() + "\n"
}

// cell shows a text as it is in a table.
func cell(text string) string { return strings.ReplaceAll(plaintext.Code(text), "|", `\|`) }

func problemMarkdown(run *Run, p Problem) string {
	var b strings.Builder
	first := p.Checks[0]
	const longest = 500
	fmt.Fprintf(&b, "1. %s %s (%s, %s)\n", plaintext.Code(findingWord(first)), prose(plaintext.Cut(p.Title, longest)),
		plaintext.Code(string(first.Level)), p.extent())
	b.WriteString("   <details><summary>Details</summary>\n\n")
	fmt.Fprintf(&b, "   Found: %s\n\n", plaintext.Code(plaintext.Cut(first.proof(), longest)))
	if codes := first.codes(); codes != "" {
		fmt.Fprintf(&b, "   Reason code: %s\n\n", plaintext.Code(codes))
	}
	own, blocked := p.split()
	b.WriteString(listMarkdown("Includes", p.items()))
	b.WriteString(listMarkdown("Checks", idsOf(own)))
	b.WriteString(listMarkdown("Blocks", idsOf(blocked)))
	if again := runAgain(run, first); again != "" {
		fmt.Fprintf(&b, "   To repeat the first: %s\n", plaintext.Code(again))
	}
	return b.String() + "   </details>\n"
}

// listMarkdown returns the first items of a list in a finding, and nothing if it has none.
func listMarkdown(title string, items []string) string {
	const most, longest = 20, 800
	if len(items) == 0 {
		return ""
	}
	var b strings.Builder
	fmt.Fprintf(&b, "   %s:\n", title)
	for _, item := range items[:min(most, len(items))] {
		fmt.Fprintf(&b, "   - %s\n", prose(plaintext.Cut(item, longest)))
	}
	if others := len(items) - most; others > 0 {
		fmt.Fprintf(&b, "   - and %d more\n", others)
	}
	return b.String() + "\n"
}
