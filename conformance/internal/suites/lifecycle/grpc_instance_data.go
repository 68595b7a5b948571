package lifecycle

import (
	"fmt"
	"maps"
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

// specialCharacters is metadata that servers with encoding defects change.
var specialCharacters = map[string]string{"Größe": "ü=,:日本", "Case": "Mixed"}

const specialCharactersJSON = `{"Größe":"ü=,:日本","Case":"Mixed"}`

// dataOverGRPC registers an instance with all its data, and again with less.
func dataOverGRPC() scenario {
	return scenario{
		ID:          "lifecycle.connection.data",
		Description: "A gRPC connection registers an instance with weight, cluster and metadata, and again with others; another connection registers a disabled one.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "data"))
			disabled := s.NewInstanceAs("disabled", i.Service)
			a := s.Connect("a")
			b := s.Connect("b")
			a.Register("register", i.With("weight", "2.5").With("clusterName", "c2").With("metadata", specialCharactersJSON))
			b.Register("register", disabled.With("enabled", "false"))
			s.WaitOutVisibilityLimit() // the disabled instance must not appear
			a.Query("registered", i.Service)
			s.Send("statuses", s.API.ListAllInstances(i.Service))
			a.Register("register-again", i.With("weight", "3").With("metadata", `{"k":"2"}`))
			s.AwaitVisible(until.ListedWith(a.Query, i, until.Weight(3)))
			a.Query("again", i.Service)
		},
		Checks: []suites.Check{
			check("registration-keeps-data", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.registered").Showing(h, "instance", "weight 2.5, cluster c2 and its metadata", func(x match.Host) bool {
					return x.Weight == 2.5 && x.Cluster == "c2" && maps.Equal(x.Metadata, specialCharacters)
				}))
			}),
			check("disabled-not-listed", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(inStatuses(h, "disabled"))
				g.Expect(h).To(doneOverGRPC("a.registered", "QueryServiceResponse").Satisfying("a view without it", without(h, "disabled")))
			}),
			check("reregistration-replaces", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.again").ShowingOnly(h, "instance").
					Showing(h, "instance", "weight 3 and the new metadata alone", func(x match.Host) bool {
						return x.Weight == 3 && maps.Equal(x.Metadata, map[string]string{"k": "2"})
					}).
					Showing(h, "instance", "cluster DEFAULT", isInDefaultCluster))
			}),
		},
	}
}

// with returns a test for a list with the instance.
func with(h engine.History, fact string) func(match.Answer) bool {
	return func(a match.Answer) bool {
		_, found := a.Host(match.Fact(h, fact))
		return found
	}
}

// without returns a test for a list without the instance.
func without(h engine.History, fact string) func(match.Answer) bool {
	return func(a match.Answer) bool {
		_, isView := a.Hosts()
		_, found := a.Host(match.Fact(h, fact))
		return isView && !found
	}
}

// foreignDeregistration deregisters instances of other clients on a connection.
func foreignDeregistration() scenario {
	const watched = 3 * time.Second
	return scenario{
		ID:          "lifecycle.connection.foreign-deregistration",
		Description: "A gRPC connection deregisters an instance of another connection and one that was registered over HTTP.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "foreign"))
			overHTTP := s.NewInstanceAs("over-http", i.Service)
			a := s.Connect("a")
			b := s.Connect("b")
			a.Register("register", i)
			s.Register("register", overHTTP)
			untilListed(s, i)
			untilListed(s, overHTTP)
			b.Deregister("deregister", i)
			b.Deregister("deregister", overHTTP)
			s.Watch(watched, func() bool { s.SampleList(i.Service); return false })
		},
		Checks: []suites.Check{
			expect("deregistration-of-others",
				doneOverGRPC("b.deregister", "InstanceResponse"),
				match.StayListed().Since("b.deregister").In("list").Until(watched),
				match.StayListed("over-http").Since("b.deregister").In("list").Until(watched)),
		},
	}
}

// idleConnection sends nothing, but responds to requests of the server. No check expects that its instance stays, because real
// servers remove some such clients in a race.
func idleConnection() scenario {
	const watched = 30 * time.Second
	return scenario{
		ID:          "lifecycle.connection.idle",
		Description: "A gRPC client registers an instance and sends nothing for half a minute, but responds to requests of the server.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "idle"))
			c := s.Connect("a")
			c.Register("register", i)
			c.Await("ClientDetectionRequest", watched)
			s.Sleep(time.Second) // without the response, the server would detect no other client for 5 s
		},
		Checks: []suites.Check{
			expect("idle-client-questioned", match.ReceiveMessage("a.detection").Since("a.register")),
			fields.Check("detection", "a.detection"),
		},
	}
}

// closedWithAll closes a connection with instances in several services.
func closedWithAll() scenario {
	return scenario{
		ID:          "lifecycle.connection.closed-with-all",
		Description: "A gRPC connection with single instances in two services and a batch in a third one is closed.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			one := s.NewInstanceAs("one", s.NewServiceIn("public", "one"))
			two := s.NewInstanceAs("two", s.NewServiceIn("public", "two"))
			three := s.NewInstanceAs("three", s.NewServiceIn("public", "three"))
			four := s.NewInstanceAs("four", three.Service)
			c := s.Connect("a")
			c.Register("register", one)
			c.Register("register", two)
			c.RegisterBatch("register-batch", three.Service, three, four)
			s.AwaitVisible(until.Listed(s.List, one, two, three, four))
			all := []api.Service{one.Service, two.Service, three.Service}
			for n, v := range all {
				s.List(fmt.Sprint("before-", n), v)
			}
			c.Close()
			s.AwaitVisible(until.Gone(s.List, one, two, three, four))
			for n, v := range all {
				s.List(fmt.Sprint("after-", n), v)
			}
		},
		Checks: []suites.Check{
			check("connection-close-removes-all", func(g gomega.Gomega, h engine.History) {
				for n, facts := range [][]string{{"one"}, {"two"}, {"three", "four"}} {
					g.Expect(h).To(match.HaveResponse(fmt.Sprint("before-", n)).ShowingOnly(h, facts...))
					g.Expect(h).To(match.HaveResponse(fmt.Sprint("after-", n)).ShowingOnly(h))
				}
			}),
		},
	}
}
