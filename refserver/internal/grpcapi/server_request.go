package grpcapi

import (
	"container/list"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
)

// errResponseTimeout means that the client did not answer in time.
var errResponseTimeout = errors.New("no answer in time")

// pendingRequest is a request to a client that waits for its response.
type pendingRequest struct {
	connection *connection
	id         string
	// read is called with a successful response before done, unless it is nil.
	read func(*grpcpb.Payload)
	// done is called with the outcome; see sendRequest.
	done func(error)
	// ignoresClose makes the request succeed if the connection ends.
	ignoresClose bool
	// due, in and place are for responseTimeouts.
	due   time.Time
	in    *queue
	place *list.Element
}

// cancel ends a request whose connection has ended.
func (q *pendingRequest) cancel() {
	if q.ignoresClose {
		q.done(nil)
		return
	}
	q.done(ErrGone)
}

// sendRequest sends a request with a new id and calls done with nil after a successful response, otherwise with an error. It does
// not block. It can call done before it returns or from another goroutine. On some errors it calls done again after the timeout,
// as Nacos does.
func (s *Server) sendRequest(c *connection, r outbound, timeout time.Duration, done func(error)) {
	s.sendRequestForResponse(c, r, timeout, nil, done)
}

// sendRequestForResponse is sendRequest for callers that read the response.
func (s *Server) sendRequestForResponse(c *connection, r outbound, timeout time.Duration, read func(*grpcpb.Payload), done func(error)) {
	q := &pendingRequest{connection: c, id: s.NextID(), read: read, done: done}
	r.Common().RequestID = new(wire.Text(q.id))
	e, err := encodeMessage(r, c.localIP)
	if err != nil {
		done(err)
		return
	}
	s.sendEncoded(q, e, timeout)
}

// sendEncoded is sendRequest for an encoded request.
func (s *Server) sendEncoded(q *pendingRequest, e *encodedPayload, timeout time.Duration) {
	c := q.connection
	c.mu.Lock()
	if !c.registered {
		c.mu.Unlock()
		q.cancel()
		return
	}
	on := c.stream
	c.pending = append(c.pending, q)
	s.deadlines.set(q, timeout)
	c.mu.Unlock()
	err := c.send(on, rewriteServerRequest(s.rewrites, e))
	switch {
	case err == nil:
	case errors.Is(err, errDropped):
		if c.take(q.id) != nil {
			s.deadlines.drop(q)
			q.done(nil) // as if the client had acknowledged it
		}
	case s.b.SendErrorKeepsTimer && c.isPending(q.id):
		q.done(err)
	case c.take(q.id) != nil:
		s.deadlines.drop(q)
		q.done(err)
	}
}

// NextID returns a new id for a request to a client.
func (s *Server) NextID() string { return strconv.FormatInt(s.requestID.Add(1), 10) }

// send sends a message on a stream and records since when that fails.
func (c *connection) send(on *stream, e *encodedPayload) error {
	err := on.send(e)
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case err == nil || errors.Is(err, errDropped):
		c.blocked = time.Time{}
	case c.blocked.IsZero():
		c.blocked = time.Now()
	}
	return err
}

func (c *connection) isPending(id string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.indexOfPending(id) >= 0
}

// take removes a pending request and returns it, nil if it is no longer pending.
func (c *connection) take(id string) *pendingRequest {
	c.mu.Lock()
	defer c.mu.Unlock()
	i := c.indexOfPending(id)
	if i < 0 {
		return nil
	}
	q := c.pending[i]
	if c.pending = slices.Delete(c.pending, i, i+1); len(c.pending) == 0 {
		c.pending = nil
	}
	return q
}

// indexOfPending returns the index of a pending request, negative if it is no longer pending.
func (c *connection) indexOfPending(id string) int {
	return slices.IndexFunc(c.pending, func(q *pendingRequest) bool { return q.id == id })
}

// handleResponse handles a response of the client. Only its request id matters, not its type.
func (s *Server) handleResponse(c *connection, p *grpcpb.Payload) {
	var r wire.ErrorResponse
	r.ResultCode = wire.CodeSuccess
	if err := wire.Decode(p, &r); err != nil {
		s.log.Debug("answer ignored", "connection", c.id, "error", err)
		return
	}
	if s.b.AckRefreshes && c.isRegistered() {
		c.touch()
	}
	if r.RequestID == nil {
		return
	}
	q := c.take(string(*r.RequestID))
	if q == nil {
		return
	}
	if r.ResultCode == wire.CodeSuccess {
		s.deadlines.drop(q)
		if q.read != nil {
			q.read(p)
		}
		q.done(nil)
		return
	}
	// The timeout stays, so the request fails a second time.
	q.done(fmt.Errorf("the client answered %d", r.ErrorCode))
}
