package heartbeat

import (
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// checkSwitch turns the beat check off and on again. Short timeouts keep the scenario short.
func checkSwitch() scenario {
	const off, on = 10 * time.Second, 8 * time.Second
	return scenario{
		ID:          "heartbeat.check-switch",
		Description: "The switch check is turned off; an instance with timeouts of 1 s registers and then sends nothing; 10 s later the switch is turned on.",
		APIs:        []*api.Version{api.V1, api.V3},
		Class:       engine.Exclusive,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("switch"))
			s.SetSwitch("off", client.HealthCheck, "false")
			s.Register("register", i.With("metadata", timeouts("500", "1000", "1000")))
			watch(s, i.Service, pace, off)
			s.SetSwitch("on", client.HealthCheck, "true")
			s.WatchEvery(pace, on, func() bool { return s.SampleList(i.Service).State(i.Address()) == api.Absent })
		},
		Checks: []suites.Check{
			expect("check-switch-stops", match.StayHealthy().Since("register").In("list")),
			expect("check-switch-resumes", match.Disappear().Since("on").In("list")),
		},
	}
}

// beatSwitches changes switches that appear in the responses to beats.
func beatSwitches() scenario {
	return scenario{
		ID:          "heartbeat.beat-switches",
		Description: "The switches clientBeatInterval and lightBeatEnabled are changed; an instance registers and beats.",
		Class:       engine.Exclusive,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("switch"))
			s.Register("register", i)
			s.SetSwitch("interval", client.BeatInterval, "7000")
			s.SetSwitch("light", client.LightBeatEnabled, "false")
			s.Beat("beat", i)
		},
		Checks: []suites.Check{
			expect("interval-switch", match.HaveResponse("beat").ForKnownInstance().WithProperty("clientBeatInterval", 7000)),
			expect("light-beat-switch", match.HaveResponse("beat").ForKnownInstance().WithProperty("lightBeatEnabled", false)),
		},
	}
}
