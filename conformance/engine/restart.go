package engine

import (
	"context"
	"sync"
)

// Restart calls restart, and returns its error. Scenarios that share a restart (see Scenario.RestartsAfter) wait here until each
// of them has called Restart or has ended. One of them then calls its function for all. ctx is that of the scenario.
func Restart(ctx context.Context, restart func(context.Context) error) error {
	shared, isShared := ctx.Value(sharedRestartKey{}).(*sharedRestart)
	if !isShared {
		return restart(ctx)
	}
	attempt, isFirst := shared.join()
	if isFirst {
		attempt.run(ctx, restart)
	}
	select {
	case <-attempt.done:
		return attempt.err
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

type sharedRestartKey struct{}

// sharedRestart is a barrier for the scenarios of a phase.
type sharedRestart struct {
	mu sync.Mutex
	// running counts the scenarios that have not ended, waiting those of them that wait for next.
	running, waiting int
	next             *restartAttempt
}

// restartAttempt is one restart of the target.
type restartAttempt struct {
	// ready is closed when all scenarios wait for it, and done when err is set.
	ready, done chan struct{}
	err         error
}

// run restarts the target when all scenarios are ready, unless ctx has ended by then.
func (a *restartAttempt) run(ctx context.Context, restart func(context.Context) error) {
	defer close(a.done)
	select {
	case <-a.ready:
	case <-ctx.Done():
	}
	if a.err = context.Cause(ctx); a.err == nil {
		a.err = restart(ctx)
	}
}

// join makes a scenario wait for the next restart. isFirst is true for one scenario of each restart.
func (s *sharedRestart) join() (_ *restartAttempt, isFirst bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if isFirst = s.next == nil; isFirst {
		s.next = &restartAttempt{ready: make(chan struct{}), done: make(chan struct{})}
	}
	attempt := s.next
	s.waiting++
	s.releaseIfAllWait()
	return attempt, isFirst
}

// leave ends the waiting for a scenario that has ended.
func (s *sharedRestart) leave() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.running--
	s.releaseIfAllWait()
}

func (s *sharedRestart) releaseIfAllWait() {
	if s.next != nil && s.waiting >= s.running {
		close(s.next.ready)
		s.next = nil
		s.waiting = 0
	}
}

// runSharingRestart runs all scenarios of a phase at once, and returns when they have ended.
func (r serverRun[E]) runSharingRestart(ctx context.Context, phase []Scenario[E]) {
	if ctx.Err() != nil {
		return
	}
	shared := &sharedRestart{running: len(phase)}
	ctx = context.WithValue(ctx, sharedRestartKey{}, shared)
	var running sync.WaitGroup
	for _, t := range phase {
		running.Go(func() {
			defer shared.leave()
			r.runScenario(ctx, t)
		})
	}
	running.Wait()
}
