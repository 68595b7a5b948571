package agent

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"
)

// Client is the side of a session that gives tasks. Its methods are safe for concurrent use.
type Client struct {
	in    io.WriteCloser
	ended chan struct{}

	writing sync.Mutex

	mu   sync.Mutex
	runs map[int]*Run
}

// ErrSessionEnded means that the connection to the agent is lost, or that its container has ended.
var ErrSessionEnded = errors.New("the session with the agent has ended")

// Connect waits for the first event of an agent with this input and output.
func Connect(in io.WriteCloser, out io.Reader) (*Client, error) {
	events := json.NewDecoder(out)
	var first Event
	if err := events.Decode(&first); err != nil {
		return nil, ErrSessionEnded
	}
	if first.Protocol != Protocol {
		return nil, fmt.Errorf("expected an agent of this version of nacos-tck, with protocol %d, found protocol %d", Protocol, first.Protocol)
	}
	c := &Client{in: in, ended: make(chan struct{}), runs: map[int]*Run{}}
	go c.receive(events)
	go c.beat()
	return c, nil
}

// Ended is closed when no more events come.
func (c *Client) Ended() <-chan struct{} { return c.ended }

// Close ends the input of the agent, and so all its tasks.
func (c *Client) Close() { c.in.Close() }

func (c *Client) beat() {
	for {
		select {
		case <-c.ended:
			return
		case <-time.After(heartbeat):
			c.send(request{})
		}
	}
}

// send has no error, because the output of the agent ends after its input.
func (c *Client) send(r request) {
	c.writing.Lock()
	defer c.writing.Unlock()
	_ = json.NewEncoder(c.in).Encode(r)
}

func (c *Client) receive(events *json.Decoder) {
	defer close(c.ended)
	for {
		var e Event
		if events.Decode(&e) != nil {
			return
		}
		c.mu.Lock()
		run := c.runs[e.ID]
		c.mu.Unlock()
		if run != nil {
			run.receive(e)
		}
	}
}

// Run is a task that has been started.
type Run struct {
	client  *Client
	id      int
	output  func(Event)
	inPlace chan struct{}
	done    chan struct{}
	result  Result
}

// Start starts a task. output gets the lines and chunks of a command, one at a time, and may be nil for other tasks.
func (c *Client) Start(t Task, output func(Event)) *Run {
	c.mu.Lock()
	run := &Run{client: c, id: len(c.runs) + 1, output: output, inPlace: make(chan struct{}, 1), done: make(chan struct{})}
	c.runs[run.id] = run
	c.mu.Unlock()
	c.send(request{ID: run.id, Task: &t})
	return run
}

func (r *Run) receive(e Event) {
	switch {
	case r.isDone():
	case e.Result != nil:
		r.result = *e.Result
		close(r.done)
	case e.InPlace:
		select {
		case r.inPlace <- struct{}{}:
		default:
		}
	case r.output != nil:
		r.output(e)
	}
}

func (r *Run) isDone() bool {
	select {
	case <-r.done:
		return true
	default:
		return false
	}
}

// Write sends text to the input of a command.
func (r *Run) Write(text string) { r.client.send(request{ID: r.id, Input: text}) }

// Stop asks the task to end, and does not wait for that.
func (r *Run) Stop() { r.client.send(request{ID: r.id, Stop: true}) }

// AwaitFault returns when the fault of the task is in place, or when the task has ended.
func (r *Run) AwaitFault(ctx context.Context) error {
	select {
	case <-r.inPlace:
		return nil
	case <-r.done:
	case <-r.client.ended:
	case <-ctx.Done():
	}
	_, err := r.Wait(ctx)
	return err
}

// Undo ends a fault. It is an error if the fault has ended before, because the run has then not had the fault that it records.
func (r *Run) Undo(ctx context.Context) (Result, error) {
	wasOver := r.isDone()
	r.Stop()
	result, err := r.Wait(ctx)
	if wasOver && err == nil {
		err = errors.New("the agent has ended the fault too early")
	}
	return result, err
}

// Wait returns the result of the task.
func (r *Run) Wait(ctx context.Context) (Result, error) {
	select {
	case <-r.done:
	case <-r.client.ended:
	case <-ctx.Done():
		return Result{}, ctx.Err()
	}
	switch {
	case !r.isDone():
		return Result{}, ErrSessionEnded
	case r.result.Error != "":
		return r.result, errors.New(r.result.Error)
	}
	return r.result, nil
}
