package health

import (
	"net/http"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func status(code int) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(code) }
}

func silence(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }

func redirect(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path != "/moved" {
		http.Redirect(w, r, "/moved", http.StatusFound)
	}
}

// web has endpoints that answer HTTP requests differently. Three failed checks take up to 20 s.
func web() scenario {
	const threeChecks = 23 * time.Second
	answers := []struct {
		name   string
		answer http.HandlerFunc
	}{
		{"ok", status(http.StatusOK)}, {"missing", status(http.StatusNotFound)}, {"busy", status(http.StatusServiceUnavailable)},
		{"silent", silence}, {"empty", status(http.StatusNoContent)}, {"moved", redirect},
	}
	return scenario{
		ID: "health.http",
		Description: "Persistent instances are checked over HTTP with the expected status 204. They answer with status 200, 404, 503, 204 and a redirect, " +
			"and one does not answer.",
		APIs: suites.AnyHTTP,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("", "http")
			s.PrepareService("create", service, nil)
			configure(s, "settings", service, api.HealthChecks{
				Checker: `{"type":"HTTP","path":"/health?tck=1","headers":"x-tck:yes|x-other:2","expectedResponseCode":204}`,
			})
			var ok *client.Endpoint
			for _, a := range answers {
				e := s.NewEndpoint(a.name)
				e.Open(a.answer)
				s.Register("register-"+a.name, e.Instance(service))
				if ok == nil {
					ok = e
				}
			}
			s.RequireContact(watch(s, threeChecks, service, ok), ok)
			s.Send("read-settings", s.API.GetService(service))
		},
		Checks: []suites.Check{
			expect("http-request.ok",
				match.HaveResponse("settings").Succeeding(),
				match.ReceiveMessage("ok.request").Since("register-ok").Where("with the path and headers of the settings", func(a match.Answer) bool {
					header, _ := a.JSON()["header"].(map[string]any)
					return a.JSON()["path"] == "/health?tck=1" && header["X-Tck"] != nil && header["X-Other"] != nil
				})),
			expect("http-success.ok",
				match.HaveResponse("settings").Succeeding(),
				match.StayHealthy("ok").Since("register-ok").In("statuses").From(client.VisibleWithin()).Throughout()),
			expect("http-error.missing", match.TurnUnhealthy("missing").Since("register-missing").In("statuses").Following("missing.request", 1, 1)),
			threeFailures("busy"), threeFailures("silent"),
			expect("http-expected-status.empty", match.TurnUnhealthy("empty").Since("register-empty").In("statuses")),
			check("http-redirect.moved", func(g gomega.Gomega, h engine.History) {
				if h.Value("state") == string(api.Healthy) {
					g.Expect(h).To(match.StayHealthy("moved").Since("register-moved").In("statuses").From(client.VisibleWithin()).Throughout())
				} else {
					g.Expect(h).To(match.TurnUnhealthy("moved").Since("register-moved").In("statuses").Within(engine.Window{Until: threeChecks - 2*time.Second}))
				}
			}),
			expect("settings-returned.path", match.HaveResponse("read-settings").Containing("/health?tck=1")),
		},
	}
}

// threeFailures returns the check that an instance becomes unhealthy after three failures. A server that repeats requests sends six.
func threeFailures(name string) suites.Check {
	return expect("http-three-failures."+name,
		match.TurnUnhealthy(name).Since("register-"+name).In("statuses").Following(name+".request", 3, 7))
}

// database checks an instance that is no database as one.
func database() scenario {
	return scenario{
		ID:          "health.mysql",
		Description: "A persistent instance that is no database is checked with a MySQL command. The settings name another port, too.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("", "mysql")
			instance := s.NewEndpoint("instance")
			other := s.NewEndpoint("other")
			instance.Open(nil)
			other.Open(nil)
			s.PrepareService("create", service, nil)
			configure(s, "settings", service, api.HealthChecks{Checker: `{"type":"MYSQL","user":"u","pwd":"p","cmd":"select 1"}`, Port: other.Port()})
			s.Register("register", instance.Instance(service))
			s.RequireContact(watch(s, firstCheck+time.Second, service, instance), instance, other)
		},
		Checks: []suites.Check{
			expect("mysql-port.instance",
				match.ReceiveMessage("instance.connection").Since("register"),
				match.ReceiveNoMessage("other.connection", "register")),
			expect("mysql-failure.instance", match.TurnUnhealthy("instance").Since("register").In("statuses")),
		},
	}
}
