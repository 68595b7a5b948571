package exclusivity

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
)

// otherType treats a persistent instance as an ephemeral one. Then it deletes the service and creates it again with the other type.
func otherType() scenario {
	return scenario{
		ID: "exclusivity.other-type",
		Description: "A persistent instance is deregistered as an ephemeral one and then as a persistent one. Its service is deleted, and an ephemeral " +
			"instance registers.",
		APIs: suites.HTTP,
		Run: func(s *client.Session) {
			ephemeral := s.NewInstance(s.NewServiceIn("", "type"))
			persistent := s.NewInstanceAs("persistent", ephemeral.Service).With("ephemeral", "false")
			s.Register("register", persistent)
			s.AwaitVisible(until.Listed(s.List, persistent))
			asEphemeral := persistent.With("ephemeral", "true")
			s.Deregister("deregister-as-ephemeral", asEphemeral)
			s.WaitOutVisibilityLimit() // the instance must stay
			s.List("after", ephemeral.Service)
			s.Deregister("deregister", persistent)
			s.AwaitVisible(until.Gone(s.List, persistent))
			s.DeleteService("delete", ephemeral.Service, client.VisibleWithin())
			registration := s.Register("register-ephemeral", ephemeral)
			s.AwaitVisible(until.RefusedOr(registration, until.Listed(s.List, ephemeral)))
			s.List("list", ephemeral.Service)
		},
		Checks: []suites.Check{
			check("persistent-only-as-such", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("deregister-as-ephemeral").Succeeding())
				g.Expect(h).To(match.HaveResponse("after").ShowingOnly(h, "persistent"))
			}),
			check("deletion-frees-name", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("delete").Succeeding())
				g.Expect(h).To(match.HaveResponse("register-ephemeral").Succeeding())
				g.Expect(h).To(match.HaveResponse("list").ShowingOnly(h, "instance"))
			}),
		},
	}
}
