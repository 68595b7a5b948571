package refserver

import (
	"context"
	"encoding/json"
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/grpcapi"
	"github.com/nacos-tck/nacos-tck/wire"
)

// pushFault drops or changes the next messages of the server that match.
type pushFault struct {
	match func(Message) bool
	left  int
	// change is nil for a fault that drops.
	change func(Message) Message
}

// DelayPushes delays each push, in real time. 0 ends it.
func (s *Server) DelayPushes(d time.Duration) { s.changeFaults(func(f *faults) { f.delay = d }) }

// DropPushes loses the next n messages to clients for which match returns true, over gRPC and UDP. The server takes them as
// acknowledged, and so does not repeat them. A nil match matches the notifications of changes, but not SetupAckRequest,
// ClientDetectionRequest and ConnectResetRequest. Match must not call the server.
//
// To reorder pushes, drop one and give its EventDropped to Push later.
func (s *Server) DropPushes(n int, match func(Message) bool) { s.ChangePushes(n, match, nil) }

// ChangePushes changes the next n messages on gRPC streams for which match returns true, for example to add a header or to
// announce other abilities in SetupAckRequest. Match is as in DropPushes. Neither function may call the server.
func (s *Server) ChangePushes(n int, match func(Message) bool, change func(Message) Message) {
	if match == nil {
		match = isNotification
	}
	s.changeFaults(func(f *faults) {
		if n > 0 {
			f.pushes = append(f.pushes, &pushFault{match, n, change})
		}
	})
}

func isNotification(m Message) bool {
	switch m.Operation {
	case "SetupAckRequest", "ClientDetectionRequest", "ConnectResetRequest", "ClientConfigMetricRequest":
		return false
	}
	return true
}

// Push sends any message on the stream of a gRPC connection now, whatever DropPushes and ChangePushes say. If the body is a JSON
// object without a requestId, it gets a new one.
//
// It returns the message with that id that the client sends, of whatever type and result. It fails if the connection has no
// stream, or if no answer comes before the context or the connection ends.
//
//	answer, err := server.Push(ctx, id, refserver.Message{Operation: "ClientDetectionRequest", Body: "{}"})
func (s *Server) Push(ctx context.Context, id string, m Message) (Message, error) {
	p := s.current()
	tap, closed := p.grpc.Tapped(id)
	conn, found := tap.(*clientConn)
	if !found {
		return Message{}, fmt.Errorf("refserver: push %s: found no connection %s: see Connections", m.Operation, id)
	}
	requestID := grpcEvent(EventSent, m).RequestID
	if requestID == "" {
		requestID = p.grpc.NextID()
		m.Body = withRequestID(m.Body, requestID)
	}
	answers, done := conn.expect(requestID)
	defer done()
	if err := p.grpc.Send(id, grpcapi.Message(m)); err != nil {
		return Message{}, fmt.Errorf("refserver: push %s to %s: %w", m.Operation, id, err)
	}
	var reason error
	select {
	case answer := <-answers:
		return answer, nil
	case <-closed:
		reason = grpcapi.ErrGone
	case <-ctx.Done():
		reason = ctx.Err()
	}
	if len(answers) > 0 { // the client answered, and closed the connection at once
		return <-answers, nil
	}
	return Message{}, fmt.Errorf("refserver: push %s to %s: expected an answer with the id %s: %w", m.Operation, id, requestID, reason)
}

// withRequestID sets the requestId of a JSON object. It returns other text unchanged.
func withRequestID(body, id string) string {
	if strings.TrimSpace(body) == "" {
		body = "{}"
	}
	var object map[string]json.RawMessage
	if json.Unmarshal([]byte(body), &object) != nil || object == nil {
		return body
	}
	object["requestId"] = json.RawMessage(`"` + id + `"`)
	changed, err := wire.Marshal(object)
	if err != nil {
		return body
	}
	return string(changed)
}

// PushUDP sends a list of instances to ip:port of a client now, as the line pushes it: gzipped if it is long, and again if no
// acknowledgement comes. The list is JSON, like the response of /v1/ns/instance/list. DropPushes does not apply.
//
// It returns nil when the client has acknowledged the datagram.
func (s *Server) PushUDP(ctx context.Context, address, list string) error {
	p := s.current()
	to, err := netip.ParseAddrPort(address)
	switch {
	case err != nil:
		return fmt.Errorf("refserver: push over UDP: expected ip:port: %w", err)
	case !json.Valid([]byte(list)):
		return fmt.Errorf("refserver: push over UDP to %s: expected a list as JSON, found %.40q", address, list)
	case !s.b.Datagrams.Pushes || s.options.openPackets() == nil:
		return fmt.Errorf("refserver: push over UDP to %s: this server sends no datagrams: see WithLine and WithPacketListener", address)
	}
	outcome := make(chan error, 1)
	err = p.udp.Send(to, []byte(list), func(err error) { outcome <- err })
	if err == nil {
		select {
		case err = <-outcome:
		case <-p.over:
			err = grpcapi.ErrGone
		case <-ctx.Done():
			err = ctx.Err()
		}
	}
	if err != nil {
		return fmt.Errorf("refserver: push over UDP to %s: %w", address, err)
	}
	return nil
}

// inspectsPushes reports whether messages to clients are needed as text.
func (s *Server) inspectsPushes() bool {
	if s.options.record != nil {
		return true
	}
	s.faults.mu.Lock()
	defer s.faults.mu.Unlock()
	return len(s.faults.pushes) > 0
}

// nextPush returns the fault for a message to a client, or nil.
func (f *faults) nextPush(m Message, protocol string) *pushFault {
	f.mu.Lock()
	defer f.mu.Unlock()
	for i, fault := range f.pushes {
		if protocol == UDP && fault.change != nil || !fault.match(m) {
			continue
		}
		fault.left--
		if fault.left == 0 {
			f.pushes = slices.Delete(f.pushes, i, i+1)
		}
		return fault
	}
	return nil
}

func (f *faults) pushDelay() time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.delay
}

// sendingDatagram records a datagram to a client. It reports false if a fault drops it.
func (s *Server) sendingDatagram(to netip.AddrPort, payload []byte, injected bool) bool {
	if !s.inspectsPushes() {
		return true
	}
	e := s.datagramEvent(EventSent, to.String(), payload)
	drop := !injected && s.faults.nextPush(e.Message, UDP) != nil
	if drop {
		e.Kind = EventDropped
	}
	e.Injected = injected || drop
	s.options.record.add(e)
	return !drop
}

// receivedDatagram records a datagram of a client.
func (s *Server) receivedDatagram(from string, payload []byte) {
	if s.options.record != nil {
		s.options.record.add(s.datagramEvent(EventReceived, from, payload))
	}
}

func (s *Server) datagramEvent(kind EventKind, client string, payload []byte) Event {
	d := wire.ReadDatagram(payload)
	var head struct{ LastRefTime json.Number }
	_ = json.NewDecoder(strings.NewReader(d.Body)).Decode(&head) // a malformed datagram has no id
	return Event{
		Server: s.Addr(), Kind: kind, Protocol: UDP, Connection: client, Message: Message{Operation: d.Type, Body: d.Body},
		RequestID: head.LastRefTime.String(), Compressed: d.Compressed,
	}
}
