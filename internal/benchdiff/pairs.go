package benchdiff

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/nacos-tck/nacos-tck/bench/compare"
)

// WritePairs prints the ratios. The first one decides.
func WritePairs(w io.Writer, p compare.Pairs) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "second/first\tbetween\t")
	for _, r := range p.Ratios {
		outcome := string(r.Outcome())
		if r.Control {
			outcome = "(control)"
		}
		fmt.Fprintf(table, "%.3f\t%.3f and %.3f\t%s\t%s\n", r.Median, r.Low, r.High, outcome, r.Name)
	}
	if err := table.Flush(); err != nil {
		return err
	}
	verdict := "The servers cannot be compared:\n  " + strings.Join(p.Doubts, "\n  ")
	if len(p.Doubts) == 0 {
		verdict = pairVerdict(p.Ratios[0]) + " The first figure decides."
	}
	_, err := fmt.Fprintf(w, "\n%s\n", verdict)
	return err
}

func pairVerdict(r compare.Ratio) string {
	if r.Outcome() == compare.Same {
		return fmt.Sprintf("Verdict: no difference found. What the second server needs differs by %+.0f %% to %+.0f %%; a longer --duration narrows this down.",
			100*(r.Low-1), 100*(r.High-1))
	}
	return fmt.Sprintf("Verdict: the second server is %s: it needs %+.0f %%.", r.Outcome(), 100*(r.Median-1))
}
