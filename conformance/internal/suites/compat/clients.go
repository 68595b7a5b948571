package compat

import (
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/official"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// versions are the APIs by their names, which end the variants of checks.
var versions = map[string]*api.Version{"v1": api.V1, "v2": api.V2, "v3": api.V3, "grpc": api.GRPC}

// clients returns a scenario for each form of requests.
func clients() (all []scenario) {
	for _, f := range slices.Concat(officialForms, grpcForms) {
		all = append(all, f.scenario("official-clients"))
	}
	for _, f := range otherForms {
		all = append(all, f.scenario("other-clients"))
	}
	return all
}

func (f form) version() *api.Version { return versions[f.client[strings.LastIndex(f.client, "-")+1:]] }

func (f form) scenario(requirement string) scenario {
	return scenario{
		ID:          "compat.client." + f.client,
		Description: "An instance registers, is listed and deregisters with requests in the form " + f.client + ".",
		APIs:        []*api.Version{f.version()},
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewServiceIn("public", "client"))
			fill := strings.NewReplacer("{service}", i.Service.Name, "{group}", i.Service.Group, "{ip}", i.IP, "{port}", strconv.Itoa(i.Port))
			send := f.sender(s, i)
			list := func(step string, _ api.Service, _ ...string) api.Answer { return send(step, fill.Replace(f.list)) }
			registration := send("register", fill.Replace(f.register))
			s.AwaitVisible(until.RefusedOr(registration, until.Listed(list, i)))
			if f.beat != "" {
				send("beat", fill.Replace(f.beat))
			}
			list("listed", i.Service)
			send("deregister", fill.Replace(f.deregister))
			s.AwaitVisible(until.Gone(list, i))
			list("gone", i.Service)
		},
		Checks: []suites.Check{check(requirement+"."+f.client, f.verify)},
	}
}

// sender returns a function that sends a request of the form as it is written.
func (f form) sender(s *client.Session, i api.Instance) func(step, request string) api.Answer {
	if f.version() == api.GRPC {
		c := s.Connect("a")
		return func(step, request string) api.Answer {
			payloadType, body, _ := strings.Cut(request, " ")
			return c.Call(step, payloadType, body)
		}
	}
	_ = s.UndoAtEnd("deregister an instance of a test", s.API.Deregister(i)) // the server removes an instance that does not beat
	return func(step, request string) api.Answer {
		r := official.OverHTTP(request, f.headers)
		r.Feature = s.API.Client
		return s.WithoutDefaults().Send(step, r)
	}
}

func (f form) verify(g gomega.Gomega, h engine.History) {
	response := match.HaveResponse
	accepted := func(step string) *match.ResponseMatcher { return response(step).WithStatus(http.StatusOK).WithCode(0) }
	if f.version() == api.GRPC {
		response = func(step string) *match.ResponseMatcher { return match.HaveResponse("a." + step) }
		accepted = func(step string) *match.ResponseMatcher {
			return response(step).WithProperty("resultCode", http.StatusOK)
		}
	}
	g.Expect(h).To(accepted("register"))
	if f.beat != "" {
		g.Expect(h).To(response("beat").ForKnownInstance())
	}
	g.Expect(h).To(response("listed").ShowingOnly(h, "instance").
		Showing(h, "instance", `a healthy ephemeral instance with weight 1 and the metadata a="b c"`, func(x match.Host) bool {
			return x.Healthy && x.Ephemeral && x.Weight == 1 && x.Metadata["a"] == "b c"
		}))
	g.Expect(h).To(accepted("deregister"))
	g.Expect(h).To(response("gone").ShowingOnly(h))
}
