package selection

import (
	"fmt"
	"slices"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// longList registers more instances than the usual sizes of pages and buffers. A batch needs only one request for that.
func longList() scenario {
	const count = 130
	all := fmt.Sprintf("%d instances", count)
	complete := func(a match.Answer) bool {
		addresses := a.Addresses()
		slices.Sort(addresses)
		return len(addresses) == count && len(slices.Compact(addresses)) == count
	}
	return scenario{
		ID:          "selection.long-list",
		Description: "A gRPC connection subscribes a service and registers a batch of " + all + " with one IP address.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			service := s.NewService("long")
			batch := slices.Repeat([]api.Instance{s.NewInstance(service)}, count)
			for n := range batch {
				batch[n].Port += n
			}
			c := s.Connect("a")
			c.Subscribe("subscribe", service, true)
			c.RegisterBatch("register", service, batch...)
			s.AwaitVisible(until.Listed(c.Query, batch...), until.Listed(s.List, batch...), until.Pushed(c, batch...))
			c.Query("query", service)
			s.List("list", service)
		},
		Checks: []suites.Check{
			suites.Expect("long-list.grpc-query", match.HaveResponse("a.query").Satisfying(all, complete)),
			suites.Expect("long-list.grpc-list", match.HaveResponse("list").Satisfying(all, complete)).ListingOverHTTP("list"),
			suites.Expect("long-list-pushed", match.ReceiveMessage("a.push").Since("a.register").Where("with "+all, complete)),
		},
	}
}

// pages reads instances as the console does.
func pages() scenario {
	return scenario{
		ID:          "selection.pages",
		Description: "An administrator reads three instances in pages of two.",
		Run: func(s *client.Session) {
			service := s.NewService("paged")
			var all []api.Instance
			for _, name := range []string{"first", "second", "third"} {
				i := s.NewInstanceAs(name, service)
				s.Register("register", i)
				all = append(all, i)
			}
			s.AwaitVisible(until.Listed(s.List, all...))
			list := s.API.ListCluster(service, api.DefaultCluster).With("pageSize", "2")
			s.Send("page-1", list)
			s.Send("page-2", list.With("pageNo", "2"))
		},
		Checks: []suites.Check{
			check("instance-pages", func(g gomega.Gomega, h engine.History) {
				first, _ := h.Named("page-1").First()
				before := match.Read(first).Addresses()
				g.Expect(h).To(match.HaveResponse("page-1").WithContent("count", 3).
					Satisfying("two instances", func(a match.Answer) bool { return len(a.Addresses()) == 2 }))
				g.Expect(h).To(match.HaveResponse("page-2").WithContent("count", 3).
					Satisfying("the third instance", func(a match.Answer) bool {
						return len(a.Addresses()) == 1 && !slices.Contains(before, a.Addresses()[0])
					}))
			}),
		},
	}
}
