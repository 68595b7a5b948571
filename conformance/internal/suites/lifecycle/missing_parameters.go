package lifecycle

import (
	"net/http"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// missingParameters sends requests that lack a required parameter each.
func missingParameters() scenario {
	steps := []struct{ name, param string }{
		{"list", "serviceName"}, {"deregister-no-name", "serviceName"}, {"deregister-no-ip", "ip"}, {"deregister-no-port", "port"},
	}
	return scenario{
		ID:          "lifecycle.missing-parameters",
		Description: "Instances are listed and deregistered without a service name, address or port.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := api.Instance{Service: api.Service{Name: s.Name("missing")}, IP: s.IP(8080), Port: 8080}
			for _, step := range steps {
				request := s.API.Deregister(i)
				if step.name == "list" {
					request = s.API.ListInstances(i.Service)
				}
				s.Send(step.name, request.Without(step.param))
			}
		},
		Checks: []suites.Check{
			check("missing-parameter-named", func(g gomega.Gomega, h engine.History) {
				for _, step := range steps {
					if step.name == "deregister-no-name" && h.Value("namelessWrite") == "server-error" {
						g.Expect(h).To(match.HaveResponse(step.name).WithStatus(http.StatusInternalServerError))
						continue
					}
					g.Expect(h).To(match.HaveResponse(step.name).WithStatus(http.StatusBadRequest).WithCode(10000).Containing("'" + step.param + "'"))
				}
			}),
		},
	}
}
