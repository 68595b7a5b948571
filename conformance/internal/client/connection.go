package client

import (
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Connection is a gRPC connection of a scenario. Its name is the prefix of the events that it records: "a.register", "a.push".
type Connection struct {
	session *Session
	name    string
	id      string        // that the server has given it, known after SetUp
	conn    *session.Conn // nil in a rehearsal
	// hasPlainSteps is true if its requests are recorded without its name.
	hasPlainSteps bool

	mu       sync.Mutex
	received []wire.StreamMessage
	changed  chan struct{}
}

// Dial only opens a TCP connection, which is closed when the scenario has ended.
func (s *Session) Dial(name string) *Connection {
	c := &Connection{session: s, name: name, changed: make(chan struct{}, 1)}
	if s.rehearsal != nil {
		s.rehearsal.require(api.GRPC.Client)
		return c
	}
	o := s.target.GRPCOptions()
	o.Acks = wire.AckAll
	o.Received = c.onReceived
	o.Sent = c.onSent
	ctx, cancel := context.WithTimeout(s.ctx, RequestTimeout)
	defer cancel()
	conn, err := session.Dial(ctx, o)
	s.Require(err == nil, "a gRPC connection is needed: %v", err)
	c.conn = conn
	s.Cleanup(func(context.Context) { conn.Close() })
	return c
}

// Connect opens a connection and sets it up like a naming client.
func (s *Session) Connect(name string) *Connection {
	c := s.Dial(name)
	c.SetUp(NamingSetup())
	return c
}

// NamingSetup returns the set-up message of a naming client.
func NamingSetup() wire.ConnectionSetupRequest { return session.Setup("nacos-tck", wire.ModuleNaming) }

// SetUp sends a server check, opens the stream and sends the set-up. If the server negotiates abilities, SetUp waits for the
// acknowledgement, as clients do. Then it sends health checks until one succeeds.
func (c *Connection) SetUp(setup wire.ConnectionSetupRequest) {
	s := c.session
	if s.rehearsal != nil {
		return
	}
	ctx, cancel := context.WithTimeout(s.ctx, 2*RequestTimeout)
	defer cancel()
	err := c.conn.SetUp(ctx, setup, func(_ context.Context, payload any) wire.GRPCExchange {
		step := "set-up"
		if _, isCheck := payload.(wire.ServerCheckRequest); isCheck {
			step = "server-check"
		}
		a := c.Request(step, payload)
		return wire.GRPCExchange{Type: wire.TypeOf(payload), ResponseType: a.Type, Body: a.Body, Err: a.Err}
	})
	s.Require(err == nil, "a set-up connection is needed: %v", err)
	c.conn.AwaitModules(ctx)
	c.id = c.conn.ID
}

// OpenStream opens the stream. If the server refuses, the scenario is untestable.
func (c *Connection) OpenStream() {
	if c.conn != nil {
		err := c.conn.OpenStream()
		c.session.Require(err == nil, "a stream is needed: %v", err)
	}
}

// EndStream closes the client's half of the stream. The connection stays open.
func (c *Connection) EndStream() {
	if c.conn != nil {
		err := c.conn.EndStream()
		c.session.Require(err == nil, "a stream that can be half closed is needed: %v", err)
	}
}

// Send sends a payload on the stream.
func (c *Connection) Send(v any) error {
	if c.conn == nil {
		return nil
	}
	return c.conn.Send(v)
}

// SendRaw sends a body as any payload type on the stream. If the server has ended the stream, the scenario goes on, so that
// the verdict does not depend on how soon the client learns of the end.
func (c *Connection) SendRaw(payloadType, body string) {
	if c.conn != nil {
		err := c.conn.SendRaw(payloadType, []byte(body))
		c.session.Require(err == nil || errors.Is(err, io.EOF), "an open stream is needed: %v", err)
	}
}

// Request sends a payload, waits for the answer and records both.
func (c *Connection) Request(name string, v any) api.Answer {
	return c.exchange(reports.KindRequest, name, api.Request{Payload: v, Feature: api.GRPC.Client})
}

// Call sends a body as any payload type, and records it with the response.
func (c *Connection) Call(name, payloadType, body string) api.Answer {
	return c.record(reports.KindRequest, name, payloadType, func(ctx context.Context) wire.GRPCExchange {
		return c.conn.Call(ctx, payloadType, []byte(body), nil)
	})
}

func (c *Connection) exchange(kind reports.Kind, name string, r api.Request) api.Answer {
	if c.session.rehearsal != nil {
		c.session.rehearsal.require(r.Feature)
		c.session.rehearsal.send(r)
	}
	return c.record(kind, name, wire.TypeOf(r.Payload), func(ctx context.Context) wire.GRPCExchange { return c.conn.Request(ctx, r.Payload) })
}

func (c *Connection) record(kind reports.Kind, name, payloadType string, send func(ctx context.Context) wire.GRPCExchange) api.Answer {
	s := c.session
	s.yield()
	ctx, cancel := context.WithTimeout(s.ctx, RequestTimeout)
	defer cancel()
	now := time.Now()
	x := wire.GRPCExchange{Type: payloadType, Err: notSent, Sent: now, Received: now}
	if c.conn != nil && !s.isUnresponsive() {
		x = send(ctx)
		s.note(x.ResponseType != "")
		s.answers.note(api.GRPCAnswer(x), x.ResponseType != "" && x.ResponseType != errorResponse)
	}
	x.Body = s.withoutOthers(x.Type, x.Body)
	if !c.hasPlainSteps {
		name = c.name + "." + name
	}
	s.rec.Record(kind, name, x.Sent, x.Received, x)
	return api.GRPCAnswer(x)
}

// HealthCheck sends a health check.
func (c *Connection) HealthCheck(name string) api.Answer {
	return c.Request(name, wire.HealthCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)})
}

// KeepAlive sends a health check every interval, for d.
func (c *Connection) KeepAlive(interval, d time.Duration) {
	c.session.Repeat(interval, d, func() { c.HealthCheck("health-check") })
}

// keepAliveUnrecorded sends health checks as official clients do, until the scenario has ended. Nacos questions a client that is idle
// for 20 s, and in a race removes it although it has responded.
func (c *Connection) keepAliveUnrecorded() {
	const interval = 5 * time.Second
	if c.conn == nil {
		return
	}
	ctx, cancel := context.WithCancel(c.session.ctx)
	var sending sync.WaitGroup
	sending.Go(func() {
		for {
			select {
			case <-time.After(interval):
				c.conn.Request(ctx, wire.HealthCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)})
			case <-ctx.Done():
				return
			}
		}
	})
	c.session.Cleanup(func(context.Context) {
		cancel()
		sending.Wait()
	})
}

// Close closes the TCP connection and records the moment as "closed".
func (c *Connection) Close() {
	c.session.Mark(c.name + ".closed")
	if c.conn != nil {
		c.conn.Close()
	}
}

// StopResponding keeps the connection open but sends nothing more on it. It records the moment as "silent".
func (c *Connection) StopResponding() {
	c.session.Mark(c.name + ".silent")
	if c.conn != nil {
		c.conn.FallSilent()
	}
}

// Resume ends the silence and records the moment as "resumed".
func (c *Connection) Resume() {
	c.session.Mark(c.name + ".resumed")
	if c.conn != nil {
		c.conn.Resume()
	}
}

// Client reads what administrators see of this client.
func (c *Connection) Client(name string) api.Answer {
	return c.session.Send(name, c.session.API.GetClient(c.id))
}

// Reset makes the server ask this client to reconnect; see ResetClient.
func (c *Connection) Reset(name string) { c.session.ResetClient(name, c.id) }

// ResetClient makes the server ask the client of a connection to reconnect to this same server. It records the address of the
// server as "address". Without an API for that, the scenario is untestable.
func (s *Session) ResetClient(name, connectionID string) {
	address := ""
	if s.rehearsal == nil {
		address = s.target.HTTP
	}
	if strings.HasPrefix(address, "[") { // Nacos cuts it at the first colon
		address = "localhost" + address[strings.LastIndex(address, ":"):]
	}
	s.resetClient(name, connectionID, address)
}

func (s *Session) resetClient(name, connectionID, address string) {
	s.NeedAdministrator()
	s.RecordValue("address", address)
	x := s.Send(name, s.API.ResetClient(connectionID, address))
	s.Require(x.Status == http.StatusOK, "a server that can ask clients to reconnect is needed: it answered %d %q %s", x.Status, x.Body, x.Err)
}

// AwaitEnd waits up to d until the stream has ended.
func (c *Connection) AwaitEnd(d time.Duration) { c.Await("", d) }

// SetAcks sets how the client responds to later requests of the server. At first it acknowledges all.
func (c *Connection) SetAcks(policy wire.AckPolicy) {
	if c.conn != nil {
		c.conn.SetAcks(policy)
	}
}

// Await waits up to d for a message of the type on the stream.
func (c *Connection) Await(payloadType string, d time.Duration) bool {
	return c.AwaitCount(payloadType, 1, d)
}

// AwaitCount waits up to d until count messages of the type have arrived on the stream.
func (c *Connection) AwaitCount(payloadType string, count int, d time.Duration) bool {
	if c.conn == nil {
		c.session.Sleep(d)
		return false
	}
	defer c.session.yield()
	timer := time.NewTimer(stretch(d))
	defer timer.Stop()
	for {
		if c.count(payloadType) >= count {
			return true
		}
		select {
		case <-c.changed:
		case <-timer.C:
			return false
		case <-c.session.ctx.Done():
			return false
		}
	}
}

// AwaitNext runs cause, and then waits up to d for a message of the type unless one has arrived in the meantime.
func (c *Connection) AwaitNext(payloadType string, d time.Duration, cause func()) bool {
	before := c.count(payloadType)
	cause()
	return c.AwaitCount(payloadType, before+1, d)
}

func (c *Connection) count(payloadType string) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	n := 0
	for _, m := range c.received {
		if m.Type == payloadType {
			n++
		}
	}
	return n
}

func (c *Connection) onReceived(m wire.StreamMessage) {
	c.session.rec.Record(reports.KindPush, c.name+"."+pushName(m), m.At, m.At, m)
	c.mu.Lock()
	c.received = append(c.received, m)
	c.mu.Unlock()
	select {
	case c.changed <- struct{}{}:
	default:
	}
}

func pushName(m wire.StreamMessage) string {
	switch m.Type {
	case "":
		return "stream-end"
	case "NotifySubscriberRequest":
		return "push"
	case "ClientDetectionRequest":
		return "detection"
	case "SetupAckRequest":
		return "setup-ack"
	}
	return m.Type
}

func (c *Connection) onSent(m wire.StreamMessage) {
	c.session.rec.Record(reports.KindSend, c.name+".sent", m.At, m.At, m)
}

// change sends a request that changes instances.
func (c *Connection) change(name string, r api.Request) api.Answer {
	answer := c.exchange(reports.KindRequest, name, r)
	c.session.awaitReplication(r)
	return answer
}

// Register registers the instance on this connection.
func (c *Connection) Register(name string, i api.Instance) api.Answer {
	return c.change(name, api.GRPC.Register(i))
}

// Deregister removes the instances that this connection has registered in the service.
func (c *Connection) Deregister(name string, i api.Instance) api.Answer {
	return c.change(name, api.GRPC.Deregister(i))
}

// RegisterPersistent registers an instance that does not belong to this connection. It is deregistered over HTTP when the scenario
// has ended.
func (c *Connection) RegisterPersistent(name string, i api.Instance) api.Answer {
	c.session.deregisterAtEnd(i.With("ephemeral", "false"))
	return c.change(name, api.RegisterPersistent(i))
}

// DeregisterPersistent removes such an instance.
func (c *Connection) DeregisterPersistent(name string, i api.Instance) api.Answer {
	return c.change(name, api.DeregisterPersistent(i))
}

// RegisterBatch replaces the instances that this connection has registered in the service.
func (c *Connection) RegisterBatch(name string, service api.Service, instances ...api.Instance) api.Answer {
	return c.change(name, api.RegisterBatch(service, instances...))
}

// Query reads the instances of the service in the clusters, or in all if none is given.
func (c *Connection) Query(name string, service api.Service, clusters ...string) api.Answer {
	return c.exchange(reports.KindRequest, name, api.GRPC.ListInstances(service, clusters...))
}

// SampleQuery is Query as one sample of the series "query" of this connection.
func (c *Connection) SampleQuery(service api.Service) api.Answer {
	return c.exchange(reports.KindSample, "query", api.GRPC.ListInstances(service))
}

// Subscribe subscribes this connection to the clusters of the service, to all if none is given, or ends the subscription.
func (c *Connection) Subscribe(name string, service api.Service, subscribe bool, clusters ...string) api.Answer {
	return c.exchange(reports.KindRequest, name, api.Subscribe(service, subscribe, clusters...))
}

// ServiceNames reads the names of the services in the group and namespace of the service.
func (c *Connection) ServiceNames(name string, service api.Service) api.Answer {
	return c.exchange(reports.KindRequest, name, api.GRPC.ListServices(service))
}

// SampleServiceNames is ServiceNames as one sample of the series "services" of this connection.
func (c *Connection) SampleServiceNames(service api.Service) api.Answer {
	return c.exchange(reports.KindSample, "services", api.GRPC.ListServices(service))
}
