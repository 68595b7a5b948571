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
)

// lightBeats sends light beats for unknown instances and for a registered one.
func lightBeats() scenario {
	return scenario{
		ID:          "heartbeat.light-beats",
		Description: "Light beats are sent for an unknown service, for an unknown address, without an address, and for a registered instance.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			unknown := s.NewInstanceAs("unknown", s.NewService("beats"))
			s.Beat("unknown-service", unknown)
			s.WaitOutVisibilityLimit() // no instance may appear
			s.List("after-unknown-service", unknown.Service)
			i := s.NewInstance(unknown.Service)
			s.Register("register", i)
			s.AwaitVisible(until.Listed(s.List, i))
			s.Beat("known", i)
			s.Beat("unknown-address", unknown)
			s.Send("no-address", s.API.Beat(unknown).Without("ip", "port"))
			s.WaitOutVisibilityLimit() // no instance may appear
			s.List("after-unknown-address", unknown.Service)
		},
		Checks: []suites.Check{
			expect("light-beat-unknown-instance.service-*", match.HaveResponse("unknown-service").ForUnknownInstance()),
			expect("light-beat-unknown-instance.address-*", match.HaveResponse("unknown-address").ForUnknownInstance()),
			expect("light-beat-without-address", match.HaveResponse("no-address").ForUnknownInstance()).Over(suites.Legacy),
			check("light-beat-creates-nothing.service-*", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("after-unknown-service").ShowingOnly(h))
			}),
			check("light-beat-creates-nothing.address-*", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("after-unknown-address").ShowingOnly(h, "instance"))
			}),
			expect("answer-fields", withAnswerFields("known").WithProperty("lightBeatEnabled", true)).Over(suites.Legacy),
			expect("unknown-answer-fields", withAnswerFields("unknown-service").WithProperty("clientBeatInterval", 5000)).Over(suites.Legacy),
		},
	}
}

func withAnswerFields(step string) *match.ResponseMatcher {
	fields := []string{"clientBeatInterval", "code", "lightBeatEnabled"}
	return match.HaveResponse(step).WithStatus(200).Satisfying("an object of exactly clientBeatInterval, code and lightBeatEnabled", func(a match.Answer) bool {
		return slices.Equal(slices.Sorted(maps.Keys(a.JSON())), fields)
	})
}
