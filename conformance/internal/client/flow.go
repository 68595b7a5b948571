package client

import (
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
)

// unmetPrerequisite is the panic value that ends a scenario with a missing prerequisite.
type unmetPrerequisite struct{}

// Require ends the scenario if a prerequisite is missing. Its checks are then untestable, with the text as the reason.
func (s *Session) Require(met bool, format string, args ...any) {
	if !met {
		s.end(engine.Untestable(format, args...))
	}
}

// Assume ends the scenario if the server has a permitted setting that its requirements do not hold for. Its checks then do not apply.
func (s *Session) Assume(holds bool, format string, args ...any) {
	if !holds {
		s.end(engine.NotApplicable(format, args...))
	}
}

func (s *Session) end(reason error) {
	if s.rehearsal != nil {
		return
	}
	s.mu.Lock()
	if s.unmet == nil {
		s.unmet = reason
	}
	s.mu.Unlock()
	panic(unmetPrerequisite{})
}

// try runs a scenario until it ends or a prerequisite is missing.
func (s *Session) try(scenario func()) {
	defer func() {
		if s.failed() {
			_ = recover()
		}
	}()
	scenario()
}

func (s *Session) failed() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.unmet != nil
}

// Now returns the current time of the scenario, which rehearsals simulate.
func (s *Session) Now() time.Time {
	if s.rehearsal != nil {
		return s.rehearsal.now
	}
	return time.Now()
}

// SleepUntil waits until d after start, or until the run ends.
func (s *Session) SleepUntil(start time.Time, d time.Duration) {
	if s.rehearsal != nil {
		s.rehearsal.advance(start.Add(d))
		return
	}
	timer := time.NewTimer(time.Until(start.Add(stretch(d))))
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-s.ctx.Done():
	}
}

// Sleep waits for d.
func (s *Session) Sleep(d time.Duration) { s.SleepUntil(s.Now(), d) }

// Done reports whether the run is over.
func (s *Session) Done() bool { return s.ctx.Err() != nil }

// PollInterval is the usual time between two reads: short enough to measure windows of seconds, and a small load.
const PollInterval = 250 * time.Millisecond

// Watch reads repeatedly, for d or until a read returns true.
func (s *Session) Watch(d time.Duration, read func() (enough bool)) {
	s.WatchEvery(PollInterval, d, read)
}

// WatchEvery is Watch with another interval. Reads that are due while another one waits for its response are skipped.
func (s *Session) WatchEvery(interval, d time.Duration, read func() (enough bool)) {
	start := s.Now()
	for next := time.Duration(0); next <= d; next += interval {
		next = max(next, s.Now().Sub(start).Truncate(interval))
		s.SleepUntil(start, next)
		if s.Done() || read() {
			return
		}
		if s.rehearsal != nil {
			s.SleepUntil(start, d)
			return
		}
	}
}

// Repeat calls send every interval, for d.
func (s *Session) Repeat(interval, d time.Duration, send func()) {
	s.WatchEvery(interval, d, func() bool { send(); return false })
}

// Parallel runs parts of a scenario in parallel and returns when all have ended. It repeats the panic of the first part in the list
// that has one, so that a race does not choose why a scenario is untestable.
func (s *Session) Parallel(parts ...func()) {
	if s.rehearsal != nil {
		s.rehearsal.parallel(parts)
		return
	}

	panics := make([]any, len(parts))
	var running sync.WaitGroup
	for i, part := range parts {
		running.Go(func() {
			defer func() { panics[i] = recover() }()
			s.stagger(i)
			part()
		})
	}
	running.Wait()

	for _, value := range panics {
		if value != nil {
			panic(value)
		}
	}
}
