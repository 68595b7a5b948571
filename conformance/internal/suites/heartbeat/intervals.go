package heartbeat

import (
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites/internal/until"
)

// customTimeouts registers instances with timeouts in their metadata.
func customTimeouts() scenario {
	const length = 16500 * time.Millisecond
	return scenario{
		ID:          "heartbeat.custom-timeouts",
		Description: "Two instances with a beat timeout of 3 s and a delete timeout of 9 s register, one of them again without timeouts, and then send nothing.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("custom"))
			again := s.NewInstanceAs("again", i.Service)
			s.Register("register-first", again.With("metadata", timeouts("1000", "3000", "9000")))
			s.Register("register-again", again)
			s.Register("register", i.With("metadata", timeouts("1000", "3000", "9000")))
			watch(s, i.Service, pace, length)
		},
		Checks: []suites.Check{
			expect("custom-timeout", match.TurnUnhealthy().Since("register").In("list")),
			expect("registration-replaces-timeouts", match.StayHealthy("again").Since("register-again").In("list")),
			expect("custom-delete-timeout", match.Disappear().Since("register").In("list")),
		},
	}
}

// bothTimeoutsAtOnce uses timeouts that both end before the first check of the server.
func bothTimeoutsAtOnce() scenario {
	const length = 8500 * time.Millisecond
	return scenario{
		ID:          "heartbeat.both-timeouts-at-once",
		Description: "An instance whose timeouts are 1 s registers and then sends nothing.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("both"))
			s.Register("register", i.With("metadata", timeouts("500", "1000", "1000")))
			watch(s, i.Service, fine, length)
		},
		Checks: []suites.Check{
			expect("both-limits-in-one-check",
				match.Disappear().Since("register").In("list"),
				match.NotTurnUnhealthy().Since("register").In("list").Throughout()),
		},
	}
}

// invalidTimeouts registers instances with timeouts that are not valid.
func invalidTimeouts() scenario {
	const length = 8 * time.Second
	metadata := map[string]string{
		"timeout-text":     timeouts("", "abc", ""),
		"timeout-negative": timeouts("", "-1", ""),
		"delete-text":      timeouts("", "", "abc"),
		"delete-negative":  timeouts("", "", "-1"),
	}
	return scenario{
		ID:          "heartbeat.invalid-timeouts",
		Description: "Instances with a timeout of abc or -1 register and then send nothing.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			service := s.NewService("invalid")
			for _, fact := range []string{"timeout-text", "timeout-negative", "delete-text", "delete-negative"} {
				s.Register("register-"+fact, s.NewInstanceAs(fact, service).With("metadata", metadata[fact]))
			}
			watch(s, service, pace, length)
		},
		Checks: []suites.Check{
			expect("invalid-timeout-is-zero.text-*", match.TurnUnhealthy("timeout-text").Since("register-timeout-text").In("list")),
			expect("invalid-timeout-is-zero.negative-*", match.TurnUnhealthy("timeout-negative").Since("register-timeout-negative").In("list")),
			expect("invalid-delete-timeout-is-zero.text-*", match.Disappear("delete-text").Since("register-delete-text").In("list")),
			expect("invalid-delete-timeout-is-zero.negative-*", match.Disappear("delete-negative").Since("register-delete-negative").In("list")),
		},
	}
}

// timeoutsUpdated changes the timeouts of a silent instance. By then it has been silent for longer than the new beat timeout,
// so the next check of the server must find it unhealthy.
func timeoutsUpdated() scenario {
	const updateAt, length = 6 * time.Second, 24 * time.Second
	return scenario{
		ID:          "heartbeat.timeouts-updated",
		Description: "An instance registers and falls silent; 6 s later an update gives it timeouts of 3 s and 16 s; another one of the service beats.",
		APIs:        suites.HTTP,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("updated"))
			s.Register("register", i)
			withHealthyPeer(s, i.Service, length, func() {
				s.Parallel(
					func() { watch(s, i.Service, pace, length) },
					func() {
						s.Sleep(updateAt)
						s.Update("update", i.With("metadata", timeouts("1000", "3000", "16000")))
					},
				)
			})
		},
		Checks: []suites.Check{
			expect("updated-timeout", match.TurnUnhealthy().Since("update").In("list")),
			expect("updated-delete-timeout",
				match.HaveResponse("update").Succeeding(),
				match.Disappear().Since("register").In("list")),
		},
	}
}

// customInterval registers instances with a beat interval, which the server repeats in its responses.
func customInterval() scenario {
	return scenario{
		ID:          "heartbeat.custom-interval",
		Description: "An instance with a beat interval of 2 s registers and beats; an update makes it 3 s. Another one sets no interval.",
		APIs:        suites.Legacy,
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("interval"))
			plain := s.NewInstanceAs("plain", i.Service)
			s.Register("register", i.With("metadata", timeouts("2000", "", "")))
			s.Register("register", plain)
			s.AwaitVisible(until.Listed(s.List, i, plain))
			s.Beat("beat", i)
			s.FullBeat("beat-full", i, nil)
			s.Beat("beat-plain", plain)
			update := s.Update("update", i.With("metadata", timeouts("3000", "", "")))
			s.AwaitVisible(until.RefusedOr(update, until.ListedWith(s.List, i, until.Metadata("preserved.heart.beat.interval", "3000"))))
			s.Beat("beat-updated", i)
		},
		Checks: []suites.Check{
			expect("custom-interval", match.HaveResponse("beat").ForKnownInstance().WithProperty("clientBeatInterval", 2000)),
			expect("custom-interval.full-*", match.HaveResponse("beat-full").ForKnownInstance().WithProperty("clientBeatInterval", 2000)),
			expect("updated-interval",
				match.HaveResponse("update").Succeeding(),
				match.HaveResponse("beat-updated").ForKnownInstance().WithProperty("clientBeatInterval", 3000)),
			expect("light-beats-announced", match.HaveResponse("beat-plain").Satisfying("lightBeatEnabled as true or false", func(a match.Answer) bool {
				_, found := a.JSON()["lightBeatEnabled"].(bool)
				return found
			})),
			expect("default-interval", match.HaveResponse("beat-plain").ForKnownInstance().WithProperty("clientBeatInterval", 5000)),
		},
	}
}

// ignoredTimeout is for servers that apply the default in place of an invalid timeout.
func ignoredTimeout() scenario {
	return scenario{
		ID:          "heartbeat.ignored-timeout",
		Description: "An instance with the timeout abc registers and then sends nothing; another one of the service beats.",
		Run: func(s *client.Session) {
			i := s.NewInstance(s.NewService("ignored"))
			s.Register("register", i.With("metadata", timeouts("", "abc", "")))
			withHealthyPeer(s, i.Service, unhealthyWait, func() { watch(s, i.Service, pace, unhealthyWait) })
		},
		Checks: []suites.Check{expect("invalid-timeout-is-ignored", match.TurnUnhealthy().Since("register").In("list"))},
	}
}
