package heartbeat

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
)

// oneServiceSilent lets an address expire in one of its two services.
func oneServiceSilent() scenario {
	return scenario{
		ID:          "heartbeat.one-service-silent",
		Description: "An address registers in two services and sends beats for one of them.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			renewed := s.NewInstance(s.NewService("renewed"))
			silent := renewed
			silent.Service = s.NewService("silent")
			start := s.Now()
			s.Register("register", renewed)
			s.Register("register", silent)
			s.Repeat(5*time.Second, removalSeen, func() { s.Beat("beat", renewed) })
			s.SleepUntil(start, removalSeen)
			s.List("renewed", renewed.Service)
			s.List("silent", silent.Service)
		},
		Checks: []suites.Check{
			check("removal-from-one-service.list", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("silent").ShowingOnly(h))
				g.Expect(h).To(match.HaveResponse("renewed").ShowingOnly(h, "instance"))
			}),
		},
	}
}

// dataOfSilent reads the data of an instance after each change of its health.
func dataOfSilent() scenario {
	return scenario{
		ID:          "heartbeat.data-of-silent",
		Description: "An instance with weight and metadata sends nothing until it is unhealthy, and then a beat.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("data"))
			s.Register("register", i.With("weight", "2").With("metadata", `{"a":"1"}`))
			untilUnhealthy(s, i)
			s.List("changed", i.Service)
			s.Beat("beat", i)
			s.AwaitVisible(until.ListedWith(s.List, i, until.Healthy))
			s.List("changed", i.Service)
		},
		Checks: []suites.Check{
			check("health-change-keeps-data.list", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("changed").ShowingWeight(h, "instance", 2).ShowingMetadata(h, "instance", "a=1"))
			}),
		},
	}
}
