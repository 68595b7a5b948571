package push

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire"
)

// unacknowledged pushes to connections that do not acknowledge it.
func unacknowledged() scenario {
	const (
		message = "NotifySubscriberRequest"
		length  = 8 * time.Second
	)
	return scenario{
		ID:          "push.unacknowledged.grpc",
		Description: "Two gRPC connections subscribe a service, whose instance registers twice, the second time with other metadata. One of them acknowledges the pushes, the other does not respond. A third connection rejects a push for another service.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			i := s.NewInstance(s.NewServiceIn("public", "unacknowledged"))
			other := s.NewInstanceAs("other", s.NewServiceIn("public", "rejected"))
			responding := s.Connect("responding")
			silent := s.Connect("silent")
			rejecting := s.Connect("rejecting")
			responding.Subscribe("subscribe", i.Service, true)
			silent.Subscribe("subscribe", i.Service, true)
			rejecting.Subscribe("subscribe", other.Service, true)
			s.WaitOutVisibilityLimit() // the pushes for the subscriptions must be acknowledged, and not counted
			silent.SetAcks(wire.AckNone)
			rejecting.SetAcks(wire.AckFail)
			silent.AwaitNext(message, client.VisibleWithin(), func() { s.Register("register", i.With("metadata", versioned(1))) })
			registerBoth := func() {
				s.Parallel( // so that a slow network does not separate the pushes
					func() { s.Register("register-other", other) },
					func() { s.Register("register-again", i.With("metadata", versioned(2))) },
				)
			}
			silent.AwaitNext(message, client.VisibleWithin(), func() { rejecting.AwaitNext(message, client.VisibleWithin(), registerBoth) })
			s.Sleep(100 * time.Millisecond) // so that the pushes are certainly before the mark
			s.Mark("pushed")
			s.Sleep(length)
			s.Mark("end")
		},
		Checks: []suites.Check{
			check("unacknowledged-repeated.grpc", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("silent", "with the latest metadata", inVersion(h, 2)).Since("pushed"))
			}),
			check("rejected-repeated.grpc", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("rejecting", "with the instance", match.Only(h, "other")).Since("pushed"))
			}),
			check("newest-last.repeated-grpc", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(newestLast(h, "silent"))
			}),
			check("acknowledged-not-repeated.grpc", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveMessages("responding.push", 2, "register", "end"))
			}),
		},
	}
}

// unacknowledgedDatagram is unacknowledged for clients of Nacos 1.x.
func unacknowledgedDatagram() scenario {
	const length = 23 * time.Second
	return scenario{
		ID:          "push.unacknowledged.udp",
		Description: "Two clients subscribe a service over UDP, and an instance registers. Only one client acknowledges the push. A third client acknowledges only the push for the second change of another service.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			i := s.NewInstanceAs("once", s.NewService("once")).With("metadata", lasting)
			changing := s.NewInstance(s.NewService("changing"))
			responding := s.Receive("responding")
			silent := s.Receive("silent")
			forgetful := s.Receive("forgetful")
			responding.Subscribe("subscribe", i.Service)
			silent.Subscribe("subscribe", i.Service)
			forgetful.Subscribe("subscribe", changing.Service)
			s.WaitOutVisibilityLimit() // the pushes for the subscriptions must be acknowledged, and not counted
			silent.Acknowledge(false)
			forgetful.Acknowledge(false)
			s.Register("register-first", changing.With("metadata", versioned(1)))
			forgetful.Await(client.VisibleWithin())
			forgetful.Acknowledge(true)
			s.Sleep(100 * time.Millisecond) // so that the push is certainly before the next request
			s.Register("register-again", changing.With("metadata", versioned(2)))
			s.Register("register", i)
			silent.Await(client.VisibleWithin())
			s.Sleep(100 * time.Millisecond) // so that the push is certainly before the mark
			s.Mark("pushed")
			s.Sleep(length)
			s.Mark("end")
		},
		Checks: []suites.Check{
			check("datagram-repeated.udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("silent", "with the instance", match.Only(h, "once")).Since("pushed"))
				g.Expect(h).To(match.ReceiveMessages("silent.push", 2, "register", "end"))
			}),
			check("outdated-not-repeated.udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(pushed("forgetful", "with the new metadata", inVersion(h, 2)).Since("register-again").Within(pushTime))
				g.Expect(h).To(newestLast(h, "forgetful"))
			}),
			check("acknowledged-not-repeated.udp", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveMessages("responding.push", 1, "register", "end"))
			}),
		},
	}
}
