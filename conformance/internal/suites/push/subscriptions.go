package push

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/fields"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// polling lets one client of Nacos 1.x repeat its subscription and another one not.
func polling() scenario {
	const (
		interval = 10 * time.Second // which the server tells clients
		length   = 37 * time.Second // servers forget clients after 10 or 30 to 35 s
	)
	return scenario{
		ID:          "push.polling",
		Description: "Two clients subscribe a service over UDP; one of them repeats that every 10 s. An instance registers after 37 s.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("polled"))
			polling := s.Receive("polling")
			silent := s.Receive("silent")
			start := s.Now()
			silent.Subscribe("subscribe", i.Service)
			s.Repeat(interval, 3*interval, func() { polling.Subscribe("subscribe", i.Service) })
			s.SleepUntil(start, length)
			s.Register("register", i)
			polling.Await(client.VisibleWithin())
			s.Sleep(time.Second)
		},
		Checks: []suites.Check{
			check("polling-keeps-subscription.udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("polling", "with the instance", match.Only(h, "instance")).Since("register"))
			}),
			check("subscription-expires.udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("silent.subscribe").ShowingOnly(h))
				g.Expect(h).To(match.ReceiveNoMessage("silent.push", "register"))
			}),
		},
	}
}

// clusters changes the clusters of a subscription, ends it and begins it again.
func clusters() scenario {
	return scenario{
		ID:          "push.clusters",
		Description: "A gRPC connection subscribes a cluster of a service, then another one instead. An instance registers in each, the second one again without a change. Then the connection unsubscribes twice, subscribes again and registers an instance itself.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			service := s.NewServiceIn("public", "clusters")
			second := s.NewInstanceAs("two", service).With("clusterName", "two")
			a := s.Connect("a")
			a.Subscribe("subscribe-one", service, true, "one")
			a.Subscribe("subscribe-two", service, true, "two")
			s.WaitOutVisibilityLimit() // the pushes for the subscriptions must not count as later ones
			s.Register("register-one", s.NewInstanceAs("one", service).With("clusterName", "one"))
			s.Register("register-two", second)
			s.WaitOutVisibilityLimit() // a late push for these registrations would look like the next one
			s.Register("register-same", second)
			s.WaitOutVisibilityLimit() // a server need not push what has not changed
			a.Subscribe("unsubscribe", service, false)
			a.Subscribe("unsubscribe-again", service, false)
			a.Subscribe("subscribe-again", service, true, "two")
			s.WaitOutVisibilityLimit() // the push for the subscription must not be merged with the next one
			own := s.NewInstanceAs("own", service).With("clusterName", "two")
			a.Register("register-own", own)
			s.AwaitVisible(until.Pushed(a, own))
		},
		Checks: []suites.Check{
			check("clusters-replaced.grpc", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("a", "with the instance of the second cluster", match.Only(h, "two")).Since("register-two"))
			}),
			check("unchanged-pushed.grpc", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("a", "with the same instance", in(h, "two", api.Healthy)).Since("register-same"))
			}),
			check("new-subscription-pushed.grpc", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.subscribe-again").ShowingOnly(h, "two"))
				g.Expect(h).To(pushed("a", "with the instance", in(h, "two", api.Healthy)).Since("a.subscribe-again"))
			}),
			suites.Expect("repeated-unsubscription.grpc", suites.DoneOverGRPC("a.unsubscribe-again", "SubscribeServiceResponse")),
			fields.Check("push", "a.push"),
			check("own-changes-pushed.grpc", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("a", "with its own instance", in(h, "own", api.Healthy)).Since("a.register-own"))
			}),
		},
	}
}
