package audit

import "github.com/nacos-tck/nacos-tck/bench/result"

// Drift returns how the figures of a long run change per hour, nil for one of less than ten minutes. The first fifth is left out,
// in which heaps and caches fill.
func Drift(seconds []result.Second) *result.Drift {
	const (
		minIntervals = 10
		minSeconds   = 599 // the last request is due shortly before the end
	)
	if len(seconds) < minIntervals || seconds[len(seconds)-1].End < minSeconds {
		return nil
	}
	seconds = seconds[len(seconds)/5:]
	return &result.Drift{
		ServerMemory:    perHour(seconds, func(s result.Second) float64 { return float64(s.ServerMemory) }),
		GeneratorMemory: perHour(seconds, func(s result.Second) float64 { return float64(s.GeneratorMemory) }),
		Latency:         perHour(seconds, func(s result.Second) float64 { return s.Service.P50 }),
	}
}

// perHour returns the median of the slopes between pairs of known values (Theil and Sen), which garbage collections change little.
func perHour(seconds []result.Second, value func(result.Second) float64) float64 {
	const maxPoints = 300 // roughly; the number of pairs grows with its square
	var slopes []float64
	step := max(1, len(seconds)/maxPoints)
	for i := 0; i < len(seconds); i += step {
		for j := i + step; j < len(seconds); j += step {
			earlier := seconds[i]
			later := seconds[j]
			bothKnown := value(earlier) > 0 && value(later) > 0
			if bothKnown && later.End > earlier.End {
				slopes = append(slopes, (value(later)-value(earlier))/(later.End-earlier.End))
			}
		}
	}
	return 3600 * median(slopes)
}
