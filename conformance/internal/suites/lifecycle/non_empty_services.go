package lifecycle

import (
	"fmt"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// occupiedServices creates empty services at four times within a minute. The server cleans once a minute, so it finds one of
// them shortly before it may remove it. Two more services have a disabled and an unhealthy instance.
func occupiedServices() scenario {
	const services, apart = 4, 15 * time.Second
	stays := func(variant string) suites.Check {
		return expect("occupied-service-stays."+variant, match.StayListed(variant).Since("register-"+variant).In("services").From(client.VisibleWithin()).Until(cleaned))
	}
	return slowScenario(scenario{
		ID:          "lifecycle.cleaning.staggered",
		Description: "Four services are created 15 s apart and never used; two more have a disabled and an unhealthy instance; the names of services are read for nearly three minutes.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			first := s.NewServiceIn("", "disabled")
			in := func(fact string) api.Service {
				v := s.CleanUpAfter(s.ServiceBeside(first, fact))
				s.RecordValue(fact, v.Name)
				return v
			}
			s.RecordValue("disabled", first.Name)
			disabled := api.Instance{Service: first, IP: s.IP(8080), Port: 8080}.With("enabled", "false")
			unhealthy := api.Instance{Service: in("unhealthy"), IP: s.IP(8080), Port: 8080}.
				With("healthy", "false").With("metadata", `{"enableClientBeat":"true"}`)
			s.Register("register-disabled", disabled)
			s.Register("register-unhealthy", unhealthy)
			s.Parallel(
				func() {
					start := s.Now()
					for n := range services {
						s.SleepUntil(start, time.Duration(n)*apart)
						s.PrepareService(fmt.Sprint("create-", n), in(fmt.Sprint("empty-", n)), nil)
					}
				},
				func() { s.Repeat(5*time.Second, cleaned, func() { s.Beat("beat", disabled) }) },
				func() {
					s.WatchEvery(2*time.Second, (services-1)*apart+cleaned, func() bool { s.SampleServiceNames(first); return false })
				},
			)
		},
		Checks: []suites.Check{
			check("empty-service-cleaned.staggered", func(g gomega.Gomega, h engine.History) {
				for n := range services {
					g.Expect(h).To(match.Disappear(fmt.Sprint("empty-", n)).Since(fmt.Sprint("create-", n)).In("services"))
				}
			}),
			stays("disabled"), stays("unhealthy"),
		},
	})
}
