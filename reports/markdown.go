package reports

import (
	"fmt"
	"io"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// mostMarkdown is the size of a summary in bytes. Comments on GitHub have at most 65,536 characters, summaries of jobs 1 MiB.
const mostMarkdown = 60_000

// WriteMarkdown writes a summary for a pull request or the page of a CI job. All texts of the run are code, so that none is a link,
// HTML or the name of a user.
func WriteMarkdown(w io.Writer, run *Run) error {
	var b strings.Builder
	problems := run.Problems()
	fmt.Fprintf(&b, "### %s of %s: %s\n\n%s, on release line %s.\n\n", run.Kind.title(), plaintext.Code(run.Target.title()), run.Conclusion(), run.counts(problems), plaintext.Code(run.Line))
	for _, doubt := range run.doubts() {
		fmt.Fprintf(&b, "- %s\n", plaintext.Code(doubt))
	}
	for _, s := range run.statements(StatementSummary, StatementWarning, StatementNote) {
		fmt.Fprintf(&b, "- %s\n", plaintext.Code(s.Text))
		for _, detail := range s.Details {
			fmt.Fprintf(&b, "  - %s\n", plaintext.Code(detail))
		}
	}
	b.WriteString("\n| area | checks |")
	for _, v := range run.occurring() {
		fmt.Fprintf(&b, " %s |", v)
	}
	b.WriteString("\n|---|--:|" + strings.Repeat("--:|", len(run.occurring())) + "\n")
	for _, area := range run.areas() {
		fmt.Fprintf(&b, "| %s | %d |", cell(area.Name), area.Checks)
		for _, v := range run.occurring() {
			fmt.Fprintf(&b, " %d |", area.Verdicts[v])
		}
		b.WriteString("\n")
	}
	if len(problems) > 0 {
		b.WriteString("\n#### Reasons, the most important first\n\n")
	}
	for i, p := range problems {
		text := problemMarkdown(run, p)
		if b.Len()+len(text) > mostMarkdown {
			fmt.Fprintf(&b, "\n%d other reasons are in %s.\n", len(problems)-i, HTMLFile)
			break
		}
		b.WriteString(text)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// cell shows a text as it is in a table.
func cell(text string) string { return strings.ReplaceAll(plaintext.Code(text), "|", `\|`) }

func problemMarkdown(run *Run, p Problem) string {
	const mostChecks = 20
	var b strings.Builder
	first := p.Checks[0]
	fmt.Fprintf(&b, "1. %s %s, %s: %s\n", plaintext.Code(outcomeWord(first)), plaintext.Code(string(first.Level)), number(len(p.Checks), "check"), plaintext.Code(plaintext.Cut(p.Title, 500)))
	b.WriteString("   <details><summary>Checks</summary>\n\n")
	for _, c := range p.Checks[:min(mostChecks, len(p.Checks))] {
		fmt.Fprintf(&b, "   - %s\n", plaintext.Code(c.ID))
	}
	if others := len(p.Checks) - mostChecks; others > 0 {
		fmt.Fprintf(&b, "   - and %d more\n", others)
	}
	fmt.Fprintf(&b, "\n   To repeat the first: %s\n   </details>\n", plaintext.Code(runAgain(run, first)))
	return b.String()
}
