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

// silencePushed subscribes to a service with a silent instance.
func silencePushed() scenario {
	return scenario{
		ID:          "heartbeat.silence-pushed",
		Description: "An instance registers over HTTP and falls silent beside one that beats; a gRPC client subscribes to their service.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("silent"))
			s.Register("register", i)
			c := s.Connect("a")
			withHealthyPeer(s, i.Service, client.VisibleWithin()+removalSeen, func() {
				s.AwaitVisible(until.Listed(c.Query, i)) // a push from before the registration must not look like a removal
				c.Subscribe("subscribe", i.Service, true)
				s.WatchEvery(pace, removalSeen, func() bool { c.SampleQuery(i.Service); return false })
			})
		},
		Checks: []suites.Check{
			expect("health-in-query", match.TurnUnhealthy().Since("register").In("a.query")),
			check("unhealthy-is-pushed", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("with the unhealthy instance", func(a match.Answer) bool {
					host, shown := a.Host(match.Fact(h, "instance"))
					return shown && !host.Healthy
				}).Since("register"))
			}),
			check("removal-is-pushed", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("without the instance", func(a match.Answer) bool {
					_, shown := a.Host(match.Fact(h, "instance"))
					return !shown
				}).Since("register"))
			}),
		},
	}
}

func pushed(text string, test func(match.Answer) bool) *match.MessageMatcher {
	return match.ReceiveMessage("a.push").Where(text, test)
}

// recoveryPushed subscribes to a service whose instance turns unhealthy and beats again.
func recoveryPushed() scenario {
	return scenario{
		ID:          "heartbeat.recovery-pushed",
		Description: "An instance registers over HTTP and turns unhealthy; a gRPC client subscribes to its service; the instance beats.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("revived"))
			s.Register("register", i)
			untilUnhealthy(s, i)
			c := s.Connect("a")
			c.Subscribe("subscribe", i.Service, true)
			s.Sleep(client.VisibleWithin() / 2) // the push for the subscription has come
			s.Beat("beat", i)
			s.AwaitVisible(until.PushedWith(c, i, until.Healthy))
		},
		Checks: []suites.Check{
			check("recovery-is-pushed", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("with the healthy instance", func(a match.Answer) bool {
					host, shown := a.Host(match.Fact(h, "instance"))
					return shown && host.Healthy
				}).Since("beat"))
			}),
		},
	}
}

// renewalsNotPushed subscribes to a service whose instance beats and does not change.
func renewalsNotPushed() scenario {
	const length = 10 * time.Second
	return scenario{
		ID:          "heartbeat.renewals-not-pushed",
		Description: "A gRPC client subscribes to a service; its instance, registered over HTTP, sends a beat every second.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("unpushed"))
			s.Register("register", i)
			c := s.Connect("a")
			c.Subscribe("subscribe", i.Service, true)
			s.WaitOutVisibilityLimit()
			s.WaitOutVisibilityLimit() // the pushes for registration and subscription have come
			s.Mark("settled")
			s.Repeat(time.Second, length, func() {
				s.Beat("beat-light", i)
				s.FullBeat("beat-full", i, nil)
			})
		},
		Checks: []suites.Check{
			check("renewal-is-not-pushed", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("beat-light").ForKnownInstance())
				if len(h.Named("beat-full").Events()) > 0 { // v3 has none
					g.Expect(h).To(match.HaveResponse("beat-full").ForKnownInstance())
				}
				g.Expect(h).To(match.ReceiveNoMessage("a.push", "settled"))
			}),
		},
	}
}
