package metadata

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
)

// refusedUpdates sends updates that the server must not accept.
func refusedUpdates() scenario {
	return scenario{
		ID:          "metadata.refused-updates",
		Description: "An operator sets a weight above 10000, and changes an instance of an unknown service.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("heavy")).With("weight", "5")
			s.Register("register", i)
			s.AwaitVisible(until.Listed(s.List, i))
			s.Update("update-heavy", i.With("weight", "10000.1"))
			s.WaitOutVisibilityLimit() // the requests must have no effect
			s.List("after", i.Service)
			unknown := i
			unknown.Service = s.NewService("unknown")
			s.RecordValue("unknown", unknown.Service.Name)
			_ = s.UndoAtEnd("deregister an instance of a test", s.API.Deregister(unknown)) // line 1.4 registers it
			s.Update("update-unknown", unknown)
		},
		Checks: []suites.Check{
			check("update-checks-weight", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("update-heavy").Rejecting())
				g.Expect(h).To(match.HaveResponse("after").ShowingWeight(h, "instance", 5))
			}),
			check("update-checks-weight-text", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(suites.Refused(h, "update-heavy", 21001))
			}),
			suites.Expect("update-needs-service", match.HaveResponse("update-unknown").Rejecting(), match.HaveResponse("register").Succeeding()),
			check("update-needs-service-text", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(suites.Refused(h, "update-unknown", 21004, "{service}", match.Fact(h, "unknown")))
			}),
		},
	}
}
