package exclusivity

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
)

// persistentOverGRPC registers a persistent instance on a connection, closes it, and deregisters the instance on another one.
func persistentOverGRPC() scenario {
	return scenario{
		ID:          "exclusivity.persistent",
		Description: "A persistent instance is registered on a gRPC connection, which closes, and deregistered twice on another connection.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "persistent"))
			a := s.Connect("a")
			a.RegisterPersistent("register", i)
			s.AwaitVisible(until.ListedWith(a.Query, i, until.Persistent))
			a.Query("list", i.Service)
			a.Close()
			s.WaitOutVisibilityLimit() // the instance must stay
			b := s.Connect("b")
			b.Query("after-close", i.Service)
			b.DeregisterPersistent("deregister", i)
			s.AwaitVisible(until.Gone(b.Query, i))
			b.Query("after-deregistration", i.Service)
			b.DeregisterPersistent("deregister-again", i)
		},
		Checks: []suites.Check{
			check("persistent-over-grpc", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.register").WithType("InstanceResponse").WithProperty("resultCode", 200))
				g.Expect(h).To(match.HaveResponse("a.list").Showing(h, "instance", "a persistent instance", func(x match.Host) bool { return !x.Ephemeral }))
			}),
			check("persistent-without-connection", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("b.after-close").ShowingOnly(h, "instance"))
			}),
			check("persistent-deregistration", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("b.after-close").ShowingOnly(h, "instance"))
				g.Expect(h).To(match.HaveResponse("b.deregister").WithType("InstanceResponse").WithProperty("resultCode", 200))
				g.Expect(h).To(match.HaveResponse("b.after-deregistration").ShowingOnly(h))
			}),
			suites.Expect("repeated-deregistration", suites.DoneOverGRPC("b.deregister-again", "InstanceResponse")),
		},
	}
}

// persistentInEphemeral registers a persistent instance in a service that has an ephemeral one.
func persistentInEphemeral() scenario {
	return scenario{
		ID:          "exclusivity.ephemeral-service",
		Description: "An ephemeral and then a persistent instance of the same service are registered on a gRPC connection.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "ephemeral"))
			s.RecordValue("grouped", i.Service.Grouped())
			c := s.Connect("a")
			c.Register("register", i)
			s.AwaitVisible(until.Listed(c.Query, i))
			c.RegisterPersistent("persistent", s.NewInstanceAs("other", i.Service))
			s.WaitOutVisibilityLimit() // the refused instance must not appear
			c.Query("list", i.Service)
		},
		Checks: []suites.Check{
			check("persistent-refused-over-grpc", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.persistent").Rejecting())
				g.Expect(h).To(match.HaveResponse("a.list").ShowingOnly(h, "instance"))
			}),
			check("persistent-refused-over-grpc-text", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.persistent").WithType("ErrorResponse").WithProperty("errorCode", 400).
					WithProperty("message", suites.Text(h, "{service}", match.Fact(h, "grouped"))))
			}),
		},
	}
}

// batchInPersistent registers a batch, whose instances are always ephemeral, in a service that has a persistent one.
func batchInPersistent() scenario {
	return scenario{
		ID:          "exclusivity.batch",
		Description: "A persistent instance registers over HTTP, and then a batch of the same service on a gRPC connection.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "batch")).With("ephemeral", "false")
			s.Register("register", i)
			s.AwaitVisible(until.Listed(s.List, i))
			c := s.Connect("a")
			c.RegisterBatch("batch", i.Service, s.NewInstanceAs("other", i.Service))
			s.WaitOutVisibilityLimit() // the refused instance must not appear
			c.Query("list", i.Service)
		},
		Checks: []suites.Check{
			check("batch-refused", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("register").Succeeding())
				g.Expect(h).To(match.HaveResponse("a.batch").Rejecting())
				g.Expect(h).To(match.HaveResponse("a.list").ShowingOnly(h, "instance"))
			}),
		},
	}
}
