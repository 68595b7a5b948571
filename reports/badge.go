package reports

import (
	"fmt"
	"html"
	"io"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// WriteBadge writes an image for a README: the release line, and how many checks passed.
func WriteBadge(w io.Writer, run *Run) error {
	label := "Nacos " + plaintext.Cut(plaintext.Line(run.Line), 20)
	text := fmt.Sprintf("%d of %d", run.Summary.Verdicts[Pass], run.Summary.Ran())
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
