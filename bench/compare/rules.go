package compare

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/decision"
)

// Rules say by how much the second server of a pair may be worse.
type Rules struct {
	// Max is a fraction of the first server's values, as for InTurnsWithin.
	Max      float64
	Accepted []decision.Regression
}

// withAcceptance returns the trial with the tolerance of a figure, and the entry that has raised that tolerance.
func (t trial) withAcceptance(d definition) (trial, *decision.Regression) {
	if d.kind == failures || d.kind == control || d.kind == traffic {
		return t, nil
	}

	prefix := ""
	if t.scenario != "" {
		prefix = t.scenario + ": "
	}

	name := Figure{Name: d.name, kind: d.kind}.inUsualUnit().Name
	accepted := decision.Tolerating(prefix+name, t.accepted, t.minChange)
	if earlier, wasRenamed := earlierNames[name]; wasRenamed && accepted == nil {
		accepted = decision.Tolerating(prefix+earlier, t.accepted, t.minChange)
	}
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
func (c Comparison) WithUnused(accepted []decision.Regression) Comparison {
	for _, r := range accepted {
		isUsed := slices.ContainsFunc(c.Figures, func(f Figure) bool { return f.needsAcceptance && slices.Equal(f.accepted.Figures, r.Figures) })
		if !isUsed {
			c = c.WithNotes("accepted, but not used in this test: " + strings.Join(r.Figures, "; "))
		}
	}
	return c
}
