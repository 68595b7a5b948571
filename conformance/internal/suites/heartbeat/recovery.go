package heartbeat

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// healthyAgain is how long a scenario watches instances that have recovered: several checks of the server, but less than
// their timeout.
const healthyAgain = 11 * time.Second

// recovery lets two instances turn unhealthy and sends one beat for each.
func recovery() scenario {
	return scenario{
		ID:          "heartbeat.recovery",
		Description: "Two instances register and turn unhealthy; then one sends a light beat, the other one a full beat.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			light := s.NewInstanceAs("light", s.NewService("recovery"))
			full := s.NewInstanceAs("full", light.Service)
			s.Register("register", light)
			s.Register("register", full)
			untilUnhealthy(s, light, full)
			s.Send("by-default", s.API.ListInstances(light.Service).Without("healthyOnly"))
			s.Send("healthy-only", s.API.ListInstances(light.Service).With("healthyOnly", "true"))
			s.Beat("beat-light", light)
			s.FullBeat("beat-full", full, nil)
			watch(s, light.Service, fine, client.VisibleWithin())
			watch(s, light.Service, pace, healthyAgain)
		},
		Checks: []suites.Check{
			check("unhealthy-listed-by-default", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("by-default").ShowingAs(h, "light", api.Unhealthy))
				g.Expect(h).To(match.HaveResponse("healthy-only").ShowingOnly(h, "companion"))
			}).Over(suites.Legacy),
			check("unhealthy-listed-by-default.v3", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("by-default").ShowingAs(h, "light", api.Unhealthy))
			}),
			check("healthy-only-ignored.v3", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("healthy-only").ShowingAs(h, "light", api.Unhealthy))
			}),
			expect("beat-restores-health.light-*", match.TurnHealthy("light").Since("beat-light").In("list")),
			expect("beat-restores-health.full-*", match.TurnHealthy("full").Since("beat-full").In("list")).Over(suites.Legacy),
			expect("recovery-restarts-silence",
				match.StayHealthy("light").Since("beat-light").In("list"),
				match.StayHealthy("full").Since("beat-full").In("list")).Over(suites.Legacy),
			expect("recovery-restarts-silence.v3", match.StayHealthy("light").Since("beat-light").In("list")),
		},
	}
}

// registeredWhileUnhealthy registers an unhealthy instance again.
func registeredWhileUnhealthy() scenario {
	return scenario{
		ID:          "heartbeat.registered-while-unhealthy",
		Description: "An instance registers, turns unhealthy and registers again.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("again"))
			s.Register("register", i)
			untilUnhealthy(s, i)
			s.Register("register-again", i)
			watch(s, i.Service, fine, client.VisibleWithin())
		},
		Checks: []suites.Check{
			expect("registration-resets-health", match.TurnHealthy().Since("register-again").In("list")),
		},
	}
}

// afterRemoval sends beats for an instance that the server has removed. Short timeouts make it remove the instance soon; a
// server that ignores them does so later.
func afterRemoval() scenario {
	return scenario{
		ID:          "heartbeat.after-removal",
		Description: "An instance registers and sends nothing until it is removed; then it sends a light beat, and later a full one.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("removed"))
			s.Register("register", i.With("metadata", timeouts("500", "1000", "2000")))
			untilRemoved(s, i)
			s.Beat("light-beat", i)
			s.WaitOutVisibilityLimit() // the instance must not return
			s.List("after-light-beat", i.Service)
			s.FullBeat("full-beat", i, nil)
			watch(s, i.Service, fine, client.VisibleWithin())
		},
		Checks: []suites.Check{
			expect("light-beat-unknown-instance.removed-*", match.HaveResponse("light-beat").ForUnknownInstance()),
			check("light-beat-creates-nothing.removed-*", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("after-light-beat").ShowingOnly(h))
			}),
			expect("full-beat-registers.removed-*",
				match.HaveResponse("full-beat").ForKnownInstance(),
				match.Appear().Since("full-beat").In("list")).Over(suites.Legacy),
		},
	}
}

// untilRemoved reads the list until the instance has appeared in it and disappeared again.
func untilRemoved(s *client.Session, i api.Instance) {
	seen, gone := false, false
	s.WatchEvery(pace, removalSeen, func() bool {
		state := s.SampleList(i.Service).State(i.Address())
		seen = seen || state.IsPresent()
		gone = seen && state == api.Absent
		return gone
	})
	s.Require(gone, "a removed instance is needed: within %s of its registration it was seen %t, seen gone %t", removalSeen, seen, gone)
}
