package compare

import (
	"fmt"
	"math"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

const (
	// capacityName names the only figure of which more is better.
	capacityName = "Capacity in applications"
	// capacityResolution is the distance between neighbouring sizes of a search, as a fraction.
	capacityResolution = 0.1
	// widestRange is the largest factor between the ends of a range that says where a capacity is: ± 15 %.
	widestRange = 1.15 / 0.85
	// noiseOfVersion1 is the loss that such results are allowed, because their ranges leave out the steps that contradicted each other.
	noiseOfVersion1 = 0.2
)

// Capacities compares two searches for the capacity with the same fleet, by their ranges. The new capacity may be smaller by
// maxRegression, a fraction of the old capacity.
func Capacities(before, after *result.Run, maxRegression float64) Comparison {
	old := before.Capacity
	now := after.Capacity
	c := Comparison{maxRegression: maxRegression}
	if old.Version() == 1 {
		c.maxRegression = max(maxRegression, noiseOfVersion1)
	}

	if doubt := FleetDifference(before, after); doubt != "" {
		c.Doubts = []string{doubt}
		return c
	}
	if before.Scenario.Content != after.Scenario.Content {
		c.Doubts = []string{fmt.Sprintf("the tests differ: %s, and %s", before.Scenario.Content, after.Scenario.Content)}
		return c
	}

	f := capacityFigure(float64(old.Applications), float64(now.Applications))
	kept := 1 - c.maxRegression
	oldUpperEnd := float64(max(old.BrokenAt, old.Applications))
	// Two searches on one server can end one size apart.
	isInOldPlace := old.Version() > 1 && f.New*(1+capacityResolution) >= kept*f.Old && oldUpperEnd <= widestRange*f.Old

	// A loss is shown by the sizes that have held and broken, even if one of the searches did not reach its end.
	switch {
	case now.BrokenAt > 0 && float64(now.BrokenAt) <= kept*f.Old:
		f.markWorse()
	case before.Verdict.Value != result.Valid:
		c.Doubts = []string{"the old result is " + describeVerdict(before.Verdict)}
	case after.Verdict.Value == result.Unstable:
		c.Doubts = []string{"the new result is " + describeVerdict(after.Verdict)}
	case old.BrokenAt > 0 && float64(old.BrokenAt) <= kept*f.New:
		f.Verdict = Better
	case f.New >= kept*oldUpperEnd, isInOldPlace && now.BrokenAt > 0:
		f.Verdict = Same
		c.maxRegression = max(c.maxRegression, math.Ceil(100*(1-f.New/oldUpperEnd))/100)
	default:
		c.Doubts = []string{
			fmt.Sprintf("a loss of %.4g %% is neither shown nor ruled out: for narrower ranges, use a warm server on a quiet machine", 100*c.maxRegression),
			"old: " + old.Headline(), "new: " + now.Headline(),
		}
	}

	if old.BrokenAt == 0 {
		c.capacityUpTo = old.Applications
	}
	c.Figures = []Figure{f}
	return c
}

// FleetDifference says why two capacities are not comparable if their fleets have different versions. Otherwise it returns "".
func FleetDifference(before, after *result.Run) string {
	if !areCapacities(before, after) || before.Capacity.Version() == after.Capacity.Version() {
		return ""
	}
	return fmt.Sprintf("the fleets have the versions %d and %d, which put different loads on a server: "+
		"measure the old server again with the same version of nacos-tck", before.Capacity.Version(), after.Capacity.Version())
}

func capacityFigure(before, after float64) Figure {
	f := figureWithoutInterval(before, after)
	f.Name = capacityName
	f.kind = capacity
	f.main = true
	return f
}

// capacitySeries compares the medians of the ranges on both sides of a change point, which has already ruled chance out.
func capacitySeries(before, after []*result.Run) Comparison {
	oldLow, oldHigh := medianRange(before)
	newLow, newHigh := medianRange(after)
	f := capacityFigure(oldLow, newLow)
	switch {
	case f.Change() < -capacityResolution && newHigh <= oldLow:
		f.markWorse()
	case f.Change() > capacityResolution && newLow >= oldHigh:
		f.Verdict = Better
	default:
		f.Verdict = Same
	}
	return Comparison{Figures: []Figure{f}, maxRegression: capacityResolution}
}

func medianRange(runs []*result.Run) (low, high float64) {
	var lows, highs []int
	for _, r := range runs {
		lows = append(lows, r.Capacity.Applications)
		highs = append(highs, max(r.Capacity.Applications, r.Capacity.BrokenAt))
	}

	slices.Sort(lows)
	slices.Sort(highs)
	return float64(lows[len(lows)/2]), float64(highs[len(highs)/2])
}

// areCapacities reports whether there are results, and all are searches for the capacity.
func areCapacities(runs ...*result.Run) bool {
	return len(runs) > 0 && !slices.ContainsFunc(runs, func(r *result.Run) bool { return r.Capacity == nil })
}

func (c Comparison) describeCapacityPass() []string {
	text := fmt.Sprintf("a loss of more than %.4g %% of the capacity is ruled out", 100*c.maxRegression)
	if c.capacityUpTo > 0 {
		text += fmt.Sprintf(" only for fleets of up to %d applications: the old server got no larger fleet", c.capacityUpTo)
	}
	return []string{text}
}
