package health

import (
	"net/http"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// alternating answers with the statuses in turns.
func alternating(statuses ...int) http.HandlerFunc {
	var count atomic.Int64
	return func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(statuses[int(count.Add(1)-1)%len(statuses)])
	}
}

// flapping has endpoints that never give the same result three times in a row.
func flapping() scenario {
	const length = 30 * time.Second
	stays := func(name string, state *match.StateMatcher) suites.Check {
		return expect("results-in-a-row."+name,
			match.ReceiveMessage(name+".request").Since("register-"+name).Within(engine.Window{Until: firstCheck}),
			state.Since("register-"+name).In("statuses").From(client.VisibleWithin()).Throughout())
	}
	return scenario{
		ID:          "health.flapping",
		Description: "A healthy persistent instance fails every third health check over HTTP, an unhealthy one every second.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("", "flapping")
			s.PrepareService("create", service, nil)
			configure(s, "settings", service, api.HealthChecks{Checker: `{"type":"HTTP","path":"/health"}`})
			healthy := s.NewEndpoint("healthy")
			unhealthy := s.NewEndpoint("unhealthy")
			healthy.Open(alternating(http.StatusServiceUnavailable, http.StatusOK, http.StatusOK)) // one late answer does no harm
			unhealthy.Open(alternating(http.StatusOK, http.StatusNotFound))
			s.Register("register-healthy", healthy.Instance(service))
			s.Register("register-unhealthy", unhealthy.Instance(service).With("healthy", "false"))
			s.RequireContact(watch(s, length, service, healthy), healthy)
		},
		Checks: []suites.Check{stays("healthy", match.StayHealthy("healthy")), stays("unhealthy", match.StayUnhealthy("unhealthy"))},
	}
}
