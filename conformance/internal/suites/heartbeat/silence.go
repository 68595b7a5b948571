package heartbeat

import (
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// removalSeen is how long a scenario must watch to see whether the server removes an instance after the default delete timeout.
const removalSeen = 37500 * time.Millisecond

// neverRenewed registers an instance that sends no beats, beside one that does.
func neverRenewed() scenario {
	return scenario{
		ID:          "heartbeat.never-renewed",
		Description: "An instance registers and then sends nothing; another instance of the service sends a beat every 5 s.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("silent"))
			s.Register("register", i)
			withHealthyPeer(s, i.Service, removalSeen, func() {
				s.WatchEvery(pace, removalSeen, func() bool {
					s.SampleList(i.Service)
					s.SampleStatuses(i.Service)
					s.SampleDetail(i)
					return false
				})
			})
		},
		Checks: []suites.Check{
			expect("unhealthy-after-timeout", match.TurnUnhealthy().Since("register").In("list")),
			expect("health-in-statuses", match.TurnUnhealthy().Since("register").In("statuses")),
			expect("health-in-detail", match.TurnUnhealthy().Since("register").In("detail")),
			expect("healthy-until-timeout", match.StayHealthy().Since("register").In("list")),
			expect("listed-while-unhealthy", match.StayUnhealthy().Since("register").In("list")),
			expect("listed-until-delete-timeout", match.StayListed().Since("register").In("list")),
			expect("removed-after-delete-timeout", match.Disappear().Since("register").In("list")),
			expect("silence-concerns-one-instance", match.StayHealthy("companion").Since("register-companion").In("list")),
		},
	}
}

// checkInterval is how often the server checks a client, counted from its first registration.
const checkInterval = 5 * time.Second

// renewedOnce sends one beat, 3.9 s after the registration. The server checks every 5 s from the registration on, so its first
// check after the timeout of 15 s comes 20 s after the registration.
func renewedOnce() scenario {
	const beatAt, removalDue = 3900 * time.Millisecond, 33 * time.Second
	return scenario{
		ID:          "heartbeat.renewed-once",
		Description: "An instance registers, sends one light beat 3.9 s later and then sends nothing; another instance of the service sends a beat every 5 s.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("once"))
			s.Register("register", i)
			withHealthyPeer(s, i.Service, beatAt+removalDue, func() {
				s.Sleep(beatAt)
				s.Beat("beat", i)
				pollDensely(s, i.Service, removalDue, interval{14 * time.Second, 18 * time.Second}, interval{30 * time.Second, removalDue})
				s.WatchEvery(pace, removalSeen-removalDue, func() bool { return s.SampleList(i.Service).State(i.Address()) == api.Absent })
			})
		},
		Checks: []suites.Check{
			expect("silence-counts-from-last-beat", match.TurnUnhealthy().Since("beat").In("list")),
			expect("removal-counts-from-last-beat", match.Disappear().Since("beat").In("list")),
			expect("checked-every-5s", match.TurnUnhealthy().Since("register").DependingOn("beat", checkInterval).In("list")),
		},
	}
}

// disabled reads the statuses, because lists do not contain disabled instances.
func disabled() scenario {
	return scenario{
		ID:          "heartbeat.disabled",
		Description: "A disabled instance registers and then sends nothing.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("disabled"))
			s.Register("register", i.With("enabled", "false"))
			s.WatchEvery(pace, removalSeen, func() bool { s.SampleStatuses(i.Service); return false })
		},
		Checks: []suites.Check{
			expect("disabled-instances-expire", match.Disappear().Since("register").In("statuses")),
		},
	}
}
