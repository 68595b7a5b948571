package compare

import (
	"fmt"
	"math"
)

// compareMeans is the rule for figures that every slice of a test has.
func (t trial) compareMeans(d definition) (f Figure, known bool) {
	oldSlices := t.logsOfSlices(d, t.before)
	newSlices := t.logsOfSlices(d, t.after)
	oldLogs := onlyFinite(oldSlices)
	newLogs := onlyFinite(newSlices)
	if len(oldLogs) == 0 || len(newLogs) == 0 {
		return Figure{}, false
	}
	oldMean := trimmedMean(oldLogs)
	newMean := trimmedMean(newLogs)
	logChange := newMean.minus(oldMean)
	if differences := pairwiseDifferences(oldSlices, newSlices); t.design == paired && len(differences) > 0 {
		// Both servers had the same machine in a turn, so its speed cancels out of each difference.
		logChange = trimmedMean(differences)
	}

	f = Figure{Old: math.Exp(oldMean.mean), OldRange: formatRange(oldMean), NewRange: formatRange(newMean)}
	f.allowedChange = t.allowedChange(d.kind, f.Old)
	noiseFactor := t.noiseFactor(d.kind, f.Old, oldLogs)
	f.noiseFactor = noiseFactor
	f = t.testChange(f, logChange, noiseFactor)

	if adjusted, isKnown := t.logChangeOnEqualMachine(d); isKnown {
		f = t.confirmOnEqualMachine(f, adjusted, noiseFactor)
		logChange = adjusted
	}

	// So far, Same only means that no change was shown. The figure keeps that verdict only if a regression is also ruled out.
	mayExceedAllowedChange := f.onEqualMachine().High > f.allowedChange
	if f.Verdict == Same && mayExceedAllowedChange {
		f.Verdict = Unresolved
		f.probablyWorse = t.isProbablyWorse(d.kind, f, logChange, noiseFactor)
	}
	return f, true
}

// allowedChange returns the largest change with which a figure is the same, as a fraction of its old value.
func (t trial) allowedChange(k kind, oldValue float64) float64 {
	if k == median || k == tail {
		// For a short latency, the regression that the user allows can be smaller than what a test can resolve.
		return max(t.maxRegression, t.tolerance().latencyResolutionMs/oldValue)
	}
	return t.maxRegression
}

// testChange returns the figure with the change, and with the verdict Worse or Better if that is significantly beyond the noise.
func (t trial) testChange(f Figure, logChange estimate, noiseFactor float64) Figure {
	f = f.withLogChange(logChange)
	twoSidedP := 2 * logChange.pValueBeyond(math.Log(noiseFactor))
	f.P = t.corrected(twoSidedP)
	f.Verdict = f.Outcome(t.minChange)
	return f
}

// confirmOnEqualMachine keeps the verdict of the measured figure only if the change on an equally fast machine gives the same
// one. Neither is enough alone: the machine may have caused the measured change, and the estimate of its effect may be wrong.
func (t trial) confirmOnEqualMachine(measured Figure, logChange estimate, noiseFactor float64) Figure {
	adjusted := t.testChange(measured, logChange, noiseFactor)
	measured.logChangeOnEqualMachine = &logChange
	if adjusted.Verdict != measured.Verdict {
		measured.Verdict = Same
		measured.P = max(measured.P, adjusted.P)
	}
	return measured
}

// isProbablyWorse reports whether an unresolved figure must keep the server from passing, even if it is no main figure.
// logChange is the change on an equally fast machine if that is known, and otherwise the measured one.
func (t trial) isProbablyWorse(k kind, f Figure, logChange estimate, noiseFactor float64) bool {
	estimateExceedsAllowedChange := f.onEqualMachine().Change() > f.allowedChange
	if !estimateExceedsAllowedChange {
		return false
	}
	// This is the test for Worse at a laxer level, and without the correction for the number of figures of a scenario.
	probablyBeyondNoise := logChange.pValueBeyond(math.Log(noiseFactor)) < oneSidedLevel/float64(max(1, t.scenarios))
	// A median that has certainly grown must not pass, even if noise may be the cause.
	medianHasGrown := k == median && t.corrected(logChange.pValueBeyond(math.Log1p(f.allowedChange))) < significanceLevel
	// With very few requests nothing is significant, however large the change is.
	farBeyondNoise := f.New > disturbanceFactor*noiseFactor*f.Old
	return probablyBeyondNoise || medianHasGrown || farBeyondNoise
}

// pairwiseDifferences returns new minus old for each slice in which both servers have the figure.
func pairwiseDifferences(oldLogs, newLogs []float64) []float64 {
	var differences []float64
	for i := range min(len(oldLogs), len(newLogs)) {
		differences = append(differences, newLogs[i]-oldLogs[i])
	}
	return onlyFinite(differences)
}

func onlyFinite(values []float64) []float64 {
	var finite []float64
	for _, value := range values {
		if isFinite(value) {
			finite = append(finite, value)
		}
	}
	return finite
}

func isFinite(value float64) bool { return !math.IsInf(value, 0) && !math.IsNaN(value) }

// formatRange writes the confidence interval of a mean of logarithms as benchstat does: "3%" for ± 3 %.
func formatRange(logMean estimate) string {
	if !logMean.hasInterval() {
		return "∞"
	}
	return fmt.Sprintf("%.0f%%", 100*math.Expm1(logMean.marginOfError()))
}
