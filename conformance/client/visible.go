package client

import (
	"fmt"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/match"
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

// AwaitVisible waits until the writes of the scenario are visible. It evaluates nothing: if they never are, it returns after a
// while, and the checks report what the next reads show.
//
// A scenario that knows what a read will show passes conditions, which read with Sample. It then waits until all are true. Without
// conditions it waits for VisibleWithin, and on a slow server until a later write is visible too. That is right before a read whose
// result is open or must show no change, and for pushes.
func (s *Session) AwaitVisible(conditions ...func() bool) {
	if len(conditions) == 0 {
		s.awaitMarker()
	}
	limit := patience
	if s.rehearsal != nil {
		limit = VisibleWithin() // plans have the usual time
	}
	for _, holds := range conditions {
		start, held := s.Now(), false
		s.Watch(limit, func() bool { held = holds(); return held })
		if held && s.Now().Sub(start) > VisibleWithin() {
			s.rec.Delayed()
		}
	}
}

func (s *Session) awaitMarker() {
	since := s.Now()
	m, _ := s.ctx.Value(markerKey{}).(*marker)
	if m == nil || m.server != s.target.HTTP {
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
