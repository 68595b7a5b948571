package compare

import (
	"cmp"
	"math"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// The rules in this file are for figures of which a test has one value, and so no confidence interval.

// failures compares shares of bad events. They come in bursts, so they must at least double.
func (t trial) failures(d definition) Figure {
	count := func(runs []*result.Run) (sum result.Counts) {
		for _, r := range runs {
			bad, all := d.count(r)
			sum.Add(result.Counts{OK: all - bad, Failed: bad})
		}
		return sum
	}
	before := count(t.before)
	after := count(t.after)
	if before.Due() == 0 && d.serious { // an older version did not look for these events
		before.OK = after.Due()
	}
	a := float64(before.Failed)
	n := float64(before.Due())
	b := float64(after.Failed)
	m := float64(after.Due())
	if a+b == 0 || n == 0 || m == 0 {
		return Figure{}
	}
	p := proportionsDiffer(a, n, b, m)
	f := Figure{Old: 100 * a / n, New: 100 * b / m, P: 1, Low: -1, High: math.Inf(1)}
	switch {
	case a == 0 && d.tooMany != nil && d.tooMany(after): // the new test fails even without a baseline
		f.P = 0
	case max(f.Old, f.New) > 2*min(f.Old, f.New):
		f.P = min(1, p*float64(t.figures))
	}
	f.Verdict = f.Outcome(t.least)
	if f.Verdict == Same {
		f.Verdict = Unresolved
		f.suspect = f.Change() > t.most && p < oneSide || d.serious && a == 0
		f.unseen = min(100, 100*(b+2*math.Sqrt(b)+4)/m) // above the confidence interval of a Poisson count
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

// stalls looks for requests that took far longer than those of the old server: for a very long one, or for too many to be chance.
func (t trial) stalls(d definition) Figure {
	const (
		short, long   = 10, 500 // ms
		several, many = 3, 8    // seconds or turns
	)
	x := t.values(d, t.before)
	y := t.values(d, t.after)
	if len(x) == 0 || len(y) == 0 {
		return Figure{}
	}
	factor := max(gross, 1+t.most)
	var longestWaits, usualWaits []float64
	for _, r := range slices.Concat(t.before, t.after) {
		late := r.Generator.Lateness
		longestWaits = append(longestWaits, late.Max, r.Generator.Pause)
		usualWaits = append(usualWaits, cmp.Or(late.P999, late.Max))
	}
	isLong := slices.Max(y) > max(factor*slices.Max(x), waits*slices.Max(longestWaits))+long

	// A few hiccups of the old server must not hide stalls that come again and again.
	limit := max(factor*upperDecile(x), waits*upperDecile(usualWaits)) + short
	excess := min(float64(len(x)), float64(len(y))) * (shareAbove(y, limit) - gross*shareAbove(x, limit))

	f := single(slices.Max(x), slices.Max(y), isLong || math.Round(excess) >= many && !t.disturbed)
	f.unseen = factor*f.Old + long
	f.suspect = f.New > f.unseen || math.Round(excess) >= several
	return f
}

// hiddenStalls is stalls for an operation beside one that always takes long, such as a push. It returns no figure unless they stand out.
func (t trial) hiddenStalls(d definition) Figure {
	const hidden = 50 // ms
	if t.design == repeated {
		return Figure{}
	}
	own := t.values(d, t.before)
	all := t.values(longestStall, t.before)
	if len(own) == 0 || len(all) == 0 || upperDecile(all) < upperDecile(own)+hidden {
		return Figure{}
	}
	if f := t.stalls(d); f.suspect || f.Verdict == Worse {
		return f
	}
	return Figure{}
}

func upperDecile(values []float64) float64 {
	return slices.Sorted(slices.Values(values))[len(values)*9/10]
}

func shareAbove(values []float64, limit float64) float64 {
	above := 0.0
	for _, v := range values {
		if v > limit {
			above++
		}
	}
	return above / float64(len(values))
}

// memory compares the peak of the old server with the least that the new one needs near the end, because garbage comes and goes.
func (t trial) memory(d definition) Figure {
	const (
		factor, spare = 1.5, 32 // MiB
		leakFactor    = 1.2     // for a server whose memory keeps growing
		leakGrowth    = 16      // MiB from the second quarter of a test to the last
	)
	x := t.values(d, t.before)
	y := t.values(d, t.after)
	if len(x) == 0 || len(y) == 0 {
		return Figure{}
	}
	peak := slices.Max(x)
	kept := slices.Min(y[len(y)*3/4:])
	limit := max(factor, 1+t.most)*peak + spare
	growth, steady := growthOf(y)
	usualGrowth, _ := growthOf(x)
	growing := steady && growth > gross*usualGrowth && kept > peak
	leaks := growing && growth > gross*usualGrowth+leakGrowth && kept > max(leakFactor, 1+t.most)*peak
	// Otherwise the servers may differ in age, and a heap grows for a long time without a leak.
	equalAge := t.after[0].Target.Own && t.after[0].Load.Duration <= t.before[0].Load.Duration

	f := single(peak, slices.Max(y), kept > limit && leaks || equalAge && (kept > limit || leaks))
	f.unseen = max(limit, f.New)
	f.suspect = kept > limit || leaks
	f.growing = growing && growth > leakGrowth/4
	return f
}

// growthOf returns by how much the lowest value grows from the second quarter to the last, and whether it grows at an even pace. The
// first quarter is left out, in which caches fill.
func growthOf(values []float64) (growth float64, steady bool) {
	n := len(values)
	if n < 2*fewestParts {
		return 0, false
	}
	second := slices.Min(values[n/4 : n/2])
	third := slices.Min(values[n/2 : n*3/4])
	last := slices.Min(values[n*3/4:])
	return max(0, last-second), last > second && min(third-second, last-third) > (last-second)/4
}

func single(before, after float64, worse bool) Figure {
	f := Figure{Old: before, New: after, P: 1, Low: -1, High: math.Inf(1), Verdict: Unresolved}
	if worse {
		f.P = 0
		f.Verdict = Worse
	}
	return f
}
