package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire/tolerated"
)

// sdk is one version of an SDK.
type sdk struct {
	language, version string
	start             adapter.Starter
	log               io.Writer
}

func (s *sdk) String() string { return s.language + " " + s.version }

// process is a running adapter.
type process struct {
	language string
	conn     *adapter.Conn
	home     string
	latest   sync.Map // the last event of each listener
	// creating limits the clients that are being created. That takes most of the CPU time, so trials begin as fast as the machine allows.
	creating chan struct{}
}

func (s *sdk) open(ctx context.Context) (*process, error) {
	free, err := net.Listen("tcp", loopback+":0")
	if err != nil {
		return nil, err
	}
	port := free.Addr().(*net.TCPAddr).Port
	free.Close()

	p := &process{language: s.language, creating: make(chan struct{}, 2)}
	p.home, err = os.MkdirTemp("", "nacos-tck-measure-")
	if err != nil {
		return nil, err
	}

	onEvent := func(m adapter.Message) { p.latest.Store(m.Listener, m) }
	p.conn, err = adapter.Open(ctx, s.start, adapter.Environment{Home: p.home, Port: port}, onEvent)
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(p.home))
	}
	return p, nil
}

func (p *process) close() {
	p.conn.Close()
	_ = os.RemoveAll(p.home) // it is a temporary folder
}

func (p *process) latestEvent(listener string) adapter.Message {
	stored, _ := p.latest.Load(listener)
	event, _ := stored.(adapter.Message)
	return event
}

// awaitTurn returns the function that ends the turn to create a client. A client that cannot connect loses its turn after a second.
func (p *process) awaitTurn() (end func()) {
	p.creating <- struct{}{}

	end = sync.OnceFunc(func() { <-p.creating })
	time.AfterFunc(time.Second, end)
	return end
}

var applications atomic.Int64

func (p *process) newApplication(ctx context.Context, patience time.Duration) *application {
	name := fmt.Sprintf("tck-measure-%d-%d", os.Getpid(), applications.Add(1))
	return &application{ctx: ctx, process: p, name: name, patience: patience}
}

// trial is a task with one change. A control has no message.
type trial struct {
	task    *task
	message *message
	path    string
	form    tolerated.Form

	// last is the result of the latest try.
	last result
	// works and breaks count the tries that have shown something.
	works, breaks int
}

func (t *trial) isControl() bool { return t.message == nil }

type result struct {
	// failure says why the application could not do its task.
	failure error
	// isChanged is true if the SDK has got the change.
	isChanged bool
	// events are the traffic of a control.
	events []refserver.Event
}

// mostAtOnce limits the trials that run in a process.
const mostAtOnce = 100

// try runs each trial once, and sets its result.
func (s *sdk) try(ctx context.Context, trials []*trial, patience time.Duration) error {
	var running errgroup.Group

	var together []*trial
	for _, t := range trials {
		// The configuration clients for Node elect a leader among themselves, and fail when it is closed.
		if s.language == "node" && t.task.kind == adapter.Config {
			running.Go(func() error { return s.tryTogether(ctx, []*trial{t}, patience) })
		} else {
			together = append(together, t)
		}
	}

	running.Go(func() error { return s.tryTogether(ctx, together, patience) })
	return running.Wait()
}

// tryTogether uses one process. If the SDK ends it, any of the running trials may be the cause. They run again in smaller groups, until
// the cause is alone.
func (s *sdk) tryTogether(ctx context.Context, trials []*trial, patience time.Duration) error {
	const groups = 4

	for len(trials) > 0 {
		interrupted, rest, err := s.tryInOneProcess(ctx, trials, patience)
		if err != nil || len(trials) == 1 {
			return err
		}

		var again errgroup.Group
		for group := range slices.Chunk(interrupted, max(1, (len(interrupted)+groups-1)/groups)) {
			again.Go(func() error { return s.tryTogether(ctx, group, patience) })
		}
		if err := again.Wait(); err != nil {
			return err
		}
		trials = rest
	}
	return nil
}

// tryInOneProcess returns the trials that the end of the process has interrupted, and those that have not begun.
//
// The servers stay until the process has ended. Some SDKs go on connecting after a client is closed, and must not reach another trial.
func (s *sdk) tryInOneProcess(ctx context.Context, trials []*trial, patience time.Duration) (interrupted, rest []*trial, err error) {
	p, err := s.open(ctx)
	if err != nil {
		return nil, nil, err
	}

	var references []*reference
	defer func() {
		p.close()
		for _, r := range references {
			err = errors.Join(err, r.server.Close())
		}
	}()

	var running errgroup.Group
	running.SetLimit(mostAtOnce)

	isInterrupted := make([]bool, len(trials))
	for i, t := range trials {
		if i > 0 && p.conn.Err() != nil {
			rest = trials[i:]
			break
		}

		var r *reference
		r, err = startReference(p.newApplication(ctx, patience), t)
		if err != nil {
			break
		}
		references = append(references, r)

		endTurn := p.awaitTurn()
		running.Go(func() error {
			t.last = r.run(endTurn)
			isInterrupted[i] = p.conn.Err() != nil
			r.end()
			return nil
		})
	}
	_ = running.Wait() // the trials keep their failures

	for i, t := range trials {
		if isInterrupted[i] {
			interrupted = append(interrupted, t)
		}
	}
	return interrupted, rest, errors.Join(err, ctx.Err())
}

func (r *reference) run(endTurn func()) result {
	a := r.application
	a.others = r

	create := a.creation(r.trial.task.kind, r.server.Addr())
	if r.trial.task == loggingIn {
		create.Username = user
		create.Password = password
	}

	_, err := a.call(create)
	endTurn()
	if err == nil {
		err = inOrder(func() error { return r.trial.task.run(a) }, a.calls(adapter.OpPing))
	}
	return result{failure: err, isChanged: r.hasChanged.Load(), events: r.record.Events()}
}

// end closes the client. No task depends on how that goes.
func (r *reference) end() {
	r.server.ClearFaults()
	_ = r.application.calls(adapter.OpClose)()
}
