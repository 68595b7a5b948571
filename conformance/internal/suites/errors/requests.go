package errors

import (
	"fmt"
	"net/http"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// invalidRequests sends the requests of the table.
func invalidRequests() scenario {
	var checks []suites.Check
	for _, rows := range table {
		checks = append(checks,
			check(rows.requirement, func(g gomega.Gomega, h engine.History) {
				for _, r := range rows.requests {
					g.Expect(h).To(match.HaveResponse(r.step()).Rejecting())
				}
				for _, r := range rows.requests {
					if r.creates() {
						g.Expect(h).To(match.HaveResponse("services").NotNaming(h, "service of "+r.step()))
					}
				}
				g.Expect(h).To(match.HaveResponse("instances").Showing(h, rows.requirement, "the weight 1 and no metadata", func(x match.Host) bool {
					return x.Weight == 1 && len(x.Metadata) == 0
				}))
			}),
			check(rows.requirement+"-text", func(g gomega.Gomega, h engine.History) {
				for _, r := range rows.requests {
					g.Expect(h).To(match.HaveResponse(r.step()).Containing(r.text))
				}
			}))
	}
	return scenario{
		ID:          "errors.requests",
		Description: "Services and instances are created, changed, read and deleted by requests with one invalid parameter each.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("", "valid")
			var registered []api.Instance
			for _, rows := range table {
				s.RenewInCluster(registered...)
				i := s.NewInstanceAs(rows.requirement, service)
				registered = append(registered, i)
				s.Register("register", i)
				for n, r := range rows.requests {
					other := s.ServiceBeside(service, fmt.Sprintf("%s-%d", rows.requirement, n))
					request := r.request(s.API, i, other)
					if request.Method == http.MethodPost {
						s.RecordValue("service of "+r.step(), request.Query.Get("serviceName"))
						s.Create(r.step(), request, "delete what an invalid request has created")
					} else {
						s.Send(r.step(), request)
					}
				}
			}
			s.WaitOutVisibilityLimit() // the requests must have no effect
			s.ServiceNames("services", service)
			s.List("instances", service)
		},
		Checks: checks,
	}
}

// invalidNamesOverGRPC queries, subscribes and lists services with invalid names.
func invalidNamesOverGRPC() scenario {
	return scenario{
		ID:          "errors.names.grpc",
		Description: "Services with invalid names are queried, subscribed and listed over gRPC.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			c := s.Connect("a")
			c.Query("valid", api.Service{Name: s.Name("valid")})
			c.Query("query", api.Service{Name: "a b"})
			c.Subscribe("subscribe", api.Service{Name: strings.Repeat("x", 513)}, true)
			c.ServiceNames("services", api.Service{Group: "a b"})
		},
		Checks: []suites.Check{
			check("characters", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.valid").ShowingOnly(h))
				for _, step := range []string{"a.query", "a.subscribe", "a.services"} {
					g.Expect(h).To(match.HaveResponse(step).Rejecting())
				}
			}),
		},
	}
}

// limits creates a service whose names and metadata have the greatest length.
func limits() scenario {
	return scenario{
		ID:          "errors.limits",
		Description: "A service is created whose namespace, group, name and metadata have the greatest length.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			longest := func(stem string, length int) string {
				name := s.Name(stem)
				return name + strings.Repeat("x", length-len(name))
			}
			service := s.CleanUpAfter(api.Service{Namespace: longest("n", 64), Group: longest("g", 128), Name: longest("s", 512)})
			s.CreateService("create", service, map[string]string{"metadata": "k=" + strings.Repeat("v", 1023)})
			s.AwaitVisible(until.ServicesListed(s, service))
			s.ServiceNames("services", service)
		},
		Checks: []suites.Check{
			check("greatest-lengths", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("create").Succeeding())
				g.Expect(h).To(match.HaveResponse("services").Naming(h, "service"))
			}),
		},
	}
}
