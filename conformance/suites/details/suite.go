// Package details is the suite of its area: exact texts, properties and corner cases in which the release lines differ.
package details

import (
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/match"
	"github.com/nacos-tck/nacos-tck/conformance/suites"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

type scenario = suites.Scenario

// settle is how long scenarios wait for the effect of a change, which readers see after 0.65 s.
const settle = 2 * time.Second

// Suite returns the suite of the area.
func Suite() engine.Suite[*fixtures.Target] {
	return suites.NewSuite("details", slices.Concat(instances(), services(), protocol(), operations(), calls(), pushes(), healthChecks()))
}

// prepare is the name of the steps before the request whose response is checked.
const prepare = "prepare"

// overV1 returns a scenario that registers an instance and sends one request. Its check compares the response with the catalogue.
func overV1(name, description string, request func(s *client.Session, i api.Instance) api.Request) scenario {
	return overHTTP(nil, name, description, request)
}

// overHTTP is overV1 for other versions of the API.
func overHTTP(apis []*api.Version, name, description string, request func(s *client.Session, i api.Instance) api.Request) scenario {
	return scenario{
		ID: "details." + name, Description: description, APIs: apis,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("", name))
			s.RecordValue("group", i.Service.Group)
			s.Register(prepare, i)
			s.Sleep(settle)
			s.Send("request", request(s, i))
		},
		Checks: []suites.Check{suites.NewCheck(name, func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse(prepare))
			g.Expect(h).To(asRequired(h, match.HaveResponse("request").WithStatus(suites.Status(h))))
		})},
	}
}

// asRequired adds the values "with" and "without" of the requirement to a matcher.
func asRequired(h engine.History, m *match.ResponseMatcher) *match.ResponseMatcher {
	names := strings.NewReplacer("{group}", match.Fact(h, "group"), "{service}", match.Fact(h, "service"))
	if h.HasValue("with") {
		m = m.WithPart(names.Replace(h.Value("with")))
	}
	if h.HasValue("without") {
		m = m.WithoutPart(names.Replace(h.Value("without")))
	}
	return m
}

// get returns a read of administrators below /v1/ns.
func get(path string, query url.Values) api.Request {
	return api.Request{HTTPRequest: wire.HTTPRequest{Method: http.MethodGet, Path: "/v1/ns" + path, Query: query}, Feature: api.V1.Admin}
}

// inUnknownService returns the instance in a service whose name ends in "-unknown".
func inUnknownService(s *client.Session, i api.Instance) api.Instance {
	i.Service.Name += "-unknown"
	s.CleanUpAfter(i.Service)
	return i
}
