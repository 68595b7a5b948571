package push

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// datagrams changes a service that clients of Nacos 1.x have subscribed.
func datagrams() scenario {
	return scenario{
		ID:          "push.datagrams",
		Description: "Three clients subscribe a service over UDP: one all clusters, one a single cluster, and one with an unknown User-Agent. An instance registers in another cluster, is updated, and both deregister.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			service := s.NewService("datagrams")
			s.RecordValue("grouped", service.Grouped())
			first := s.NewInstanceAs("first", service).With("clusterName", "one").With("metadata", lasting)
			second := s.NewInstanceAs("second", service).With("clusterName", "two")
			s.Register("register", first)
			s.WaitOutVisibilityLimit() // the push for the registration must not reach the subscribers
			a := s.Receive("a")
			one := s.Receive("one")
			// With a long defaultPushCacheMillis, Nacos 1.4 sends one datagram to all clients of a version, whatever their clusters.
			one.Agent = "Nacos-Java-Client:v1.4.7"
			unknown := s.Receive("unknown")
			unknown.Agent = "curl/8.5.0"
			subscribe := func() {
				a.Subscribe("subscribe", service)
				one.Subscribe("subscribe", service, "one")
				unknown.Subscribe("subscribe", service)
			}
			subscribe()
			// Each push is timed alone. The next change must not follow it at once: Nacos 1.4 pushes no change that comes while it sends.
			s.WaitOutVisibilityLimit()
			s.Register("register-second", second)
			s.WaitOutVisibilityLimit()
			subscribe() // clients repeat it every 10 s
			s.Update("update", second.With("weight", "5"))
			s.WaitOutVisibilityLimit()
			s.Deregister("deregister-first", first)
			s.WaitOutVisibilityLimit()
			s.Deregister("deregister-second", second)
			s.WaitOutVisibilityLimit() // no push may reach the unknown client
		},
		Checks: []suites.Check{
			check("change-pushed.registration-udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("a", "with both instances", match.Only(h, "first", "second")).Since("register-second"))
			}),
			check("change-pushed.update-udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("update").Succeeding())
				g.Expect(h).To(pushed("a", "with the new weight", func(a match.Answer) bool {
					host, _ := a.Host(match.Fact(h, "second"))
					return host.Weight == 5
				}).Since("update"))
			}),
			check("change-pushed.deregistration-udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("a", "with the remaining instance", match.Only(h, "second")).Since("deregister-first"))
				g.Expect(h).To(pushed("a", "without instances", match.Only(h)).Since("deregister-second"))
			}),
			check("datagram-content.udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("a", "with the list as text, the name of the service and a number", func(a match.Answer) bool {
					_, isText := a.JSON()["data"].(string)
					_, isNumber := a.JSON()["lastRefTime"].(float64)
					return a.Type == "dom" && isText && isNumber && a.Content()["name"] == match.Fact(h, "grouped")
				}).Since("register-second"))
			}),
			check("subscribed-clusters.udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("one", "with the instance of the cluster", match.Only(h, "first")).Since("register-second"))
			}),
			check("unknown-agent.udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("unknown.subscribe").ShowingAs(h, "first", api.Healthy))
				g.Expect(h).To(match.ReceiveNoMessage("unknown.push", "register"))
			}),
			check("poll-interval.udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.subscribe").WithContent("cacheMillis", 10_000))
				g.Expect(h).To(match.HaveResponse("unknown.subscribe").WithContent("cacheMillis", suites.Number(h, "milliseconds")))
			}),
		},
	}
}

// longLists pushes a short list and a long one.
func longLists() scenario {
	return scenario{
		ID:          "push.long-lists",
		Description: "A client subscribes a service over UDP. An instance registers, then eight more.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			service := s.NewService("long")
			a := s.Receive("a")
			a.Subscribe("subscribe", service)
			s.WaitOutVisibilityLimit() // a push for the subscription must not end the next wait
			s.Register("register", s.NewInstance(service))
			a.Await(client.VisibleWithin())
			for range 8 {
				s.Register("register-more", s.NewInstanceAs("more", service))
			}
			a.Await(client.VisibleWithin())
		},
		Checks: []suites.Check{
			check("long-datagram-compressed.udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("a", "with one instance, not compressed", sized(1, false)).Since("register"))
				g.Expect(h).To(pushed("a", "with nine instances, compressed", sized(9, true)).Since("register-more"))
			}),
		},
	}
}

// sized tests for the number of instances and the compression of a datagram.
func sized(instances int, compressed bool) func(match.Answer) bool {
	return func(a match.Answer) bool { return len(a.Addresses()) == instances && a.Compressed == compressed }
}
