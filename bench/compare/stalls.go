package compare

import (
	"cmp"
	"math"
	"slices"
)

const (
	// stallFactor is by how much a stall must exceed the requests to the old server, and by how much stalls must be more frequent.
	stallFactor = disturbanceFactor

	// A single stall must exceed its limit by far, because any machine pauses at times. Stalls that repeat need less.
	singleStallMarginMs   = 500
	repeatedStallMarginMs = 10

	// These are numbers of seconds or turns with a stall, beyond those that the old server explains.
	stallsForProbablyWorse = 3
	stallsForWorse         = 8

	// hidingMarginMs is by how much other requests must be longer than those of an operation to hide its stalls.
	hidingMarginMs = 50
)

// compareStalls is the rule for requests that took far longer than those to the old server. One very long request makes the new
// server worse, and so do shorter stalls that are too many to be chance.
func (t trial) compareStalls(d definition) (f Figure, known bool) {
	// These are the longest requests of each second or turn.
	oldMs := t.knownValues(d, t.before)
	newMs := t.knownValues(d, t.after)
	if len(oldMs) == 0 || len(newMs) == 0 {
		return Figure{}, false
	}
	f = figureWithoutInterval(slices.Max(oldMs), slices.Max(newMs))
	factor := max(stallFactor, 1+t.maxRegression)
	longestWaitMs, usualWaitMs := t.generatorWaitsMs()

	// If the load generator had to wait as well, the machine has stalled and not the server.
	singleLimitMs := max(factor*f.Old, waitsPerRequest*longestWaitMs) + singleStallMarginMs
	hasLongStall := f.New > singleLimitMs

	// This limit does not follow the longest old request, so that a few hiccups of the old server cannot hide stalls that repeat.
	repeatedLimitMs := max(factor*percentile90(oldMs), waitsPerRequest*usualWaitMs) + repeatedStallMarginMs
	extraStalls := countExtraStalls(oldMs, newMs, repeatedLimitMs)
	hasManyStalls := extraStalls >= stallsForWorse && !t.disturbed

	if hasLongStall || hasManyStalls {
		f.markWorse()
	}
	// The machine can excuse a long stall from being worse, but the server does not pass with it.
	f.detectionLimit = factor*f.Old + singleStallMarginMs
	f.probablyWorse = f.New > f.detectionLimit || extraStalls >= stallsForProbablyWorse
	return f, true
}

// compareOperationStalls is compareStalls for one operation. It is needed beside an operation that always takes long, such as a
// push, because the longest requests of all then hide the stalls of the others. It returns no figure unless it finds stalls.
func (t trial) compareOperationStalls(d definition) (f Figure, known bool) {
	if t.design == repeated {
		return Figure{}, false // a history does not keep single seconds
	}
	ofOperationMs := t.knownValues(d, t.before)
	ofAllMs := t.knownValues(longestStall, t.before)
	if len(ofOperationMs) == 0 || len(ofAllMs) == 0 {
		return Figure{}, false
	}
	if percentile90(ofAllMs) < percentile90(ofOperationMs)+hidingMarginMs {
		return Figure{}, false // the figure of all operations shows these stalls too
	}
	f, known = t.compareStalls(d)
	foundStalls := f.Verdict == Worse || f.probablyWorse
	return f, known && foundStalls
}

// generatorWaitsMs returns the longest time for which the load generator itself was held up in any test, and the time that it
// stayed below in most of them.
func (t trial) generatorWaitsMs() (longest, usual float64) {
	var longestWaits, usualWaits []float64
	for _, run := range slices.Concat(t.before, t.after) {
		lateness := run.Generator.Lateness
		longestWaits = append(longestWaits, lateness.Max, run.Generator.Pause)
		usualWaits = append(usualWaits, cmp.Or(lateness.P999, lateness.Max))
	}
	return slices.Max(longestWaits), percentile90(usualWaits)
}

// countExtraStalls returns in how many seconds or turns the new server exceeded a limit, beyond stallFactor times those of the
// old server. Tests of different lengths are scaled to the shorter one.
func countExtraStalls(oldMs, newMs []float64, limitMs float64) float64 {
	extraFraction := fractionAbove(newMs, limitMs) - stallFactor*fractionAbove(oldMs, limitMs)
	observations := min(len(oldMs), len(newMs))
	return math.Round(float64(observations) * extraFraction)
}

func percentile90(values []float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	return sorted[len(sorted)*9/10]
}

func fractionAbove(values []float64, limit float64) float64 {
	count := 0
	for _, value := range values {
		if value > limit {
			count++
		}
	}
	return float64(count) / float64(len(values))
}
