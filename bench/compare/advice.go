package compare

import (
	"fmt"
	"math"
	"time"
)

// advice says what would resolve a figure. setLacksTime is true if a set only needs a longer test.
func (t trial) advice(f Figure) (text string, setLacksTime bool) {
	// If the whole confidence interval lies above the allowed change, a longer test would only confirm that. The question is then
	// whether the server is the cause.
	certainlyGrown := f.Low > f.allowedChange
	machineMayBeCause := f.New < disturbanceFactor*f.Old
	switch {
	case f.kind == memory:
		return "the servers may differ in age: let nacos-tck start both, for tests of equal length", false
	case f.kind == work:
		return "probably more work than before: give a longer --duration", false
	case f.kind == cpu && !t.hasOneGenerator():
		return "the results are of different versions of nacos-tck, so the speed of the machine is not known: measure the old server again", false
	case certainlyGrown && t.disturbed:
		return "a test was disturbed: repeat it on a quiet machine", false
	case certainlyGrown && t.design == separate && machineMayBeCause:
		return "separate tests of equal servers can differ as much: use bench pair", false
	case t.scenarios > 0 && f.Low > 0:
		return "slower, but it is not certain whether by more than is allowed: give a longer --duration", false
	case t.scenarios > 0:
		return setAdvice, true
	default:
		return fmt.Sprintf("too uncertain: test both with about --duration %s, or a higher --rate", t.advisedDuration(f)), false
	}
}

// advisedDuration returns the length of a test that would probably resolve the figure, rounded up to ten seconds.
func (t trial) advisedDuration(f Figure) time.Duration {
	seconds := 0.0
	for _, run := range t.after {
		seconds += run.Load.Duration
	}
	if t.design == paired && usesWorkers(t.after[0]) {
		seconds *= 2 // workers load one server after the other, and --duration is the time for both
	}
	tensOfSeconds := math.Ceil(seconds * neededLengthFactor(f) / 10)
	return time.Duration(tensOfSeconds) * 10 * time.Second
}

// neededLengthFactor returns by which factor a test must be longer, so that the confidence interval ends below the allowed change.
func neededLengthFactor(f Figure) float64 {
	const (
		defaultFactor = 4 // halves the confidence interval
		minFactor     = 2 // with less, the next test could easily be unresolved again
		maxFactor     = 100
	)
	logChange := math.Log1p(f.Change())
	currentMargin := math.Log1p(f.High) - logChange
	neededMargin := math.Log1p(f.allowedChange) - logChange
	if neededMargin > 0 && f.hasInterval() {
		// The margin of error shrinks with the square root of the length.
		factor := math.Pow(currentMargin/neededMargin, 2)
		return min(max(minFactor, factor), maxFactor)
	}
	// The estimate itself is above the allowed change, or there is no interval to compute with.
	return defaultFactor
}
