package process

import (
	"context"
	"fmt"
	"net/netip"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/launch/process/supervisor"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// Attempt is a start whose outcome the program wants to know.
type Attempt struct {
	Command supervisor.Command
	// LastAddress is the address that the server opens at the end of its start.
	LastAddress netip.AddrPort
	// CanFallBack says that the server is not to blame for a failure: Program.Command then starts it again.
	CanFallBack bool
	// Hangs, if not nil, reports whether a start that has taken so long has failed.
	Hangs func(time.Duration) bool
	// Finished is called once, before the next start of the server.
	Finished func(Outcome)
}

// Outcome is the end of an Attempt.
type Outcome int

const (
	Interrupted Outcome = iota // the server was stopped during its start
	Started                    // it has opened its last port
	Failed                     // it has ended or hung before that, or has reported a failed start
)

const (
	watchPause = 200 * time.Millisecond
	// lastStepsTime is how long a start may go on after the last port has opened.
	lastStepsTime = 3 * time.Second
)

// watch is the goroutine that follows an Attempt.
type watch struct {
	canFallBack bool
	cancel      context.CancelFunc
	done        chan struct{}
}

// attempt starts the program, and follows the start in the background.
func (s *Server) attempt(p *Program) error {
	a, err := p.Attempt(s.Present())
	if err != nil {
		return err
	}

	if err := s.run(a.Command); err != nil {
		a.Finished(Failed)
		return s.startOrdinarily(p)
	}

	ctx, cancel := context.WithCancel(context.Background())
	w := &watch{canFallBack: a.CanFallBack, cancel: cancel, done: make(chan struct{})}
	s.watch.Store(w)

	go func() {
		defer close(w.done)
		defer s.watch.CompareAndSwap(w, nil)

		outcome, reason := s.awaitOutcome(ctx, a)
		a.Finished(outcome)
		if outcome == Failed && a.CanFallBack {
			s.fallBack(p, reason)
		}
	}()
	return nil
}

// awaitOutcome also returns the reason of a failure. A crash after the last port has opened is no failed start, so that no second
// start hides it.
func (s *Server) awaitOutcome(ctx context.Context, a Attempt) (_ Outcome, reason string) {
	began := time.Now()
	for !s.isOpen(a.LastAddress) {
		switch status := s.status(); {
		case ctx.Err() != nil:
			return Interrupted, ""
		case status != "":
			return Failed, status
		case a.Hangs != nil && a.Hangs(time.Since(began)):
			return Failed, "it seems to hang"
		}
		poll.Sleep(ctx, watchPause)
	}

	poll.Until(ctx, lastStepsTime, watchPause, func() bool { return s.status() != "" })
	if failure := s.failure(); failure != "" {
		return Failed, failure
	}
	return Started, ""
}

func (s *Server) isOpen(address netip.AddrPort) bool {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()

	conn, err := s.dial(ctx, address.String())
	if err == nil {
		conn.Close()
	}
	return err == nil
}

// fallBack replaces a fast start that has failed. After an error, Status reports the end of the fast start.
func (s *Server) fallBack(p *Program, reason string) {
	fmt.Fprintf(s.output, "nacos-tck: the fast start has failed (%s); starting the server in the ordinary way\n", reason)

	err := s.kill()
	if err == nil {
		err = s.startOrdinarily(p)
	}
	if err != nil {
		fmt.Fprintln(s.output, "nacos-tck:", err)
	}
}

// endWatch returns when nothing can start the server any more.
func (s *Server) endWatch() {
	if w := s.watch.Load(); w != nil {
		w.cancel()
		<-w.done
	}
}
