package heartbeat

import (
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
)

// renewedEvery5s renews two instances at the default interval, one with light beats and one with full beats.
func renewedEvery5s() scenario {
	const length = lastRead
	return scenario{
		ID:          "heartbeat.renewed-every-5s",
		Description: "Two instances register; one sends a light beat every 5 s, the other one a full beat.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			light := s.NewInstanceAs("light", s.NewService("renewed"))
			full := s.NewInstanceAs("full", light.Service)
			s.Register("register-light", light)
			s.Register("register-full", full)
			s.Parallel(
				func() { watch(s, light.Service, pace, length) },
				func() {
					s.WaitOutVisibilityLimit() // a beat right after each check of the server would hide a short time of bad health
					s.Repeat(5*time.Second, length-client.VisibleWithin(), func() {
						s.Beat("beat-light", light)
						s.FullBeat("beat-full", full, nil)
					})
				},
			)
		},
		Checks: []suites.Check{
			expect("beats-keep-healthy.light-*", match.StayHealthy("light").Since("register-light").In("list")),
			expect("beats-keep-healthy.full-*", match.StayHealthy("full").Since("register-full").In("list")).Over(suites.Legacy),
			expect("known-instance-answer.light-*", match.HaveResponse("beat-light").ForKnownInstance()),
			expect("known-instance-answer.full-*", match.HaveResponse("beat-full").ForKnownInstance()).Over(suites.Legacy),
		},
	}
}

// renewedEvery14s renews just before the timeout of 15 s. Nacos checks every 5 s from the registration on. With the first beat
// after 3 s, two of these checks come 12 and 13 s after a beat, where a timeout that is too short shows.
func renewedEvery14s() scenario {
	const firstBeat, interval, length = 3 * time.Second, 14 * time.Second, lastRead
	return scenario{
		ID:          "heartbeat.renewed-every-14s",
		Description: "An instance registers and sends a light beat every 14 s.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("slow"))
			s.Register("register", i)
			s.Parallel(
				func() { watch(s, i.Service, pace, length) },
				func() {
					start := s.Now()
					for next := firstBeat; next < length; next += interval {
						s.SleepUntil(start, next)
						s.Beat("beat", i)
					}
				},
			)
		},
		Checks: []suites.Check{
			expect("late-beats-keep-healthy", match.StayHealthy().Since("register").In("list")),
		},
	}
}

// registeredAgainAndAgain registers an instance repeatedly and sends no beats. With this interval the server checks at other
// times than those of the registrations.
func registeredAgainAndAgain() scenario {
	const interval, length = 3500 * time.Millisecond, 23 * time.Second
	return scenario{
		ID:          "heartbeat.registered-again-and-again",
		Description: "An instance registers every 3.5 s and never beats.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("again"))
			s.Register("register", i)
			s.Parallel(
				func() { watch(s, i.Service, pace, length) },
				func() { s.Repeat(interval, length, func() { s.Register("register-again", i) }) },
			)
		},
		Checks: []suites.Check{
			expect("registration-renews", match.StayHealthy().Since("register").In("list")),
		},
	}
}

// updatedOnly updates the instance repeatedly, which does not renew it.
func updatedOnly() scenario {
	const interval, length = 4 * time.Second, 27 * time.Second
	return scenario{
		ID:          "heartbeat.updated-only",
		Description: "An instance registers; its weight is updated every 4 s, but it never beats; another one of the service does.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("updated"))
			s.Register("register", i)
			withHealthyPeer(s, i.Service, length, func() {
				s.Parallel(
					func() { watch(s, i.Service, pace, length) },
					func() { s.Repeat(interval, length, func() { s.Update("update", i.With("weight", "2")) }) },
				)
			})
		},
		Checks: []suites.Check{
			expect("update-does-not-renew",
				match.HaveResponse("update").Succeeding(),
				match.TurnUnhealthy().Since("register").In("list"),
				match.StayUnhealthy().Since("register").In("list").From(22*time.Second).Until(length-time.Second)),
		},
	}
}
