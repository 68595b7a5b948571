package protection

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// outage reaches the threshold as services in production do: by missing heartbeats.
func outage() scenario {
	const unhealthy, removed = 25 * time.Second, 37500 * time.Millisecond
	return scenario{
		ID:          "protection.outage",
		Description: "A service has the protection threshold 0.6. One of its two instances sends no heartbeats.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			renewed := s.NewInstanceAs("renewed", s.NewService("outage"))
			service := renewed.Service
			s.Register("register", renewed)
			s.Register("register", s.NewInstanceAs("silent", service))
			start := s.Now()
			s.Parallel(
				func() { s.Repeat(5*time.Second, removed, func() { s.Beat("beat", renewed) }) },
				func() {
					s.AwaitVisible(until.Listed(s.List, renewed))
					protect(s, service, "0.6")
					s.SleepUntil(start, unhealthy)
					s.Send("statuses", s.API.ListAllInstances(service))
					s.List("protected", service)
					s.SleepUntil(start, removed)
					s.List("expired", service)
				})
		},
		Checks: []suites.Check{
			check("any-cause.heartbeats", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("statuses").ShowingAs(h, "silent", api.Unhealthy))
				g.Expect(h).To(match.HaveResponse("protected").ShowingAs(h, "silent", api.Healthy))
			}),
			check("removal-continues.list", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("set-0.6").Succeeding())
				g.Expect(h).To(match.HaveResponse("expired").ShowingOnly(h, "renewed"))
			}),
		},
	}
}

// persistent writes the settings of a service and of its cluster in turns. Servers store both in one record.
func persistent() scenario {
	return scenario{
		ID:          "protection.persistent",
		Description: "A service is created with the protection threshold 0.6, and its health checks are switched off. One of two persistent instances is unhealthy. Then the threshold changes, and the instance registers as healthy.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			service := s.NewService("persistent")
			s.PrepareService("create", service, map[string]string{"protectThreshold": "0.6"})
			s.Send("unchecked", s.API.UpdateCluster(service, api.DefaultCluster, api.HealthChecks{Checker: `{"type":"NONE"}`}))
			healthy := s.NewInstanceAs("healthy", service).With("ephemeral", "false")
			s.Register("register", healthy)
			unhealthy := s.NewInstanceAs("unhealthy", service).With("ephemeral", "false")
			s.Register("register", unhealthy.With("healthy", "false"))
			s.AwaitVisible(until.Listed(s.List, healthy, unhealthy))
			s.List("protected", service)
			protect(s, service, "0.1")
			s.List("unprotected", service)
			s.Send("settings", s.API.GetService(service))
			s.Register("register-healthy", unhealthy)
			s.WaitOutVisibilityLimit() // some releases keep the first health
			s.List("registered-again", service)
		},
		Checks: []suites.Check{
			check("any-cause.persistent", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("create").Succeeding())
				g.Expect(h).To(match.HaveResponse("protected").ShowingAs(h, "unhealthy", api.Healthy))
				g.Expect(h).To(match.HaveResponse("unprotected").ShowingAs(h, "unhealthy", api.Unhealthy))
			}),
			check("registration-sets-health.persistent", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("unchecked").Succeeding())
				g.Expect(h).To(match.HaveResponse("unprotected").ShowingAs(h, "unhealthy", api.Unhealthy))
				g.Expect(h).To(match.HaveResponse("registered-again").ShowingAs(h, "unhealthy", api.Healthy))
			}).Of("health"),
			expect("update-keeps-clusters.checker",
				match.HaveResponse("set-0.1").Succeeding(),
				match.HaveResponse("settings").Satisfying("the checker NONE, not the default TCP", func(a match.Answer) bool {
					return a.Mentions("NONE") && !a.Mentions("TCP")
				})).Of("service"),
		},
	}
}
