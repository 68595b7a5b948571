package heartbeat

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// incompleteBeats sends beats with another cluster or service name than usual. The instances register as unhealthy, so that
// readers see at once which beats renew them.
func incompleteBeats() scenario {
	counts := func(requirement, fact string) suites.Check {
		return expect(requirement,
			match.HaveResponse("beat-"+fact).ForKnownInstance(),
			match.TurnHealthy(fact).Since("beat-"+fact).In("list"))
	}
	return scenario{
		ID:          "heartbeat.odd-beats",
		Description: "Instances register as unhealthy and send beats that name another cluster, the service without its group, or no service.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			cluster := s.NewInstanceAs("cluster", s.NewService("odd"))
			plain := s.NewInstanceAs("plain", cluster.Service)
			nameless := s.NewInstanceAs("nameless", cluster.Service)
			for _, i := range []api.Instance{cluster, plain, nameless} {
				s.Register("register", i.With("healthy", "false"))
			}
			untilUnhealthy(s, cluster, plain, nameless)
			s.Beat("beat-cluster", cluster.With("clusterName", "other"))
			s.FullBeat("beat-plain", plain, map[string]any{"serviceName": plain.Service.Name})
			s.FullBeat("beat-nameless", nameless, map[string]any{"serviceName": nil})
			watch(s, cluster.Service, fine, 2*client.VisibleWithin())
		},
		Checks: []suites.Check{
			counts("light-beat-ignores-cluster", "cluster"),
			expect("light-beat-names-its-cluster.v1", match.HaveResponse("beat-cluster").ForUnknownInstance()),
			counts("full-beat-with-plain-service-name", "plain").Over(suites.Legacy),
			expect("full-beat-without-service-name",
				match.HaveResponse("beat-nameless").ForKnownInstance(),
				match.StayUnhealthy("nameless").Since("beat-nameless").In("list")).Over(suites.Legacy),
		},
	}
}

// oneAddressTwoServices registers one address in two services.
func oneAddressTwoServices() scenario {
	healthy := func(x match.Host) bool { return x.Healthy }
	unhealthy := func(x match.Host) bool { return !x.Healthy }
	return scenario{
		ID:          "heartbeat.one-address-two-services.v1",
		Description: "One address registers as unhealthy in two services; a light beat renews the first, then a full beat to the first names the second.",
		Run: func(s *client.Session) {
			first := s.NewInstance(s.NewService("first"))
			second := first
			second.Service = s.NewService("second")
			for _, i := range []api.Instance{first, second} {
				s.Register("register", i.With("healthy", "false"))
			}
			untilUnhealthyIn(s, first, first.Service, second.Service)
			s.Beat("light-beat", first)
			s.WaitOutVisibilityLimit() // the second service must not change
			s.List("first-after-light-beat", first.Service)
			s.List("second-after-light-beat", second.Service)
			s.FullBeat("full-beat", first, map[string]any{"serviceName": second.Service.Grouped()})
			s.WaitOutVisibilityLimit() // releases differ in which service is renewed
			s.List("second-after-full-beat", second.Service)
		},
		Checks: []suites.Check{
			check("beat-renews-one-service", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("first-after-light-beat").Showing(h, "instance", "a healthy instance", healthy))
				g.Expect(h).To(match.HaveResponse("second-after-light-beat").Showing(h, "instance", "an unhealthy instance", unhealthy))
			}),
			check("full-beat-renews-the-service-it-names", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("second-after-full-beat").Showing(h, "instance", "a healthy instance", healthy))
			}),
		},
	}
}

// twoPorts renews one of two unhealthy instances on one host.
func twoPorts() scenario {
	return scenario{
		ID:          "heartbeat.two-ports",
		Description: "Two instances with one IP address register as unhealthy; one of them sends a beat.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("ports"))
			neighbour := s.NewNeighbour("neighbour", i)
			s.Register("register", i.With("healthy", "false"))
			s.Register("register", neighbour.With("healthy", "false"))
			untilUnhealthy(s, i, neighbour)
			s.Beat("beat", i)
			s.WaitOutVisibilityLimit() // the neighbour must not change
			s.List("after", i.Service)
		},
		Checks: []suites.Check{
			check("beat-renews-one-port", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("after").ShowingAs(h, "instance", api.Healthy).ShowingAs(h, "neighbour", api.Unhealthy))
			}),
		},
	}
}
