package service

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// threeServices creates three services in a new namespace, and returns the first one with its instance. The others have none.
func threeServices(s *client.Session) (api.Service, api.Instance) {
	service := api.Service{Namespace: s.OtherNamespace("namespace"), Group: s.Name("group")}
	var all []api.Service
	next := func(name string) api.Service {
		service.Name = s.Name(name)
		all = append(all, service)
		s.RecordValue(name, service.Name)
		return s.CleanUpAfter(service)
	}
	for _, name := range []string{"orders-old", "invoices"} {
		s.PrepareService("create", next(name), map[string]string{"metadata": `{"stage":"` + name + `"}`})
	}
	i := s.NewInstance(next("orders-new"))
	s.RecordValue("ip", i.IP)
	s.Register("register", i)
	s.AwaitVisible(until.Listed(s.List, i), until.ServicesListed(s, all...))
	return i.Service, i
}

// search reads services as administrators do.
func search() scenario {
	return scenario{
		ID:          "service.search",
		Description: "An administrator searches three services by a part of their names and of their group, hides those without instances, and reads them in pages and with their instances.",
		APIs:        []*api.Version{api.V1, api.V3},
		Run: func(s *client.Session) {
			service, i := threeServices(s)
			all := s.API.SummarizeServices(service)
			s.Send("by-name", all.With("serviceNameParam", "orders"))
			s.Send("by-group", all.With("groupNameParam", "no-such-group"))
			s.Send("occupied", all.With("hasIpCount", "true").With("ignoreEmptyService", "true"))
			s.Send("with-instances", all.With("withInstances", "true"))
			s.Send("by-address", all.With("instance", i.IP))
			s.Send("page-1", all.With("pageSize", "2"))
			s.Send("page-2", all.With("pageSize", "2").With("pageNo", "2"))
			s.Send("page-of-one", all.With("pageSize", "1"))
		},
		Checks: []suites.Check{
			check("search", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(finding(h, "by-name", "orders-new", "orders-old"))
				g.Expect(h).To(finding(h, "by-group"))
			}),
			check("search-occupied", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(finding(h, "occupied", "orders-new"))
			}),
			check("search-with-instances", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("with-instances").WithStatus(http.StatusOK).Containing(match.Fact(h, "invoices")).Containing(match.Fact(h, "ip")))
			}),
			check("search-by-address", func(g gomega.Gomega, h engine.History) {
				count := suites.Number(h, "count")
				g.Expect(h).To(match.HaveResponse("by-address").Satisfying(fmt.Sprintf("%d services", count), counting(count, count)))
			}).Over([]*api.Version{api.V1}),
			check("search-pages", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("page-1").Satisfying("2 of 3 services", counting(2, 3)))
				g.Expect(h).To(match.HaveResponse("page-2").Satisfying("1 of 3 services", counting(1, 3)))
			}).Over([]*api.Version{api.V1}),
			check("page-count.v3", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("page-1").WithContent("pagesAvailable", 2))
				g.Expect(h).To(match.HaveResponse("page-of-one").WithContent("pagesAvailable", 3))
			}),
		},
	}
}

// finding matches a list of exactly these services.
func finding(h engine.History, step string, facts ...string) *match.ResponseMatcher {
	var want []string
	for _, fact := range facts {
		want = append(want, match.Fact(h, fact))
	}
	slices.Sort(want)
	return match.HaveResponse(step).Satisfying("exactly the services that match", func(a match.Answer) bool {
		found, isList := a.ServiceNames()
		slices.Sort(found)
		return isList && slices.Equal(found, want)
	})
}

// counting tests for a page with a number of services, and for the number of all services.
func counting(page, all int) func(match.Answer) bool {
	return func(a match.Answer) bool {
		names, _ := a.ServiceNames()
		count, _ := a.Count()
		return len(names) == page && count == all
	}
}

// names reads the names of services in the ways that only v1 has.
func names() scenario {
	return scenario{
		ID:          "service.names",
		Description: "The names of three services are read by namespace, by a part of the name, with a selector for their metadata, and in all groups.",
		Run: func(s *client.Session) {
			first, _ := threeServices(s)
			s.RecordValue("namespace", first.Namespace)
			names := s.API.ListServices(first)
			s.Send("of-all-groups", names.With("groupName", "*"))
			s.Send("selected", names.With("selector", `{"type":"label","expression":"SERVICE.metadata.stage = 'orders-old'"}`))
			names.Path = "/v1/ns/service/names"
			names.Feature = s.API.Admin
			s.Send("of-namespace", names)
			s.Send("matching", names.With("expr", "orders"))
		},
		Checks: []suites.Check{
			check("names-of-namespace", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(naming(h, "of-namespace", "orders-new", "orders-old", "invoices"))
				g.Expect(h).To(naming(h, "matching", "orders-new", "orders-old"))
			}),
			suites.Expect("names-property", match.HaveResponse("of-namespace").Satisfying("the property services", func(a match.Answer) bool {
				return a.Content()["services"] != nil
			})),
			check("names-of-all-groups", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("create").Succeeding())
				g.Expect(h).To(match.HaveResponse("of-all-groups").WithStatus(http.StatusOK).Satisfying("3 services", counting(3, 3)))
			}),
			check("names-selected", func(g gomega.Gomega, h engine.History) {
				count := suites.Number(h, "count")
				g.Expect(h).To(match.HaveResponse("create").Succeeding())
				g.Expect(h).To(match.HaveResponse("selected").WithStatus(http.StatusOK).Satisfying(fmt.Sprintf("%d services", count), counting(count, count)))
			}),
		},
	}
}

// naming matches names by namespace that are exactly those of the services, with or without their group.
func naming(h engine.History, step string, facts ...string) *match.ResponseMatcher {
	return match.HaveResponse(step).WithStatus(http.StatusOK).Satisfying("the names of the services", func(a match.Answer) bool {
		byNamespace, found := a.Content()["services"].(map[string]any)
		if !found {
			byNamespace, _ = a.Content()["META-INF/services"].(map[string]any)
		}
		names, _ := byNamespace[match.Fact(h, "namespace")].([]any)
		for _, fact := range facts {
			if !slices.ContainsFunc(names, func(name any) bool { return strings.HasSuffix(fmt.Sprint(name), match.Fact(h, fact)) }) {
				return false
			}
		}
		return len(names) == len(facts)
	})
}
