package compare

import (
	"math"
	"slices"

	"github.com/aclements/go-moremath/stats"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// A virtual machine is faster in some seconds than in others, and so in some tests. The load generator shows that: its CPU time
// follows the speed of the processors, and the delay of its requests the time that a sleeping thread needs to wake up. How much a
// figure of the server depends on these is estimated within the tests, and then taken out of their difference (analysis of covariance).

var sendDelay = definition{kind: median, value: func(i interval) float64 { return i.Response.Mean - i.Service.Mean }}

// leastExplained is the part of the variance within the tests that the machine must explain. With less, the slope is too low.
const leastExplained = 0.6

// maxGeneratorChange is by how much the CPU time of the load generator may differ, unless its delays show that the machine is the cause.
const maxGeneratorChange = 0.15

// generatorDoubt returns why the CPU time of the load generator allows no verdict, empty if it does.
func (t trial) generatorDoubt() string {
	f, known := t.figure(generatorCPU)
	if !known {
		return ""
	}
	tooLarge := math.Abs(f.judged().Change()) > maxGeneratorChange
	if math.Abs(f.Change()) > maxGeneratorChange {
		_, effectKnown := t.onEqualMachine(definition{kind: relativeCPU})
		tooLarge = tooLarge || !effectKnown || math.Abs(math.Log1p(f.Change())) > math.Log(noise[cpu][separate])
	}
	if !tooLarge {
		return ""
	}
	doubt := "the load generator itself needed " + percent(f.Change()) + " CPU time per request"
	if f.adjusted != nil {
		doubt += " (" + percent(f.judged().Change()) + " after allowing for its delays)"
	}
	return doubt + ": the machine was not equally fast, or the answers differ"
}

// onEqualMachine returns the change of a figure as if the machine had been equally fast in two separate tests, and whether that is known.
func (t trial) onEqualMachine(d definition) (change estimate, known bool) {
	// A server can slow the load generator down by taking its processors. That must not excuse it, so its CPU time has to be judged too.
	if t.design != separate || !hasLocalCost(t.before[0]) || !hasLocalCost(t.after[0]) {
		return estimate{}, false
	}
	// the largest distance between the tests that is allowed for
	machine := sendDelay
	farthest := math.Inf(1)
	switch d.kind {
	case relativeCPU:
		d = serverCPU
		machine = generatorCPU
	case control: // the CPU time of the load generator
	case median:
		// Requests are also delayed while a slow server keeps all workers busy. The lateness does not include that.
		farthest = math.Log(max(1, divide(t.after[0].Generator.Lateness.Mean, t.before[0].Generator.Lateness.Mean)))
	default:
		return estimate{}, false
	}
	before := newPoints(t.parts(machine, t.before), t.parts(d, t.before))
	after := newPoints(t.parts(machine, t.after), t.parts(d, t.after))
	slope, known := commonSlope(before, after)
	if !known {
		return estimate{}, false
	}
	distance := stats.Mean(after.x) - stats.Mean(before.x)
	change = trimmed(after.without(slope.mean)).minus(trimmed(before.without(slope.mean)))
	change.mean += slope.mean * max(0, distance-farthest)
	change.variance += slope.variance * distance * distance
	return change, true
}

func hasLocalCost(r *result.Run) bool { return r.Server != nil && !r.Server.Remote && r.Server.CPU > 0 }

// points have the logarithms of a figure of the machine (x) and of the server (y) in the parts of a test.
type points struct{ x, y []float64 }

// newPoints leaves out the parts that lack one of the figures.
func newPoints(x, y []float64) (p points) {
	for i := range x {
		if isFinite(x[i]) && isFinite(y[i]) {
			p.x = append(p.x, x[i])
			p.y = append(p.y, y[i])
		}
	}
	return p
}

// without returns y without the share of x.
func (p points) without(slope float64) []float64 {
	rest := slices.Clone(p.y)
	for i, x := range p.x {
		rest[i] -= slope * x
	}
	return rest
}

// commonSlope fits parallel lines to the tests, and reports whether they explain enough. No figure grows faster than the machine slows down.
func commonSlope(tests ...points) (slope estimate, known bool) {
	var xx, xy, yy float64
	freedom := -1.0
	for _, p := range tests {
		if len(p.x) < 2*fewestParts {
			return estimate{}, false
		}
		meanX := stats.Mean(p.x)
		meanY := stats.Mean(p.y)
		for i := range p.x {
			x, y := p.x[i]-meanX, p.y[i]-meanY
			xx = xx + x*x
			xy = xy + x*y
			yy = yy + y*y
		}
		freedom += float64(len(p.x) - 1)
	}
	explained := xy * xy / xx
	slope = estimate{mean: min(xy/xx, 1), variance: max(0, yy-explained) / freedom / xx, freedom: freedom}
	return slope, xy > 0 && explained > leastExplained*yy
}
