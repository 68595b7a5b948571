package compare

import "slices"

const (
	// A server needs too much memory if it keeps more than memoryFactor times the old peak plus memoryMarginMiB.
	memoryFactor    = 1.5
	memoryMarginMiB = 32

	// A leak needs only leakPeakFactor times the old peak. In return, the memory must have grown steadily, by more than
	// leakGrowthFactor times the growth of the old server plus leakMarginMiB.
	leakPeakFactor   = 1.2
	leakGrowthFactor = disturbanceFactor
	leakMarginMiB    = 16

	// noticeableGrowthMiB is the growth for which a test without a fixed length goes on, to see whether it is a leak.
	noticeableGrowthMiB = leakMarginMiB / 4
)

// compareMemory is the rule for the memory of the server. Garbage comes and goes, so it compares the highest value of the old
// server with the lowest value that the new one reaches near the end.
func (t trial) compareMemory(d definition) (f Figure, known bool) {
	oldMiB := t.knownValues(d, t.before)
	newMiB := t.knownValues(d, t.after)
	if len(oldMiB) == 0 || len(newMiB) == 0 {
		return Figure{}, false
	}
	oldPeakMiB := slices.Max(oldMiB)
	retainedMiB := lowestInQuarter(newMiB, 4)
	limitMiB := max(memoryFactor, 1+t.maxRegression)*oldPeakMiB + memoryMarginMiB
	exceedsLimit := retainedMiB > limitMiB

	growth := growthOf(newMiB)
	explainedGrowthMiB := leakGrowthFactor * growthOf(oldMiB).totalMiB
	outgrowsOldServer := growth.steady && growth.totalMiB > explainedGrowthMiB && retainedMiB > oldPeakMiB
	grewLikeLeak := growth.totalMiB > explainedGrowthMiB+leakMarginMiB
	exceedsLeakLimit := retainedMiB > max(leakPeakFactor, 1+t.maxRegression)*oldPeakMiB
	leaks := outgrowsOldServer && grewLikeLeak && exceedsLeakLimit

	hasOneSign := exceedsLimit || leaks
	hasBothSigns := exceedsLimit && leaks
	f = figureWithoutInterval(oldPeakMiB, slices.Max(newMiB))
	// A heap grows for a long time without a leak. So one sign is not enough if the new server may have run for longer.
	if hasBothSigns || (hasOneSign && t.newServerIsNoOlder()) {
		f.markWorse()
	}
	f.probablyWorse = hasOneSign
	f.detectionLimit = max(limitMiB, f.New)
	f.stillGrowing = outgrowsOldServer && growth.totalMiB > noticeableGrowthMiB
	return f, true
}

// newServerIsNoOlder reports whether nacos-tck started the new server, and tested it no longer than the old one. In a set, both
// heaps have grown by chance in the earlier scenarios.
func (t trial) newServerIsNoOlder() bool {
	return t.scenarios == 0 && t.after[0].Target.Own && t.after[0].Load.Duration <= t.before[0].Load.Duration
}

// memoryGrowth says how the lowest value changes from the second quarter of a test to the last. The first quarter is left out,
// because caches fill in it.
type memoryGrowth struct {
	// totalMiB is 0 if the memory has shrunk, or if the test was too short to tell.
	totalMiB float64
	// steady is true if the memory grew all the time, and not in one jump.
	steady bool
}

func growthOf(valuesMiB []float64) memoryGrowth {
	const minValues = 8 // two in each quarter
	if len(valuesMiB) < minValues {
		return memoryGrowth{}
	}
	second := lowestInQuarter(valuesMiB, 2)
	third := lowestInQuarter(valuesMiB, 3)
	last := lowestInQuarter(valuesMiB, 4)
	if last <= second {
		return memoryGrowth{}
	}
	total := last - second
	// At a perfectly even pace, each of the two steps would be half of the total.
	smallerStep := min(third-second, last-third)
	return memoryGrowth{totalMiB: total, steady: smallerStep > total/4}
}

// lowestInQuarter counts the quarters from 1 to 4.
func lowestInQuarter(values []float64, quarter int) float64 {
	from := len(values) * (quarter - 1) / 4
	to := len(values) * quarter / 4
	return slices.Min(values[from:to])
}
