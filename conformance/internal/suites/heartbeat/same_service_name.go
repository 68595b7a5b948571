package heartbeat

import (
	"fmt"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// sameNames registers one address in services with the same name in different groups and namespaces. It sends a beat for one
// of them, and for a service in which the address is not registered.
func sameNames() scenario {
	return scenario{
		ID:          "heartbeat.same-names",
		Description: "One address registers as unhealthy in four services of one name, in two groups of two namespaces; a light beat is sent for the last of them and for a fifth one.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			base := s.NewService("same-name")
			group := s.Name("group")
			namespace := s.OtherNamespace("ns")
			all := []api.Service{
				base,
				s.CleanUpAfter(api.Service{Group: group, Name: base.Name}),
				s.CleanUpAfter(api.Service{Namespace: namespace, Name: base.Name}),
				s.CleanUpAfter(api.Service{Namespace: namespace, Group: group, Name: base.Name}),
			}
			i := s.NewInstance(base).With("healthy", "false")
			for _, place := range all {
				i.Service = place
				s.Register("register", i)
			}
			untilUnhealthyIn(s, i, all...)
			s.Beat("beat", i)
			i.Service = api.Service{Namespace: s.OtherNamespace("other-ns"), Group: group, Name: base.Name}
			s.Beat("beat-nowhere", i)
			s.WaitOutVisibilityLimit() // the other services must not change
			for n, place := range all {
				s.List(fmt.Sprint("after-", n), place)
			}
		},
		Checks: []suites.Check{
			check("beat-renews-one-service.places-*", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("beat").ForKnownInstance())
				g.Expect(h).To(match.HaveResponse("after-3").Showing(h, "instance", "a healthy instance", func(x match.Host) bool { return x.Healthy }))
				for n := range 3 {
					g.Expect(h).To(match.HaveResponse(fmt.Sprint("after-", n)).
						Showing(h, "instance", "an unhealthy instance", func(x match.Host) bool { return !x.Healthy }))
				}
			}),
			expect("light-beat-unknown-instance.place-*", match.HaveResponse("beat-nowhere").ForUnknownInstance()),
		},
	}
}
