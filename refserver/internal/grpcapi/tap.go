package grpcapi

import (
	"errors"
	"fmt"
	"strings"

	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/proto"

	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/grpcpb"
)

// Message is a payload as text.
type Message struct {
	// Operation is the payload type.
	Operation string
	Headers   map[string]string
	Body      string
}

// Outgoing is a message that is about to be sent on a stream.
type Outgoing struct {
	Message
	// Injected is set for the messages of Send, Lost for those on a black hole.
	Injected, Lost bool
}

// Tap sees what happens on one connection. The connections that a listener returns can implement it. Its methods must not call
// the server.
type Tap interface {
	// Opened is the first call. It has the id of the connection.
	Opened(id string)
	StreamOpened()
	StreamEnded(byServer bool)
	// Inspects reports whether Received and Sending are needed now. They cost a copy of each message.
	Inspects() bool
	Received(Message)
	// Sending returns the message to send, or false to drop it.
	Sending(Outgoing) (Message, bool)
}

// noTap is the tap of connections that have none.
type noTap struct{}

func (noTap) Opened(string)                        {}
func (noTap) StreamOpened()                        {}
func (noTap) StreamEnded(bool)                     {}
func (noTap) Inspects() bool                       { return false }
func (noTap) Received(Message)                     {}
func (noTap) Sending(out Outgoing) (Message, bool) { return out.Message, true }

// errDropped means that the tap has dropped a message.
var errDropped = errors.New("dropped on purpose")

// Tapped returns the tap of a connection, nil for an unknown id, and a channel that is closed at the end of the connection.
func (s *Server) Tapped(id string) (_ Tap, closed <-chan struct{}) {
	c := s.find(id)
	if c == nil {
		return nil, nil
	}
	return c.tap, c.closed
}

// Send sends any message on the stream of a connection. It does not wait for an answer.
func (s *Server) Send(id string, m Message) error {
	c := s.find(id)
	if c == nil {
		return ErrGone
	}
	on := c.currentStream()
	if on == nil {
		return errors.New("the connection is not set up")
	}
	e, err := m.encode(c.localIP)
	if err != nil {
		return err
	}
	e.injected = true
	return on.send(e)
}

// inspect shows a message for the stream to the tap, and returns what the tap wants to send.
func (c *connection) inspect(e *encodedPayload) (*encodedPayload, error) {
	if !c.tap.Inspects() {
		return e, nil
	}
	m, err := e.message()
	if err != nil {
		return nil, err
	}
	m, send := c.tap.Sending(Outgoing{Message: m, Injected: e.injected, Lost: c.blackHole.Load()})
	if !send {
		return nil, errDropped
	}
	return m.encode(c.localIP)
}

func messageOf(p *grpcpb.Payload) Message {
	return Message{Operation: p.GetMetadata().GetType(), Headers: p.GetMetadata().GetHeaders(), Body: string(p.GetBody().GetValue())}
}

func (e *encodedPayload) message() (Message, error) {
	var p grpcpb.Payload
	if err := proto.Unmarshal(e.parts.Materialize(), &p); err != nil {
		return Message{}, fmt.Errorf("decode a payload of the server: %w", err)
	}
	return messageOf(&p), nil
}

func (m Message) encode(clientIP string) (*encodedPayload, error) {
	if len(m.Headers) == 0 {
		return encodePayload(m.Operation, clientIP, nil, m.Body), nil
	}
	whole, err := proto.Marshal(wire.Raw(m.Operation, []byte(m.Body), clientIP, m.Headers))
	if err != nil {
		return nil, fmt.Errorf("encode %s: %w", m.Operation, err)
	}
	return &encodedPayload{parts: mem.BufferSlice{mem.SliceBuffer(whole)}, size: len(m.Body)}, nil
}

// ResponseType returns the payload type with which a handler answers a request type.
func ResponseType(requestType string) string {
	switch requestType {
	case "ServiceQueryRequest":
		return "QueryServiceResponse"
	case "PersistentInstanceRequest":
		return "InstanceResponse"
	case "ConfigBatchListenRequest":
		return "ConfigChangeBatchListenResponse"
	}
	return strings.TrimSuffix(requestType, "Request") + "Response"
}
