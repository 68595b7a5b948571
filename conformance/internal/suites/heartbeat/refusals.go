package heartbeat

import (
	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
)

// malformedBeats sends beats that are not valid.
func malformedBeats() scenario {
	return scenario{
		ID:          "heartbeat.malformed-beats",
		Description: "Invalid beats are sent.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("malformed"))
			beat := s.API.Beat(i)
			s.Send("port", beat.With("port", "abc"))
			s.Send("no-service", beat.Without("serviceName"))
			s.Send("plain-name", beat.With("serviceName", i.Service.Name))
			if s.API.FullBeat != nil {
				beat = beat.Without("ip", "port")
				s.Send("text", beat.With("beat", "{bad"))
				s.Send("array", beat.With("beat", "[]"))
			}
		},
		Checks: []suites.Check{
			expect("malformed-beat.text-*", match.HaveResponse("text").WithStatus(500).WithProperty("status", 500)).Over(suites.Legacy),
			expect("malformed-beat.array-*", match.HaveResponse("array").WithStatus(500).WithProperty("status", 500)).Over(suites.Legacy),
			expect("beat-port-out-of-range", match.HaveResponse("port").Rejecting()),
			expect("beat-needs-service-name", match.HaveResponse("no-service").Rejecting()),
			check("beat-port-out-of-range-text", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("port").RefusedAs(match.Refusal{
					Code: suites.Number(h, "code"), Text: "Param 'port' is illegal, the value should be between 0 and 65535.",
				}).WithStatus(400))
			}),
			expect("beat-needs-service-name-text", match.HaveResponse("no-service").WithStatus(400).RefusedAs(match.Refusal{
				Code: 10000, Text: "Required request parameter 'serviceName' for method parameter type String is not present",
				PlainText: "Param 'serviceName' is required.",
			})).Over(suites.Legacy),
			expect("beat-needs-service-name-text.v3", match.HaveResponse("no-service").WithStatus(400).RefusedAs(match.Refusal{
				Code: 10000, Text: "Required parameter 'serviceName' type String is not present",
			})),
			expect("beat-needs-grouped-name.v2", match.HaveResponse("plain-name").WithStatus(400).RefusedAs(match.Refusal{
				Code: 20002, Text: "Param 'serviceName' is illegal, it should be format as 'groupName@@serviceName'",
			})),
		},
	}
}

// persistentService sends beats for a service that was created without the parameter ephemeral.
func persistentService() scenario {
	return scenario{
		ID:          "heartbeat.persistent-service",
		Description: "A persistent service is created; a light and a full beat are sent for an instance of it.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("persistent"))
			s.CreateService("create", i.Service, nil)
			s.Beat("light-beat", i)
			s.FullBeat("full-beat", i, nil)
			s.WaitOutVisibilityLimit() // no instance may appear
			s.List("after", i.Service)
		},
		Checks: []suites.Check{
			expect("light-beat-persistent-service",
				match.HaveResponse("create").Succeeding(),
				match.HaveResponse("light-beat").ForUnknownInstance()),
			check("full-beat-persistent-service", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("create").Succeeding())
				g.Expect(h).To(match.HaveResponse("full-beat").Rejecting())
				g.Expect(h).To(match.HaveResponse("after").ShowingOnly(h))
			}).Over(suites.Legacy),
			check("full-beat-persistent-service-text", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("create").Succeeding())
				g.Expect(h).To(suites.Refused(h, "full-beat", 30000, "{grouped}", "DEFAULT_GROUP@@"+match.Fact(h, "service")))
			}).Over(suites.Legacy),
		},
	}
}

// persistentInstance sends a beat for a persistent instance.
func persistentInstance() scenario {
	return scenario{
		ID:          "heartbeat.persistent-instance",
		Description: "A persistent instance registers; a light beat is sent for it.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("persistent"))
			s.Register("register", i.With("ephemeral", "false"))
			s.AwaitVisible(until.ListedWith(s.List, i, until.Persistent))
			s.Beat("light-beat", i)
			s.List("after", i.Service)
		},
		Checks: []suites.Check{
			check("light-beat-persistent-instance", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(match.HaveResponse("light-beat").ForUnknownInstance())
				g.Expect(h).To(match.HaveResponse("after").Showing(h, "instance", "a persistent instance", func(x match.Host) bool { return !x.Ephemeral }))
			}),
		},
	}
}
