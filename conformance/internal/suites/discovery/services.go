package discovery

import (
	"slices"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// registerThree registers an instance in each of three services of a new group, and returns one of the services.
//
// The namespace is new too. Nacos takes each page from a hash set whose order depends on the number of all services in the namespace,
// so a service of another scenario could change the order between two pages.
// Source: nacos 2.5.1 naming/remote/rpc/handler/ServiceListRequestHandler.java:68.
func registerThree(s *client.Session) api.Service {
	service := s.NewServiceIn(s.Name("namespace"), "first")

	// No list of the group may show or count this service.
	stranger := s.CleanUpAfter(api.Service{Namespace: service.Namespace, Group: s.Name("other-group"), Name: s.Name("stranger")})
	unlisted := s.NewInstanceAs("stranger-instance", stranger)
	s.Register("register", unlisted)

	var services []api.Service
	instances := []api.Instance{unlisted}
	for _, name := range []string{"first", "second", "third"} {
		other := service
		if other.Name = s.Name(name); other != service {
			s.CleanUpAfter(other)
		}
		services = append(services, other)
		s.RecordValue(name, other.Name)
		i := s.NewInstanceAs(name+"-instance", other)
		s.Register("register", i)
		instances = append(instances, i)
	}
	s.AwaitVisible(until.Listed(s.List, instances...), until.ServicesListed(s, services...))
	return service
}

// services reads the names of three services in pages of two.
func services() scenario {
	return scenario{
		ID:          "discovery.services",
		Description: "The names of three services are read in pages of two.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			list := s.API.ListServices(registerThree(s)).With("pageSize", "2")
			s.Send("page-1", list)
			s.Send("page-2", list.With("pageNo", "2"))
			s.Send("page-3", list.With("pageNo", "3"))
		},
		Checks: []suites.Check{
			check("service-count", counted("page-1", "page-2", "page-3")),
			check("service-pages", paged("page-1", "page-2", "page-3")),
		},
	}
}

// servicesOverGRPC is services over gRPC. It also sends a selector.
func servicesOverGRPC() scenario {
	return scenario{
		ID:          "discovery.services.grpc",
		Description: "The names of three services are read over gRPC in pages of two, and all at once with a selector that matches none.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			service := registerThree(s)
			c := s.Connect("a")
			list := wire.ServiceListRequest{Request: wire.NewRequest(wire.ModuleNaming), ServiceRef: service.Ref(), PageSize: 2}
			for n, step := range []string{"page-1", "page-2", "page-3"} {
				list.PageNo = wire.Int(n + 1)
				c.Request(step, list)
			}
			list.PageNo = 1
			list.PageSize = 10
			list.Selector = new(wire.Text(`{"type":"label","expression":"INSTANCE.metadata.zone = 'none'"}`))
			c.Request("selected", list)
		},
		Checks: []suites.Check{
			check("service-count", counted("a.page-1", "a.page-2", "a.page-3")),
			check("service-pages", paged("a.page-1", "a.page-2", "a.page-3")),
			check("service-selector", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.page-1").Satisfying("some names", func(match.Answer) bool { return len(names(h, "a.page-1")) > 0 }))
				g.Expect(h).To(match.HaveResponse("a.selected").NotNaming(h, "first").NotNaming(h, "second").NotNaming(h, "third"))
			}),
		},
	}
}

// counted expects each page to report the number of all services.
func counted(pages ...string) func(gomega.Gomega, engine.History) {
	return func(g gomega.Gomega, h engine.History) {
		for _, page := range pages {
			g.Expect(h).To(match.HaveResponse(page).Satisfying("a count of 3", func(a match.Answer) bool {
				count, _ := a.Count()
				return count == 3
			}))
		}
	}
}

// paged expects two names on the first page, the third one on the second, and none after it.
func paged(first, second, third string) func(gomega.Gomega, engine.History) {
	return func(g gomega.Gomega, h engine.History) {
		before := names(h, first)
		has := func(size int) func(match.Answer) bool {
			return func(a match.Answer) bool {
				names, isList := a.ServiceNames()
				return isList && len(names) == size
			}
		}
		g.Expect(h).To(match.HaveResponse(first).Satisfying("two names", has(2)))
		g.Expect(h).To(match.HaveResponse(second).Satisfying("one name", has(1)).
			Satisfying("a name that is not on the page before", func(a match.Answer) bool {
				names, _ := a.ServiceNames()
				return !slices.Contains(before, names[0])
			}))
		g.Expect(h).To(match.HaveResponse(third).Satisfying("no names", has(0)))
	}
}

// names returns the names of services in the response to a step.
func names(h engine.History, step string) []string {
	e, _ := h.Named(step).First()
	names, _ := match.Read(e).ServiceNames()
	return names
}
