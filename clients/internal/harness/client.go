package harness

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/process"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

const (
	// CallTime is how long a scenario waits for a call.
	CallTime = 30 * time.Second
	// startingTime is how long after its hello an adapter keeps others from starting, if its set-up takes so long.
	startingTime = 5 * time.Second

	pingInterval = 2 * time.Second
	// latePing is the time of an answer that puts measured times in doubt.
	latePing = 2 * time.Second
	// PingTime is how long an adapter may answer nothing.
	PingTime = 30 * time.Second
)

// Process is an adapter of a scenario.
type Process struct {
	env  *Env
	conn *adapter.Conn
	stop context.CancelFunc
}

// Process returns the first adapter, which it starts at the first call.
func (e *Env) Process() *Process {
	if e.process == nil {
		e.process = e.NewProcess()
		timer := time.AfterFunc(startingTime, e.Started)
		e.closers = append(e.closers, func() { timer.Stop() })
	}
	return e.process
}

// NewProcess starts a further adapter, with the same folder.
func (e *Env) NewProcess() *Process {
	if e.adapterEnv.Port == 0 && !e.InMemory {
		port, err := process.FreePorts()
		e.Check(err)
		e.adapterEnv.Port = port
	}
	conn, err := adapter.Open(e.ctx, e.Start, e.adapterEnv, func(m adapter.Message) {
		e.update(func(t *trace.Trace) {
			t.Callbacks = append(t.Callbacks, &trace.Callback{Entry: trace.Entry{At: t.End}, Message: m})
		})
	})
	if errors.Is(err, adapter.ErrSilent) { // it has started in time before the run, so the machine is slow
		e.mark(slowSetUp, "")
		e.Check(err)
	}
	if err != nil {
		e.fail(err)
		panic(ended{})
	}
	ctx, stop := context.WithCancel(e.ctx)
	p := &Process{env: e, conn: conn, stop: stop}
	e.closers = append(e.closers, p.Stop)
	e.workers.Go(func() { p.watch(ctx) })
	return p
}

// Stop ends the adapter, without closing its clients.
func (p *Process) Stop() {
	p.stop()
	p.conn.Close()
}

// Exit lets the program of the adapter come to its end, and marks the end of the process if that comes within the limit.
func (p *Process) Exit(name string, command adapter.Command, limit time.Duration) {
	p.stop() // a program that is ending answers no ping
	command.Op = adapter.OpExit
	p.Call(name, command)

	timeout := time.NewTimer(limit)
	defer timeout.Stop()
	select {
	case <-p.conn.Done():
	case <-timeout.C:
		return
	case <-p.env.ctx.Done():
		return
	}

	if errors.Is(p.conn.Err(), adapter.ErrEnded) && p.conn.Succeeded() {
		p.env.mark(Exited, "")
	} else {
		p.env.fail(p.conn.Err())
	}
}

// watch ends the scenario when the adapter fails, and notes when it is late.
func (p *Process) watch(ctx context.Context) {
	ticker := time.NewTicker(pingInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ticker.C:
		case <-p.conn.Done():
		case <-ctx.Done():
		}
		// Loading classes or modules makes an adapter late at first, which no measured time includes.
		counts := p.env.Holds(func(t *trace.Trace) bool { return t.Mark(SetUpDone) != nil })
		took, err := p.conn.Ping(ctx, PingTime)
		switch {
		case ctx.Err() != nil:
			return
		case err != nil:
			p.env.fail(err)
			return
		case counts && took > latePing:
			p.env.mark(AdapterLate, "the adapter took "+reports.Duration(took)+" to answer a ping")
		case took > latePing:
			p.env.mark(slowSetUp, "")
		}
	}
}

// Call runs a command, and records it under a name. It returns after CallTime at the latest.
func (p *Process) Call(name string, command adapter.Command) *trace.Call {
	call := p.call(name, command, CallTime)
	p.env.endIfOver()
	return call
}

// call ends the scenario if the adapter does not support the command.
func (p *Process) call(name string, command adapter.Command, limit time.Duration) *trace.Call {
	call := p.send(name, command, limit)
	if call.Answer.Unsupported && !p.env.IsProbing {
		p.env.end(Unsupported, fmt.Sprintf("the adapter does not support the call %s of this scenario", command.Op))
	}
	return call
}

func (p *Process) send(name string, command adapter.Command, limit time.Duration) *trace.Call {
	command.ID = p.conn.NextID()
	call := &trace.Call{Name: name, Command: command}
	p.env.update(func(t *trace.Trace) {
		call.At = t.End
		t.Calls = append(t.Calls, call)
	})
	ctx, cancel := context.WithTimeout(p.env.ctx, limit)
	defer cancel()
	answer, err := p.conn.Call(ctx, command)
	if err != nil && ctx.Err() == nil {
		p.env.fail(err)
	}
	p.env.update(func(t *trace.Trace) {
		call.Answer = answer
		call.Took = t.End - call.At
	})

	return call
}

// Client is a naming client or a configuration client. It leaves out the calls that its library is known to lack, so that a scenario
// goes on for the checks that do not need them.
type Client struct {
	Process *Process
	name    string
	kind    adapter.Capability
}

// Naming creates a naming client for some servers in the first adapter.
func (e *Env) Naming(servers ...*refserver.Server) *Client {
	return e.Process().Create(adapter.Command{Kind: adapter.Naming, Servers: Addresses(servers...)})
}

// Config creates a configuration client for some servers in the first adapter.
func (e *Env) Config(servers ...*refserver.Server) *Client {
	return e.Process().Create(adapter.Command{Kind: adapter.Config, Servers: Addresses(servers...)})
}

// CacheDir returns the folder that clients get for their files.
func (e *Env) CacheDir() string { return filepath.Join(e.adapterEnv.Home, "cache") }

// Create creates a client with the settings of a command, as a step of the set-up.
func (p *Process) Create(settings adapter.Command) *Client {
	client, call := p.TryCreate("create", settings)
	p.env.must(call)
	return client
}

// TryCreate is Create for a call that may fail.
func (p *Process) TryCreate(name string, settings adapter.Command) (*Client, *trace.Call) {
	client := p.NewClient(settings.Kind)
	settings.Op = adapter.OpCreate
	return client, client.Call(name, settings)
}

// NewClient names a client. Its first call must create it.
func (p *Process) NewClient(kind adapter.Capability) *Client {
	p.env.clients++
	return &Client{Process: p, name: fmt.Sprintf("%s-%d", kind, p.env.clients), kind: kind}
}

// Call is Process.Call for this client. A command for a service or a configuration gets the default group if it has none.
func (c *Client) Call(name string, command adapter.Command) *trace.Call {
	return c.CallWithin(CallTime, name, command)
}

// CallWithin is Call with another limit.
func (c *Client) CallWithin(limit time.Duration, name string, command adapter.Command) *trace.Call {
	if !c.Can(command) {
		return &trace.Call{Name: name, Command: command, Answer: adapter.Message{Type: adapter.TypeAnswer, Unsupported: true}}
	}

	env := c.Process.env
	call := c.Process.call(name, c.complete(command), limit)
	env.endIfOver()

	if call.Answer.Unsupported {
		env.Lack(command.Needs(c.kind))
	}
	return call
}

// Offer is Call for a command with an argument that a library may lack. The scenario goes on after the answer "unsupported".
func (c *Client) Offer(name string, command adapter.Command) *trace.Call {
	call := c.Process.send(name, c.complete(command), CallTime)
	c.Process.env.endIfOver()
	return call
}

// Name returns a name that no other client of the scenario has.
func (c *Client) Name() string { return c.name }

// Can reports whether the library has the operation of a command.
func (c *Client) Can(command adapter.Command) bool { return c.Process.env.Has(command.Needs(c.kind)) }

// Must is Call for a step of the set-up, which aborts the scenario if it fails. The call has the name of its operation.
func (c *Client) Must(command adapter.Command) *trace.Call {
	call := c.Call(string(command.Op), command)
	if c.Can(command) {
		c.Process.env.must(call)
	}
	return call
}

// Start begins a call and does not wait for it. The trace has its answer if that comes within the limit.
func (c *Client) Start(name string, command adapter.Command, limit time.Duration) {
	if c.Can(command) {
		c.Process.env.Go(func() { c.Process.call(name, c.complete(command), limit) })
	}
}

func (c *Client) complete(command adapter.Command) adapter.Command {
	command.Client = c.name
	if command.Op == adapter.OpCreate {
		command.CacheDir = c.Process.env.CacheDir()
	}
	if command.Group == "" && command.Service+command.DataID+command.Pattern != "" {
		command.Group = trace.DefaultGroup
	}
	if command.Call != nil {
		command.Call = new(c.complete(*command.Call))
	}
	return command
}

func (e *Env) must(call *trace.Call) {
	if !call.Succeeded() {
		e.Abort("the call %s %s", call.Command.Op, call.Problem())
	}
}
