package health

import (
	"net/http"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/exact"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// threeChecks is how long three health checks and their effect take at most.
const threeChecks = 23 * time.Second

// details returns the scenarios about the checks of persistent instances.
func details() []scenario {
	return []scenario{httpChecks(), repeatedRegistration(), firstSuccess()}
}

func httpChecks() scenario {
	return scenario{
		ID:          "details.http-checks",
		Description: "Persistent instances are checked over HTTP. They answer with status 200, with 205, and with 429 and 200 in turn.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			s.NeedAdministrator()
			service := s.NewServiceIn("", "http-checks")
			s.PrepareService(exact.Prepare, service, nil)
			s.Send(exact.Prepare, s.API.UpdateCluster(service, api.DefaultCluster, api.HealthChecks{Checker: `{"type":"HTTP","path":"/"}`}))
			ok := s.NewEndpoint("ok")
			empty := s.NewEndpoint("empty")
			limited := s.NewEndpoint("limited")
			ok.Open(nil)
			empty.Open(alternating(http.StatusResetContent))
			limited.Open(alternating(http.StatusTooManyRequests, http.StatusOK))
			for _, e := range []*client.Endpoint{ok, empty, limited} {
				s.Register("register", e.Instance(service))
			}
			s.Repeat(client.PollInterval, threeChecks, func() { sampleStatuses(s, service) })
			s.RequireContact(s.Send("after", s.API.ListAllInstances(service)).State(ok.Address()), ok)
		},
		Checks: []suites.Check{
			exact.Compare("check-encoding.ok", "ok.request"),
			exact.Compare("check-connection.ok", "ok.request"),
			suites.NewCheck("check-without-content.empty", func(g gomega.Gomega, h engine.History) {
				n := suites.Number(h, "checks")
				g.Expect(h).To(match.TurnUnhealthy("empty").Since("register").In("statuses").Following("empty.request", n, n+1))
			}),
			stateAsRequired("check-repeated", "limited"),
		},
	}
}

func stateAsRequired(name, instance string) suites.Check {
	return suites.NewCheck(name+"."+instance, func(g gomega.Gomega, h engine.History) {
		g.Expect(h).To(match.HaveResponse("after").ShowingAs(h, instance, api.State(h.Value("state"))))
	})
}

func repeatedRegistration() scenario {
	return scenario{
		ID:          "details.repeated-registration",
		Description: "A persistent instance with an open port passes three checks. Then it registers again as unhealthy.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			e := s.NewEndpoint("instance")
			e.Open(nil)
			i := e.Instance(s.NewServiceIn("", "repeated")).With("healthy", "false")
			for _, step := range []string{"register", "register-again"} {
				s.Register(step, i)
				s.Sleep(time.Second) // until reads show the registration, and before the next check
				state := api.Unknown
				s.Watch(19*time.Second, func() bool {
					state = s.Sample(step+"-statuses", s.API.ListAllInstances(i.Service)).State(e.Address())
					return state == api.Healthy
				})
				s.RequireContact(state, e)
			}
		},
		Checks: []suites.Check{
			suites.Expect("counted-checks.instance",
				match.TurnHealthy("instance").Since("register-again").In("register-again-statuses").Following("instance.connection", 2, 4)), // one may be under way
		},
	}
}

func firstSuccess() scenario {
	return scenario{
		ID:          "details.first-success",
		Description: "A client subscribes a service over UDP, whose healthy persistent instance passes its checks.",
		Run: func(s *client.Session) {
			e := s.NewEndpoint("instance")
			r := s.Receive("usual")
			e.Open(nil)
			i := e.Instance(s.NewServiceIn("", "first-success"))
			r.Subscribe("subscribe", i.Service)
			s.Register("register", i)
			s.Sleep(exact.PushTime)
			s.Mark("pushed")
			s.Repeat(5*time.Second, threeChecks, func() { r.Subscribe("subscribe", i.Service) })
			s.RequireContact(s.List("end", i.Service).State(e.Address()), e)
		},
		Checks: []suites.Check{exact.Pushes("first-success", "usual", "pushed", "end")},
	}
}
