package client

import (
	"fmt"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
)

// visibilityRequirement says how long a server may take to show a write.
const visibilityRequirement = "naming.lifecycle.read-after-write"

// VisibleWithin returns the time within which every release shows a write: the limit in the catalogue, the tolerance for the
// machine of the server, and time for more reads, so that a late change can be distinguished from none.
func VisibleWithin() time.Duration {
	return (visibilityLimit() + match.Grace).Truncate(PollInterval) + 2*PollInterval
}

var visibilityLimit = sync.OnceValue(func() (limit time.Duration) {
	r, err := requirements.Find(visibilityRequirement)
	if err != nil {
		panic(fmt.Sprintf("read the time within which writes are visible: %v", err))
	}
	for _, value := range r.Releases {
		limit = max(limit, value.Window.Until)
	}
	return limit
})

// patience is how long a scenario waits for a slow server.
const patience = 10 * time.Second

// WaitExpired is the name of the event that AwaitVisible records when it gives up on a condition.
const WaitExpired = match.WaitExpired

// AwaitVisible reads until the conditions are true, one after the other. It evaluates nothing: if a condition stays false, it
// gives up after a while, and the checks report what the next reads show.
//
// Without conditions it is WaitOutVisibilityLimit, which new scenarios call by that name.
func (s *Session) AwaitVisible(conditions ...func() bool) {
	if len(conditions) == 0 {
		s.WaitOutVisibilityLimit()
	}
	for _, holds := range conditions {
		s.await(holds)
	}
}

func (s *Session) await(holds func() bool) {
	start := s.Now()
	held := s.waitFor(s.conditionLimit(), holds)
	if held {
		if s.Now().Sub(start) > VisibleWithin() {
			s.rec.Delayed()
		}
		return
	}
	s.Mark(WaitExpired)
	if m := s.marker(); m != nil {
		if behind, _ := m.isBehind(start, s.Now()); behind {
			s.rec.Delayed() // the server is slow for all scenarios, so it may still show the write
			return
		}
	}
	s.waitedInVain.Store(true)
}

// conditionLimit returns how long a scenario waits for a condition.
func (s *Session) conditionLimit() time.Duration {
	switch {
	case s.rehearsal != nil: // plans have the usual time
		return VisibleWithin()
	case s.waitedInVain.Load(): // the server is wrong; more long waits would let instances expire, and fail unrelated checks
		return VisibleWithin()
	}
	return patience
}

// WaitOutVisibilityLimit sleeps for VisibleWithin, and on a slow server until a later write is visible too. It is for waits that
// no condition can end: nothing must change, the result differs between servers, or earlier pushes must not disturb a measurement.
func (s *Session) WaitOutVisibilityLimit() {
	since := s.Now()
	m := s.marker()
	if m == nil {
		s.Sleep(VisibleWithin())
		return
	}
	m.want(since)
	s.Sleep(VisibleWithin())
	s.Watch(patience, func() bool {
		behind, waitingHelps := m.isBehind(since, s.Now())
		if behind {
			s.rec.Delayed()
		}
		return !behind || !waitingHelps
	})
}

// AwaitEarlierWrites sleeps for the least time, and then until a write that is later than the call is visible. It returns false if the
// server is so slow that it gives up.
func (s *Session) AwaitEarlierWrites(least time.Duration) (areVisible bool) {
	since := s.Now()
	m := s.marker()
	if m == nil {
		s.Sleep(least)
		return true
	}

	m.want(since)
	s.Sleep(least)
	s.Watch(patience, func() bool {
		areVisible = m.hasShown(since)
		return areVisible
	})
	return areVisible
}

// marker returns the marker of the server of the session, nil if there is none.
func (s *Session) marker() *marker {
	m, _ := s.ctx.Value(markerKey{}).(*marker)
	if m == nil || m.server != s.target.HTTP {
		return nil
	}
	return m
}
