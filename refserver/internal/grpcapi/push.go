package grpcapi

import (
	"strings"

	"google.golang.org/grpc/mem"

	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Push implements naming.Pusher. A push to a closed connection succeeds.
func (s *Server) Push(to naming.Subscription, view *naming.PushedView, done func(error)) {
	if d := s.pushDelay(); d > 0 {
		s.clock.After(d, func() { s.deliver(to.Client, view, done) })
		return
	}
	s.deliver(to.Client, view, done)
}

func (s *Server) deliver(client string, view *naming.PushedView, done func(error)) {
	c := s.find(client)
	if c == nil {
		done(nil)
		return
	}
	q := &pendingRequest{connection: c, id: s.NextID(), done: done, ignoresClose: true}
	e, err := notification(view, q.id, c.localIP)
	if err != nil {
		done(err)
		return
	}
	s.sendEncoded(q, e, s.line.Push.AckTimeout)
}

// notification returns a NotifySubscriberRequest. Its view is encoded once for all subscribers.
func notification(view *naming.PushedView, id, clientIP string) (*encodedPayload, error) {
	info, err := view.JSON()
	shared := [...]mem.Buffer{mem.SliceBuffer(info), endOfObject}
	return encodePayload("NotifySubscriberRequest", clientIP, shared[:],
		`{"headers":{},"requestId":"`, id, `","module":"`+wire.ModuleNaming+`","serviceInfo":`), err
}

var endOfObject mem.Buffer = mem.SliceBuffer("}")

// Reset asks a client to reconnect, to redirect (host:port) if that is not empty, and calls done with the outcome. For an
// unknown connection, done gets no error.
func (s *Server) Reset(id, redirect string, done func(error)) {
	c := s.find(id)
	if c == nil {
		done(nil)
		return
	}
	r := wire.ConnectResetRequest{Request: wire.NewRequest(wire.ModuleInternal)}
	if host, port, ok := strings.Cut(redirect, ":"); ok {
		r.ServerIP = new(wire.Text(host))
		r.ServerPort = new(wire.Text(port))
		if s.b.ResetNamesConnection {
			r.ConnectionID = new(wire.Text(id))
		}
	}
	s.sendRequest(c, &r, s.b.ResetWait, done)
}
