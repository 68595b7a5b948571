package compat

import (
	"fmt"
	"net/http"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// documented are the operations that the documentation of Nacos 2 lists as compatible with Nacos 1. The scenario has a step of
// the same name for each.
var documented = []string{
	"register", "deregister", "update", "list", "get", "beat",
	"create-service", "delete-service", "update-service", "get-service", "list-services",
	"get-switches", "set-switch", "metrics", "servers", "set-health", "update-metadata", "delete-metadata",
}

// operations sends a valid request for each documented operation.
func operations() scenario {
	s := scenario{
		ID:          "compat.operations",
		Description: "Each of the 18 operations that Nacos 2 took over from Nacos 1 is requested over v1.",
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("old"))
			s.Register("register", i)
			s.AwaitVisible(until.Listed(s.List, i))
			s.List("list", i.Service)
			s.Send("get", s.API.GetInstance(i))
			s.Beat("beat", i)
			s.Update("update", i.With("weight", "2"))
			s.Send("update-metadata", s.API.UpdateMetadata(i.Service, `{"a":"1"}`, i))
			s.Send("delete-metadata", s.API.DeleteMetadata(i.Service, `{"a":"1"}`, i))
			s.Send("set-health", administrate(http.MethodPut, "/v1/ns/health/instance", i).With("healthy", "true"))
			s.Deregister("deregister", i)

			created := s.NewService("created")
			s.CreateService("create-service", created, nil)
			s.Send("get-service", s.API.GetService(created))
			s.Send("update-service", s.API.UpdateService(created, map[string]string{"protectThreshold": "0.5"}))
			s.ServiceNames("list-services", created)
			s.Send("delete-service", s.API.DeleteService(created))

			interval := s.Send("get-switches", s.API.GetSwitches()).Content()[client.BeatInterval.Property]
			s.Send("set-switch", s.API.SetSwitch(client.BeatInterval.Entry, fmt.Sprint(interval))) // changes nothing
			metrics := administrate(http.MethodGet, "/v1/ns/operator/metrics", api.Instance{})
			metrics.Feature = s.API.Client
			s.Send("metrics", metrics)
			s.Send("servers", administrate(http.MethodGet, "/v1/ns/operator/servers", api.Instance{}))
		},
	}
	for _, name := range documented {
		s.Checks = append(s.Checks, check("operations."+name, func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse(name).Satisfying("a response that shows that the operation exists", exists))
		}))
	}
	return s
}

// exists tests for a success. Servers also refuse to set the health of an instance that they check themselves.
func exists(a match.Answer) bool {
	return a.Status == http.StatusOK || a.Mentions("health check is still working")
}

// administrate returns a request of administrators over v1 about an instance, or about none.
func administrate(method, path string, i api.Instance) api.Request {
	r := api.Request{HTTPRequest: wire.HTTPRequest{Method: method, Path: path}, Feature: api.V1.Admin}
	if i.IP != "" {
		r.Query = i.Query()
	}
	return r
}

// closedOperations requests old operations that newer servers have disabled or removed.
func closedOperations(kind string) scenario {
	return scenario{
		ID:          "compat.closed-operations." + kind,
		Description: "Old operations of the kind " + kind + " are requested over v1 and v2 without parameters.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			for n, o := range closed[kind] {
				x := s.Send(o.name(), api.Request{HTTPRequest: wire.HTTPRequest{Method: o.method, Path: o.path}})
				s.Assume(n > 0 || x.Status != http.StatusOK && x.Status != http.StatusBadRequest,
					"the old API is enabled: %s is answered %d %s", o.name(), x.Status, x.Body)
			}
		},
		Checks: []suites.Check{
			check("closed-operations."+kind, func(g gomega.Gomega, h engine.History) {
				for _, o := range closed[kind] {
					g.Expect(h).To(match.HaveResponse(o.name()).WithStatus(http.StatusGone))
				}
			}),
			check("successors-named."+kind, func(g gomega.Gomega, h engine.History) {
				for _, o := range closed[kind] {
					g.Expect(h).To(match.HaveResponse(o.name()).Containing("nacos.core.api.compatibility." + kind + ".enabled=true"))
					if o.successor != "" {
						g.Expect(h).To(match.HaveResponse(o.name()).Containing("`" + o.successorText() + "`"))
					}
				}
			}),
		},
	}
}
