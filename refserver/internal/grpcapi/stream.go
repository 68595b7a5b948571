package grpcapi

import (
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
)

// stream is the server's side of a bi-directional stream. One goroutine receives. Another sends the queue while it is not empty,
// so that send does not wait for the client.
type stream struct {
	grpc       grpc.ServerStream
	connection *connection
	limit      int
	// finished is set once the server has ended the stream.
	finished atomic.Bool

	mu      sync.Mutex
	queue   []*encodedPayload
	bytes   int
	sending bool
	ended   bool
	sender  sync.WaitGroup
}

// finish ends the stream with a status, even while its goroutines receive or send. Only its transport can do that. If the
// transport does not support it, finish closes the connection.
func (st *stream) finish(with *status.Status) {
	st.finished.Store(true)
	transport, ok := grpc.ServerTransportStreamFromContext(st.grpc.Context()).(interface{ WriteStatus(*status.Status) error })
	if !ok {
		st.connection.Close()
		return
	}
	_ = transport.WriteStatus(with) // fails only if the stream has ended
}

// serveStream receives until the client ends its half, the server completes the stream, or the transport ends.
func (s *Server) serveStream(_ any, ss grpc.ServerStream) error {
	c := connectionOf(ss.Context())
	st := &stream{grpc: ss, connection: c, limit: s.b.Backlog}
	c.tap.StreamOpened()
	if s.b.OpeningRegisters {
		s.register(c, Meta{App: "-", Labels: map[string]string{"module": "naming"}}, st)
	}
	err := s.receiveAll(c, st)
	c.tap.StreamEnded(err != nil || st.finished.Load())
	st.end(err)
	if s.b.EndsOnStreamEnd {
		s.unregister(c, "stream ended")
	}
	return err
}

// receiveAll handles all messages of a stream. It returns the error with which the stream ends.
func (s *Server) receiveAll(c *connection, on *stream) error {
	m := new(message)
	for {
		if on.grpc.RecvMsg(m) != nil {
			return nil // the client has ended its half, or the stream is over
		}
		if m.err != nil {
			return m.err
		}
		if c.tap.Inspects() {
			c.tap.Received(messageOf(&m.payload))
		}
		if err := s.receive(c, on, &m.payload); err != nil {
			return err
		}
	}
}

// receive handles one message of the client. It ignores messages of other types.
func (s *Server) receive(c *connection, on *stream, p *grpcpb.Payload) error {
	switch payloadType := p.GetMetadata().GetType(); {
	case payloadType == "ConnectionSetupRequest":
		return s.setUp(c, on, p)
	case slices.Contains(responseTypes, payloadType) || s.line.Watch.Served && slices.Contains(watchResponseTypes, payloadType):
		s.handleResponse(c, p)
	case s.b.EndsOnUnknownMessage:
		return errApplication
	default:
		s.log.Debug("message on the stream ignored", "connection", c.id, "type", payloadType)
	}
	return nil
}

// setUp registers the connection. It ignores malformed requests. Null labels end the stream with an error.
func (s *Server) setUp(c *connection, on *stream, p *grpcpb.Payload) error {
	r, err := s.readSetup(p)
	if err != nil || r.Headers == nil && len(p.GetMetadata().GetHeaders()) > 0 {
		s.log.Debug("connection set-up ignored", "connection", c.id, "error", err)
		return nil
	}
	if r.Labels == nil {
		return errApplication
	}
	meta := metaOf(r, p.GetMetadata().GetClientIp())
	if meta.SDK() && s.starting() {
		s.log.Debug("connection rejected", "connection", c.id, "why", "starting")
		s.closeStream(c, on)
		return nil
	}
	if !s.register(c, meta, on) {
		s.rejectOverLimit(c, on)
		return nil
	}
	if !s.b.AcksSetup || r.AbilityTable == nil && !s.b.AcksEverySetup {
		return nil
	}
	ack := wire.SetupAckRequest{Request: wire.NewRequest(wire.ModuleInternal), AbilityTable: map[string]wire.Bool{}}
	for _, name := range s.b.Abilities {
		ack.AbilityTable[name] = true
	}
	e, err := encodeMessage(ack, c.localIP)
	if err != nil {
		return err
	}
	if err := on.send(e); err != nil {
		s.log.Debug("set-up not acknowledged", "connection", c.id, "error", err)
	}
	return nil
}

// readSetup reads a set-up request as the line does.
func (s *Server) readSetup(p *grpcpb.Payload) (*wire.ConnectionSetupRequest, error) {
	identity := wire.ClientIdentity{Request: wire.Request{Headers: map[string]string{}}, Labels: map[string]wire.Text{}}
	if s.b.AbilityTables {
		r := &wire.ConnectionSetupRequest{ClientIdentity: identity}
		return r, wire.Decode(p, r)
	}
	r := &wire.NestedAbilities{ClientIdentity: identity}
	err := wire.Decode(p, r)
	return &wire.ConnectionSetupRequest{ClientIdentity: r.ClientIdentity}, err
}

// send queues a message. It does not block. It fails if the stream has ended, the queue is full, or the tap drops it.
func (st *stream) send(e *encodedPayload) error {
	st.mu.Lock()
	defer st.mu.Unlock()
	if st.ended || st.bytes > st.limit {
		return errBusy
	}
	e, err := st.connection.inspect(e)
	if err != nil {
		return err
	}
	st.queue = append(st.queue, e)
	st.bytes += e.size
	if !st.sending {
		st.sending = true
		st.sender.Add(1)
		go st.drain()
	}
	return nil
}

// drain sends messages until the queue is empty.
func (st *stream) drain() {
	defer st.sender.Done()
	for {
		e := st.next()
		if e == nil {
			return
		}
		if err := st.grpc.SendMsg(e); err != nil {
			st.mu.Lock()
			st.ended = true
			st.queue = nil
			st.mu.Unlock()
		}
		st.mu.Lock()
		st.bytes -= e.size
		st.mu.Unlock()
	}
}

func (st *stream) next() *encodedPayload {
	st.mu.Lock()
	defer st.mu.Unlock()
	if len(st.queue) == 0 {
		st.queue = nil
		st.sending = false
		return nil
	}
	e := st.queue[0]
	st.queue = st.queue[1:]
	return e
}

// end ends the stream with the status of an error and waits until nothing is being sent.
func (st *stream) end(err error) {
	st.mu.Lock()
	st.ended = true
	st.mu.Unlock()
	st.finish(status.New(status.Code(err), status.Convert(err).Message()))
	st.sender.Wait()
}

// complete ends the stream with status OK.
func (st *stream) complete() { st.finish(status.New(codes.OK, "")) }

// unimplemented answers calls of unknown methods.
func unimplemented(_ any, ss grpc.ServerStream) error {
	method, _ := grpc.MethodFromServerStream(ss)
	return status.Error(codes.Unimplemented, "Method not found: "+strings.TrimPrefix(method, "/"))
}
