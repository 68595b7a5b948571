package history

import (
	"math"
	"slices"

	"golang.org/x/perf/benchmath"

	"github.com/nacos-tck/nacos-tck/bench/compare"
)

const (
	// alpha is the largest probability that values of an unchanged server look like a change.
	alpha = 0.005
	// shortest is the smallest number of values on each side of a change, so that a single bad result is none.
	shortest = 3
	// longest is the number of earlier values that are considered.
	longest = 40
	// Enough is the number of results from which on a change can be found.
	Enough = 15
)

// changes returns the places of the first values after a change. Like a reader who looks at the history after each new result, it
// searches among the values since the last change: so it also finds one that was undone later.
func changes(values []float64) []int {
	var found []int
	start := 0
	for end := range len(values) + 1 {
		start = max(start, end-longest)
		if at := change(values[start:end]); at > 0 {
			start += at
			found = append(found, start)
		}
	}
	return found
}

// change returns the place of a change, 0 for none: where both parts vary least around their medians.
func change(values []float64) int {
	least := math.Inf(1)
	place := 0
	places := 0
	for at := shortest; at <= len(values)-shortest; at++ {
		places++
		if d := deviation(values[:at]) + deviation(values[at:]); d < least {
			least = d
			place = at
		}
	}
	if places == 0 {
		return 0
	}
	before := values[:place]
	after := values[place:]
	// The best of several places looks more probable than it is.
	p := benchmath.AssumeNothing.Compare(sample(before), sample(after)).P * float64(places)
	if p >= alpha || math.Abs(median(after)/median(before)-1) < compare.DefaultChange {
		return 0
	}
	return place
}

// deviation returns the sum of the distances from the median.
func deviation(values []float64) (sum float64) {
	sorted := slices.Sorted(slices.Values(values))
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
