package agent

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"sync"
	"time"
)

// Server is the agent's side of a session.
type Server struct {
	// Program is nacos-tck, for commands. Dir is where they get their directories.
	Program, Dir string
}

// task is one that runs.
type task struct {
	stop  context.CancelFunc
	input chan string
}

// unreadInput is how many inputs can wait for a command. Further ones are lost.
const unreadInput = 16

// Serve carries out requests until ctx or the input ends, or the Lease expires. It returns when all tasks have ended.
func (s Server) Serve(ctx context.Context, in io.Reader, out io.Writer) {
	// gone ends when nobody reads the events any more. A write may then block, which must not keep a task from its clean-up.
	gone, leave := context.WithCancel(context.Background())
	defer leave()
	send := sender(gone, out)
	requests := receiver(gone, in)
	send(Event{Protocol: Protocol})

	ctx, stopAll := context.WithCancel(ctx)
	var running sync.WaitGroup
	defer running.Wait()
	defer stopAll()
	tasks := map[int]task{}
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(Lease):
			leave()
			return
		case r, isOpen := <-requests:
			if !isOpen {
				leave()
				return
			}
			if r.Task == nil {
				tasks[r.ID].handle(r)
				continue
			}
			own, stop := context.WithCancel(ctx)
			t := task{stop: stop, input: make(chan string, unreadInput)}
			tasks[r.ID] = t
			running.Go(func() {
				defer stop()
				s.carryOut(own, *r.Task, t.input, func(e Event) {
					e.ID = r.ID
					send(e)
				})
			})
		}
	}
}

func (t task) handle(r request) {
	switch {
	case t.stop == nil: // a heartbeat
	case r.Stop:
		t.stop()
	default:
		select {
		case t.input <- r.Input:
		default:
		}
	}
}

func (s Server) carryOut(ctx context.Context, t Task, input <-chan string, send func(Event)) {
	var result Result
	var err error
	inPlace := func() { send(Event{InPlace: true}) }
	switch {
	case t.Command != nil:
		result.Exit, err = s.run(ctx, *t.Command, input, send)
	case t.Filter != nil:
		result.Dropped, err = filter(ctx, *t.Filter, inPlace)
	case t.Signal != nil:
		result.Ends, err = signal(ctx, *t.Signal, inPlace)
	default:
		err = errors.New("the agent does not know this task")
	}
	if err != nil {
		result.Error = err.Error()
	}
	send(Event{Result: &result})
}

// sender returns a function that returns when its event is written, or when ctx ends.
func sender(ctx context.Context, out io.Writer) func(Event) {
	var writing sync.Mutex
	return func(e Event) {
		if ctx.Err() != nil {
			return
		}
		written := make(chan struct{})
		go func() {
			defer close(written)
			writing.Lock()
			defer writing.Unlock()
			_ = json.NewEncoder(out).Encode(e) // the input ends too, and so the session
		}()
		select {
		case <-written:
		case <-ctx.Done():
		}
	}
}

// receiver returns the requests. The channel is closed at the end of the input.
func receiver(ctx context.Context, in io.Reader) <-chan request {
	requests := make(chan request)
	go func() {
		defer close(requests)
		for decoder := json.NewDecoder(in); ; {
			var r request
			if decoder.Decode(&r) != nil {
				return
			}
			select {
			case requests <- r:
			case <-ctx.Done():
				return
			}
		}
	}()
	return requests
}
