package metadata

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
)

// disabled disables an instance, which then registers again as enabled.
func disabled() scenario {
	return scenario{
		ID:          "metadata.disabled",
		Description: "An operator disables an instance; it registers again as enabled; the operator enables it.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("disabled")).With("enabled", "true")
			s.Register("register", i)
			s.AwaitVisible(until.Listed(s.List, i))
			s.List("before", i.Service)
			s.Update("disable", i.With("enabled", "false"))
			s.AwaitVisible(until.Gone(s.List, i))
			s.List("disabled", i.Service)
			s.Register("register-again", i)
			s.WaitOutVisibilityLimit() // the instance must stay disabled
			s.List("registered-again", i.Service)
			s.Update("enable", i)
			s.AwaitVisible(until.Listed(s.List, i))
			s.List("enabled", i.Service)
		},
		Checks: []suites.Check{
			check("update-disables", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("before").ShowingOnly(h, "instance"))
				g.Expect(h).To(match.HaveResponse("disable").Succeeding())
				g.Expect(h).To(listsNothing("disabled"))
				g.Expect(h).To(match.HaveResponse("enable").Succeeding())
				g.Expect(h).To(match.HaveResponse("enabled").ShowingOnly(h, "instance"))
			}),
			check("registration-keeps-disabled", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("before").ShowingOnly(h, "instance"))
				g.Expect(h).To(match.HaveResponse("disable").Succeeding())
				g.Expect(h).To(listsNothing("registered-again"))
			}),
		},
	}
}

func listsNothing(step string) *match.ResponseMatcher {
	return match.HaveResponse(step).Satisfying("a list without the disabled instance", func(a match.Answer) bool {
		hosts, isList := a.Hosts()
		return isList && len(hosts) == 0
	})
}
