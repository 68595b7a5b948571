package heartbeat

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
)

// registeredUnhealthy registers an instance with healthy=false.
func registeredUnhealthy() scenario {
	const before = 3 * time.Second
	return scenario{
		ID:          "heartbeat.registered-unhealthy",
		Description: "An instance registers as unhealthy and sends a light beat 3 s later; another one of the service beats.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("unhealthy"))
			withHealthyPeer(s, i.Service, before+client.VisibleWithin(), func() {
				s.Register("register", i.With("healthy", "false"))
				watch(s, i.Service, pace, before)
				s.Sleep(fine) // the last read must end before the beat
				s.Beat("beat", i)
				watch(s, i.Service, fine, client.VisibleWithin())
			})
		},
		Checks: []suites.Check{
			expect("initial-health", match.StayUnhealthy().Since("register").In("list")),
			expect("first-beat-makes-healthy", match.TurnHealthy().Since("beat").In("list")),
		},
	}
}

// registeredUnhealthyLater registers a healthy instance again with healthy=false.
func registeredUnhealthyLater() scenario {
	return scenario{
		ID:          "heartbeat.registered-unhealthy-later",
		Description: "An instance registers, and again as unhealthy.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("unhealthy"))
			s.Register("register", i)
			watch(s, i.Service, pace, client.VisibleWithin())
			s.Register("register-again", i.With("healthy", "false"))
			watch(s, i.Service, fine, client.VisibleWithin())
		},
		Checks: []suites.Check{
			expect("registration-sets-health", match.TurnUnhealthy().Since("register-again").In("list")),
		},
	}
}

// deregistered sends a beat for an instance after its deregistration.
func deregistered() scenario {
	return scenario{
		ID:          "heartbeat.deregistered",
		Description: "An instance registers and deregisters; then a light beat is sent for it.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("deregistered"))
			s.Register("register", i)
			s.AwaitVisible(until.Listed(s.List, i))
			s.Deregister("deregister", i)
			s.AwaitVisible(until.Gone(s.List, i))
			s.Beat("beat", i)
			s.WaitOutVisibilityLimit() // the instance must not return
			s.List("after", i.Service)
		},
		Checks: []suites.Check{
			expect("light-beat-unknown-instance.deregistered-*", match.HaveResponse("beat").ForUnknownInstance()),
			check("light-beat-creates-nothing.deregistered-*", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("after").ShowingOnly(h))
			}),
		},
	}
}
