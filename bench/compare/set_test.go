package compare_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// turnsWith returns 20 turns whose CPU time and latency change by factors. They vary by 6 % in each direction, unless the factor is 1.
func turnsWith(cpuFactor, latencyFactor float64) (turns []*result.Run) {
	for number := range 20 {
		vary := func(factor float64) float64 {
			if factor == 1 {
				return factor
			}
			return factor + 0.06*float64(number%3-1)
		}

		turn := &result.Run{Server: &result.Server{CPU: 100 * vary(cpuFactor)}}
		turn.Load.Rate = 100
		turn.Total.OK = 50
		turn.Total.Service.P50 = 10 * vary(latencyFactor)
		turns = append(turns, turn)
	}
	return turns
}

func TestAScenarioNearTheLimitIsNotClear(t *testing.T) {
	for name, c := range map[string]struct {
		cpuFactor, latencyFactor float64
		isClear                  bool
		reason                   string
	}{
		"equal":                   {1, 1, true, "is ruled out"},
		"far more CPU time":       {1.5, 1, true, "reads: CPU time"},
		"CPU time near the limit": {1.1, 1, false, "slower, but it is not certain"},
		"latency near the limit":  {1, 1.09, false, "could have gone unseen"},
	} {
		g := NewWithT(t)
		set := compare.Set{Scenarios: 16}
		first := turnsWith(1, 1)
		second := turnsWith(c.cpuFactor, c.latencyFactor)

		set.Add("reads", set.Compare(first, second))

		g.Expect(set.IsClear(first, second)).To(Equal(c.isClear), name)
		g.Expect(set.Comparison().Reasons()).To(ContainElement(ContainSubstring(c.reason)), name)
	}
}
