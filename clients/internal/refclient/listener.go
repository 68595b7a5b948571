package refclient

import (
	"context"
	"sync"
)

// dispatcher calls the listeners of a client one after the other, in a task of its own. So a listener can call the client, and a
// slow one does not hold up the acknowledgement of a push.
type dispatcher struct {
	queued signal

	mu    sync.Mutex
	calls []func()
}

// startDispatcher returns a dispatcher that works until the client is closed.
func (c *core) startDispatcher() *dispatcher {
	d := &dispatcher{queued: newSignal()}
	c.tasks.Go(func() { d.run(c.ctx, c.defects.StopsAfterPanic) })
	return d
}

// add queues the call of a listener.
func (d *dispatcher) add(call func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.calls = append(d.calls, call)
	d.queued.raise()
}

func (d *dispatcher) run(ctx context.Context, stopAfterPanic bool) {
	for {
		select {
		case <-d.queued:
		case <-ctx.Done():
			return
		}
		d.mu.Lock()
		calls := d.calls
		d.calls = nil
		d.mu.Unlock()
		for _, call := range calls {
			if panics(call) && stopAfterPanic {
				return
			}
		}
	}
}

// panics makes a call, and reports whether it has ended with a panic.
func panics(call func()) (panicked bool) {
	defer func() { panicked = recover() != nil }()
	call()
	return false
}
