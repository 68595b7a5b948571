// Package exact has what the scenarios share that compare one response with the texts in details.yaml.
package exact

import (
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Details marks scenarios whose ids and requirements are those of the area details, wherever they belong by their subject.
func Details(scenarios ...suites.Scenario) []suites.Scenario {
	for i := range scenarios {
		scenarios[i].FormerArea = "details"
	}
	return scenarios
}

// Prepare is the name of the steps before the request whose response is checked.
const Prepare = "prepare"

// OverV1 returns a scenario that registers an instance and sends one request. Its check compares the response with the catalogue.
func OverV1(name, description string, request func(s *client.Session, i api.Instance) api.Request) suites.Scenario {
	return OverHTTP(nil, name, description, request)
}

// OverHTTP is OverV1 for other versions of the API.
func OverHTTP(apis []*api.Version, name, description string, request func(s *client.Session, i api.Instance) api.Request) suites.Scenario {
	return suites.Scenario{
		ID: "details." + name, Description: description, APIs: apis,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("", name))
			s.RecordValue("group", i.Service.Group)
			s.Register(Prepare, i)
			s.AwaitVisible(until.Listed(s.List, i))
			s.Send("request", request(s, i))
		},
		Checks: []suites.Check{suites.NewCheck(name, func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse(Prepare))
			g.Expect(h).To(AsRequired(h, match.HaveResponse("request").WithStatus(suites.Status(h))))
		})},
	}
}

// AsRequired adds the values "with" and "without" of the requirement to a matcher.
func AsRequired(h engine.History, m *match.ResponseMatcher) *match.ResponseMatcher {
	names := strings.NewReplacer("{group}", match.Fact(h, "group"), "{service}", match.Fact(h, "service"))
	if h.HasValue("with") {
		m = m.WithPart(names.Replace(h.Value("with")))
	}
	if h.HasValue("without") {
		m = m.WithoutPart(names.Replace(h.Value("without")))
	}
	return m
}

// Get returns a read of administrators below /v1/ns.
func Get(path string, query url.Values) api.Request {
	return api.Request{HTTPRequest: wire.HTTPRequest{Method: http.MethodGet, Path: "/v1/ns" + path, Query: query}, Feature: api.V1.Admin}
}

// InUnknownService returns the instance in a service whose name ends in "-unknown".
func InUnknownService(s *client.Session, i api.Instance) api.Instance {
	i.Service.Name += "-unknown"
	s.CleanUpAfter(i.Service)
	return i
}

// Compare returns a check that compares the responses or messages of a name with the catalogue.
func Compare(name, event string) suites.Check {
	return suites.NewCheck(name, func(g gomega.Gomega, h engine.History) { g.Expect(h).To(AsRequired(h, match.HaveResponse(event))) })
}

// PushTime is how long scenarios wait for a push, which comes after 1.1 s at the latest.
const PushTime = 3 * time.Second

// Pushes returns a check for the number of pushes between two steps.
func Pushes(name, receiver, since, until string) suites.Check {
	return suites.NewCheck(name+".udp", func(g gomega.Gomega, h engine.History) {
		g.Expect(h).To(match.ReceiveMessage("usual.push").Since("register").Within(engine.Window{Until: PushTime}))
		g.Expect(h).To(match.ReceiveMessages(receiver+".push", suites.Number(h, "pushes"), since, until))
	})
}
