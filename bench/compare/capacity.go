package compare

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

const (
	// capacityName names the only figure of which more is better.
	capacityName = "Capacity in applications"
	// capacityNoise is the fraction by which the capacities of equal servers can differ.
	capacityNoise = 0.2
	// capacityResolution is the distance between the last two sizes of a search, as a fraction.
	capacityResolution = 0.1
)

// Capacities compares two searches for the capacity with the same fleet. The new capacity may be smaller by maxRegression, a fraction
// of the old capacity, and always by the noise of such searches.
func Capacities(before, after *result.Run, maxRegression float64) Comparison {
	c := Comparison{maxRegression: max(maxRegression, capacityNoise)}
	if before.Scenario.Content != after.Scenario.Content {
		c.Doubts = []string{fmt.Sprintf("the tests differ: %s, and %s", before.Scenario.Content, after.Scenario.Content)}
		return c
	}

	// Each capacity lies between the size that held and the size that broke.
	old := before.Capacity
	now := after.Capacity
	f := capacityFigure(float64(old.Applications), float64(now.Applications))
	kept := 1 - c.maxRegression
	switch {
	case now.BrokenAt > 0 && float64(now.BrokenAt) <= kept*f.Old:
		f.markWorse()
	case before.Verdict.Value != result.Valid:
		c.Doubts = []string{"the old result is " + describeVerdict(before.Verdict)}
	case after.Verdict.Value == result.Unstable:
		c.Doubts = []string{"the new result is " + describeVerdict(after.Verdict)}
	case old.BrokenAt > 0 && float64(old.BrokenAt) <= kept*f.New:
		f.Verdict = Better
	case f.New >= kept*float64(max(old.BrokenAt, old.Applications)):
		f.Verdict = Same
	default:
		c.Doubts = []string{
			fmt.Sprintf("a loss of %.4g %% is neither shown nor ruled out", 100*c.maxRegression), "old: " + old.Headline(), "new: " + now.Headline(),
		}
	}

	if old.BrokenAt == 0 {
		c.capacityUpTo = old.Applications
	}
	c.Figures = []Figure{f}
	return c
}

func capacityFigure(before, after float64) Figure {
	f := figureWithoutInterval(before, after)
	f.Name = capacityName
	f.kind = capacity
	f.main = true
	return f
}

// capacitySeries compares the medians on both sides of a change point, which has already ruled chance out.
func capacitySeries(before, after []*result.Run) Comparison {
	f := capacityFigure(medianCapacity(before), medianCapacity(after))
	switch {
	case f.Change() < -capacityResolution:
		f.markWorse()
	case f.Change() > capacityResolution:
		f.Verdict = Better
	default:
		f.Verdict = Same
	}
	return Comparison{Figures: []Figure{f}, maxRegression: capacityResolution}
}

func medianCapacity(runs []*result.Run) float64 {
	var sizes []int
	for _, r := range runs {
		sizes = append(sizes, r.Capacity.Applications)
	}
	slices.Sort(sizes)
	return float64(sizes[len(sizes)/2])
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
