// Package session sets up gRPC connections as the official clients do, and opens them again when they are lost.
package session

import (
	"context"
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/wire"
)

// Setup returns the set-up message of a client with a name, for a module such as wire.ModuleNaming.
func Setup(name, module string) wire.ConnectionSetupRequest {
	return wire.ConnectionSetupRequest{
		ClientIdentity: wire.ClientIdentity{
			Request:       wire.NewRequest(wire.ModuleInternal),
			ClientVersion: new(wire.Text(name)),
			Labels:        map[string]wire.Text{"source": "sdk", "module": wire.Text(module), "AppName": wire.Text(name)},
		},
		AbilityTable: map[string]wire.Bool{},
	}
}

// Step is a part of opening a connection.
type Step int

const (
	Connecting  Step = iota // TCP, TLS and HTTP/2
	Checking                // the server check
	Streaming               // opening the stream and sending the set-up
	Registering             // waiting until the server knows the connection
)

// Error says at which step a connection could not be opened.
type Error struct {
	Step Step
	Err  error
	// Loss is the message with which the server has ended the connection, if it has; see Conn.Loss.
	Loss wire.StreamMessage
}

func (e *Error) Error() string { return e.Err.Error() }
func (e *Error) Unwrap() error { return e.Err }

// Caller sends a request on a connection.
type Caller func(ctx context.Context, payload any) wire.GRPCExchange

// ackTime is how long the Java client waits for the acknowledgement of its set-up.
const ackTime = 5 * time.Second

// SetUp sends a server check and the set-up, and returns when the server knows the connection. call is c.Request, or a function that
// also records it. A missing acknowledgement is no error, because only some clients need it; see Conn.LacksAck.
func (c *Conn) SetUp(ctx context.Context, setup wire.ConnectionSetupRequest, call Caller) error {
	x := call(ctx, wire.ServerCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)})
	if x.ResponseType != "ServerCheckResponse" {
		return &Error{Step: Checking, Err: unexpected(x)}
	}
	var check wire.ServerCheckResponse
	_ = wire.Unmarshal([]byte(x.Body), &check) // all its properties are optional
	c.ID = string(check.ConnectionID)

	err := c.OpenStream()
	if err == nil {
		err = c.Send(setup)
	}
	if err != nil {
		return &Error{Step: Streaming, Err: err}
	}
	if negotiates := check.SupportAbilityNegotiation; negotiates != nil && bool(*negotiates) && setup.AbilityTable != nil {
		c.awaitAck(ctx)
	}
	return c.awaitRegistration(ctx, call)
}

// awaitAck leaves at least half of the remaining time for the next step.
func (c *Conn) awaitAck(ctx context.Context) {
	limit := ackTime
	if deadline, limited := ctx.Deadline(); limited {
		limit = min(limit, time.Until(deadline)/2)
	}
	select {
	case <-c.acknowledged:
	case <-c.lost:
	case <-ctx.Done():
	case <-time.After(limit):
		c.LacksAck = true
	}
}

// awaitRegistration sends health checks until one succeeds.
func (c *Conn) awaitRegistration(ctx context.Context, call Caller) error {
	const pause = 10 * time.Millisecond
	var last error
	for attempt := 1; ; attempt++ {
		x := call(ctx, wire.HealthCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)})
		if x.ResponseType == "HealthCheckResponse" {
			c.registered = time.Now()
			return nil
		}
		if x.ResponseType != "" || last == nil { // an answer says more than the timeout at the end
			last = fmt.Errorf("after the set-up, %w", unexpected(x))
		}
		select {
		case <-time.After(time.Duration(attempt) * pause):
		case <-c.lost:
			return &Error{Step: Registering, Err: last, Loss: c.Loss()}
		case <-ctx.Done():
			return &Error{Step: Registering, Err: last}
		}
	}
}

// modulesTime is how long the Java client waits after a set-up that is not acknowledged.
const modulesTime = 100 * time.Millisecond

// AwaitModules waits after SetUp as the official clients do, unless the server has acknowledged the set-up. Nacos before 2.3 answers
// health checks before its naming module knows the connection. Until then, it confirms registrations and subscriptions and drops them.
func (c *Conn) AwaitModules(ctx context.Context) {
	select {
	case <-c.acknowledged:
	case <-c.lost:
	case <-ctx.Done():
	case <-time.After(modulesTime - time.Since(c.registered)):
	}
}

func unexpected(x wire.GRPCExchange) error {
	return fmt.Errorf("%s was answered with %s%s %.200s%s", x.Type, x.ResponseType, x.Code, x.Body, x.Err)
}
