package refserver

import (
	"context"
	"maps"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/tomcat"
)

// EventKind says what happened in an Event.
type EventKind string

// The kinds of events.
const (
	// EventOpened is a new TCP connection on the HTTP port or the gRPC port.
	EventOpened EventKind = "opened"
	// EventRefused is a TCP connection that RefuseConnections has reset.
	EventRefused EventKind = "refused"
	// EventClosed is the end of a TCP connection.
	EventClosed EventKind = "closed"

	// EventRequest is the arrival of a request, over HTTP or unary gRPC.
	EventRequest EventKind = "request"
	// EventResponse is the response to a request.
	EventResponse EventKind = "response"
	// EventUnanswered is the end of a request without a response: the client gave up, the connection ended, or DropBeats lost it.
	EventUnanswered EventKind = "unanswered"

	// EventStreamOpened is the start of the bi-directional stream of a gRPC connection.
	EventStreamOpened EventKind = "stream-opened"
	// EventStreamEnded is the end of that stream.
	EventStreamEnded EventKind = "stream-ended"

	// EventSent is a message of the server on a stream or over UDP, such as a push.
	EventSent EventKind = "sent"
	// EventDropped is such a message that DropPushes or BlackHole has kept from the client.
	EventDropped EventKind = "dropped"
	// EventReceived is a message of a client on a stream or over UDP, such as the connection set-up or an acknowledgement.
	EventReceived EventKind = "received"
)

// Message is what a client or the server sends.
type Message struct {
	// Operation is the method and path of an HTTP request, also in its response; the payload type over gRPC; or the type of a
	// datagram, such as "dom".
	Operation string `json:"operation,omitempty"`
	// Headers are those of HTTP, or those in the metadata of a gRPC payload. Those of a recorded event must not be changed.
	Headers map[string]string `json:"headers,omitempty"`
	Body    string            `json:"body,omitempty"`
}

// Header returns the value of a header, whatever the case of its name.
func (m Message) Header(name string) string {
	if value, found := m.Headers[name]; found {
		return value
	}
	for key, value := range m.Headers {
		if strings.EqualFold(key, name) {
			return value
		}
	}
	return ""
}

// Event is one thing that happened between a client and a server.
type Event struct {
	// Seq is the place in the record, from 1.
	Seq int `json:"seq"`
	// Time comes from time.Now. Advance and WithClock do not change it, because they do not change the clock of the client.
	Time time.Time `json:"time"`
	// Server is the Addr of the server.
	Server string    `json:"server"`
	Kind   EventKind `json:"kind"`
	// Protocol is HTTP, GRPC or UDP.
	Protocol string `json:"protocol"`
	// Connection is the id of an accepted gRPC connection, otherwise ip:port of the client.
	Connection string `json:"connection"`
	Message
	// Query is the raw query of an HTTP request.
	Query string `json:"query,omitempty"`
	// Status is the HTTP status or, over gRPC, the resultCode of a response or an acknowledgement. Code is its errorCode.
	Status int `json:"status,omitempty"`
	Code   int `json:"code,omitempty"`
	// RequestID connects a push and its acknowledgement: the requestId over gRPC, the lastRefTime over UDP.
	RequestID string `json:"requestId,omitempty"`
	// ReplyTo is the Seq of the request in an EventResponse or EventUnanswered.
	ReplyTo int `json:"replyTo,omitempty"`
	// Injected reports that a fault made or changed the message.
	Injected bool `json:"injected,omitempty"`
	// ByClient reports that the client ended the connection or the stream.
	ByClient bool `json:"byClient,omitempty"`
	// Actions are what a request asks for. Its response repeats them with their effects. They must not be changed.
	Actions []Action `json:"actions,omitempty"`
	// Compressed reports that the datagram was gzipped. Body is not.
	Compressed bool `json:"compressed,omitempty"`
}

// Params returns the parameters of an HTTP request as the server reads them: those of its query, then those of its form, which can
// have several parts. It leaves out malformed ones.
func (e Event) Params() url.Values {
	form, _ := tomcat.ReadForm(e.httpRequest(), true) // the form has all that comes before the error

	params := url.Values{}
	for name, value := range form.First {
		params.Set(name, value)
	}
	maps.Copy(params, form.Repeated)
	return params
}

// size estimates the memory of an event in bytes.
func (e Event) size() int {
	const fixed = 256
	size := fixed*(1+len(e.Actions)) + len(e.Operation) + len(e.Body) + len(e.Query)
	for name, value := range e.Headers {
		size += len(name) + len(value)
	}
	return size
}

// maxRecordSize limits the memory of a record, because a client in a busy loop would otherwise use all of it.
const maxRecordSize = 256 << 20

// Record has everything that happened between clients and servers, in order; see WithRecord. The zero value is ready to use, and
// its methods can be called from any goroutine.
type Record struct {
	mu     sync.Mutex
	events []Event
	size   int
	lost   int
	// grown is closed at the next event. It is nil while nobody waits.
	grown chan struct{}
}

// WithRecord adds all traffic of clients to a record: TCP connections, requests and responses, messages on streams, and
// datagrams, with their passwords and tokens. Several servers can share one record. Their traffic among each other and that of
// the console port are left out.
func WithRecord(r *Record) Option { return func(o *options) { o.record = r } }

// Events returns the events so far, oldest first.
func (r *Record) Events() []Event {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.events)
}

// Len returns the number of events so far, which is the Seq of the last one.
func (r *Record) Len() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.events)
}

// Lost returns the number of events that are missing at the end, because the record has reached 256 MiB.
func (r *Record) Lost() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.lost
}

// Wait returns the first event with a Seq above after for which match returns true, and waits for it if there is none yet. Match
// sees each event once, in order. The error is that of the context.
//
//	before := record.Len()
//	server.CloseConnections()
//	again, err := record.Wait(ctx, before, func(e refserver.Event) bool { return e.Operation == "InstanceRequest" })
func (r *Record) Wait(ctx context.Context, after int, match func(Event) bool) (Event, error) {
	for {
		events, grown := r.since(after)
		for _, e := range events {
			if match(e) {
				return e, nil
			}
			after = e.Seq
		}
		if err := ctx.Err(); err != nil {
			return Event{}, err
		}
		select {
		case <-grown:
		case <-ctx.Done():
		}
	}
}

// since returns the events after a Seq, and a channel that is closed at the next one.
func (r *Record) since(after int) ([]Event, <-chan struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.grown == nil {
		r.grown = make(chan struct{})
	}
	first := min(max(after, 0), len(r.events))
	return r.events[first:], r.grown
}

// add adds an event and returns its Seq. A nil record does nothing.
func (r *Record) add(e Event) int {
	if r == nil {
		return 0
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.size >= maxRecordSize {
		r.lost++
		return 0
	}
	e.Seq = len(r.events) + 1
	e.Time = time.Now()
	r.events = append(r.events, e)
	r.size += e.size()
	if r.grown != nil {
		close(r.grown)
		r.grown = nil
	}
	return e.Seq
}
