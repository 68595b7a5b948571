package discovery

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire"
)

// watch watches all services of a group.
func watch() scenario {
	const matches, change = "NamingFuzzyWatchSyncRequest", "NamingFuzzyWatchChangeNotifyRequest"
	return scenario{
		ID:          "discovery.watch",
		Description: "A gRPC connection watches the services of a group, which has one. Another one gets an instance and loses it.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			first := s.NewInstanceAs("first-instance", s.NewServiceIn("public", "watched"))
			s.RecordValue("first", first.Service.Name)
			second := s.NewInstanceAs("second-instance", first.Service)
			second.Service.Name = s.Name("added")
			s.RecordValue("second", s.CleanUpAfter(second.Service).Name)
			s.Register("register", first)
			s.WaitOutVisibilityLimit() // a notification for the registration would be counted below
			c := s.Connect("a")
			c.Request("watch", wire.NamingFuzzyWatchRequest{
				Request: wire.NewRequest(wire.ModuleNaming), Namespace: new(wire.Text("public")), ReceivedGroupKeys: []*wire.Text{},
				GroupKeyPattern: new(wire.Text("public>>" + first.Service.Group + ">>*")), WatchType: new(wire.Text(wire.WatchServices)), Initializing: true,
			})
			c.AwaitCount(matches, 2, 2*client.VisibleWithin()) // the matches, and that there are no more
			s.Register("add", second)
			c.AwaitCount(change, 1, client.VisibleWithin())
			s.Deregister("remove", second)
			c.AwaitCount(change, 2, client.VisibleWithin())
		},
		Checks: []suites.Check{
			expect("watch-finished", match.ReceiveMessage("a."+matches).Since("a.watch").
				Where("that ends the existing services", func(a match.Answer) bool { return a.Mentions(wire.FuzzyFinish) })),
			check("watched-services", func(g gomega.Gomega, h engine.History) {
				names := func(fact, change string) func(match.Answer) bool {
					return func(a match.Answer) bool { return a.Mentions(match.Fact(h, fact)) && a.Mentions(change) }
				}
				g.Expect(h).To(match.ReceiveMessage("a."+matches).Since("a.watch").Where("with the existing service", names("first", wire.ServiceAdded)))
				g.Expect(h).To(match.ReceiveMessage("a."+change).Since("add").Where("with the new service", names("second", wire.ServiceAdded)))
				g.Expect(h).To(match.ReceiveMessage("a."+change).Since("remove").Where("with the removed service", names("second", wire.ServiceDeleted)))
			}),
		},
	}
}
