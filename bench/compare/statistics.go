package compare

import (
	"math"
	"slices"
	"sort"

	"github.com/aclements/go-moremath/stats"
)

const (
	// significanceLevel is the largest probability of a false alarm, for all figures together.
	significanceLevel = 0.01
	// oneSidedLevel is the probability that the true value lies above its 95 % confidence interval.
	oneSidedLevel = 0.025
	// minSampleSize is the number of values from which a mean has a confidence interval.
	minSampleSize = 4
)

// estimate is an estimated value with its uncertainty.
type estimate struct {
	mean float64
	// variance is the square of the standard error of the mean.
	variance float64
	// degreesOfFreedom are those of Student's t-distribution. They are 0 if there were too few values for a confidence interval.
	degreesOfFreedom float64
}

func (e estimate) hasInterval() bool      { return e.degreesOfFreedom > 0 }
func (e estimate) standardError() float64 { return math.Sqrt(e.variance) }

// trimmedMean leaves out the lowest and the highest fifth of the values, so that a few disturbed ones change little. Its
// standard error is that of Tukey and McLaughlin.
func trimmedMean(values []float64) estimate {
	sorted := slices.Sorted(slices.Values(values))
	trimmedAtEachEnd := len(sorted) / 5
	kept := sorted[trimmedAtEachEnd : len(sorted)-trimmedAtEachEnd]
	if len(values) < minSampleSize {
		return estimate{mean: stats.Mean(kept)}
	}

	// The kept values alone would vary too little. So each trimmed value counts as the nearest one that was kept (winsorizing).
	lowestKept := kept[0]
	highestKept := kept[len(kept)-1]
	winsorized := make([]float64, len(sorted))
	for i, value := range sorted {
		winsorized[i] = min(max(value, lowestKept), highestKept)
	}
	const minVariance = 1e-12 // keeps equal values from causing a division by 0
	count := float64(len(sorted))
	keptCount := float64(len(kept))
	sumOfSquares := stats.Variance(winsorized) * (count - 1)
	return estimate{
		mean:             stats.Mean(kept),
		variance:         sumOfSquares/(keptCount*(keptCount-1)) + minVariance,
		degreesOfFreedom: keptCount - 1,
	}
}

// minus returns the difference of two independent estimates. For trimmed means, this is the basis of Yuen's test.
func (e estimate) minus(other estimate) estimate {
	difference := estimate{mean: e.mean - other.mean, variance: e.variance + other.variance}
	if e.hasInterval() && other.hasInterval() {
		// This is the approximation of Welch and Satterthwaite, which does not assume equal variances.
		ownTerm := e.variance * e.variance / e.degreesOfFreedom
		otherTerm := other.variance * other.variance / other.degreesOfFreedom
		difference.degreesOfFreedom = difference.variance * difference.variance / (ownTerm + otherTerm)
	}
	return difference
}

// marginOfError returns half the width of the 95 % confidence interval. It is infinite if there is no interval.
func (e estimate) marginOfError() float64 {
	if !e.hasInterval() {
		return math.Inf(1)
	}
	return criticalT(e.degreesOfFreedom) * e.standardError()
}

// criticalT returns the value that Student's t exceeds with the probability oneSidedLevel, rounded up to hundredths.
func criticalT(degreesOfFreedom float64) float64 {
	const maxHundredths = 1000 // the value is 4.31 for two degrees of freedom, and no estimate has fewer
	distribution := stats.TDist{V: degreesOfFreedom}
	hundredths := sort.Search(maxHundredths, func(candidate int) bool {
		return distribution.CDF(-float64(candidate)/100) < oneSidedLevel
	})
	return float64(hundredths) / 100
}

// pValueBeyond returns a one-sided p-value. It is small if the true value is clearly further from 0 than the limit.
func (e estimate) pValueBeyond(limit float64) float64 {
	t := (math.Abs(e.mean) - limit) / e.standardError()
	if !e.hasInterval() || math.IsNaN(t) {
		return 1
	}
	return stats.TDist{V: e.degreesOfFreedom}.CDF(-t)
}

// proportion is a number of events among a total number of occasions.
type proportion struct{ events, total float64 }

func (p proportion) percent() float64 { return 100 * p.events / p.total }

// logLikelihood is that of the observed events, if their probability is the observed proportion.
func (p proportion) logLikelihood() float64 {
	if p.events <= 0 || p.events >= p.total {
		return 0 // with a probability of 0 or 1, the observation is certain
	}
	probability := p.events / p.total
	return p.events*math.Log(probability) + (p.total-p.events)*math.Log1p(-probability)
}

// pValueOfProportions returns a one-sided p-value. It is small if two probabilities explain the events clearly better than a
// common one does (G-test).
func pValueOfProportions(a, b proportion) float64 {
	pooled := proportion{events: a.events + b.events, total: a.total + b.total}
	logLikelihoodRatio := max(0, a.logLikelihood()+b.logLikelihood()-pooled.logLikelihood())
	// G is twice that ratio, and has a chi-squared distribution with one degree of freedom. Its upper tail is erfc(sqrt(G/2)).
	twoSidedP := math.Erfc(math.Sqrt(logLikelihoodRatio))
	return twoSidedP / 2
}
