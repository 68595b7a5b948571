package client

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestStepsHaveInstantsOfTheirOwn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		instants := map[time.Duration]bool{}
		rec := engine.NewRecorder("test", time.Now(), func(e reports.Event) { instants[e.Sent] = true })
		s := &Session{state: &state{ctx: t.Context(), rec: rec}}
		part := func() {
			var started, fired atomic.Int64
			s.Repeat(time.Second, 9*time.Second, func() {
				if started.Load() != fired.Load() {
					t.Error("a step came before the timer that the step before it had started")
				}
				s.Mark("first")
				s.Mark("second")
				started.Add(1)
				time.AfterFunc(time.Second, func() { fired.Add(1) })
			})
		}
		s.Parallel(part, part)
		if len(instants) != 40 {
			t.Errorf("expected 40 instants, found %d", len(instants))
		}
	})
}
