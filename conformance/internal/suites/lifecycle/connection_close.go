package lifecycle

import (
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
)

// connectionClosed closes the TCP connection of a client with an instance and a subscription, while others read.
func connectionClosed() scenario {
	return scenario{
		ID:          "lifecycle.connection.closed",
		Description: "A gRPC connection with an instance and a subscription is closed; it is read over a second connection and over HTTP.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			i := s.NewInstance(s.NewServiceIn("public", "closed"))
			watched := s.NewServiceIn("public", "watched")
			a := s.Connect("a")
			b := s.Connect("b")
			a.Register("register", i)
			a.Subscribe("subscribe", watched, true)
			b.Subscribe("subscribe", i.Service, true)
			s.AwaitVisible(func() bool { return b.SampleQuery(i.Service).State(i.Address()).IsPresent() })
			s.SampleSubscribers(watched)
			s.WaitOutVisibilityLimit() // an earlier push must not count as that for the removal
			s.SampleList(i.Service)
			a.Close()
			s.Parallel(
				func() { s.Watch(client.VisibleWithin(), func() bool { b.SampleQuery(i.Service); return false }) },
				func() { s.Watch(client.VisibleWithin(), func() bool { s.SampleList(i.Service); return false }) },
				func() { s.Watch(client.VisibleWithin(), func() bool { s.SampleSubscribers(watched); return false }) },
			)
			s.SampleSubscribers(watched)
		},
		Checks: []suites.Check{
			expect("connection-close-removes.query", match.Disappear().Since("a.closed").In("b.query")),
			expect("connection-close-removes.list", match.Disappear().Since("a.closed").In("list")).ListingOverHTTP("list"),
			expect("connection-close-pushed", match.ReceiveMessage("b.push").Since("a.closed").Where("without the instance", empty)),
			expect("connection-close-unsubscribes",
				match.ReceiveMessage("subscribers").Since("a.subscribe").Within(engine.Window{Until: client.VisibleWithin()}).
					Where("with one subscriber", subscribers(1)),
				match.ReceiveMessage("subscribers").Since("a.closed").
					Where("without subscribers", subscribers(0))),
		},
	}
}

// empty tests for a list without instances.
func empty(a match.Answer) bool {
	hosts, isView := a.Hosts()
	return isView && len(hosts) == 0
}

// subscribers returns a test for a list of this length.
func subscribers(count int) func(match.Answer) bool {
	return func(a match.Answer) bool {
		found, isList := a.Subscribers()
		return isList && found == count
	}
}

// halfClosed ends the client's half of the stream and continues to use the connection.
func halfClosed() scenario {
	const watched = 8 * time.Second
	return scenario{
		ID:          "lifecycle.connection.half-closed",
		Description: "A gRPC client ends its half of the stream and continues with health checks on the same connection for eight seconds.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			i := s.NewInstance(s.NewServiceIn("public", "half-closed"))
			c := s.Connect("a")
			c.Register("register", i)
			untilListed(s, i)
			s.Mark("half-closed")
			c.EndStream()
			s.Parallel(
				func() { c.KeepAlive(2*time.Second, watched) },
				func() { s.Watch(watched, func() bool { s.SampleList(i.Service); return false }) },
			)
		},
		Checks: []suites.Check{
			expect("half-closed-stream-keeps",
				match.ReceiveMessage("a.stream-end").Since("half-closed").Within(engine.Window{Until: time.Second}),
				match.StayListed().Since("half-closed").In("list").Until(watched)),
			expect("half-closed-stream-serves", doneOverGRPC("a.health-check", "HealthCheckResponse")),
		},
	}
}
