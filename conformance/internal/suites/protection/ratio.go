package protection

import (
	"fmt"
	"strconv"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// ratio uses a threshold that binary numbers cannot represent, so that a server that mixes precisions misses it.
func ratio() scenario {
	const total, healthy, weightless = 10, 7, 4
	last := fmt.Sprint("instance-", total-1)
	shows := func(name, step string, state api.State) suites.Check {
		return check(name, func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse("set-0.7").Succeeding())
			g.Expect(h).To(match.HaveResponse(step).ShowingAs(h, last, state))
		})
	}
	return scenario{
		ID:          "protection.ratio",
		Description: "Seven of ten instances are healthy, at the thresholds 0.69 and 0.7. Then an eighth one recovers, and four get the weight 0.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			service := s.NewService("ratio")
			var all []api.Instance
			for n := range total {
				all = append(all, lasting(s.NewInstanceAs(fmt.Sprint("instance-", n), service)))
				s.Register("register", all[n].With("healthy", strconv.FormatBool(n < healthy)))
			}
			s.AwaitVisible(until.Listed(s.List, all...))
			protect(s, service, "0.69")
			s.List("above", service)
			protect(s, service, "0.7")
			s.List("equal", service)
			s.Beat("recover", all[healthy])
			s.AwaitVisible(until.ListedWith(s.List, all[total-1], until.Unhealthy))
			s.List("recovered", service)
			for _, i := range all[:weightless] {
				s.Register("drain", i.With("weight", "0"))
			}
			s.WaitOutVisibilityLimit() // the protection must not begin again
			s.List("drained", service)
		},
		Checks: []suites.Check{
			shows("exact-ratio.above", "above", api.Unhealthy),
			shows("exact-ratio.equal", "equal", api.Healthy),
			shows("ends-with-recovery.list", "recovered", api.Unhealthy),
			shows("weights-not-counted.list", "drained", api.Unhealthy),
		},
	}
}
