package health

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
)

// tcp opens and closes the ports of instances. The first check comes up to 7 s after the registration. Checks of a healthy instance
// are a second apart after 25 s.
func tcp() scenario {
	const recovered, end = 26 * time.Second, 37 * time.Second
	return scenario{
		ID: "health.tcp",
		Description: "Persistent instances have an open port, a closed port, a port that opens after 9 s, and one that is open although the " +
			"instance registers as unhealthy. The first port closes after 26 s.",
		APIs: suites.AnyHTTP,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("", "tcp")
			open := s.NewEndpoint("open")
			closed := s.NewEndpoint("closed")
			late := s.NewEndpoint("late")
			started := s.NewEndpoint("started")
			open.Open(nil)
			started.Open(nil)
			s.Register("register", open.Instance(service))
			s.Register("register-closed", closed.Instance(service))
			s.Register("register-late", late.Instance(service))
			s.Register("register-started", started.Instance(service).With("healthy", "false"))
			start := s.Now()
			s.Parallel(
				func() { s.Watch(end, func() bool { sampleStatuses(s, service); return false }) },
				func() {
					s.SleepUntil(start, firstCheck)
					late.Open(nil)
					s.SleepUntil(start, recovered)
					s.RequireContact(sampleStatuses(s, service).State(open.Address()), open)
					open.Close()
				})
		},
		Checks: []suites.Check{
			expect("checked-by-default.open",
				match.HaveResponse("register").Succeeding(),
				match.ReceiveMessage("open.connection").Since("register")),
			expect("open-port-healthy.open", match.StayHealthy("open").Since("register").In("statuses").From(client.VisibleWithin()).Until(recovered-time.Second)),
			expect("closed-port-unhealthy.closed", match.TurnUnhealthy("closed").Since("register-closed").In("statuses")),
			expect("refusal-unhealthy.open", match.TurnUnhealthy("open").Since("open.closed").In("statuses")),
			expect("unhealthy-stays-registered.closed", match.StayListed("closed").Since("register-closed").In("statuses").From(client.VisibleWithin()).Throughout()),
			expect("three-successes.late", match.TurnHealthy("late").Since("late.opened").In("statuses").Following("late.connection", 3, 4)),
			expect("three-successes.started", match.TurnHealthy("started").Since("register-started").In("statuses").Following("started.connection", 3, 4)),
		},
	}
}

// pushes subscribes the service of an instance that turns unhealthy.
func pushes() scenario {
	return scenario{
		ID:          "health.pushes",
		Description: "A gRPC connection subscribes a service with a persistent instance whose port is closed.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("public", "pushed")
			closed := s.NewEndpoint("closed")
			s.Register("register", closed.Instance(service))
			c := s.Connect("a")
			c.Subscribe("subscribe", service, true)
			s.Sleep(firstCheck)
		},
		Checks: []suites.Check{
			expect("change-pushed", match.ReceiveMessage("a.push").Since("register").Where("with the unhealthy instance", func(a match.Answer) bool {
				hosts, _ := a.Hosts()
				return len(hosts) == 1 && !hosts[0].Healthy
			})),
		},
	}
}

// ephemeral registers an instance that is not checked, and another one that shows whether the server can connect to this machine.
func ephemeral() scenario {
	return scenario{
		ID:          "health.ephemeral",
		Description: "An ephemeral and a persistent instance have open ports.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			open := s.NewEndpoint("open")
			persistent := s.NewEndpoint("persistent")
			open.Open(nil)
			persistent.Open(nil)
			i := open.Instance(s.NewService("ephemeral")).With("ephemeral", "true")
			s.Register("register", i)
			other := s.NewService("persistent")
			s.Register("register-persistent", persistent.Instance(other))
			s.RequireContact(watch(s, firstCheck, other, persistent), persistent)
			s.List("list", i.Service)
		},
		Checks: []suites.Check{
			check("ephemeral-not-checked.open", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("list").ShowingOnly(h, "open"))
				g.Expect(h).To(match.ReceiveNoMessage("open.connection", "register"))
			}),
		},
	}
}

// recoveryPushed subscribes the service of an instance that turns healthy.
func recoveryPushed() scenario {
	const threeChecks = 22 * time.Second
	return scenario{
		ID:          "health.recovery-pushed",
		Description: "A gRPC connection subscribes a service. A persistent instance with an open port registers as unhealthy.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("public", "recovered")
			open := s.NewEndpoint("open")
			open.Open(nil)
			c := s.Connect("a")
			c.Subscribe("subscribe", service, true)
			s.Register("register", open.Instance(service).With("healthy", "false"))
			c.KeepAlive(threeChecks/4, threeChecks)
			s.RequireContact(s.SampleList(service).State(open.Address()), open)
		},
		Checks: []suites.Check{
			check("recovery-pushed", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveMessage("a.push").Since("register").
					Where("with the healthy instance", match.Having(h, "open", func(x match.Host) bool { return x.Healthy })))
			}),
		},
	}
}
