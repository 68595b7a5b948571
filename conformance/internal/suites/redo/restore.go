package redo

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

// reconnect is a way in which a client gets a new connection. It returns that connection, named "new".
type reconnect func(s *client.Session, old *client.Connection, service api.Service) *client.Connection

func lostConnection() scenario {
	return restore("lost-connection", engine.Shared,
		"The connection of a gRPC client with an instance and a subscription is lost. The client restores both on a new one.",
		func(s *client.Session, old *client.Connection, _ api.Service) *client.Connection {
			old.Close()
			return s.Connect("new")
		})
}

func restart() scenario {
	return restore("restart", engine.Exclusive,
		"The server restarts. A gRPC client restores its instance and its subscription.",
		func(s *client.Session, _ *client.Connection, service api.Service) *client.Connection {
			s.RestartServer()
			s.List("restarted-list", service)
			return s.Connect("new")
		},
		check("ephemeral-forgotten-at-restart", func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse("restarted-list").ShowingOnly(h))
		}).Of("lifecycle"))
}

// reset does what clients do: they close the old connection when they have a new one.
func reset() scenario {
	const pause = 200 * time.Millisecond // from the end of the old connection to the first registration on the new one
	return restore("reset", engine.Shared,
		"An administrator asks a gRPC client to reconnect. The client restores its instance and its subscription on a new connection.",
		func(s *client.Session, old *client.Connection, _ api.Service) *client.Connection {
			old.Reset("reset")
			old.Await("ConnectResetRequest", client.VisibleWithin())
			c := s.Connect("new")
			old.Close()
			s.Sleep(pause)
			return c
		},
		check("uninterrupted", func(g gomega.Gomega, h engine.History) {
			if h.Tolerance() > 0 { // after slow responses, the registration may have come too late
				g.Expect(h).To(match.HaveResponse("new.register"))
				return
			}
			g.Expect(h).To(match.StayListed().Since("reset").In("list"))
		}))
}

// batch restores a batch, which some release lines do not have.
func batch() scenario {
	return scenario{
		ID:          "redo.batch",
		Description: "The connection of a gRPC client with a batch of two instances is lost. The client restores the batch on a new one.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			one := s.NewInstanceAs("one", s.NewServiceIn("public", "batch"))
			two := s.NewInstanceAs("two", one.Service)
			old := s.Connect("old")
			old.RegisterBatch("register", one.Service, one, two)
			s.AwaitVisible(until.Listed(s.List, one, two))
			old.Close()
			s.AwaitVisible(until.Gone(s.List, one, two))
			c := s.Connect("new")
			c.RegisterBatch("register", one.Service, one, two)
			s.Repeat(client.PollInterval, client.VisibleWithin(), func() { s.SampleList(one.Service) })
			s.List("after", one.Service)
		},
		Checks: []suites.Check{
			check("batch-restored", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.Appear("one").Since("new.register").In("list"))
				g.Expect(h).To(match.Appear("two").Since("new.register").In("list"))
				g.Expect(h).To(match.HaveResponse("after").ShowingOnly(h, "one", "two"))
			}),
		},
	}
}

// restore restores an instance and a subscription on a new connection.
func restore(way string, class engine.Class, description string, reconnect reconnect, further ...suites.Check) scenario {
	return scenario{
		ID:          "redo." + way,
		Description: description,
		APIs:        suites.GRPC,
		Class:       class,
		Run: func(s *client.Session) {
			s = s.SetUp()
			i := s.NewInstance(s.NewServiceIn("public", "restored"))
			other := s.NewInstanceAs("other", s.NewServiceIn("public", "subscribed"))
			old := s.Connect("old")
			old.Register("register", i)
			old.Subscribe("subscribe", other.Service, true)
			s.WaitOutVisibilityLimit() // the push for the registration must not be merged with the next one
			s.SampleList(i.Service)
			c := reconnect(s, old, i.Service)
			s.SampleList(i.Service)
			c.Register("register", i)
			c.Subscribe("subscribe", other.Service, true)
			s.Repeat(client.PollInterval, client.VisibleWithin(), func() { s.SampleList(i.Service) })
			s.List("after", i.Service)
			s.Register("register-other", other)
			c.AwaitCount("NotifySubscriberRequest", 2, client.VisibleWithin()) // the subscription causes the first one
		},
		Checks: append([]suites.Check{
			check("registration-restored.*-"+way, func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.Appear().Since("new.register").In("list"))
				g.Expect(h).To(match.HaveResponse("after").ShowingOnly(h, "instance"))
			}),
			check("subscription-restored.*-"+way, func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveMessage("new.push").Since("register-other").Where("with the instance", func(a match.Answer) bool {
					return a.State(match.Fact(h, "other")).IsPresent()
				}))
			}),
		}, further...),
	}
}
