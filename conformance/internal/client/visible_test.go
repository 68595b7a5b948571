package client

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

func TestWaits(t *testing.T) {
	never := func() bool { return false }
	after := func(d time.Duration) func() bool {
		start := time.Now()
		return func() bool { return time.Since(start) >= d }
	}
	getting := func(s *Session, statuses ...int) func() bool {
		reads := 0
		return func() bool {
			s.answers.note(api.Answer{Status: statuses[reads%len(statuses)]}, false)
			reads++
			return false
		}
	}
	tests := []struct {
		name    string
		wait    func(s *Session)
		lasts   time.Duration
		expired int
	}{
		{"the limit is slept", (*Session).WaitOutVisibilityLimit, VisibleWithin(), 0},
		{"no condition sleeps the limit", func(s *Session) { s.AwaitVisible() }, VisibleWithin(), 0},
		{"a true condition takes no time", func(s *Session) { s.AwaitVisible(after(0)) }, 0, 0},
		{"all conditions are awaited", func(s *Session) { s.AwaitVisible(after(0), after(time.Second)) }, time.Second, 0},
		{"a slow server gets more than the limit", func(s *Session) { s.AwaitVisible(after(6 * time.Second)) }, 6 * time.Second, 0},
		{"a false condition expires", func(s *Session) { s.AwaitVisible(never) }, patience, 1},
		{"only the first false condition gets much time", func(s *Session) { s.AwaitVisible(never, never) }, patience + VisibleWithin(), 2},
		{"a constant refusal ends a wait", func(s *Session) { s.AwaitVisible(getting(s, 400)) }, VisibleWithin(), 1},
		{"a busy server gets its time", func(s *Session) { s.AwaitVisible(getting(s, 400, 503)) }, patience, 1},
		{"a starting server gets its time", func(s *Session) { s.answers.noteRestart(); s.AwaitVisible(getting(s, 400)) }, patience, 1},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				start := time.Now()
				expired := 0
				rec := engine.NewRecorder("waits", start, func(e reports.Event) {
					if e.Name == WaitExpired {
						expired++
					}
				})
				test.wait(&Session{state: &state{ctx: t.Context(), rec: rec}})
				if lasted := time.Since(start).Round(time.Millisecond); lasted != test.lasts || expired != test.expired {
					t.Errorf("expected %s and %d expired waits, found %s and %d", test.lasts, test.expired, lasted, expired)
				}
			})
		})
	}
}
