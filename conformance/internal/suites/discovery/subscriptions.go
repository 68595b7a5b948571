package discovery

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire"
)

const push = "NotifySubscriberRequest"

// subscriptions subscribes one cluster of a service, and disables an instance of it for a while.
func subscriptions() scenario {
	return scenario{
		ID:          "discovery.subscriptions",
		Description: "A gRPC connection subscribes one of two clusters. An instance of each registers, then the one of the subscribed cluster is disabled and enabled again.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			service := s.NewServiceIn("public", "subscribed")
			first := s.NewInstanceAs("first", service).With("clusterName", "one")
			elsewhere := s.NewInstanceAs("elsewhere", service).With("clusterName", "two")
			second := s.NewInstanceAs("second", service).With("clusterName", "one")
			s.Register("register", first)
			s.Register("register", elsewhere)
			s.WaitOutVisibilityLimit() // a push for the registrations would be counted below
			c := s.Connect("a")
			c.Subscribe("subscribe", service, true, "one")
			c.AwaitCount(push, 1, client.VisibleWithin())
			s.Register("register-second", second)
			c.AwaitCount(push, 2, client.VisibleWithin())
			s.Update("disable", second.With("enabled", "false"))
			c.AwaitCount(push, 3, client.VisibleWithin())
			s.Update("enable", second.With("enabled", "true"))
			c.AwaitCount(push, 4, client.VisibleWithin())
		},
		Checks: []suites.Check{
			check("subscription-clusters", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.subscribe").ShowingOnly(h, "first"))
			}),
			check("pushed-clusters", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveMessage("a.push").Since("register-second").Where("with the two instances of the cluster", match.Only(h, "first", "second")))
			}),
			check("enabled-state-pushed", func(g gomega.Gomega, h engine.History) {
				with := has(h, "second", true)
				without := has(h, "second", false)
				g.Expect(h).To(match.HaveResponse("disable").Succeeding())
				g.Expect(h).To(match.ReceiveMessage("a.push").Since("disable").Where("without the disabled instance", without))
				g.Expect(h).To(match.ReceiveMessage("a.push").Since("enable").Where("with the enabled instance", with))
			}),
		},
	}
}

// has tests for a list with the instance, or without it.
func has(h engine.History, fact string, listed bool) func(match.Answer) bool {
	return func(a match.Answer) bool {
		_, isList := a.Hosts()
		_, found := a.Host(match.Fact(h, fact))
		return isList && found == listed
	}
}

// subscribers lets administrators read who has subscribed a service.
func subscribers() scenario {
	return scenario{
		ID:          "discovery.subscribers",
		Description: "Two gRPC connections subscribe a service, and one of them ends its subscription. The subscribers are listed before and after, at once and in pages of one.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			service := s.NewServiceIn("public", "followed")
			s.Register("register", s.NewInstance(service))
			a, b := s.Connect("a"), s.Dial("b")
			setup := client.NamingSetup()
			setup.ClientVersion = new(wire.Text("nacos-tck-b")) // lists show equal clients with one address once
			b.SetUp(setup)
			a.Subscribe("subscribe", service, true)
			b.Subscribe("subscribe", service, true)
			s.AwaitVisible(until.Subscribers(s, service, 2))
			list := s.API.ListSubscribers(service)
			s.Send("both", list)
			s.Send("page", list.With("pageNo", "2").With("pageSize", "1"))
			b.Subscribe("unsubscribe", service, false)
			s.AwaitVisible(until.Subscribers(s, service, 1))
			s.Send("one", list)
		},
		Checks: []suites.Check{
			expect("subscribers-listed", listing("both", 2, 2), listing("one", 1, 1)),
			expect("subscriber-pages", listing("page", 1, 2)),
		},
	}
}

// listing matches a page with a number of subscribers that reports the number of all.
func listing(step string, size, all int) *match.ResponseMatcher {
	return match.HaveResponse(step).Satisfying("its subscribers and the number of all", func(a match.Answer) bool {
		listed, _ := a.Subscribers()
		count, _ := a.Count()
		return listed == size && count == all
	})
}
