package compare

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// design is how two servers were tested.
type design int

const (
	separate design = iota // one test of each
	paired                 // turns of both at the same time
	repeated               // several tests of each
)

// noise has the factors by which equal servers can differ throughout a test, so that no confidence interval shows it.
var noise = map[kind][3]float64{
	relativeCPU: {separate: 1.03, paired: 1, repeated: 1},
	cpu:         {separate: 1.35, paired: 1, repeated: 1.15},
	median:      {separate: 1.25, paired: 1.05, repeated: 1},
	throughput:  {separate: 1.25, paired: 1.02, repeated: 1},
	tail:        {separate: 3, paired: 1.5, repeated: 1.25},
	stalls:      {repeated: 2},
	memory:      {repeated: 1.05},
}

// resolution is the change of a latency in ms that never counts: where the kernel puts a process makes as much of a difference.
var resolution = [3]float64{separate: 0.1, paired: 0.03, repeated: 0.03}

// Waits for a processor triple a short tail, but not a long one: that can differ by the factor longTailNoise plus shortTail ms.
const longTailNoise, shortTail = 1.5, 5

// driftWeight is how much of the change of the old server during its test counts as noise.
var driftWeight = [3]float64{separate: 1, paired: 0.25}

// A server whose first part is coldStart times as slow as its second half compiles its code while it runs, as Java does. Two such
// processes of one program end up with different code, by up to the factor compilerNoise.
const coldStart, compilerNoise = 2, 1.1

// gross is a factor that a disturbed machine does not explain.
const gross = 3

// trial has the tests of an old and a new server.
type trial struct {
	design        design
	before, after []*result.Run
	// least is the change from which a figure can be worse, most the one that must be ruled out: 0.05 for 5 %.
	least, most float64
	disturbed   bool
	// compiles is true if turns were left out in which the old server warmed up.
	compiles bool
	figures  int // for Bonferroni's correction
}

// figure compares one figure, and reports whether both servers have it.
func (t trial) figure(d definition) (f Figure, known bool) {
	switch {
	case d.kind == failures:
		f = t.failures(d)
	case d.kind == stalls && t.design != repeated:
		f = t.stalls(d)
	case d.kind == ownStalls:
		f = t.hiddenStalls(d)
	case d.kind == memory && t.design != repeated:
		f = t.memory(d)
	default:
		f = t.means(d)
	}
	known = f.Verdict != ""
	f.Name, f.kind, f.ofOperation, f.Control = d.name, d.kind, d.operation != "", d.kind == control
	if f.Control || d.kind == traffic {
		f.Verdict = ""
		f.suspect = false
	}
	return f, known
}

// units returns the seconds of a separate test, without the first one, or else the intervals of each test.
func (t trial) units(d definition, runs []*result.Run) (all [][]interval) {
	for _, r := range runs {
		switch {
		case t.design == separate:
			all = slices.Collect(slices.Chunk(seconds(r, d.operation)[min(1, len(r.Seconds)):], 1))
		case t.design == paired && d.operation != "" && len(r.Seconds) > 0:
			all = append(all, seconds(r, d.operation))
		default:
			all = append(all, []interval{whole(r, d.operation)})
		}
	}
	return all
}

// parts returns the logarithms of a figure in parts of equal length, -Inf where it is not known. Neighbouring seconds are not independent.
func (t trial) parts(d definition, runs []*result.Run) []float64 {
	units, most := t.units(d, runs), 20
	if t.design == paired && (d.kind == cpu || d.kind == relativeCPU) {
		most = 40 // every turn has enough requests for these
	}
	logs := make([]float64, min(len(units), most))
	for i := range logs {
		logs[i] = math.Log(d.mean(slices.Concat(units[len(units)*i/len(logs) : len(units)*(i+1)/len(logs)]...)))
	}
	return logs
}

func finite(values []float64) []float64 {
	return slices.DeleteFunc(values, func(v float64) bool { return !isFinite(v) })
}

func isFinite(v float64) bool { return !math.IsInf(v, 0) && !math.IsNaN(v) }

// means is the rule for figures that every part of a test has.
func (t trial) means(d definition) Figure {
	x := t.parts(d, t.before)
	y := t.parts(d, t.after)
	var differences []float64
	for i := range min(len(x), len(y)) {
		differences = append(differences, y[i]-x[i])
	}
	x = finite(x)
	y = finite(y)
	differences = finite(differences)
	if len(x) == 0 || len(y) == 0 {
		return Figure{}
	}
	before, after := trimmed(x), trimmed(y)
	change := after.minus(before)
	if t.design == paired && len(differences) > 0 {
		change = trimmed(differences)
	}
	f := Figure{Old: math.Exp(before.mean), OldRange: rangeOf(before), NewRange: rangeOf(after), allowed: t.most}.changedBy(change)
	explained := t.noise(d.kind, x)
	if d.kind == tail && t.design == separate && !t.disturbed {
		explained *= min(1, (longTailNoise+shortTail/f.Old)/noise[tail][separate])
	}
	if d.kind == median || d.kind == tail {
		f.allowed = max(t.most, resolution[t.design]/f.Old)
		explained += (resolution[t.design] + t.wait(d.kind)) / f.Old
	}
	f = t.tested(f, change, explained)
	judged := f
	if adjusted, known := t.onEqualMachine(d); known {
		change, f.adjusted, judged = adjusted, &adjusted, t.tested(f, adjusted, explained)
		if judged.Verdict != f.Verdict { // the estimate of the machine can be wrong too, so worse and better need both
			f.Verdict = Same
			f.P = max(f.P, judged.P)
		}
	}
	if f.Verdict == Same && judged.High > f.allowed {
		// A median that has certainly grown must not pass, even if the machine may be the cause.
		grown := d.kind == median && change.beyond(math.Log1p(f.allowed))*float64(t.figures) < alpha
		probable := change.beyond(math.Log(explained)) < oneSide
		f.Verdict = Unresolved
		f.suspect = judged.Change() > f.allowed && (probable || grown || f.New > gross*explained*f.Old)
	}
	return f
}

// tested returns the figure with a change, and whether that is clearly beyond the factor that noise explains.
func (t trial) tested(f Figure, change estimate, explained float64) Figure {
	f = f.changedBy(change)
	f.P = min(1, 2*change.beyond(math.Log(explained))*float64(t.figures)) // for better and for worse
	f.Verdict = f.Outcome(t.least)
	return f
}

func rangeOf(e estimate) string {
	if e.freedom == 0 {
		return "∞"
	}
	return fmt.Sprintf("%.0f%%", 100*math.Expm1(e.margin()))
}

// noise returns the factor that says nothing about the new server. It grows if the old one differs from itself between the halves of
// its test, as on a restless machine or while Java compiles. Turns cancel most of that.
func (t trial) noise(k kind, old []float64) float64 {
	factor := max(1, noise[k][t.design])
	if half := len(old) / 2; half >= fewestParts {
		drift := trimmed(old[:half]).minus(trimmed(old[half:]))
		certain := max(0, math.Abs(drift.mean)-2*math.Sqrt(drift.variance))
		factor *= math.Exp(certain * driftWeight[t.design])
		if t.compiles || t.design != repeated && old[0]-trimmed(old[half:]).mean > math.Log(coldStart) {
			factor *= compilerNoise
		}
	}
	if t.design == separate { // other programs change even CPU times, through shared caches and cores
		factor *= 1 + max(t.before[0].Generator.OthersShare, t.after[0].Generator.OthersShare)/2
	}
	if t.disturbed {
		return max(factor, gross)
	}
	return factor
}

// waits is how often a request waits for a processor. The lateness of the load generator shows one such wait.
const waits = 3

// wait returns the median or tail latency in ms that a busy machine explains.
func (t trial) wait(k kind) (ms float64) {
	for _, r := range slices.Concat(t.before, t.after) {
		switch late := r.Generator.Lateness; {
		case t.design != separate: // it affects both servers alike
		case k == median:
			ms = max(ms, late.Mean)
		default:
			ms = max(ms, cmp.Or(late.P99, late.Max))
		}
	}
	return waits * ms
}
