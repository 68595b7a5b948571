package health

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	checkTCP     = `{"type":"TCP"}`
	checkNothing = `{"type":"NONE"}`
)

// settings changes the settings of a cluster while its instance is registered.
func settings() scenario {
	return scenario{
		ID:          "health.settings",
		Description: "A persistent instance is checked at another port; 9 s later at its own port, which closes; 9 s later not at all. Then its port opens.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("", "settings")
			instance := s.NewEndpoint("instance")
			other := s.NewEndpoint("other")
			instance.Open(nil)
			other.Open(nil)
			s.PrepareService("create", service, nil)
			configure(s, "settings", service, api.HealthChecks{Checker: checkTCP, Port: other.Port()})
			s.Register("register", instance.Instance(service))
			s.RequireContact(watch(s, firstCheck, service, instance), instance, other)
			instance.Close()
			configure(s, "own-port", service, api.HealthChecks{Checker: checkTCP})
			watch(s, firstCheck, service, instance)
			configure(s, "none", service, api.HealthChecks{Checker: checkNothing})
			s.Sleep(time.Second) // a check may still be under way
			instance.Open(nil)
			watch(s, firstCheck, service, instance)
		},
		Checks: []suites.Check{
			expect("check-port.other",
				match.HaveResponse("settings").Succeeding(),
				match.ReceiveMessage("other.connection").Since("register"),
				match.ReceiveNoMessage("instance.connection", "register", "instance.closed")),
			expect("settings-take-effect.port",
				match.HaveResponse("own-port").Succeeding(),
				match.TurnUnhealthy("instance").Since("own-port").In("statuses")),
			expect("none-not-checked.instance",
				match.HaveResponse("none").Succeeding(),
				match.ReceiveNoMessage("instance.connection", "instance.opened"),
				match.StayUnhealthy("instance").Since("instance.opened").In("statuses").Throughout()),
		},
	}
}

// byHand sets the health of an instance that is checked, and of one that is not.
func byHand() scenario {
	return scenario{
		ID:          "health.by-hand",
		Description: "An administrator sets two persistent instances to unhealthy, one with health checks and one without.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			checked := s.NewServiceIn("", "checked")
			unchecked := s.NewServiceIn("", "unchecked")
			s.RecordValue("grouped", checked.Grouped())
			s.PrepareService("create", unchecked, nil)
			configure(s, "none", unchecked, api.HealthChecks{Checker: checkNothing})
			one := s.NewInstanceAs("checked", checked).With("ephemeral", "false")
			two := s.NewInstanceAs("unchecked", unchecked).With("ephemeral", "false")
			s.Register("register", one)
			s.Register("register", two)
			s.AwaitVisible(until.Listed(s.List, one, two))
			s.Send("set-checked", s.API.SetHealth(one, false))
			s.Send("set-unchecked", s.API.SetHealth(two, false))
			s.WaitOutVisibilityLimit() // some releases ignore the request
			s.Send("after", s.API.GetInstance(two))
		},
		Checks: []suites.Check{
			check("set-only-if-unchecked", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("register").Succeeding())
				g.Expect(h).To(match.HaveResponse("set-checked").Rejecting())
			}),
			check("set-only-if-unchecked-text", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(suites.Refused(h, "set-checked", codeServerError, "{service}", match.Fact(h, "grouped")))
			}),
			check("set-by-hand", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("none").Succeeding())
				g.Expect(h).To(match.HaveResponse("set-unchecked").Succeeding())
				g.Expect(h).To(match.HaveResponse("after").ShowingAs(h, "unchecked", api.Unhealthy))
			}),
		},
	}
}

// codeServerError is the code of errors without one of their own.
const codeServerError = 30000

// switches turns health checks off and on again, and changes how many results count.
func switches() scenario {
	return scenario{
		ID: "health.switches",
		Description: "Health checks are switched off while persistent instances with an open and a closed port register; 9 s later they are switched on, " +
			"with one successful check instead of three.",
		APIs:  suites.AnyHTTP,
		Class: engine.Exclusive,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("", "switches")
			open := s.NewEndpoint("open")
			closed := s.NewEndpoint("closed")
			started := s.NewEndpoint("started")
			open.Open(nil)
			started.Open(nil)
			s.SetSwitch("off", client.HealthCheck, "false")
			s.SetSwitch("times", client.HealthCheckTimes, "1")
			s.Register("register", open.Instance(service))
			s.Register("register-closed", closed.Instance(service))
			s.Register("register-started", started.Instance(service).With("healthy", "false"))
			watch(s, firstCheck, service, open)
			s.SetSwitch("on", client.HealthCheck, "true")
			s.RequireContact(watch(s, firstCheck, service, open), open)
		},
		Checks: []suites.Check{
			expect("switched-off.closed",
				match.ReceiveNoMessage("open.connection", "register", "on"),
				match.StayHealthy("closed").Since("register-closed").In("statuses").From(client.VisibleWithin()).Until(firstCheck-time.Second)),
			expect("switched-on.closed", match.TurnUnhealthy("closed").Since("on").In("statuses")),
			expect("number-of-results.started", match.TurnHealthy("started").Since("on").In("statuses").Following("started.connection", 1, 2)),
		},
	}
}
