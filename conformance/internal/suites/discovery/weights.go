package discovery

import (
	"net/http"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// weights registers instances whose weight is not a number. The area lifecycle tests its bounds.
func weights() scenario {
	return scenario{
		ID:          "discovery.weights",
		Description: "Instances register with the weights 1, abc and NaN.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			service := s.NewService("weights")
			s.Register("register", s.NewInstanceAs("valid", service))
			s.Register("register-text", s.NewInstanceAs("text", service).With("weight", "abc"))
			s.Register("register-nan", s.NewInstanceAs("nan", service).With("weight", "NaN"))
			s.WaitOutVisibilityLimit() // a refused instance must not appear
			s.List("list", service)
		},
		Checks: []suites.Check{
			check("text-weight-refused", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("register-text").Satisfying("an error", func(a match.Answer) bool { return a.Status >= http.StatusBadRequest }))
				g.Expect(h).To(match.HaveResponse("list").ShowingWeight(h, "valid", 1).ShowingAs(h, "text", api.Absent))
			}),
			check("nan-weight", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("register-nan"))
				g.Expect(h).To(match.HaveResponse("list").ShowingWeight(h, "valid", 1).Satisfying("only numbers as weights", func(a match.Answer) bool {
					host, listed := a.Host(match.Fact(h, "nan"))
					_, isNumber := host.Raw["weight"].(float64)
					return !listed || isNumber
				}))
			}),
		},
	}
}

// weightsOverGRPC registers an instance with weights that HTTP requests cannot set.
func weightsOverGRPC() scenario {
	return scenario{
		ID:          "discovery.weights-over-grpc",
		Description: "An instance registers over gRPC with the weight 20000.",
		APIs:        suites.GRPC,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "heavy")).With("weight", "20000")
			c := s.Connect("a")
			c.Register("register", i)
			s.AwaitVisible(until.Listed(c.Query, i))
			c.Query("list", i.Service)
		},
		Checks: []suites.Check{
			check("any-weight-over-grpc", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("a.list").Showing(h, "instance", "the weight 20000", func(x match.Host) bool { return x.Weight == 20000 }))
			}),
		},
	}
}
