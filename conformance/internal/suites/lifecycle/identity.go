package lifecycle

import (
	"fmt"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// identity registers in three services that differ in one part of their identity.
func identity() scenario {
	return scenario{
		ID:          "lifecycle.identity",
		Description: "One service name is used in two groups and two namespaces that were not created, each with its own instance.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			first := s.NewServiceIn(s.Name("ns"), "identity")
			places := []api.Service{
				first,
				s.CleanUpAfter(api.Service{Namespace: first.Namespace, Group: s.Name("other-group"), Name: first.Name}),
				s.CleanUpAfter(api.Service{Namespace: s.Name("other-ns"), Group: first.Group, Name: first.Name}),
			}
			for n, place := range places {
				i := s.NewInstance(place)
				s.RecordValue(fmt.Sprint("instance-", n), i.Address())
				s.Register("register", i)
			}
			s.WaitOutVisibilityLimit() // no instance may appear in another service
			for n, place := range places {
				s.List(fmt.Sprint("list-", n), place)
			}
		},
		Checks: []suites.Check{
			check("service-identity", func(g gomega.Gomega, h engine.History) {
				for n := range 3 {
					g.Expect(h).To(match.HaveResponse(fmt.Sprint("list-", n)).ShowingOnly(h, fmt.Sprint("instance-", n)))
				}
			}),
			check("namespace-unchecked", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("register").Succeeding())
				g.Expect(h).To(match.HaveResponse("list-0").Showing(h, "instance-0", "it", func(match.Host) bool { return true }))
			}),
		},
	}
}

// groupedName names the service as 1.x clients do: group@@name in one parameter.
func groupedName() scenario {
	return scenario{
		ID:          "lifecycle.identity.grouped-name",
		Description: "An instance is registered over v1 under group@@name and read under group and name.",
		Run: func(s *client.Session) {
			v := s.NewServiceIn("", "grouped")
			i := s.NewInstance(api.Service{Name: v.Grouped()})
			s.Register("register", i)
			i.Service = v
			untilListed(s, i)
			s.List("apart", v)
			s.List("grouped", api.Service{Name: v.Grouped()})
			s.List("other-group", api.Service{Name: v.Grouped(), Group: "other"})
		},
		Checks: []suites.Check{
			check("grouped-name", func(g gomega.Gomega, h engine.History) {
				for _, step := range []string{"apart", "grouped", "other-group"} {
					g.Expect(h).To(match.HaveResponse(step).ShowingOnly(h, "instance"))
				}
			}),
		},
	}
}

// namespaceOverGRPC uses the empty namespace, which gRPC takes as it is.
func namespaceOverGRPC() scenario {
	return scenario{
		ID:          "lifecycle.identity.grpc",
		Description: "An instance is registered over gRPC in the namespace with an empty name, and read there and in public.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			i := s.NewInstance(s.NewService("literal"))
			c := s.Connect("a")
			nowhere := i.Service.Ref()
			nowhere.Namespace = new(wire.Text(""))
			c.Request("register", wire.InstanceRequest{
				Request: wire.NewRequest(wire.ModuleNaming), ServiceRef: nowhere,
				Type: new(wire.Text(wire.VerbRegister)), Instance: new(i.Payload()),
			})
			s.WaitOutVisibilityLimit() // the instance must not appear in the default namespace
			c.Request("literal", wire.ServiceQueryRequest{Request: wire.NewRequest(wire.ModuleNaming), ServiceRef: nowhere})
			c.Query("public", i.Service)
			s.List("http", i.Service)
		},
		Checks: []suites.Check{
			check("namespace-literal", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.literal").ShowingOnly(h, "instance"))
				g.Expect(h).To(match.HaveResponse("a.public").ShowingOnly(h))
				g.Expect(h).To(match.HaveResponse("http").ShowingOnly(h))
			}),
		},
	}
}
