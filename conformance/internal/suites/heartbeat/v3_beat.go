package heartbeat

import (
	"maps"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// v3Beat sends a heartbeat with other data than the instance has registered with.
func v3Beat() scenario {
	return scenario{
		ID:          "heartbeat.v3-beat",
		Description: "An instance registers over v3 and sends a heartbeat with another weight and other metadata.",
		APIs:        []*api.Version{api.V3},
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("v3-beat"))
			s.Register("register", i.With("weight", "2").With("metadata", `{"a":"1"}`))
			s.AwaitVisible(until.Listed(s.List, i))
			s.Beat("beat", i.With("weight", "9").With("metadata", `{"b":"2"}`))
			s.WaitOutVisibilityLimit() // the data must not change
			s.List("after", i.Service)
		},
		Checks: []suites.Check{
			check("v3-beat-changes-no-data", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("beat").ForKnownInstance())
				g.Expect(h).To(match.HaveResponse("after").Showing(h, "instance", "weight 2 and metadata a=1", func(x match.Host) bool {
					return x.Weight == 2 && maps.Equal(x.Metadata, map[string]string{"a": "1"})
				}))
			}),
		},
	}
}
