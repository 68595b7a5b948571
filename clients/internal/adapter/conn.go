package adapter

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"
)

// HelloTime is how long an adapter may take to start. On a busy machine, a JVM needs most of it.
const HelloTime = time.Minute

// The ways in which an adapter fails. Errors of Open and Conn wrap them.
var (
	ErrEnded    = errors.New("the adapter has ended")
	ErrProtocol = errors.New("the adapter has broken the protocol")
	ErrSilent   = errors.New("the adapter hangs")
)

var errClosed = errors.New("the adapter was stopped")

// Conn is the connection to a running adapter. Its methods are safe for concurrent use.
type Conn struct {
	// Hello is the first message.
	Hello Hello

	process  *Process
	onEvent  func(Message)
	log      Tail
	commands chan Command
	greeted  chan struct{}
	workers  sync.WaitGroup
	stop     func() (status string)

	// life ends with the reason why the adapter cannot be used any more.
	life context.Context
	end  context.CancelCauseFunc

	mu      sync.Mutex
	lastID  int
	waiting map[int]chan Message
}

// Open starts an adapter and waits for its first message. onEvent gets the messages of listeners, in order; it may be nil.
func Open(ctx context.Context, start Starter, env Environment, onEvent func(Message)) (*Conn, error) {
	process, err := start(ctx, env)
	if err != nil {
		return nil, fmt.Errorf("the adapter cannot be started: %w", err)
	}
	c := &Conn{
		process: process, onEvent: onEvent, log: Tail{secrets: process.Secrets},
		commands: make(chan Command), greeted: make(chan struct{}), waiting: map[int]chan Message{},
	}
	c.life, c.end = context.WithCancelCause(context.Background())
	c.stop = sync.OnceValue(func() string {
		process.Stdin.Close()
		return process.Stop()
	})
	c.workers.Go(c.read)
	c.workers.Go(c.write)
	timeout := time.NewTimer(HelloTime)
	defer timeout.Stop()
	select {
	case <-c.greeted:
		return c, nil
	case <-c.life.Done():
		err = c.Err()
	case <-ctx.Done():
		err = context.Cause(ctx)
	case <-timeout.C:
		err = fmt.Errorf("%w: expected a line that begins with %q within %v, found none; its output: %s",
			ErrSilent, Marker, HelloTime, &c.log)
	}
	c.Close()
	return nil, err
}

// NextID returns an unused id, for a caller that records its command before it sends it.
func (c *Conn) NextID() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.lastID++
	return c.lastID
}

// Call sends a command and returns its answer, which can have an error of the library. It fails if the adapter fails or ctx ends.
func (c *Conn) Call(ctx context.Context, command Command) (Message, error) {
	if command.ID == 0 {
		command.ID = c.NextID()
	}

	answer := make(chan Message, 1)
	c.mu.Lock()
	c.waiting[command.ID] = answer
	c.mu.Unlock()
	for commands := c.commands; ; {
		select {
		case commands <- command:
			commands = nil
		case m := <-answer:
			return m, nil
		case <-c.life.Done():
			if len(answer) > 0 { // it was the last thing that the adapter wrote
				return <-answer, nil
			}
			return Message{}, c.Err()
		case <-ctx.Done():
			return Message{}, context.Cause(ctx)
		}
	}
}

// Ping returns how long the adapter takes to answer a command that needs no work. After the limit, the adapter has failed.
func (c *Conn) Ping(ctx context.Context, limit time.Duration) (time.Duration, error) {
	sent := time.Now()
	defer time.AfterFunc(limit, func() {
		c.end(fmt.Errorf("%w: expected an answer to ping within %v, found none; its output: %s", ErrSilent, limit, &c.log))
	}).Stop()
	_, err := c.Call(ctx, Command{Op: OpPing})
	return time.Since(sent), err
}

// Done is closed when the adapter has failed or was closed.
func (c *Conn) Done() <-chan struct{} { return c.life.Done() }

// Err says why Done is closed.
func (c *Conn) Err() error { return context.Cause(c.life) }

// Succeeded reports whether the adapter has ended with the exit code 0. It stops an adapter that still runs.
func (c *Conn) Succeeded() bool { return c.stop() == statusOfSuccess }

// Close ends the adapter and waits for its end.
func (c *Conn) Close() {
	c.end(errClosed)
	c.stop()
	c.workers.Wait()
}

// write has a goroutine of its own, because an adapter that does not read blocks it.
func (c *Conn) write() {
	lines := json.NewEncoder(c.process.Stdin)
	lines.SetEscapeHTML(false)
	for {
		select {
		case command := <-c.commands:
			_ = lines.Encode(command) // read finds out why an adapter has closed its input
		case <-c.life.Done():
			return
		}
	}
}

func (c *Conn) read() {
	var logging sync.WaitGroup
	defer logging.Wait()
	if c.process.Stderr != nil {
		logging.Go(func() { _, _ = io.Copy(&c.log, c.process.Stderr) })
	}
	if err := readMessages(c.process.Stdout, &c.log, c.process.Secrets, c.receive); err != nil {
		c.end(fmt.Errorf("%w: %w", ErrProtocol, err))
		_, _ = io.Copy(io.Discard, c.process.Stdout) // so that the adapter can end
		return
	}
	status := c.stop()
	logging.Wait()

	// A program can go on after a race, and then end for another reason.
	if race := c.log.race(); race != nil && status == statusOfRace {
		c.end(race)
		return
	}
	c.end(fmt.Errorf("%w (%s); its output: %s", ErrEnded, status, &c.log))
}

func (c *Conn) receive(m Message) error {
	if c.Hello.Protocol == 0 {
		return c.greet(m)
	}
	switch m.Type {
	case TypeAnswer:
		return c.deliver(m)
	case TypeEvent, TypeReturned:
		if m.Listener == "" {
			return errors.New("expected the name of a listener, found none")
		}
		if c.onEvent != nil {
			c.onEvent(m)
		}
		return nil
	}
	return fmt.Errorf("expected the type answer, event or returned, found %q", m.Type)
}

func (c *Conn) greet(m Message) error {
	switch {
	case m.Type != TypeHello:
		return fmt.Errorf("expected the type hello first, found %q", m.Type)
	case m.Protocol != Version:
		return fmt.Errorf("expected version %d of the protocol, found %d", Version, m.Protocol)
	case m.SDK == "":
		return errors.New("expected the name of the library in sdk, found none")
	case m.Has(GRPC) == m.Has(HTTP):
		return errors.New("expected exactly one of the capabilities grpc and http")
	case !m.Has(Naming) && !m.Has(Config):
		return errors.New("expected the capability naming or config, found neither")
	}
	c.Hello = m.Hello
	close(c.greeted)
	return nil
}

func (c *Conn) deliver(m Message) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	answer, isWaiting := c.waiting[m.ID]
	if !isWaiting {
		return fmt.Errorf("expected the id of a command without an answer, found %d", m.ID)
	}
	delete(c.waiting, m.ID)
	answer <- m
	return nil
}
