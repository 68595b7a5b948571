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

// gross is a factor that a disturbed machine does not explain.
const gross = 3

// trial has the tests of an old and a new server.
type trial struct {
	design        design
	before, after []*result.Run
	// least is the change from which a figure can be worse, most the one that must be ruled out: 0.05 for 5 %.
	least, most float64
	disturbed   bool
	figures     int // for Bonferroni's correction
}

// figure compares one figure, and reports whether both servers have it.
func (t trial) figure(d definition) (f Figure, known bool) {
	switch {
	case d.kind == failures:
		f = t.failures(d)
	case d.kind == stalls && t.design != repeated:
		f = t.stalls(d)
	case d.kind == memory && t.design != repeated:
		f = t.memory(d)
	default:
		f = t.means(d)
	}
	known = f.Verdict != ""
	f.Name, f.kind, f.ofOperation, f.Control = d.name, d.kind, d.operation != "", d.kind == control
	if f.Control || d.kind == traffic {
		f.Verdict, f.suspect = "", false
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
	return slices.DeleteFunc(values, func(v float64) bool { return math.IsInf(v, 0) || math.IsNaN(v) })
}

// means is the rule for figures that every part of a test has.
func (t trial) means(d definition) Figure {
	x, y := t.parts(d, t.before), t.parts(d, t.after)
	var differences []float64
	for i := range min(len(x), len(y)) {
		differences = append(differences, y[i]-x[i])
	}
	if x, y, differences = finite(x), finite(y), finite(differences); len(x) == 0 || len(y) == 0 {
		return Figure{}
	}
	before, after := trimmed(x), trimmed(y)
	change := after.minus(before)
	if t.design == paired && len(differences) > 0 {
		change = trimmed(differences)
	}
	f := Figure{
		Old: math.Exp(before.mean), New: math.Exp(before.mean + change.mean), OldRange: rangeOf(before), NewRange: rangeOf(after),
		Low: math.Expm1(change.mean - change.margin()), High: math.Expm1(change.mean + change.margin()), allowed: t.most,
	}
	explained := t.noise(d.kind, x)
	if d.kind == median || d.kind == tail {
		f.allowed = max(t.most, resolution[t.design]/f.Old)
		explained += (resolution[t.design] + t.wait(d.kind)) / f.Old
	}
	p := change.beyond(math.Log(explained))
	f.P = min(1, 2*p*float64(t.figures)) // for better and for worse
	if f.Verdict = f.Outcome(t.least); f.Verdict == Same && f.High > f.allowed {
		// A median that has certainly grown must not pass, even if the machine may be the cause.
		grown := d.kind == median && change.beyond(math.Log1p(f.allowed))*float64(t.figures) < alpha
		f.Verdict, f.suspect = Unresolved, f.Change() > f.allowed && (p < oneSide || grown || f.New > gross*explained*f.Old)
	}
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
		factor *= math.Exp(max(0, math.Abs(drift.mean)-2*math.Sqrt(drift.variance)) * [3]float64{separate: 1, paired: 0.25}[t.design])
	}
	if t.design == separate { // other programs change even CPU times, through shared caches and cores
		factor *= 1 + max(t.before[0].Generator.OthersShare, t.after[0].Generator.OthersShare)/2
	}
	if t.disturbed {
		return max(factor, gross)
	}
	return factor
}

// wait returns the latency in ms that a busy machine explains. The lateness of the load generator shows one wait for a processor;
// a request has several.
func (t trial) wait(k kind) (ms float64) {
	const waits = 3
	for _, r := range slices.Concat(t.before, t.after) {
		switch late := r.Generator.Lateness; {
		case k == stalls:
			ms = max(ms, late.Max, r.Generator.Pause)
		case t.design == separate && k == median:
			ms = max(ms, late.Mean)
		case t.design == separate:
			ms = max(ms, cmp.Or(late.P99, late.Max))
		}
	}
	return waits * ms
}

// failures counts all requests. Failures come in bursts, so they must at least double.
func (t trial) failures(d definition) Figure {
	count := func(runs []*result.Run) (failed, due float64) {
		for _, r := range runs {
			i := whole(r, d.operation)
			if r.Verdict.Value == result.GeneratorLimit {
				i.Dropped = 0
			}
			failed, due = failed+float64(i.Failed+i.Dropped), due+float64(i.Due())
		}
		return failed, due
	}
	a, n := count(t.before)
	b, m := count(t.after)
	if a+b == 0 || n == 0 || m == 0 {
		return Figure{}
	}
	p := proportionsDiffer(a, n, b, m)
	f := Figure{Old: 100 * a / n, New: 100 * b / m, P: 1, Low: -1, High: math.Inf(1)}
	if max(f.Old, f.New) > 2*min(f.Old, f.New) {
		f.P = min(1, p*float64(t.figures))
	}
	if f.Verdict = f.Outcome(t.least); f.Verdict == Same {
		f.Verdict, f.suspect = Unresolved, f.Change() > t.most && p < oneSide
		f.unseen = 100 * (b + 2*math.Sqrt(b) + 4) / m // above the confidence interval of a Poisson count
	}
	return f
}

// values returns the known values of all units.
func (t trial) values(d definition, runs []*result.Run) (all []float64) {
	for _, unit := range t.units(d, runs) {
		if v := d.mean(unit); v > 0 {
			all = append(all, v)
		}
	}
	return all
}

// stalls looks for requests that took far longer than any of the old server: for a very long one, or for too many to be chance.
func (t trial) stalls(d definition) Figure {
	const (
		short, long   = 10, 500 // ms
		several, many = 3, 8    // seconds or turns
	)
	x, y := t.values(d, t.before), t.values(d, t.after)
	if len(x) == 0 || len(y) == 0 {
		return Figure{}
	}
	usual := max(gross, 1+t.most) * slices.Max(x)
	explained, count := max(usual, t.wait(stalls)), 0.0
	for _, v := range y {
		if v > explained+short {
			count += min(1, float64(len(x))/float64(len(y)))
		}
	}
	f := single(slices.Max(x), slices.Max(y), slices.Max(y) > explained+long || count >= many && !t.disturbed)
	f.unseen = usual + long
	f.suspect = f.New > f.unseen || count >= several
	return f
}

// memory compares the peak of the old server with the least that the new one needs near the end, because garbage comes and goes.
func (t trial) memory(d definition) Figure {
	const factor, spare = 1.5, 32 // MiB
	x, y := t.values(d, t.before), t.values(d, t.after)
	if len(x) == 0 || len(y) == 0 {
		return Figure{}
	}
	limit, kept := max(factor, 1+t.most)*slices.Max(x)+spare, slices.Min(y[len(y)*3/4:])
	// Otherwise the servers may differ in age, and a heap grows for a long time without a leak.
	equalAge := t.after[0].Target.Own && t.after[0].Load.Duration <= t.before[0].Load.Duration
	f := single(slices.Max(x), slices.Max(y), kept > limit && equalAge)
	f.unseen, f.suspect = max(limit, f.New), kept > limit
	return f
}

// single returns a figure of which a test has one value, and so no confidence interval.
func single(before, after float64, worse bool) Figure {
	f := Figure{Old: before, New: after, P: 1, Low: -1, High: math.Inf(1), Verdict: Unresolved}
	if worse {
		f.P, f.Verdict = 0, Worse
	}
	return f
}
