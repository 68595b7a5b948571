package lifecycle

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// severalServices ends a part of what a connection has, as an application does that provides and uses several services.
func severalServices() scenario {
	return scenario{
		ID:          "lifecycle.connection.several-services",
		Description: "A gRPC connection registers one address in two services and subscribes both. It deregisters from the first and unsubscribes the second. Another subscriber disconnects, and an instance registers in the first.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			first := s.NewInstance(s.NewService("first"))
			second := first
			second.Service = s.NewService("second")
			a, b := s.Connect("a"), s.Connect("b")
			for _, i := range []api.Instance{first, second} {
				a.Register("register", i)
				a.Subscribe("subscribe", i.Service, true)
			}
			b.Subscribe("subscribe", first.Service, true)
			s.AwaitVisible(until.Listed(a.Query, first, second))
			a.Deregister("deregister", first)
			a.Subscribe("unsubscribe", second.Service, false)
			b.Close()
			s.WaitOutVisibilityLimit() // the second instance must stay
			a.Query("second", second.Service)
			later := s.NewInstanceAs("later", first.Service)
			s.Register("register-later", later)
			s.AwaitVisible(until.Pushed(a, later))
		},
		Checks: []suites.Check{
			check("deregistration-of-one-service", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.second").ShowingOnly(h, "instance"))
			}),
			check("subscription-stays", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveMessage("a.push").Since("register-later").Where("with the instance", with(h, "later")))
			}),
		},
	}
}
