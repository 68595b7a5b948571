package compare

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Rules say by how much the second server of a pair may be worse.
type Rules struct {
	// Max is a fraction of the first server's values, as for InTurnsWithin.
	Max      float64
	Accepted []Regression
}

// Regression is an intended change. It gives some figures a larger tolerance, and the usual rules then decide. It covers no failures,
// no lost writes and no leaks.
type Regression struct {
	// Figures are names as in a Row; "*" matches any characters.
	Figures []string
	// Limit is a fraction of the old value. For a throughput, it is the largest loss.
	Limit  float64
	Reason string
}

func (r Regression) covers(name string) bool {
	return slices.ContainsFunc(r.Figures, func(pattern string) bool {
		return pattern == name || (strings.Contains(pattern, "*") && reports.Expectation{Check: pattern}.Covers(name))
	})
}

// acceptanceOf returns the first entry for a figure that allows more than a fraction, or nil.
func acceptanceOf(name string, accepted []Regression, allowed float64) *Regression {
	at := slices.IndexFunc(accepted, func(r Regression) bool { return r.Limit > allowed && r.covers(name) })
	if at < 0 {
		return nil
	}
	return &accepted[at]
}

// withAcceptance returns the trial with the tolerance of a figure, and the entry that has raised that tolerance.
func (t trial) withAcceptance(d definition) (trial, *Regression) {
	if d.kind == failures || d.kind == control || d.kind == traffic {
		return t, nil
	}

	name := Figure{Name: d.name, kind: d.kind}.inUsualUnit().Name
	if t.scenario != "" {
		name = t.scenario + ": " + name
	}
	accepted := acceptanceOf(name, t.accepted, t.minChange)
	if accepted == nil {
		return t, nil
	}

	limit := accepted.Limit
	if d.kind == throughput { // its figure is the time between answers
		const largestLoss = 0.999
		limit = 1/(1-min(limit, largestLoss)) - 1
	}
	t.minChange = limit
	t.maxRegression = max(t.maxRegression, limit)
	return t, accepted
}

// whyAccepted returns "" unless the figure passes, and would not do so without its acceptance.
func (f Figure) whyAccepted() string {
	if !f.needsAcceptance || f.Verdict == Worse || f.preventsPass() {
		return ""
	}
	return cmp.Or(f.accepted.Reason, "intended")
}

// describeAccepted names the figures that would not pass without their acceptance.
func (c Comparison) describeAccepted() (lines []string) {
	for _, f := range c.Figures {
		if f.whyAccepted() != "" {
			shown := f.inUsualUnit()
			lines = append(lines, fmt.Sprintf("accepted up to %.4g %%: %s: %s: %s", 100*f.accepted.Limit, shown.Name, shown.Difference(), f.whyAccepted()))
		}
	}
	return lines
}

// exceptAccepted follows a sentence about what is ruled out.
func (c Comparison) exceptAccepted() string {
	if !slices.ContainsFunc(c.Figures, func(f Figure) bool { return f.main && f.accepted != nil }) {
		return ""
	}
	return "; accepted figures have their own limits"
}

// WithUnused returns the comparison with a note for each entry that no figure has needed. Such an entry can hide the next regression.
func (c Comparison) WithUnused(accepted []Regression) Comparison {
	for _, r := range accepted {
		isUsed := slices.ContainsFunc(c.Figures, func(f Figure) bool { return f.needsAcceptance && slices.Equal(f.accepted.Figures, r.Figures) })
		if !isUsed {
			c = c.WithNotes("accepted, but not used in this test: " + strings.Join(r.Figures, "; "))
		}
	}
	return c
}
