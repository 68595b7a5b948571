package compat

import (
	"maps"
	"net/http"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// omission is one thing that the Java and Go clients send, and that Nacos does not need. All other scenarios send it if the server needs it.
type omission struct {
	// requirement is also the name of the instance, and begins the names of the steps.
	requirement string
	from        func(api.Request) api.Request
	// isHeader is true if the omission also applies to the requests for an instance that is registered.
	isHeader bool
}

var omissions = []omission{
	{"content-type-optional", withoutHeaders("Content-Type"), true},
	{"client-headers-optional", withoutHeaders("User-Agent", "Request-Module"), true},
	{"metadata-optional", func(r api.Request) api.Request { return r.Without("metadata") }, false},
	{"namespace-optional", func(r api.Request) api.Request { return r.Without("namespaceId") }, false},
	{"type-optional", func(r api.Request) api.Request { return r.Without("ephemeral") }, false},
}

func withoutHeaders(names ...string) func(api.Request) api.Request {
	return func(r api.Request) api.Request {
		r.Header = maps.Clone(r.Header)
		for _, name := range names {
			delete(r.Header, name)
		}
		return r
	}
}

// bareRequests registers and deregisters an instance for each omission.
func bareRequests() scenario {
	s := scenario{
		ID:          "compat.bare-requests",
		Description: "Instances register and deregister with requests that each lack one header or parameter of the official clients.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			requireOrdinaryRegistration(s)

			var parts []func()
			for _, o := range omissions {
				i := s.NewInstanceAs(o.requirement, s.NewService(o.requirement))
				parts = append(parts, func() { o.send(s, i) })
			}
			s.Parallel(parts...)
		},
	}

	for _, o := range omissions {
		s.Checks = append(s.Checks, check(o.requirement, o.verify).NamedByViolation())
	}
	return s
}

// requireOrdinaryRegistration ends the scenario on a server that refuses registrations for another reason than an omission.
func requireOrdinaryRegistration(s *client.Session) {
	i := s.NewInstanceAs("ordinary", s.NewService("ordinary"))
	registration := s.Register("register", i)
	s.Require(registration.Status == http.StatusOK, "a server that accepts an ordinary registration is needed")

	isListed := until.Listed(s.List, i)
	s.AwaitVisible(isListed)
	s.Require(isListed(), "a server that lists an ordinary registration is needed")

	deregistration := s.Deregister("deregister", i)
	s.Require(deregistration.Status == http.StatusOK, "a server that accepts an ordinary deregistration is needed")
}

func (o omission) send(s *client.Session, i api.Instance) {
	sendBare := func(step string, r api.Request) api.Answer {
		bare := o.from(s.Complete(r))
		if r.Method != http.MethodGet && bare.Header["Content-Type"] == "" { // a form would bring that header back
			return s.WithoutDefaults().Send(o.requirement+"."+step, bare)
		}
		return s.OnlyPlaced().Send(o.requirement+"."+step, bare)
	}

	_ = s.UndoAtEnd("deregister an instance of a test", s.API.Deregister(i)) // it expires without beats

	registration := sendBare("register", s.API.Register(i))
	s.AwaitVisible(until.RefusedOr(registration, until.Listed(s.List, i)))
	s.List(o.requirement+".list", i.Service)

	if o.isHeader && registration.Status == http.StatusOK {
		for _, r := range upkeep {
			// A route that the server lacks is the subject of other checks.
			ordinary := s.Send(o.requirement+".ordinary-"+r.step, r.request(s.API, i))
			if ordinary.Status == http.StatusOK {
				sendBare(r.step, r.request(s.API, i))
			}
		}
	}

	sendBare("deregister", s.API.Deregister(i))
}

// upkeep has the requests between the registration and the deregistration of an instance.
var upkeep = []struct {
	step    string
	request func(*api.Version, api.Instance) api.Request
}{
	{"bare-list", func(v *api.Version, i api.Instance) api.Request { return v.ListInstances(i.Service) }},
	{"beat", func(v *api.Version, i api.Instance) api.Request { return v.Beat(i) }},
	{"update", func(v *api.Version, i api.Instance) api.Request { return v.Update(i) }},
}

func (o omission) verify(g gomega.Gomega, h engine.History) {
	g.Expect(h).To(match.HaveResponse(o.requirement + ".register").WithStatus(http.StatusOK))
	g.Expect(h).To(match.HaveResponse(o.requirement+".list").ShowingOnly(h, o.requirement))

	for _, r := range upkeep {
		if _, wasSent := h.Named(o.requirement + "." + r.step).First(); wasSent {
			g.Expect(h).To(match.HaveResponse(o.requirement + "." + r.step).WithStatus(http.StatusOK))
		}
	}

	g.Expect(h).To(match.HaveResponse(o.requirement + ".deregister").WithStatus(http.StatusOK))
}

// groupParameter names the group only in its own parameter, as the Python client does.
func groupParameter() scenario {
	return scenario{
		ID:          "compat.group-parameter",
		Description: "An instance registers with its group in the parameter groupName, and not in the name of its service.",
		Run: func(s *client.Session) {
			requireOrdinaryRegistration(s)

			i := s.NewInstance(s.NewServiceIn("", "grouped"))
			inDefaultGroup := i
			inDefaultGroup.Service.Group = ""
			for _, possible := range []api.Instance{i, inDefaultGroup} {
				s.CleanUpAfter(possible.Service)
				_ = s.UndoAtEnd("deregister an instance of a test", s.API.Deregister(possible)) // it expires without beats
			}

			send := func(step string, r api.Request) api.Answer {
				return s.OnlyPlaced().Send(step, s.Complete(r).With("serviceName", i.Service.Name))
			}
			list := func(step string, service api.Service, _ ...string) api.Answer {
				return send(step, s.API.ListInstances(service))
			}

			registration := send("register-in-group", s.API.Register(i))
			s.AwaitVisible(until.RefusedOr(registration, until.Listed(list, i)))
			list("own-group", i.Service)
			s.List("default-group", inDefaultGroup.Service)
		},
		Checks: []suites.Check{
			check("group-parameter", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("register-in-group").WithStatus(http.StatusOK))
				g.Expect(h).To(match.HaveResponse("own-group").ShowingOnly(h, "instance"))
				g.Expect(h).To(match.HaveResponse("default-group").Satisfying("no instance", func(a match.Answer) bool {
					return len(a.Addresses()) == 0
				}))
			}).NamedByViolation(),
		},
	}
}
