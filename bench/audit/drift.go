package audit

import "github.com/nacos-tck/nacos-tck/bench/result"

// Drift returns how the figures of a long run change per hour, nil for one of less than ten minutes. The first fifth is left out,
// in which heaps and caches fill.
func Drift(seconds []result.Second) *result.Drift {
	const enoughIntervals, enoughSeconds = 10, 599 // the last request is due shortly before the end
	if n := len(seconds); n < enoughIntervals || seconds[n-1].End < enoughSeconds {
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
	const points = 300
	var slopes []float64
	step := max(1, len(seconds)/points)
	for i := 0; i < len(seconds); i += step {
		for j := i + step; j < len(seconds); j += step {
			if a, b := seconds[i], seconds[j]; value(a) > 0 && value(b) > 0 && b.End > a.End {
				slopes = append(slopes, (value(b)-value(a))/(b.End-a.End))
			}
		}
	}
	return 3600 * median(slopes)
}
