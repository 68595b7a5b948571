package bench

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
)

func TestTheRateFitsTheMachineWithinTheSettlingTime(t *testing.T) {
	for name, c := range map[string]struct {
		server func(rate float64) *result.Server
		want   int
	}{
		"cheap requests":  {func(rate float64) *result.Server { return &result.Server{CPUShare: rate / 50000} }, 1000},
		"costly requests": {func(rate float64) *result.Server { return &result.Server{CPUShare: rate / 1500} }, 300},
		"always busy":     {func(float64) *result.Server { return &result.Server{CPUShare: 0.5} }, 100},
		"not measured":    {func(float64) *result.Server { return nil }, 1000},
		"another machine": {func(float64) *result.Server { return &result.Server{Remote: true} }, 1000},
	} {
		s := &scenario.Scenario{Rate: 1000}
		rate := lowestRate(s)

		for range shortSettling / setTurn {
			turn := &result.Run{Server: c.server(float64(rate))}
			turn.Load.Rate = float64(rate)
			turn.Generator.CPUShare = 0.1
			rate = fitRate(s, turn)
		}

		NewWithT(t).Expect(rate).To(BeNumerically("~", c.want, c.want/10), name)
	}
}
