package lifecycle

import (
	"fmt"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// wrongKind returns the error for an instance that is not of the type of its service.
func wrongKind(grouped, service, verb, instance string) string {
	return fmt.Sprintf("errCode: 400, errMsg: Current service %s is %s service, can't %s %s instance. ", grouped, service, verb, instance)
}

// ephemeralKind registers a persistent instance in an ephemeral service, with and without instances.
func ephemeralKind() scenario {
	return scenario{
		ID:          "lifecycle.kind.ephemeral",
		Description: "A persistent instance is registered in a service that an ephemeral instance has created, before and after its deregistration.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("ephemeral"))
			s.RecordValue("grouped", i.Service.Grouped())
			lasting := s.NewInstanceAs("lasting", i.Service).With("ephemeral", "false")
			s.Register("register", i)
			untilListed(s, i)
			s.Register("persistent", lasting)
			s.WaitOutVisibilityLimit() // only some releases accept the instance
			s.List("after", i.Service)
			s.Deregister("deregister", i)
			untilGone(s, i)
			s.Register("persistent-when-empty", lasting)
		},
		Checks: []suites.Check{
			check("one-kind-per-service.*-persistent", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("after").ShowingOnly(h, "instance"))
				g.Expect(h).To(match.HaveResponse("persistent").Rejecting())
			}),
			check("one-kind-per-service-text.*-persistent", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(refused(h, "persistent", codeServerError, "{kind}", "ephemeral", "{other}", "persistent"))
			}),
			check("both-kinds-in-one-service", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("persistent").Succeeding())
				g.Expect(h).To(match.HaveResponse("after").ShowingOnly(h, "instance", "lasting"))
			}).Over([]*api.Version{api.V1}),
			check("kind-outlives-instances", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("register").Succeeding())
				g.Expect(h).To(match.HaveResponse("persistent-when-empty").Rejecting())
			}),
		},
	}
}

// persistentKind registers an ephemeral instance in a persistent service.
func persistentKind() scenario {
	return scenario{
		ID:          "lifecycle.kind.persistent",
		Description: "An ephemeral instance is registered in a service that was created without the parameter ephemeral.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("", "persistent"))
			s.RecordValue("grouped", i.Service.Grouped())
			s.CreateService("create", i.Service, nil)
			s.Register("ephemeral", i)
			s.WaitOutVisibilityLimit() // the refused instance must not appear
			s.List("after", i.Service)
			s.ServiceNames("names", i.Service)
		},
		Checks: []suites.Check{
			check("one-kind-per-service.*-ephemeral", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("create").Succeeding())
				g.Expect(h).To(match.HaveResponse("names").Naming(h, "service"))
				g.Expect(h).To(match.HaveResponse("after").ShowingOnly(h))
				g.Expect(h).To(match.HaveResponse("ephemeral").Rejecting())
			}),
			check("one-kind-per-service-text.*-ephemeral", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("create").Succeeding())
				g.Expect(h).To(refused(h, "ephemeral", codeServerError, "{kind}", "persistent", "{other}", "ephemeral"))
			}),
		},
	}
}

// kindsOverGRPC registers instances of a connection in a persistent service.
func kindsOverGRPC() scenario {
	refused := func(step, verb string) func(g gomega.Gomega, h engine.History) {
		return func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse("create").Succeeding())
			g.Expect(h).To(match.HaveResponse(step).WithType("ErrorResponse").WithProperty("errorCode", 400).
				WithProperty("message", wrongKind(match.Fact(h, "grouped"), "persistent", verb, "ephemeral")))
		}
	}
	return scenario{
		ID:          "lifecycle.kind.grpc",
		Description: "An instance and a batch are registered on a gRPC connection in a service that was created as a persistent one.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "persistent"))
			s.RecordValue("grouped", i.Service.Grouped())
			s.CreateService("create", i.Service, nil)
			c := s.Connect("a")
			c.Register("register", i)
			c.RegisterBatch("batch", i.Service, i)
			s.WaitOutVisibilityLimit() // the refused instance must not appear
			c.Query("after", i.Service)
			c.ServiceNames("names", i.Service)
		},
		Checks: []suites.Check{
			check("one-kind-per-service", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("create").Succeeding())
				g.Expect(h).To(match.HaveResponse("a.names").Naming(h, "service"))
				g.Expect(h).To(match.HaveResponse("a.after").ShowingOnly(h))
				g.Expect(h).To(match.HaveResponse("a.register").Rejecting())
				g.Expect(h).To(match.HaveResponse("a.batch").Rejecting())
			}),
			check("one-kind-per-service-text.grpc-register", refused("a.register", "register")),
			check("one-kind-per-service-text.grpc-batch", refused("a.batch", "batch register")),
		},
	}
}

// kindOfService creates an ephemeral service and tries to change its type.
func kindOfService() scenario {
	return scenario{
		ID:          "lifecycle.kind.create",
		Description: "A service is created as an ephemeral one, updated as a persistent one, and given an ephemeral instance.",
		APIs:        []*api.Version{api.V2, api.V3},
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("", "kind"))
			s.CreateService("create", i.Service, map[string]string{"ephemeral": "true"})
			s.Send("update", s.API.UpdateService(i.Service, map[string]string{"ephemeral": "false"}))
			s.WaitOutVisibilityLimit() // the type must not change
			s.Send("updated", s.API.GetService(i.Service))
			s.Register("register", i)
			untilListed(s, i)
			s.List("after", i.Service)
		},
		Checks: []suites.Check{
			check("kind-chosen-at-creation", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("create").Succeeding())
				g.Expect(h).To(match.HaveResponse("after").ShowingOnly(h, "instance"))
			}),
			expect("kind-fixed",
				match.HaveResponse("update").Succeeding(),
				match.HaveResponse("updated").WithProperty("data.ephemeral", true)),
		},
	}
}
