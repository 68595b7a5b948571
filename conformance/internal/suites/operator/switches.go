package operator

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// switches sets switches to valid and invalid values.
func switches() scenario {
	return scenario{
		ID:          "operator.switches",
		Description: "An operator sets a switch to a valid value, two switches to invalid values, and a switch that does not exist.",
		APIs:        suites.HTTP,
		Class:       engine.Exclusive,
		Run: func(s *client.Session) {
			s.SetSwitch("set", client.BeatInterval, "7000")
			s.Send("changed", s.API.GetSwitches())
			s.TrySwitch("set-too-low", client.PushCacheMillis, "1")
			s.TrySwitch("set-no-number", client.BeatInterval, "often")
			s.Send("set-unknown", s.API.SetSwitch("noSuchSwitch", "1"))
			s.Send("after", s.API.GetSwitches())
		},
		Checks: []suites.Check{
			check("switch-set", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("set").Succeeding())
				g.Expect(h).To(match.HaveResponse("changed").WithContent("clientBeatInterval", 7000))
			}),
			check("switch-checked", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("set-too-low").Rejecting())
				g.Expect(h).To(match.HaveResponse("set-no-number").Rejecting())
				g.Expect(h).To(match.HaveResponse("after").WithContent("clientBeatInterval", 7000).WithContent("defaultPushCacheMillis", 10000))
			}),
			check("switch-text", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("set-too-low").RefusedAs(match.Refusal{Code: 30000, Text: suites.Text(h)}))
			}),
			check("switch-unknown", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("set-unknown").Succeeding())
			}),
		},
	}
}

// pushesOff registers an instance while pushes are switched off.
func pushesOff() scenario {
	return scenario{
		ID:          "operator.pushes-off",
		Description: "A service with an instance is read, and pushes are switched off. A second instance registers. Then pushes are switched on.",
		APIs:        []*api.Version{api.V1, api.V3},
		Class:       engine.Exclusive,
		Run: func(s *client.Session) {
			service := s.NewService("frozen")
			first := s.NewInstanceAs("first", service)
			second := s.NewInstanceAs("second", service)
			s.Register("register", first)
			s.AwaitVisible(until.Listed(s.List, first))
			s.List("before", service)
			s.SetSwitch("off", client.PushEnabled, "false")
			s.Register("register", second)
			s.WaitOutVisibilityLimit() // some releases do not update lists now
			s.List("while-off", service)
			s.SetSwitch("on", client.PushEnabled, "true")
			s.AwaitVisible(until.Listed(s.List, first, second))
			s.List("while-on", service)
		},
		Checks: []suites.Check{
			check("lists-without-pushes", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("before").ShowingOnly(h, "first"))
				g.Expect(h).To(match.HaveResponse("while-off").ShowingOnly(h, "first", "second"))
				g.Expect(h).To(match.HaveResponse("while-on").ShowingOnly(h, "first", "second"))
			}),
		},
	}
}

// pushesOffOverGRPC is pushesOff with a subscriber.
func pushesOffOverGRPC() scenario {
	return scenario{
		ID:          "operator.pushes-off.grpc",
		Description: "A gRPC connection subscribes a service, and pushes are switched off. An instance registers. Then pushes are switched on, and another instance registers.",
		APIs:        suites.GRPC,
		Class:       engine.Exclusive,
		Run: func(s *client.Session) {
			s = s.SetUp()
			service := s.NewServiceIn("public", "silent")
			first := s.NewInstanceAs("first", service)
			second := s.NewInstanceAs("second", service)
			c := s.Connect("a")
			c.Subscribe("subscribe", service, true)
			s.WaitOutVisibilityLimit() // the push for the subscription must not count as a later one
			s.SetSwitch("off", client.PushEnabled, "false")
			s.Register("register", first)
			s.WaitOutVisibilityLimit() // no push may come
			s.Mark("still-off")
			s.Sleep(client.PollInterval)
			s.SetSwitch("on", client.PushEnabled, "true")
			s.Register("register-again", second)
			s.AwaitVisible(until.Pushed(c, first, second))
		},
		Checks: []suites.Check{
			check("push-switch", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveNoMessage("a.push", "off", "still-off"))
				g.Expect(h).To(match.ReceiveMessage("a.push").Since("register-again").Where("with both instances", func(a match.Answer) bool {
					return a.State(match.Fact(h, "first")).IsPresent() && a.State(match.Fact(h, "second")).IsPresent()
				}))
			}),
		},
	}
}
