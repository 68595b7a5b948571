package compare

import "github.com/aclements/go-moremath/stats"

const (
	// minPointsForSlope is the number of slices that each test needs for a line to be fitted.
	minPointsForSlope = 2 * minSampleSize
	// minExplainedVariance is the fraction of the variance within the tests that the machine must explain (R²). With less, the
	// indicator is too noisy, and the fitted slope is lower than the true one.
	minExplainedVariance = 0.6
	// maxSlope says that no figure grows faster than the machine slows down.
	maxSlope = 1
)

// scatter has a point for each slice of a test. x is the logarithm of an indicator of the machine, and y that of a figure.
type scatter struct{ x, y []float64 }

// newScatter leaves out the slices that lack one of the two values.
func newScatter(x, y []float64) scatter {
	var s scatter
	for i := range x {
		if isFinite(x[i]) && isFinite(y[i]) {
			s.x = append(s.x, x[i])
			s.y = append(s.y, y[i])
		}
	}
	return s
}

func (s scatter) meanX() float64 { return stats.Mean(s.x) }
func (s scatter) meanY() float64 { return stats.Mean(s.y) }

// withoutEffectOfX returns what each y would be at x = 0.
func (s scatter) withoutEffectOfX(slope float64) []float64 {
	adjusted := make([]float64, len(s.y))
	for i := range s.y {
		adjusted[i] = s.y[i] - slope*s.x[i]
	}
	return adjusted
}

// commonSlope fits parallel lines to the tests by least squares, and reports whether they explain enough. Each test is centred on
// its own means, so a difference between the servers does not affect the slope.
func commonSlope(tests ...scatter) (slope estimate, known bool) {
	var sumXX, sumXY, sumYY float64
	points := 0
	for _, test := range tests {
		if len(test.x) < minPointsForSlope {
			return estimate{}, false
		}
		meanX := test.meanX()
		meanY := test.meanY()
		for i := range test.x {
			x := test.x[i] - meanX
			y := test.y[i] - meanY
			sumXX += x * x
			sumXY += x * y
			sumYY += y * y
		}
		points += len(test.x)
	}
	fittedParameters := len(tests) + 1 // a mean for each test, and the slope
	degreesOfFreedom := float64(points - fittedParameters)
	explainedSquares := sumXY * sumXY / sumXX
	residualSquares := max(0, sumYY-explainedSquares)
	slope = estimate{
		mean:             min(sumXY/sumXX, maxSlope),
		variance:         residualSquares / degreesOfFreedom / sumXX,
		degreesOfFreedom: degreesOfFreedom,
	}
	// A figure that falls when the machine slows down does so for another reason.
	risesWithIndicator := sumXY > 0
	explainsEnough := explainedSquares > minExplainedVariance*sumYY
	return slope, risesWithIndicator && explainsEnough
}
