package health

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// scope shows which instances are checked, and what a result changes.
func scope() scenario {
	return scenario{
		ID:          "health.scope",
		Description: "Health checks are switched off for another cluster than that of two persistent instances. One has weight, metadata and a closed port. The other one deregisters after 10 s.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			service := s.NewServiceIn("", "scope")
			open := s.NewEndpoint("open")
			closed := s.NewEndpoint("closed")
			open.Open(nil)
			s.PrepareService("create", service, nil)
			s.Send("settings", s.API.UpdateCluster(service, "other", api.HealthChecks{Checker: checkNothing}))
			s.Register("register-open", open.Instance(service))
			s.Register("register-closed", closed.Instance(service).With("weight", "2").With("metadata", `{"a":"1"}`))
			s.RequireContact(watch(s, firstCheck+time.Second, service, open), open)
			s.List("checked", service)
			s.Deregister("deregister", open.Instance(service))
			s.WaitOutVisibilityLimit() // a check may still be under way
			s.Mark("deregistered")
			s.Sleep(firstCheck)
			s.List("after", service)
		},
		Checks: []suites.Check{
			expect("settings-of-one-cluster.closed",
				match.HaveResponse("settings").Succeeding(),
				match.TurnUnhealthy("closed").Since("register-closed").In("statuses")),
			check("change-keeps-data.closed", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("checked").ShowingAs(h, "closed", api.Unhealthy).
					ShowingWeight(h, "closed", 2).ShowingMetadata(h, "closed", "a=1"))
			}),
			check("deregistered-not-checked.open", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.ReceiveNoMessage("open.connection", "deregistered"))
				g.Expect(h).To(match.HaveResponse("after").ShowingOnly(h, "closed"))
			}),
		},
	}
}
