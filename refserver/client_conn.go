package refserver

import (
	"errors"
	"maps"
	"net"
	"os"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/nacos-tck/nacos-tck/refserver/internal/grpcapi"
	"github.com/nacos-tck/nacos-tck/wire"
)

// clientConns are the open TCP connections of clients.
type clientConns struct {
	mu      sync.Mutex
	refused bool
	open    map[*clientConn]bool
}

// admit adds a connection. It reports false while connections are refused.
func (all *clientConns) admit(c *clientConn) bool {
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.refused {
		return false
	}
	if all.open == nil {
		all.open = map[*clientConn]bool{}
	}
	all.open[c] = true
	return true
}

func (all *clientConns) remove(c *clientConn) {
	all.mu.Lock()
	defer all.mu.Unlock()
	delete(all.open, c)
}

func (all *clientConns) refuse(refuse bool) {
	all.mu.Lock()
	defer all.mu.Unlock()
	all.refused = refuse
}

func (all *clientConns) list() []*clientConn {
	all.mu.Lock()
	defer all.mu.Unlock()
	return slices.Collect(maps.Keys(all.open))
}

// clientListener is the HTTP port or the gRPC port for clients.
type clientListener struct {
	net.Listener
	server   *Server
	protocol string
}

// Accept returns the next connection that is not refused.
func (l clientListener) Accept() (net.Conn, error) {
	for {
		tcp, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		c := &clientConn{Conn: tcp, server: l.server, protocol: l.protocol}
		if !l.server.conns.admit(c) {
			c.reset()
			continue
		}
		if l.protocol == HTTP { // a gRPC connection gets its id from the gRPC server
			c.Opened(tcp.RemoteAddr().String())
		}
		return c, nil
	}
}

// clientConn is the TCP connection of a client. It adds its events to the record, and applies the faults of pushes.
type clientConn struct {
	net.Conn
	server   *Server
	protocol string
	// pushes counts the calls of Server.Push that wait for an answer.
	pushes atomic.Int32

	mu sync.Mutex
	// id is Event.Connection. It is empty before Opened.
	id               string
	closed, byClient bool
	// answers are the channels of these calls, by request id.
	answers map[string][]chan<- Message
}

var _ grpcapi.Tap = (*clientConn)(nil)

// record adds an event of this connection and returns its Seq.
func (c *clientConn) record(e Event) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.recordLocked(e)
}

func (c *clientConn) recordLocked(e Event) int {
	if c.server.options.record == nil {
		return 0
	}
	e.Server = c.server.Addr()
	e.Protocol = c.protocol
	e.Connection = c.id
	return c.server.options.record.add(e)
}

// reset ends a refused connection.
func (c *clientConn) reset() {
	c.id = c.RemoteAddr().String()
	c.record(Event{Kind: EventRefused})
	if tcp, ok := c.Conn.(*net.TCPConn); ok {
		_ = tcp.SetLinger(0) // without it, the client sees an orderly end
	}
	c.Conn.Close()
}

// Opened implements grpcapi.Tap.
func (c *clientConn) Opened(id string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.id = id
	c.recordLocked(Event{Kind: EventOpened})
	if c.closed { // by CloseConnections, since it was accepted
		c.recordLocked(Event{Kind: EventClosed})
	}
}

func (c *clientConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	c.noteError(err)
	return n, err
}

func (c *clientConn) Write(b []byte) (int, error) {
	n, err := c.Conn.Write(b)
	c.noteError(err)
	return n, err
}

// noteError records that the client has closed the connection, unless the error is a deadline of the server.
func (c *clientConn) noteError(err error) {
	if err != nil && !errors.Is(err, os.ErrDeadlineExceeded) {
		c.noteEnd(true)
	}
}

// noteEnd records the end of the connection. Only the first call counts.
func (c *clientConn) noteEnd(byClient bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return
	}
	c.closed = true
	c.byClient = byClient
	if c.id != "" {
		c.recordLocked(Event{Kind: EventClosed, ByClient: byClient})
	}
}

func (c *clientConn) Close() error {
	c.noteEnd(false)
	c.server.conns.remove(c)
	return c.Conn.Close()
}

// CloseWrite is called by net/http, so that the client can read the response before the connection ends.
func (c *clientConn) CloseWrite() error {
	half, ok := c.Conn.(interface{ CloseWrite() error })
	if !ok {
		return errors.ErrUnsupported
	}
	c.noteEnd(false)
	return half.CloseWrite()
}

// StreamOpened implements grpcapi.Tap.
func (c *clientConn) StreamOpened() { c.record(Event{Kind: EventStreamOpened}) }

// StreamEnded implements grpcapi.Tap.
func (c *clientConn) StreamEnded(byServer bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	cutByServer := c.closed && !c.byClient
	c.recordLocked(Event{Kind: EventStreamEnded, ByClient: !byServer && !cutByServer})
}

// Inspects implements grpcapi.Tap.
func (c *clientConn) Inspects() bool { return c.server.inspectsPushes() || c.pushes.Load() > 0 }

// Sending implements grpcapi.Tap.
func (c *clientConn) Sending(out grpcapi.Outgoing) (grpcapi.Message, bool) {
	m := Message(out.Message)
	var fault *pushFault
	if !out.Injected {
		fault = c.server.faults.nextPush(m, GRPC)
	}
	drop := fault != nil && fault.change == nil
	if fault != nil && !drop {
		m.Headers = map[string]string{}
		m = fault.change(m)
	}
	e := grpcEvent(EventSent, m)
	e.Injected = out.Injected || fault != nil
	if drop || out.Lost {
		e.Kind = EventDropped
	}
	c.record(e)
	return grpcapi.Message(m), !drop
}

// Received implements grpcapi.Tap.
func (c *clientConn) Received(m grpcapi.Message) {
	e := grpcEvent(EventReceived, Message(m))
	c.mu.Lock()
	defer c.mu.Unlock()
	c.recordLocked(e)
	for _, answer := range c.answers[e.RequestID] {
		answer <- e.Message
	}
	delete(c.answers, e.RequestID)
}

// expect returns a channel for the answer with a request id. The connection inspects messages until done is called.
func (c *clientConn) expect(requestID string) (_ <-chan Message, done func()) {
	answer := make(chan Message, 1)
	c.pushes.Add(1)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.answers == nil {
		c.answers = map[string][]chan<- Message{}
	}
	c.answers[requestID] = append(c.answers[requestID], answer)
	return answer, func() { c.pushes.Add(-1) }
}

// grpcEvent returns the event for a payload, with the codes and the request id of its body.
func grpcEvent(kind EventKind, m Message) Event {
	e := Event{Kind: kind, Protocol: GRPC, Message: m}
	var head wire.Response
	if wire.Unmarshal([]byte(m.Body), &head) != nil {
		return e
	}
	e.Status = int(head.ResultCode)
	e.Code = int(head.ErrorCode)
	if head.RequestID != nil {
		e.RequestID = string(*head.RequestID)
	}
	return e
}
