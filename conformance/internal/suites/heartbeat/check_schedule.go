package heartbeat

import (
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// lastBeatsOffTheGrid measures the timeouts of two instances to a second, although the server checks a client only every 5 s,
// counted from its first registration. The last beat of one instance comes 0.9 s after a check, where a timeout that is a
// little too short shows. The last beat of the other comes half a second before a check, so the right timeout has just passed
// at the fourth check. Each client first registers in another service.
func lastBeatsOffTheGrid() scenario {
	const earlyAt, lateAt, length = 900 * time.Millisecond, 4500 * time.Millisecond, lastRead
	return scenario{
		ID:          "heartbeat.last-beats-off-the-grid",
		Description: "Two addresses register in two services; one beats in the second service 0.9 s later, the other one 4.5 s later, and they then send nothing; a third one beats every 5 s.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			first := s.NewService("elsewhere")
			early := s.NewInstanceAs("early", s.NewService("off-grid"))
			late := s.NewInstanceAs("late", early.Service)
			start := s.Now()
			s.Register("register-client-late", api.Instance{Service: first, IP: late.IP, Port: late.Port})
			s.Register("register-client-early", api.Instance{Service: first, IP: early.IP, Port: early.Port})
			s.Register("register-early", early)
			registered := s.Now()
			s.Register("register-late", late)
			withHealthyPeer(s, early.Service, length, func() {
				s.SleepUntil(start, earlyAt)
				s.Beat("beat-early", early)
				s.SleepUntil(start, lateAt)
				s.Beat("beat-late", late)
				pollDensely(s, early.Service, length-lateAt, interval{10 * time.Second, 12 * time.Second}, interval{25 * time.Second, 27 * time.Second})
				s.SleepUntil(registered, lastRead)
				// A server that has missed the removal gets its next check, so that the report can say how late it is.
				s.WatchEvery(pace, 2*time.Second, func() bool { return s.SampleList(early.Service).State(late.Address()) == api.Absent })
			})
		},
		Checks: []suites.Check{
			expect("silence-counts-from-last-beat.early-*", match.TurnUnhealthy("early").Since("beat-early").In("list")),
			expect("removal-counts-from-last-beat.early-*", match.Disappear("early").Since("beat-early").In("list")),
			expect("checked-every-5s.late-*", match.TurnUnhealthy("late").Since("register-client-late").DependingOn("beat-late", checkInterval).In("list")),
			expect("removal-checked-every-5s", match.Disappear("late").Since("register-client-late").DependingOn("beat-late", checkInterval).In("list")),
			expect("removal-is-final",
				match.StayListed("early").Since("beat-late").In("list").Until(10*time.Second),
				match.StayAbsent("early").Since("register-early").In("list")),
		},
	}
}
