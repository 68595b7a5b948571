package client

import (
	"context"
	"strconv"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// marker is an instance that shows how long a server takes to make writes visible. While scenarios wait, it changes its metadata
// and reads until the change shows. One marker serves all scenarios of a run.
type marker struct {
	server string // its address

	mu       sync.Mutex
	wanted   time.Time     // scenarios wait for the writes before this moment
	shown    time.Time     // the writes before this moment are visible
	pending  time.Time     // when the write began that is not visible yet, zero if there is none
	lag      time.Duration // how long the last write took to show
	isBroken bool          // the first write never showed, so that the marker tells nothing about this server
}

type markerKey struct{}

// WatchVisibility lets WaitOutVisibilityLimit wait longer while the server is slow to show writes, in scenarios that run with the
// returned context. Stop removes the instance that is used for that. The target must have an HTTP API.
func WatchVisibility(ctx context.Context, target *fixtures.Target) (_ context.Context, stop func()) {
	m := &marker{server: target.HTTP}
	watching, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	running.Go(func() {
		unrecorded := engine.NewRecorder("marker", time.Now(), func(reports.Event) {})
		_ = Run(watching, target, unrecorded, api.AnyHTTP, m.watch) // it has no prerequisites
	})
	return context.WithValue(ctx, markerKey{}, m), func() {
		cancel()
		running.Wait()
	}
}

// WithoutVisibility undoes WatchVisibility for a scenario that changes the whole server, and may stop it from showing writes.
func WithoutVisibility(ctx context.Context) context.Context {
	return context.WithValue(ctx, markerKey{}, nil)
}

func (m *marker) watch(s *Session) {
	newInstance := sync.OnceValue(func() api.Instance { return s.NewInstance(s.NewService("marker")) })
	for version := 0; !s.Done(); version++ {
		if m.begin(s.Now()) {
			m.end(write(s, newInstance(), strconv.Itoa(version)))
		} else {
			s.Sleep(PollInterval)
		}
	}
}

// write changes the marker, and returns how long after the response reads showed that.
func write(s *Session, i api.Instance, version string) (lag time.Duration, isVisible bool) {
	s.note(true)              // go on after a pause of the server
	s.List("list", i.Service) // some servers are only late for services that were read before
	registration := s.Register("register", i.With("metadata", "version="+version))
	if undo.RefusesRequest(registration) || registration.LacksRoute() {
		s.Sleep(PollInterval) // the caller may write again at once
		return 0, false
	}

	written := s.Now()
	isVisible = s.waitFor(patience, func() bool {
		lag = s.Now().Sub(written)
		host, _ := s.SampleList(i.Service).Host(i.Address())
		return host.Metadata["version"] == version
	})
	return lag, isVisible
}

// begin reports whether a scenario waits for a write, which then begins.
func (m *marker) begin(now time.Time) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.isBroken || !m.wanted.After(m.shown) {
		return false
	}
	m.pending = now
	return true
}

func (m *marker) end(lag time.Duration, isVisible bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if isVisible {
		m.shown = m.pending
	}
	m.pending = time.Time{}
	m.lag = lag
	m.isBroken = m.shown.IsZero()
}

func (m *marker) want(since time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if since.After(m.wanted) {
		m.wanted = since
	}
}

// isBehind reports whether the server is slow and may not show the writes before a moment yet. Waiting helps only if the marker
// has ever shown: otherwise the server may as well be wrong.
func (m *marker) isBehind(since, now time.Time) (behind, waitingHelps bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	usual := visibilityLimit() + match.Grace/2
	isSlow := m.lag > usual || !m.pending.IsZero() && now.Sub(m.pending) > VisibleWithin()-2*PollInterval
	return isSlow && !m.isBroken && m.shown.Before(since), !m.shown.IsZero()
}

// hasShown reports whether the writes before a moment are visible. That is also true for a marker that tells nothing.
func (m *marker) hasShown(since time.Time) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.isBroken || !m.shown.Before(since)
}
