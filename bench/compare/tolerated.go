package compare

import (
	"fmt"
	"math"
)

// minClearChange is the distance from 0 that the confidence interval of a clear change must keep, as a fraction.
const minClearChange = 0.01

// isToleratedChange reports whether a figure has clearly changed, but by no more than is allowed.
func (t trial) isToleratedChange(f Figure) bool {
	passes := f.Verdict == Same || (f.Verdict == Unresolved && !f.preventsPass())
	if !passes || !f.hasInterval() || f.noiseFactor == 0 || math.Abs(f.inUsualUnit().Change()) > t.maxRegression {
		return false
	}

	noiseFactor := max(f.noiseFactor, 1+minClearChange)
	if t.design == paired && f.kind == cpu && !t.disturbed {
		// Turns measure the CPU times of two processes precisely. The sentence says if equal builds can differ as much.
		noiseFactor = 1 + minClearChange
	}
	return f.isBeyond(noiseFactor) && f.onEqualMachine().isBeyond(noiseFactor)
}

// isBeyond reports whether the whole confidence interval lies beyond a factor, in either direction.
func (f Figure) isBeyond(factor float64) bool { return 1+f.Low > factor || 1+f.High < 1/factor }

// toleratedDirection returns "higher" or "lower" for a tolerated change, and otherwise "".
func (f Figure) toleratedDirection() string {
	switch {
	case !f.tolerated:
		return ""
	case f.inUsualUnit().Change() > 0:
		return "higher"
	default:
		return "lower"
	}
}

func (c Comparison) describeToleratedChanges() (lines []string) {
	for _, f := range c.Figures {
		if !f.tolerated {
			continue
		}

		shown := f.inUsualUnit()
		line := fmt.Sprintf("%s, within the allowed %.4g %%: %s: %s", f.toleratedDirection(), 100*c.maxRegression, shown.Name, shown.Difference())
		if !f.isBeyond(f.noiseFactor) {
			line += fmt.Sprintf("; equal builds can differ by %.0f %%", 100*(f.noiseFactor-1))
		}
		lines = append(lines, line)
	}
	return lines
}
