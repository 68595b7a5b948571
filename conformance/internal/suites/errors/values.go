package errors

import (
	"net/http"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// routes sends requests with a wrong method, to an unknown path, and with parameters in a JSON body.
func routes() scenario {
	return scenario{
		ID:          "errors.routes",
		Description: "Requests are sent with a method that the path does not have, to an unknown path, and with their parameters in a JSON body.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("", "routes")
			patch := s.API.GetService(service)
			unknown := s.API.GetService(service)
			patch.Method = http.MethodPatch
			s.Send("wrong-method", patch)
			unknown.Path += "/nothing"
			s.Send("unknown-path", unknown)
			body := s.API.CreateService(service, nil)
			body.Query = nil
			body.Body = `{"serviceName":"` + service.Name + `","groupName":"` + service.Group + `"}`
			body.Header = map[string]string{"Content-Type": "application/json"}
			s.Send("json", body)
			s.WaitOutVisibilityLimit() // no service may appear
			s.ServiceNames("services", service)
		},
		Checks: []suites.Check{
			check("wrong-method", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("wrong-method").WithStatus(suites.Status(h)))
			}).Over([]*api.Version{api.V2, api.V3}),
			check("unknown-path", func(g gomega.Gomega, h engine.History) {
				// Status 404 is right on every release, also where Nacos has another one.
				status := suites.Status(h)
				if notFound, _ := match.HaveResponse("unknown-path").WithStatus(http.StatusNotFound).Match(h); notFound {
					status = http.StatusNotFound
				}
				g.Expect(h).To(match.HaveResponse("unknown-path").WithStatus(status))
			}).Over([]*api.Version{api.V2, api.V3}),
			check("json-body", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("json").Rejecting())
				g.Expect(h).To(match.HaveResponse("services").NotNaming(h, "service"))
			}),
		},
	}
}

// values sends values that versions of the API read differently, and reads what does not exist.
func values() scenario {
	return scenario{
		ID:          "errors.values",
		Description: "Instances register with words and numbers as enabled state and with a blank address. A service has a tilde in its name. Page 0 and an unknown instance, cluster and service are read.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("", "values")
			s.Register("register", s.NewInstance(service))
			s.Register("register-1", s.NewInstanceAs("one", service).With("enabled", "1"))
			s.Register("register-maybe", s.NewInstanceAs("maybe", service).With("enabled", "maybe"))
			s.WaitOutVisibilityLimit() // which instances are enabled depends on the API
			s.List("instances", service)
			s.Send("page-0", s.API.ListServices(service).With("pageNo", "0"))
			s.Send("unknown-instance", s.API.GetInstance(s.NewInstanceAs("unknown", service)))
			other := s.CleanUpAfter(api.Service{Group: service.Group, Name: s.Name("a~b")}) // a slash harms some clusters
			s.CreateService("create-with-tilde", other, nil)
			nobody := api.Service{Group: service.Group, Name: s.Name("nobody")}
			s.Send("unknown-service-statuses", s.API.ListAllInstances(nobody))
			if s.API != api.V1 { // some servers never remove the instance that it registers
				s.RegisterAs("blank-address", s.API.Register(s.NewInstanceAs("blank", service)).With("ip", " "))
			}
			if s.API != api.V2 { // which has no such lists
				s.Send("unknown-cluster", s.API.ListCluster(service, "nowhere"))
				s.Send("cluster-of-unknown-service", s.API.ListCluster(nobody, api.DefaultCluster))
			}
		},
		Checks: []suites.Check{
			check("enabled-words.v1", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("register-1").Succeeding())
				g.Expect(h).To(match.HaveResponse("register-maybe").Succeeding())
				g.Expect(h).To(match.HaveResponse("instances").ShowingOnly(h, "instance"))
			}),
			check("enabled-words", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("register-1").Succeeding())
				g.Expect(h).To(match.HaveResponse("register-maybe").Rejecting())
				g.Expect(h).To(match.HaveResponse("instances").ShowingOnly(h, "instance", "one"))
			}).Over([]*api.Version{api.V2, api.V3}),
			check("page-0", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("page-0").Naming(h, "service"))
			}).Over(suites.Legacy),
			check("page-0.v3", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("page-0").Rejecting().WithCode(20002))
			}),
			check("unknown-instance", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("unknown-instance").Rejecting())
			}),
			check("blank-address", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("register").Succeeding())
				g.Expect(h).To(match.HaveResponse("blank-address").Rejecting())
			}).Over([]*api.Version{api.V2, api.V3}),
			check("other-characters", func(g gomega.Gomega, h engine.History) {
				step := "create-with-tilde"
				if _, isOlderRecording := h.Named("create-with-slash").First(); isOlderRecording {
					step = "create-with-slash"
				}
				if h.Value("names") == "any" {
					g.Expect(h).To(match.HaveResponse(step).Succeeding())
				} else {
					g.Expect(h).To(match.HaveResponse(step).Rejecting())
				}
			}),
			check("unknown-service-statuses.v1", func(g gomega.Gomega, h engine.History) {
				if h.Value("answer") == "empty" {
					g.Expect(h).To(match.HaveResponse("unknown-service-statuses").WithStatus(http.StatusOK).WithContent("ips", []string{}))
				} else {
					g.Expect(h).To(match.HaveResponse("unknown-service-statuses").Rejecting())
				}
			}),
			check("unknown-cluster.v1", unknownCluster),
			check("unknown-cluster.v3", unknownCluster),
		},
	}
}

func unknownCluster(g gomega.Gomega, h engine.History) {
	g.Expect(h).To(match.HaveResponse("unknown-cluster").Rejecting())
	g.Expect(h).To(match.HaveResponse("cluster-of-unknown-service").Rejecting())
}
