package lifecycle

import (
	"maps"
	"net/http"
	"slices"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
)

// publication registers two addresses of one service on one connection, one after the other.
func publication() scenario {
	return scenario{
		ID:          "lifecycle.connection.publication",
		Description: "One gRPC connection registers two addresses of a service, one after the other, beside an instance of another service, and deregisters a third address.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			first := s.NewInstanceAs("first", s.NewServiceIn("public", "publication"))
			second := s.NewInstanceAs("second", first.Service)
			stranger := s.NewInstanceAs("stranger", first.Service)
			elsewhere := s.NewInstanceAs("elsewhere", s.NewServiceIn("public", "elsewhere"))
			c := s.Connect("a")
			c.Register("register-elsewhere", elsewhere)
			c.Register("register-first", first)
			s.AwaitVisible(until.Listed(c.Query, first))
			c.Query("one", first.Service)
			c.Register("register-second", second)
			s.Watch(client.VisibleWithin(), func() bool { c.SampleQuery(first.Service); return false })
			c.Query("replaced", first.Service)
			c.Deregister("deregister-stranger", stranger)
			s.Watch(client.VisibleWithin(), func() bool { c.SampleQuery(first.Service); return false })
			c.Query("elsewhere", elsewhere.Service)
		},
		Checks: []suites.Check{
			check("one-publication-per-connection", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.one").ShowingOnly(h, "first"))
				g.Expect(h).To(match.HaveResponse("a.replaced").ShowingOnly(h, "second"))
			}),
			check("publications-per-service", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.elsewhere").ShowingOnly(h, "elsewhere"))
			}),
			expect("deregistration-ignores-address",
				doneOverGRPC("a.deregister-stranger", "InstanceResponse"),
				match.Disappear("second").Since("a.deregister-stranger").In("a.query")),
		},
	}
}

// withdrawalOverHTTP deregisters the instance of a gRPC connection over HTTP.
func withdrawalOverHTTP() scenario {
	const watched = 5 * time.Second
	return scenario{
		ID:          "lifecycle.connection.http-deregistration",
		Description: "The instance of a gRPC connection is deregistered over HTTP and watched for five seconds.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "over-http"))
			c := s.Connect("a")
			c.Register("register", i)
			untilListed(s, i)
			s.Deregister("deregister", i)
			s.Watch(watched, func() bool { s.SampleList(i.Service); return false })
		},
		Checks: []suites.Check{
			expect("http-cannot-deregister-grpc",
				match.HaveResponse("deregister").Succeeding(),
				match.StayListed().Since("deregister").In("list").Until(watched)),
		},
	}
}

// sameAddressTwice registers one address on two connections, like a client that reconnects before its old
// connection is closed.
func sameAddressTwice() scenario {
	return scenario{
		ID:          "lifecycle.connection.same-address",
		Description: "Two gRPC connections register the same address with different metadata; then one of them closes.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "same-address"))
			old := s.Connect("old")
			c := s.Connect("new")
			old.Register("register", i.With("metadata", `{"by":"old"}`))
			c.Register("register", i.With("metadata", `{"by":"new"}`))
			s.AwaitVisible(until.ListedOnly(c.Query, i.Service, i, i))
			c.Query("both", i.Service)
			old.Close()
			s.Watch(client.VisibleWithin(), func() bool { c.SampleQuery(i.Service); return false })
			c.Query("one", i.Service)
		},
		Checks: []suites.Check{
			check("publishers-stand-apart", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("new.both").ShowingOnly(h, "instance", "instance"))
			}),
			expect("connection-close-spares-others",
				match.StayListed().Since("old.closed").In("new.query"),
				match.HaveResponse("new.one").Satisfying("what the connection publishes that stays", func(a match.Answer) bool {
					hosts, _ := a.Hosts()
					return slices.ContainsFunc(hosts, func(x match.Host) bool { return x.Metadata["by"] == "new" })
				})),
		},
	}
}

// batch registers lists of instances, each of which replaces the one before.
func batch() scenario {
	return scenario{
		ID:          "lifecycle.connection.batch",
		Description: "A gRPC connection registers two instances of a service as a batch, then one, a single one, two again, and none, and at last three with different data.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			service := s.NewServiceIn("public", "batch")
			one := s.NewInstanceAs("one", service)
			two := s.NewInstanceAs("two", service)
			three := s.NewInstanceAs("three", service)
			c := s.Connect("a")
			c.Register("register-before", three)
			s.AwaitVisible(until.Listed(c.Query, three))
			c.Query("before", service)
			c.RegisterBatch("register-two", service, one, two)
			s.AwaitVisible(func() bool { return c.SampleQuery(service).State(two.Address()).IsPresent() })
			s.List("list-two", service)
			c.RegisterBatch("register-one", service, three)
			s.AwaitVisible(until.ListedOnly(c.Query, service, three))
			c.Query("one", service)
			c.Register("register-single", one)
			s.AwaitVisible(until.ListedOnly(c.Query, service, one))
			c.Query("single", service)
			c.RegisterBatch("register-two-again", service, two, three)
			s.AwaitVisible(until.ListedOnly(c.Query, service, two, three))
			c.Query("two-again", service)
			c.RegisterBatch("register-none", service)
			s.AwaitVisible(until.ListedOnly(c.Query, service))
			c.Query("none", service)
			c.RegisterBatch("register-last", service, one, two)
			s.AwaitVisible(until.ListedOnly(c.Query, service, one, two))
			c.Query("last", service)
			c.Deregister("deregister", three)
			s.AwaitVisible(until.ListedOnly(c.Query, service))
			c.Query("withdrawn", service)
			c.RegisterBatch("register-three", service, one.With("weight", "2"), two.With("clusterName", "c2"), three.With("metadata", specialCharactersJSON))
			s.AwaitVisible(until.ListedOnly(c.Query, service, one, two, three))
			c.Query("three", service)
		},
		Checks: []suites.Check{
			check("batch-visible", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.Appear("one").Since("a.register-two").In("a.query"))
				g.Expect(h).To(match.Appear("two").Since("a.register-two").In("a.query"))
				for _, fact := range []string{"one", "two"} {
					g.Expect(h).To(match.HaveResponse("list-two").WithStatus(http.StatusOK).Showing(h, fact, "it", func(match.Host) bool { return true }))
				}
			}),
			check("batch-answer", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(doneOverGRPC("a.register-two", "BatchInstanceResponse").WithProperty("type", "batchRegisterInstance"))
				g.Expect(h).To(match.HaveResponse("a.two-again").ShowingOnly(h, "two", "three"))
			}),
			check("batch-keeps-data", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.three").ShowingOnly(h, "one", "two", "three").
					Showing(h, "one", "weight 2", func(x match.Host) bool { return x.Weight == 2 && len(x.Metadata) == 0 }).
					Showing(h, "two", "cluster c2", func(x match.Host) bool { return x.Weight == 1 && x.Cluster == "c2" && len(x.Metadata) == 0 }).
					Showing(h, "three", "its metadata", func(x match.Host) bool { return x.Weight == 1 && maps.Equal(x.Metadata, specialCharacters) }).
					Showing(h, "one", "cluster DEFAULT", isInDefaultCluster))
			}),
			check("batch-replaces", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.one").ShowingOnly(h, "three"))
				g.Expect(h).To(match.HaveResponse("a.two-again").ShowingOnly(h, "two", "three"))
			}),
			check("single-replaces-batch", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.single").ShowingOnly(h, "one"))
			}),
			check("empty-batch-withdraws", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.two-again").ShowingOnly(h, "two", "three"))
				g.Expect(h).To(doneOverGRPC("a.register-none", "BatchInstanceResponse"))
				g.Expect(h).To(match.HaveResponse("a.none").ShowingOnly(h))
			}),
			check("deregistration-ends-batch", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.last").ShowingOnly(h, "one", "two"))
				g.Expect(h).To(match.HaveResponse("a.withdrawn").ShowingOnly(h))
			}),
		},
	}
}
