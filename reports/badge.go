package reports

import (
	"fmt"
	"html"
	"io"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// WriteBadge writes an image for a README: the release line, the outcome, and how many clients work.
func WriteBadge(w io.Writer, run *Run) error {
	label := "Nacos " + plaintext.Cut(plaintext.Line(run.Line), 20)
	text := badgeText(run)
	color := "#cf222e"
	switch run.Exit {
	case ExitExpected:
		color = "#1a7f37"
	case ExitFailed:
	default:
		text = run.Conclusion()
		color = "#9a6700"
	}
	const character, margin = 7, 6
	left := character*utf8.RuneCountInString(label) + 2*margin
	right := character*len(text) + 2*margin
	_, err := fmt.Fprintf(w, `<svg xmlns="http://www.w3.org/2000/svg" width="%[1]d" height="20" role="img" aria-label="%[2]s: %[3]s">
<title>%[2]s: %[3]s</title>
<rect width="%[1]d" height="20" rx="3" fill="%[4]s"/>
<path d="M3 0h%[5]dv20H3a3 3 0 0 1-3-3V3a3 3 0 0 1 3-3z" fill="#444"/>
<g fill="#fff" font-family="Verdana,sans-serif" font-size="11">
<text x="%[6]d" y="14" textLength="%[7]d">%[2]s</text>
<text x="%[8]d" y="14" textLength="%[9]d">%[3]s</text>
</g>
</svg>
`, left+right, html.EscapeString(label), text, color, left-3, margin, left-2*margin, left+margin, right-2*margin)
	return err
}

// badgeText counts checks only if the run has decided no client. One fault can block hundreds of checks, so their number says little.
func badgeText(run *Run) string {
	counts := map[TaskState]int{}
	for _, c := range run.Clients {
		counts[c.state()]++
	}

	decided := counts[TaskWorks] + counts[TaskBroken]
	if decided == 0 {
		return fmt.Sprintf("%d of %d", run.Summary.Verdicts[Pass], run.Summary.Ran())
	}

	outcome := "failed"
	if run.Exit == ExitExpected {
		outcome = "passed"
	}

	clients := "clients"
	if counts[TaskNotTested] > 0 {
		clients = "tested clients"
	}
	return fmt.Sprintf("%s, %d of %d %s work", outcome, counts[TaskWorks], decided, clients)
}
