package bench

import (
	"math"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
)

const (
	// pairShare is the fraction of all processors that two servers and the load generator may use. On a fuller machine, latencies
	// mostly show the wait for a processor.
	pairShare = 0.5
	// largestRateReduction keeps enough requests for a server that is busy even without requests.
	largestRateReduction = 10
)

// lowestRate returns the rate to which the rate of a scenario may fall.
func lowestRate(s *scenario.Scenario) int {
	return min(s.Rate, max(scenario.LowestSetRate, s.Rate/largestRateReduction))
}

// fitRate returns the rate for the next turn, given the last turn of the first server. The second server has no say, so that it cannot get
// a lighter test by wasting CPU time.
func fitRate(s *scenario.Scenario, turn *result.Run) int {
	if turn.Server == nil || turn.Server.Remote {
		return s.Rate
	}

	needed := 2*turn.Server.CPUShare + turn.Generator.CPUShare

	// The square root halves the effect of a single turn, which may have had a garbage collection.
	rate := turn.Load.Rate * math.Sqrt(pairShare/needed)
	return max(lowestRate(s), int(math.Round(min(rate, float64(s.Rate)))))
}
