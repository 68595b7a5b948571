package client

import (
	"net/http"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// answerCounts counts the answers of a scenario by whether the server has refused their requests for what they are.
type answerCounts struct {
	mu               sync.Mutex
	refusals, others int
	// isStarting is true from a restart until the first success. A server that is not ready can refuse anything.
	isStarting bool
}

func (c *answerCounts) note(a api.Answer, isSuccess bool) {
	c.mu.Lock()
	defer c.mu.Unlock()

	c.isStarting = c.isStarting && !isSuccess
	if !isSuccess && !c.isStarting && IsRefusal(a) {
		c.refusals++
	} else {
		c.others++
	}
}

// IsRefusal reports whether the server has refused a request for what it is, so that waiting will not help. It is false for status 404,
// with which a server can also say that it does not show the data yet.
func IsRefusal(a api.Answer) bool {
	return a.Status != http.StatusNotFound && (undo.RefusesRequest(a) || a.LacksRoute() || a.Type == errorResponse)
}

func (c *answerCounts) noteRestart() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.isStarting = true
}

func (c *answerCounts) read() (refusals, others int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.refusals, c.others
}

// waitFor is Watch for a wait that only the condition should end. It returns whether the condition has held.
//
// It gives up if the server has refused every read of the condition, because waiting will not change that. The wait still lasts for
// VisibleWithin: the next steps may read in another way, and must not come before the write is visible. The parts of a scenario share
// their counts, so the answers of another part can only make a wait longer.
func (s *Session) waitFor(limit time.Duration, holds func() bool) (hasHeld bool) {
	start := s.Now()
	isAlwaysRefused := true

	s.Watch(limit, func() bool {
		refusalsBefore, othersBefore := s.answers.read()
		hasHeld = holds()
		refusals, others := s.answers.read()

		isAlwaysRefused = isAlwaysRefused && refusals > refusalsBefore && others == othersBefore
		return hasHeld || (isAlwaysRefused && s.Now().Sub(start) >= VisibleWithin())
	})
	return hasHeld
}
