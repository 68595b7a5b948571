package lifecycle

import (
	"strings"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// registration reads an unknown service and registers two instances of it. All reads look for the second one: the first read
// of a service shows its current state, later reads show what the server has cached.
func registration() scenario {
	return scenario{
		ID:          "lifecycle.registration",
		Description: "An unknown service is read, then two instances of it are registered, and every kind of read is repeated until it shows the second.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			first := s.NewInstanceAs("first", s.NewServiceIn("", "registration"))
			i := s.NewInstance(first.Service)
			s.RecordValue("grouped", i.Service.Grouped())
			s.List("read-unknown", i.Service)
			s.Sleep(time.Second)
			s.ServiceNames("names-before", i.Service)
			s.Register("register-first", first)
			s.Watch(client.VisibleWithin(), func() bool { return s.SampleServiceNames(i.Service).State(i.Service.Name) == api.Listed })
			untilListed(s, first)
			s.Register("register", i)
			s.Parallel(
				func() { untilListed(s, i) },
				func() { s.AwaitVisible(func() bool { return showsOrIsClosed(s.SampleDetail(i), i) }) },
				func() { s.AwaitVisible(func() bool { return showsOrIsClosed(s.SampleStatuses(i.Service), i) }) },
			)
			s.List("listed", i.Service)
		},
		Checks: []suites.Check{
			expect("registration-visible.*-list", match.Appear().Since("register").In("list")),
			expect("registration-visible.*-detail", match.Appear().Since("register").In("detail")),
			expect("registration-visible.*-statuses", match.Appear().Since("register").In("statuses")),
			expect("registration-creates-service", match.Appear("service").Since("register-first").In("services")),
			check("registration-answer", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("register").SucceedingExactly())
				g.Expect(h).To(match.HaveResponse("listed").ShowingOnly(h, "first", "instance"))
			}),
			expect("answer-type.v1", ofType("register", "text/plain"), ofType("listed", "application/json")),
			expect("answer-type.v2", ofType("register", "application/json"), ofType("listed", "application/json")),
			expect("answer-type.v3", ofType("register", "application/json"), ofType("listed", "application/json")),
			check("view-names-service", func(g gomega.Gomega, h engine.History) {
				name := match.Fact(h, "grouped")
				group, _, _ := strings.Cut(name, "@@")
				g.Expect(h).To(match.HaveResponse("listed").WithContent("name", name).WithContent("groupName", group).
					WithContent("clusters", "").WithContent("reachProtectionThreshold", false).
					Satisfying("its time and a cache duration", func(a match.Answer) bool {
						return a.Content()["lastRefTime"] != nil && a.Content()["cacheMillis"] != nil
					}))
			}).Over(suites.Legacy),
			check("reading-creates-nothing", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("read-unknown").WithStatus(200))
				g.Expect(h).To(match.HaveResponse("names-before").NotNaming(h, "service"))
			}),
			check("unknown-service-empty", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("read-unknown").WithStatus(200).WithCode(0).ShowingOnly(h))
			}),
		},
	}
}

// ofType matches a response with the content type, ignoring its parameters.
func ofType(step, contentType string) *match.ResponseMatcher {
	return match.HaveResponse(step).Satisfying("the content type "+contentType, func(a match.Answer) bool {
		found, _, _ := strings.Cut(a.Header["Content-Type"], ";")
		return found == contentType
	})
}

func registrationOverGRPC() scenario {
	return scenario{
		ID:          "lifecycle.registration.grpc",
		Description: "An unknown service is queried, then two gRPC connections register an instance each, and it is read over gRPC and HTTP until the second shows.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			s = s.SetUp()
			i := s.NewInstance(s.NewServiceIn("public", "registration"))
			s.RecordValue("grouped", i.Service.Grouped())
			first := s.NewInstanceAs("first", i.Service)
			c := s.Connect("a")
			b := s.Connect("b")
			c.Query("read-unknown", i.Service)
			s.Sleep(time.Second)
			c.ServiceNames("names-before", i.Service)
			b.Register("register", first)
			s.Watch(client.VisibleWithin(), func() bool { return c.SampleServiceNames(i.Service).State(i.Service.Name) == api.Listed })
			untilListed(s, first)
			c.Register("register", i)
			s.Parallel(
				func() {
					s.AwaitVisible(func() bool { return c.SampleQuery(i.Service).State(i.Address()).IsPresent() })
				},
				func() { untilListed(s, i) },
			)
			c.Query("listed", i.Service)
		},
		Checks: []suites.Check{
			expect("registration-visible.grpc-query", match.Appear().Since("a.register").In("a.query")),
			expect("registration-visible.grpc-list", match.Appear().Since("a.register").In("list")).ListingOverHTTP("list"),
			expect("registration-creates-service", match.Appear("service").Since("b.register").In("a.services")),
			check("registration-answer", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(doneOverGRPC("a.register", "InstanceResponse"))
				g.Expect(h).To(match.HaveResponse("a.listed").ShowingOnly(h, "first", "instance"))
			}),
			expect("answer-names-type.register-grpc", match.HaveResponse("a.register").WithProperty("type", "registerInstance")),
			check("reading-creates-nothing", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(doneOverGRPC("a.read-unknown", "QueryServiceResponse"))
				g.Expect(h).To(match.HaveResponse("a.names-before").NotNaming(h, "service"))
			}),
			check("unknown-service-empty", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(doneOverGRPC("a.read-unknown", "QueryServiceResponse").ShowingOnly(h))
			}),
			check("instance-id", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.listed").Showing(h, "instance", "an id of address, cluster and service", hasID(h)))
			}),
		},
	}
}
