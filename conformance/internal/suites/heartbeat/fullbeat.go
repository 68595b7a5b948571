package heartbeat

import (
	"maps"
	"slices"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// fullBeatsOfUnknown sends full beats for instances that never registered.
func fullBeatsOfUnknown() scenario {
	shows := func(requirement, fact, text string, test func(match.Host) bool) suites.Check {
		return check(requirement, func(g gomega.Gomega, h engine.History) {
			g.Expect(h).To(match.HaveResponse("after").Showing(h, fact, text, test))
		})
	}
	return scenario{
		ID:          "heartbeat.full-beats-of-unknown",
		Description: "Full beats are sent for instances that never registered.",
		APIs:        suites.Legacy,
		Run: func(s *client.Session) {
			described := s.NewInstanceAs("described", s.NewService("full"))
			weightless := s.NewInstanceAs("weightless", described.Service)
			clustered := s.NewInstanceAs("clustered", described.Service)
			formed := s.NewInstanceAs("formed", described.Service)
			s.FullBeat("beat-described", described, map[string]any{"weight": 3, "metadata": map[string]string{"q": "1"}, "cluster": "c2"})
			s.FullBeat("beat-weightless", weightless, map[string]any{"weight": nil})
			s.FullBeat("beat-clustered", clustered.With("clusterName", "c3"), map[string]any{"cluster": "c4"})
			s.FullBeatInForm("beat-formed", formed)
			s.AwaitVisible(until.Listed(s.List, described, weightless, clustered, formed))
			s.List("after", described.Service)
		},
		Checks: []suites.Check{
			check("full-beat-registers.unknown-*", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("beat-described").ForKnownInstance())
				g.Expect(h).To(match.HaveResponse("after").Showing(h, "described", "a healthy, enabled, ephemeral instance", func(x match.Host) bool {
					return x.Healthy && x.Enabled && x.Ephemeral
				}))
			}),
			shows("full-beat-registers-its-data", "described", "weight 3, metadata q=1 and cluster c2", func(x match.Host) bool {
				return x.Weight == 3 && x.Cluster == "c2" && maps.Equal(x.Metadata, map[string]string{"q": "1"})
			}),
			shows("full-beat-without-weight", "weightless", "weight 0", func(x match.Host) bool { return x.Weight == 0 }),
			shows("full-beat-cluster-wins", "clustered", "cluster c4", func(x match.Host) bool { return x.Cluster == "c4" }),
			check("full-beat-in-form", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("beat-formed").ForKnownInstance())
				g.Expect(h).To(match.HaveResponse("after").Showing(h, "formed", "weight 1", func(x match.Host) bool { return x.Weight == 1 }))
			}),
		},
	}
}

// fullBeatOfKnown sends a full beat whose data differs from the registration.
func fullBeatOfKnown() scenario {
	return scenario{
		ID:          "heartbeat.full-beat-of-known",
		Description: "Three instances register; one sends a full beat with another weight, other metadata and another cluster; one, and one that is disabled, send light beats.",
		APIs:        suites.Legacy,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("full"))
			light := s.NewInstanceAs("light", i.Service)
			disabled := s.NewInstanceAs("disabled", i.Service)
			s.Register("register", disabled.With("enabled", "false"))
			s.Register("register", i.With("weight", "2").With("metadata", `{"a":"1"}`).With("clusterName", "DEFAULT"))
			s.Register("register", light.With("weight", "2").With("metadata", `{"a":"1"}`).With("clusterName", "c2"))
			s.AwaitVisible(until.Registered(s, disabled), until.Listed(s.List, i, light))
			s.FullBeat("beat", i, map[string]any{"weight": 9, "metadata": map[string]string{"q": "1"}, "cluster": "c3"})
			s.Beat("beat-light", light)
			s.Beat("beat-light", disabled)
			s.WaitOutVisibilityLimit() // the data must not change
			s.List("after", i.Service)
		},
		Checks: []suites.Check{
			check("full-beat-changes-no-data", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("beat").ForKnownInstance())
				unchanged := func(a match.Answer) []match.Host {
					hosts, _ := a.Hosts()
					return lists.Filter(hosts, func(x match.Host) bool {
						return x.Address == match.Fact(h, "instance") && x.Weight == 2 && maps.Equal(x.Metadata, map[string]string{"a": "1"})
					})
				}

				g.Expect(h).To(match.HaveResponse("after").
					Satisfying("the instance with weight 2 and metadata a=1", func(a match.Answer) bool { return len(unchanged(a)) > 0 }).
					Satisfying("that instance in the cluster DEFAULT", func(a match.Answer) bool {
						return slices.ContainsFunc(unchanged(a), func(x match.Host) bool { return x.Cluster == "DEFAULT" })
					}))
			}),
			check("light-beat-changes-no-data", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("beat-light").ForKnownInstance())
				g.Expect(h).To(match.HaveResponse("after").Showing(h, "light", "weight 2, metadata a=1 and cluster c2", func(x match.Host) bool {
					return x.Weight == 2 && maps.Equal(x.Metadata, map[string]string{"a": "1"}) && x.Cluster == "c2"
				}).ShowingOnly(h, "instance", "light"))
			}),
			expect("answer-fields.full-*", withAnswerFields("beat").WithProperty("lightBeatEnabled", true)),
		},
	}
}
