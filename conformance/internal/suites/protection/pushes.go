package protection

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// pushes changes the threshold of a service that a client has subscribed.
func pushes() scenario {
	return scenario{
		ID:          "protection.pushes",
		Description: "A gRPC connection subscribes a service with a healthy instance. The protection threshold is set to 0.5, then an unhealthy instance registers.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			healthy := s.NewInstanceAs("healthy", s.NewServiceIn("public", "pushed"))
			unhealthy := s.NewInstanceAs("unhealthy", healthy.Service).With("healthy", "false")
			s.Register("register", healthy)
			c := s.Connect("a")
			c.Subscribe("subscribe", healthy.Service, true)
			s.WaitOutVisibilityLimit() // the push for the subscription must not count as a later one
			protect(s, healthy.Service, "0.5")
			s.WaitOutVisibilityLimit() // no push may come
			s.Register("register-unhealthy", unhealthy)
			s.AwaitVisible(until.Pushed(c, unhealthy), until.Listed(c.Query, unhealthy))
			c.Subscribe("subscribe-again", healthy.Service, true)
		},
		Checks: []suites.Check{
			check("protection-pushed", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("set-0.5").Succeeding())
				g.Expect(h).To(match.ReceiveMessage("a.push").Since("register-unhealthy").Where("with two healthy instances and the flag", func(a match.Answer) bool {
					return a.State(match.Fact(h, "unhealthy")) == api.Healthy && a.Content()["reachProtectionThreshold"] == true
				}))
				g.Expect(h).To(match.HaveResponse("a.subscribe-again").ShowingAs(h, "unhealthy", api.Healthy).WithContent("reachProtectionThreshold", true))
			}),
			expect("threshold-not-pushed",
				match.HaveResponse("set-0.5").Succeeding(),
				match.ReceiveNoMessage("a.push", "set-0.5", "register-unhealthy")),
		},
	}
}

// datagrams is pushes for clients of Nacos 1.x.
func datagrams() scenario {
	return scenario{
		ID:          "protection.datagrams",
		Description: "A client subscribes a service with a healthy instance and the protection threshold 0.6 over UDP. An unhealthy instance registers.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			service := s.NewService("datagrams")
			s.Register("register", s.NewInstanceAs("healthy", service))
			a := s.Receive("a")
			a.Subscribe("subscribe", service)
			s.WaitOutVisibilityLimit() // the push for the registration must not be merged with the next one
			protect(s, service, "0.6")
			unhealthy := s.NewInstanceAs("unhealthy", service).With("healthy", "false")
			s.Register("register-unhealthy", unhealthy)
			s.AwaitVisible(until.Pushed(a, unhealthy))
		},
		Checks: []suites.Check{
			check("protection-in-datagrams.udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("set-0.6").Succeeding())
				g.Expect(h).To(match.ReceiveMessage("a.push").Since("register-unhealthy").
					Where("that shows the instance as healthy", match.Having(h, "unhealthy", func(x match.Host) bool { return x.Healthy })))
			}),
		},
	}
}
