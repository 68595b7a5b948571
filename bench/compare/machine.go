package compare

import (
	"math"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// A virtual machine is faster in some seconds than in others, and so in some tests than in others. The load generator shows that,
// because its work is always the same. Its CPU time follows the speed of the processors, and the delay of its requests follows
// the time that a sleeping thread needs to wake up. These two are the indicators of the machine.
//
// The slices within each test show how strongly a figure of the server follows an indicator. That effect is then taken out of the
// difference between the tests. This method is known as analysis of covariance.

// sendDelay is the indicator for latencies, and for the CPU time of the load generator.
var sendDelay = definition{kind: median, value: interval.sendDelayMs}

// maxGeneratorChange is the fraction by which the CPU time of the load generator may differ, unless its delays show that the
// machine is the cause.
const maxGeneratorChange = 0.15

// hasOneGenerator reports whether the load generator did the same work in all tests. Its cost differs between versions of nacos-tck.
func (t trial) hasOneGenerator() bool {
	version := t.after[0].Tool.Version
	return !slices.ContainsFunc(slices.Concat(t.before, t.after), func(run *result.Run) bool { return run.Tool.Version != version })
}

// doubtAboutMachine returns why the CPU time of the load generator allows no verdict, or "" if it allows one.
func (t trial) doubtAboutMachine() string {
	if !t.hasOneGenerator() {
		return ""
	}
	generator, known := t.compareFigure(generatorCPU)
	if !known || !t.generatorChangedTooMuch(generator) {
		return ""
	}
	doubt := "the load generator itself needed " + formatChange(generator.Change()) + " CPU time per request"
	if generator.logChangeOnEqualMachine != nil {
		doubt += " (" + formatChange(generator.onEqualMachine().Change()) + " after allowing for its delays)"
	}
	return doubt + ": the machine was not equally fast, or the answers differ"
}

func (t trial) generatorChangedTooMuch(generator Figure) bool {
	unexplainedChange := generator.onEqualMachine().Change()
	if math.Abs(unexplainedChange) > maxGeneratorChange {
		return true
	}
	if math.Abs(generator.Change()) > maxGeneratorChange {
		// The machine explains the change. That helps only if its effect on the server is known too, and only as far as the speed
		// of a machine usually varies.
		_, effectOnServerIsKnown := t.logChangeOnEqualMachine(relativeServerCPU)
		usualFactor := tolerances[separate].noiseFactors[cpu]
		unusuallyLarge := math.Abs(math.Log1p(generator.Change())) > math.Log(usualFactor)
		return !effectOnServerIsKnown || unusuallyLarge
	}
	return false
}

// logChangeOnEqualMachine estimates log(new/old) of a figure as if the machine had been equally fast in two separate tests.
func (t trial) logChangeOnEqualMachine(d definition) (logChange estimate, known bool) {
	if t.design != separate {
		return estimate{}, false
	}
	// A server can slow the load generator down by taking its processors. That must not excuse the server, so the machine is
	// allowed for only where the CPU time of the server is judged too.
	if !hasLocalCPUTime(t.before[0]) || !hasLocalCPUTime(t.after[0]) {
		return estimate{}, false
	}
	unlimited := math.Inf(1)
	switch d.kind {
	case relativeCPU:
		// The plain ratio assumes that both CPU times follow the machine equally. The fitted slope replaces that assumption.
		return t.logChangeAtEqualIndicator(serverCPU, generatorCPU, unlimited)
	case control:
		return t.logChangeAtEqualIndicator(d, sendDelay, unlimited)
	case median:
		// Requests are also delayed while a slow server keeps all workers busy. The lateness of the load generator does not
		// include that wait, so the machine is blamed for no more than the lateness has grown.
		latenessFactor := divideOrZero(t.after[0].Generator.Lateness.Mean, t.before[0].Generator.Lateness.Mean)
		return t.logChangeAtEqualIndicator(d, sendDelay, math.Log(max(1, latenessFactor)))
	default:
		return estimate{}, false
	}
}

// hasLocalCPUTime reports whether the server was measured, and shared its processors with the load generator.
func hasLocalCPUTime(run *result.Run) bool {
	return run.Server != nil && !run.Server.Remote && run.Server.CPU > 0
}

// logChangeAtEqualIndicator estimates log(new/old) of a figure without the effect of an indicator of the machine. Of a rise of
// the indicator's logarithm, at most maxExcusedRise is put down to the machine.
func (t trial) logChangeAtEqualIndicator(figure, indicator definition, maxExcusedRise float64) (logChange estimate, known bool) {
	before := newScatter(t.logsOfSlices(indicator, t.before), t.logsOfSlices(figure, t.before))
	after := newScatter(t.logsOfSlices(indicator, t.after), t.logsOfSlices(figure, t.after))
	slope, known := commonSlope(before, after)
	if !known {
		return estimate{}, false
	}
	oldMean := trimmedMean(before.withoutEffectOfX(slope.mean))
	newMean := trimmedMean(after.withoutEffectOfX(slope.mean))
	logChange = newMean.minus(oldMean)

	// That has taken out the effect of the whole rise. Put back what the machine does not excuse.
	rise := after.meanX() - before.meanX()
	logChange.mean += slope.mean * max(0, rise-maxExcusedRise)
	// An error of the slope matters more, the further the indicator has moved.
	logChange.variance += slope.variance * rise * rise
	return logChange, true
}
