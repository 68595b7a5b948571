package history

import (
	"math"
	"slices"

	"golang.org/x/perf/benchmath"

	"github.com/nacos-tck/nacos-tck/bench/compare"
)

const (
	// significanceLevel is the largest probability that values of an unchanged server look like a change.
	significanceLevel = 0.005
	// minValuesPerSide is the number of values that must lie on each side of a change, so that a single bad result is none.
	minValuesPerSide = 3
	// maxEarlierValues is the number of earlier values that are considered.
	maxEarlierValues = 40
	// Enough is the number of results from which on a change can be found.
	Enough = 15
)

// changePoints returns the index of the first value after each change. Like a reader who looks at the history after each new
// result, it searches among the values since the last change. So it also finds a change that was undone later.
func changePoints(values []float64) []int {
	var points []int
	start := 0
	for end := range len(values) + 1 {
		start = max(start, end-maxEarlierValues)
		if offset, found := changePoint(values[start:end]); found {
			start += offset
			points = append(points, start)
		}
	}
	return points
}

// changePoint returns the index of the first value after a change, if the values have one that is significant and large enough.
func changePoint(values []float64) (index int, found bool) {
	candidates := len(values) - 2*minValuesPerSide + 1
	if candidates < 1 {
		return 0, false
	}
	index = bestSplit(values)
	before := values[:index]
	after := values[index:]
	// The best of several candidates looks more significant than it is, so its p-value gets Bonferroni's correction.
	p := benchmath.AssumeNothing.Compare(sample(before), sample(after)).P * float64(candidates)
	change := median(after)/median(before) - 1
	if p >= significanceLevel || math.Abs(change) < compare.DefaultChange {
		return 0, false
	}
	return index, true
}

// bestSplit returns the index that splits the values so that both sides vary least around their medians.
func bestSplit(values []float64) int {
	best := minValuesPerSide
	lowestDeviation := math.Inf(1)
	for index := minValuesPerSide; index <= len(values)-minValuesPerSide; index++ {
		total := deviation(values[:index]) + deviation(values[index:])
		if total < lowestDeviation {
			best = index
			lowestDeviation = total
		}
	}
	return best
}

// deviation returns the sum of the distances from the median.
func deviation(values []float64) (sum float64) {
	sorted := slices.Sorted(slices.Values(values))
	// The median lies between the i-th lowest and the i-th highest value, so their two distances add up to their difference.
	for i := range len(sorted) / 2 {
		sum += sorted[len(sorted)-1-i] - sorted[i]
	}
	return sum
}

func sample(values []float64) *benchmath.Sample {
	return benchmath.NewSample(slices.Clone(values), &benchmath.DefaultThresholds)
}

func median(values []float64) float64 {
	const confidence = 0.95
	return benchmath.AssumeNothing.Summary(sample(values), confidence).Center
}
