package compare

import (
	"math"
	"slices"
	"sort"

	"github.com/aclements/go-moremath/stats"
)

const (
	alpha       = 0.01  // the largest probability of a false alarm, for all figures together
	oneSide     = 0.025 // the probability that a value lies above its confidence interval
	fewestParts = 4     // for a confidence interval
)

// estimate is a mean with its squared standard error and degrees of freedom, which are 0 for too few values.
type estimate struct{ mean, variance, freedom float64 }

// trimmed leaves out the lowest and the highest fifth, so that a few disturbed values change little (Tukey and McLaughlin).
func trimmed(values []float64) estimate {
	sorted := slices.Sorted(slices.Values(values))
	cut := len(values) / 5
	kept := sorted[cut : len(sorted)-cut]
	if len(values) < fewestParts {
		return estimate{mean: stats.Mean(kept)}
	}
	for i, v := range sorted {
		sorted[i] = min(max(v, kept[0]), kept[len(kept)-1])
	}
	const rounding = 1e-12 // keeps equal values from dividing by 0
	n := float64(len(sorted))
	k := float64(len(kept))
	return estimate{stats.Mean(kept), stats.Variance(sorted)*(n-1)/(k*(k-1)) + rounding, k - 1}
}

// minus returns the difference of independent estimates (Yuen's test).
func (e estimate) minus(o estimate) estimate {
	d := estimate{mean: e.mean - o.mean, variance: e.variance + o.variance}
	if e.freedom > 0 && o.freedom > 0 {
		d.freedom = d.variance * d.variance / (e.variance*e.variance/e.freedom + o.variance*o.variance/o.freedom)
	}
	return d
}

// margin is half the width of the 95 % confidence interval.
func (e estimate) margin() float64 {
	if !(e.freedom > 0) {
		return math.Inf(1)
	}
	hundredths := sort.Search(1000, func(t int) bool { return stats.TDist{V: e.freedom}.CDF(-float64(t)/100) < oneSide })
	return float64(hundredths) / 100 * math.Sqrt(e.variance)
}

// beyond returns the p-value for a mean that is further from 0 than a limit.
func (e estimate) beyond(limit float64) float64 {
	t := (limit - math.Abs(e.mean)) / math.Sqrt(e.variance)
	if !(e.freedom > 0) || math.IsNaN(t) {
		return 1
	}
	return stats.TDist{V: e.freedom}.CDF(t)
}

// proportionsDiffer returns the one-sided p-value for a of n against b of m (G-test).
func proportionsDiffer(a, n, b, m float64) float64 {
	likelihood := func(k, of float64) float64 {
		if k <= 0 || k >= of {
			return 0
		}
		return k*math.Log(k/of) + (of-k)*math.Log1p(-k/of)
	}
	return math.Erfc(math.Sqrt(max(0, likelihood(a, n)+likelihood(b, m)-likelihood(a+b, n+m)))) / 2
}
