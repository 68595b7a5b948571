package lifecycle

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

// manySubscriptions subscribes three clients to services with similar names.
func manySubscriptions() scenario {
	return scenario{
		ID:          "lifecycle.subscriptions",
		Description: "Two gRPC connections subscribe a service and one of them another one too; a third one subscribes services of the same name in another group and another namespace; instances are registered and deregistered over HTTP.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			i := s.NewInstance(s.NewServiceIn("public", "followed"))
			other := s.NewInstanceAs("other", s.CleanUpAfter(api.Service{Namespace: "public", Group: i.Service.Group, Name: s.Name("also-followed")}))
			s.RecordValue("group", i.Service.Group)
			a := s.Connect("a")
			b := s.Connect("b")
			c := s.Connect("c")
			a.Subscribe("subscribe", i.Service, true)
			a.Subscribe("subscribe-other", other.Service, true)
			b.Subscribe("subscribe", i.Service, true)
			neighbour := s.NewInstanceAs("neighbour", s.CleanUpAfter(api.Service{Namespace: "public", Group: s.Name("other-group"), Name: s.Name("neighbour")}))
			s.RecordValue("in-other-group", neighbour.Service.Name)
			s.Register("register-neighbour", neighbour)
			c.Subscribe("subscribe", api.Service{Namespace: "public", Group: neighbour.Service.Group, Name: i.Service.Name}, true)
			c.Subscribe("subscribe", api.Service{Namespace: s.Name("other-ns"), Group: i.Service.Group, Name: i.Service.Name}, true)
			s.WaitOutVisibilityLimit() // the pushes for the subscriptions must not count as later ones
			s.Register("register", i)
			s.AwaitVisible(until.Pushed(a, i), until.Pushed(b, i))
			s.Register("register-other", other)
			s.AwaitVisible(until.Pushed(a, other))
			c.ServiceNames("names", i.Service)
			b.Subscribe("unsubscribe", i.Service, false)
			s.Deregister("deregister", i)
			s.WaitOutVisibilityLimit() // no push may reach b and c
		},
		Checks: []suites.Check{
			check("every-subscriber-pushed", func(g gomega.Gomega, h engine.History) {
				for _, name := range []string{"a.push", "b.push"} {
					g.Expect(h).To(match.ReceiveMessage(name).Since("register").Where("with the instance", with(h, "instance")))
				}
			}),
			check("push-names-service", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveMessage("b.push").Since("register").Where("with name and group of the service", func(a match.Answer) bool {
					info, _ := a.JSON()["serviceInfo"].(map[string]any)
					return info["name"] == match.Fact(h, "service") && info["groupName"] == match.Fact(h, "group")
				}))
			}),
			expect("push-concerns-one-service",
				doneOverGRPC("c.subscribe", "SubscribeServiceResponse"),
				match.ReceiveNoMessage("c.push", "register")),
			check("services-of-one-group", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("c.names").Naming(h, "service").NotNaming(h, "in-other-group"))
			}),
			check("subscriptions-add-up", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveMessage("a.push").Since("register").Where("with the instance", with(h, "instance")))
				g.Expect(h).To(match.ReceiveMessage("a.push").Since("register-other").Where("with the other instance", with(h, "other")))
			}),
			expect("unsubscription-of-one-client",
				match.ReceiveMessage("a.push").Since("deregister").Where("without instances", empty),
				match.ReceiveNoMessage("b.push", "b.unsubscribe")),
		},
	}
}

// twoSubscriptions needs neither pushes for other groups nor quick pushes, which other checks test.
func twoSubscriptions() scenario {
	const patience = 5 * time.Second
	names := []string{"first", "second"}

	return scenario{
		ID:          "lifecycle.two-subscriptions",
		Description: "A gRPC connection subscribes two services of the default group. An instance registers in each.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			c := s.Connect("a")

			var instances []api.Instance
			for _, name := range names {
				i := s.NewInstanceAs(name, s.NewService(name))
				c.Subscribe("subscribe", i.Service, true)
				instances = append(instances, i)
			}

			s.WaitOutVisibilityLimit() // the first push of a subscription must not already have the instance

			for n, i := range instances {
				s.Register("register-"+names[n], i)
			}
			s.AwaitVisible(until.Pushed(c, instances...))
		},
		Checks: []suites.Check{
			check("subscriptions-add-up.grpc-default-group", func(g gomega.Gomega, h engine.History) {
				for _, name := range names {
					g.Expect(h).To(match.ReceiveMessage("a.push").Since("register-"+name).Within(engine.Window{Until: patience}).
						Where("with the "+name+" instance", match.Having(h, name, func(match.Host) bool { return true })))
				}
			}),
		},
	}
}
