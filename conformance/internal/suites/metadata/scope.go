package metadata

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// scope updates an instance among others that have parts of its identity.
func scope() scenario {
	updated := func(name string, verify func(g gomega.Gomega, h engine.History)) suites.Check {
		return check(name, func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse("update").Succeeding())
			verify(g, h)
		})
	}
	return scenario{
		ID:          "metadata.scope",
		Description: "An operator updates an unhealthy instance and an unknown one. Other instances have its IP address with another port, and its address in another group. Then it sends heartbeats, and registers in another cluster.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("scope")).With("metadata", `{"a":"1"}`)
			neighbour := s.NewNeighbour("neighbour", i)
			elsewhere := i
			elsewhere.Service = s.NewServiceIn("", "scope")
			s.Register("register", i.With("healthy", "false"))
			s.Register("register", neighbour)
			s.AwaitVisible(until.Listed(s.List, i, neighbour))
			s.Update("update", override(i))
			s.Update("update-unknown", s.NewInstanceAs("unknown", i.Service))
			s.Register("register", elsewhere) // after the update, so that no cached list hides its effect
			s.WaitOutVisibilityLimit()        // the other instances must not change
			s.List("updated", i.Service)
			s.List("elsewhere", elsewhere.Service)
			s.Send("detail", s.API.GetInstance(i))
			s.Send("neighbour-detail", s.API.GetInstance(neighbour))
			s.Beat("beat", i)
			s.FullBeat("beat", i, map[string]any{"metadata": map[string]string{"a": "1"}})
			s.WaitOutVisibilityLimit() // the data must not change
			s.List("renewed", i.Service)
			moved := i.With("clusterName", "other")
			s.Register("move", moved)
			s.AwaitVisible(until.Listed(s.List, moved))
			s.List("moved", i.Service, "other")
		},
		Checks: []suites.Check{
			updated("update-of-one-instance", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(overridden(h, "updated").ShowingWeight(h, "neighbour", 1).ShowingMetadata(h, "neighbour", "a=1"))
				g.Expect(h).To(match.HaveResponse("moved").ShowingWeight(h, "instance", 1))
				g.Expect(h).To(match.HaveResponse("elsewhere").ShowingWeight(h, "instance", 1).ShowingMetadata(h, "instance", "a=1"))
			}),
			updated("update-in-detail", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(overridden(h, "detail"))
				g.Expect(h).To(match.HaveResponse("neighbour-detail").ShowingOnly(h, "neighbour"))
			}),
			updated("update-keeps-health", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("updated").ShowingAs(h, "instance", api.Unhealthy))
			}),
			updated("update-registers-nothing", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("updated").ShowingOnly(h, "instance", "neighbour"))
			}),
			suites.Expect("distinct-ids.v1", match.HaveResponse("updated").ShowingDistinctIDs()).Of("lifecycle"),
			updated("beat-keeps-update", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("beat").ForKnownInstance())
				g.Expect(h).To(overridden(h, "renewed"))
			}),
		},
	}
}
