package compare

import (
	"cmp"
	"math"
	"slices"
)

// tolerance says by how much equal servers can differ throughout their tests, so that no confidence interval shows it.
type tolerance struct {
	// noiseFactors has the usual factor for each kind of figure. It is 1 for a kind that is not listed.
	noiseFactors map[kind]float64
	// latencyResolutionMs is the change of a latency that never counts: where the kernel puts a process makes as much of a difference.
	latencyResolutionMs float64
	// driftWeight is the fraction of the old server's own change during its test that counts as further noise.
	driftWeight float64
}

var tolerances = map[design]tolerance{
	separate: {
		noiseFactors:        map[kind]float64{relativeCPU: 1.03, cpu: 1.35, median: 1.25, throughput: 1.25, tail: 3},
		latencyResolutionMs: 0.1,
		driftWeight:         1,
	},
	paired: {
		noiseFactors:        map[kind]float64{median: 1.05, throughput: 1.02, tail: 1.5},
		latencyResolutionMs: 0.03,
		driftWeight:         0.25, // turns cancel most of a drift
	},
	repeated: {
		noiseFactors:        map[kind]float64{cpu: 1.15, tail: 1.25, stalls: 2, memory: 1.05},
		latencyResolutionMs: 0.03,
		driftWeight:         0, // what differs between whole tests already shows in the confidence interval
	},
}

func (t trial) tolerance() tolerance { return tolerances[t.design] }

const (
	// disturbanceFactor is the largest factor that is put down to a disturbed machine.
	disturbanceFactor = 3

	// waitsPerRequest is how often a request waits for a processor. The lateness of the load generator shows one such wait.
	waitsPerRequest = 3

	// Waits for a processor can triple a short tail latency, but not a long one. That can differ by longTailFactor plus
	// longTailMarginMs.
	longTailFactor   = 1.5
	longTailMarginMs = 5

	// A server that is coldStartFactor times as slow at its start as later on compiles its code while it runs, as Java does. Two
	// such processes of one program end up with different code, whose speed differs by up to compilerNoiseFactor.
	coldStartFactor     = 2
	compilerNoiseFactor = 1.1
)

// noiseFactor returns the factor by which a figure can change without saying anything about the new server. oldLogs are the
// logarithms of the figure in the slices of the old server, and oldValue is their mean in the unit of the figure.
func (t trial) noiseFactor(k kind, oldValue float64, oldLogs []float64) float64 {
	factor := max(1, t.tolerance().noiseFactors[k])
	if t.scenarios > 0 {
		factor = max(factor, setNoiseFactor)
	}
	if half := len(oldLogs) / 2; half >= minSampleSize {
		firstHalf := trimmedMean(oldLogs[:half])
		secondHalf := trimmedMean(oldLogs[half:])
		factor *= t.driftFactor(firstHalf, secondHalf)
		if t.compilesWhileRunning(oldLogs[0], secondHalf) {
			factor *= compilerNoiseFactor
		}
	}
	if t.design == separate {
		factor *= t.otherProgramsFactor()
	}
	if t.disturbed {
		factor = max(factor, disturbanceFactor)
	} else if t.design == separate && k == tail {
		factor *= t.longTailReduction(oldValue)
	}
	if k == median || k == tail {
		// This noise is a time, so it matters more the shorter the latency is.
		noiseMs := t.tolerance().latencyResolutionMs + t.processorWaitMs(k)
		factor += noiseMs / oldValue
	}
	return factor
}

// driftFactor returns the noise that the old server shows by differing from itself between the halves of its test, as on a
// restless machine or while Java compiles.
func (t trial) driftFactor(firstHalf, secondHalf estimate) float64 {
	drift := firstHalf.minus(secondHalf)
	// Up to two standard errors can be chance, which the t-test allows for anyway.
	certainDrift := max(0, math.Abs(drift.mean)-2*drift.standardError())
	return math.Exp(certainDrift * t.tolerance().driftWeight)
}

// compilesWhileRunning reports whether the old server was much slower at its start than later on.
func (t trial) compilesWhileRunning(logOfFirstSlice float64, secondHalf estimate) bool {
	switch {
	case t.warmUpLeftOut:
		return true
	case t.design == repeated:
		return false // the first slice is a whole test, not the start of one
	default:
		return logOfFirstSlice-secondHalf.mean > math.Log(coldStartFactor)
	}
}

// otherProgramsFactor returns the noise from other programs on the machine. They change even CPU times, through shared caches
// and cores: by up to half, if they use all processors.
func (t trial) otherProgramsFactor() float64 {
	shareOfProcessors := max(t.before[0].Generator.OthersShare, t.after[0].Generator.OthersShare)
	return 1 + shareOfProcessors/2
}

// longTailReduction returns the number, at most 1, that turns the noise factor of a short tail latency into that of the given one.
func (t trial) longTailReduction(oldTailMs float64) float64 {
	factorOfLongTail := longTailFactor + longTailMarginMs/oldTailMs
	factorOfShortTail := t.tolerance().noiseFactors[tail]
	return min(1, factorOfLongTail/factorOfShortTail)
}

// processorWaitMs returns how much of a median or tail latency a busy machine explains.
func (t trial) processorWaitMs(k kind) float64 {
	if t.design != separate {
		return 0 // the waits affect both servers alike
	}
	latenessMs := 0.0
	for _, run := range slices.Concat(t.before, t.after) {
		lateness := run.Generator.Lateness
		if k == median {
			latenessMs = max(latenessMs, lateness.Mean)
		} else {
			latenessMs = max(latenessMs, cmp.Or(lateness.P99, lateness.Max))
		}
	}
	return waitsPerRequest * latenessMs
}
