package trace

import (
	"cmp"
	"encoding/json"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Event is what a server has seen: a request with its response, a push with its acknowledgement, or a change of a connection.
// Reports show the fields that have the names of those of an exchange.
type Event struct {
	Entry
	Kind     refserver.EventKind `json:",omitempty"`
	Server   string              `json:",omitempty"`
	Protocol string              `json:",omitempty"`
	// Connection is the id of an accepted gRPC connection, otherwise ip:port of the client.
	Connection string `json:",omitempty"`
	// Operation is the method and path, the payload type, or the type of a datagram.
	Operation   string            `json:"Type,omitempty"`
	Query       string            `json:"URL,omitempty"`
	Headers     map[string]string `json:"Header,omitempty"`
	RequestBody string            `json:",omitempty"`
	RequestID   string            `json:",omitempty"`
	Compressed  bool              `json:",omitempty"`
	// ByClient reports that the client has ended the connection or the stream.
	ByClient bool `json:",omitempty"`
	// Injected reports that a fault has made or changed the push or the response.
	Injected bool `json:",omitempty"`

	// Answered or Abandoned is set once the exchange has ended, after the time Took.
	Answered     bool          `json:",omitempty"`
	Abandoned    bool          `json:",omitempty"`
	Took         time.Duration `json:",omitempty"`
	ResponseType string        `json:",omitempty"`
	// Status is the HTTP status or the resultCode.
	Status    int    `json:",omitempty"`
	ErrorCode int    `json:",omitempty"`
	Body      string `json:",omitempty"`

	// Actions are what a request asks for. The logs of releases up to 0.5.0 lack them.
	Actions []Action `json:",omitzero"`
}

// IsRequest reports whether the client has sent a request.
func (e *Event) IsRequest() bool { return e.Kind == refserver.EventRequest }

// IsPush reports whether the server has sent a message of one of the types, or of any type if none is given.
func (e *Event) IsPush(types ...string) bool {
	matches := len(types) == 0
	for _, name := range types {
		matches = matches || e.Operation == name
	}
	return e.Kind == refserver.EventSent && matches
}

// IsSetUp reports whether the client has sent the set-up of a gRPC connection.
func (e *Event) IsSetUp() bool {
	return e.Kind == refserver.EventReceived && e.Operation == "ConnectionSetupRequest"
}

// IsRefused reports whether a server has refused a connection.
func (e *Event) IsRefused() bool { return e.Kind == refserver.EventRefused }

// IsEnd reports whether a connection or its stream has ended.
func (e *Event) IsEnd() bool {
	return e.Kind == refserver.EventClosed || e.Kind == refserver.EventStreamEnded
}

// OK reports whether the answer is a success.
func (e *Event) OK() bool { return e.Answered && e.Status == http.StatusOK }

// IsRejected reports whether a server has answered a request with an error. A request that has overtaken the set-up of its
// connection does not count.
func (e *Event) IsRejected() bool {
	return e.IsRequest() && e.Answered && !e.OK() && e.ErrorCode != wire.CodeUnregistered
}

// Refusal says why the server has rejected a request.
func (e *Event) Refusal() string {
	if len(e.Actions) > 0 {
		return e.Actions[0].Reason
	}

	var answer struct{ Message string }
	_ = json.Unmarshal([]byte(e.Body), &answer) // many errors are plain text
	return cmp.Or(answer.Message, e.Body)
}

// Header returns the value of a header, whatever the case of its name.
func (e *Event) Header(name string) string { return e.original().Header(name) }

// Params returns the parameters of an HTTP request, from its query and its form.
func (e *Event) Params() url.Values { return e.original().Params() }

// original returns a request as the server has recorded it.
func (e *Event) original() refserver.Event {
	message := refserver.Message{Operation: e.Operation, Headers: e.Headers, Body: e.RequestBody}
	return refserver.Event{Protocol: e.Protocol, Message: message, Query: strings.TrimPrefix(e.Query, "?")}
}

// Builder makes the wire of a trace from the record of the servers. The zero value counts times from the zero time.
type Builder struct {
	Start time.Time
	Wire  []*Event

	requests    map[int]*Event
	pushes      map[pushKey]*Event
	refused     int
	repetitions map[repetition]int
}

// A client that reconnects in a busy loop would fill the trace before its server is back. So beyond AllRefusals refused
// connections, only every hundredth is kept.
const (
	AllRefusals = 5000
	refusalStep = 100
)

// pushKey connects an acknowledgement with its push.
type pushKey struct{ server, connection, id string }

func keyOf(e refserver.Event) pushKey {
	if e.Protocol == refserver.UDP { // a client can answer from another socket
		return pushKey{server: e.Server, id: e.RequestID}
	}
	return pushKey{e.Server, e.Connection, e.RequestID}
}

// Add adds the next event of the record. An answer completes the event of its request or push.
func (b *Builder) Add(e refserver.Event) {
	if b.requests == nil {
		b.requests = map[int]*Event{}
		b.repetitions = map[repetition]int{}
		b.pushes = map[pushKey]*Event{}
	}
	if e.Kind == refserver.EventRefused {
		b.refused++
		if b.refused > AllRefusals && b.refused%refusalStep != 0 {
			return
		}
	}
	at := e.Time.Sub(b.Start)
	if request := b.requests[e.ReplyTo]; request != nil {
		delete(b.requests, e.ReplyTo)
		request.complete(e, at)
		b.thinOut(request)
		return
	}
	if push := b.pushes[keyOf(e)]; push != nil && e.Kind == refserver.EventReceived {
		delete(b.pushes, keyOf(e))
		push.complete(e, at)
		return
	}
	event := &Event{
		Entry: Entry{At: at}, Kind: e.Kind, Server: e.Server, Protocol: e.Protocol, Connection: e.Connection, Operation: e.Operation,
		Headers: e.Headers, RequestBody: e.Body, RequestID: e.RequestID,
		Compressed: e.Compressed, ByClient: e.ByClient, Injected: e.Injected,
	}
	if e.Query != "" {
		event.Query = "?" + e.Query
	}
	if event.IsRequest() {
		event.Actions = actionsOf(e.Actions)
	}
	b.Wire = append(b.Wire, event)
	switch {
	case event.IsRequest():
		b.requests[e.Seq] = event
	case event.IsPush() && e.RequestID != "":
		b.pushes[keyOf(e)] = event
	case event.Protocol == refserver.HTTP && !event.IsRefused():
		b.thinOut(event)
	}
}

// repetition is what the events of a busy loop have in common within one second.
type repetition struct {
	second    time.Duration
	kind      refserver.EventKind
	place     place
	operation string
	verb      Verb
	item      Item
	status    int
}

// thinOut removes an event that only repeats many others, so that a busy loop does not fill the trace before its scenario has ended.
// What stays is still above every limit for rates.
func (b *Builder) thinOut(e *Event) {
	const mostPerSecond = 100
	key := repetition{second: e.At.Truncate(time.Second), kind: e.Kind, place: e.place(), operation: e.Operation, status: e.Status}
	if len(e.Actions) > 0 {
		key.verb = e.Actions[0].Verb
		key.item = e.Actions[0].Item
	}

	b.repetitions[key]++
	if b.repetitions[key] <= mostPerSecond {
		return
	}

	for i, other := range slices.Backward(b.Wire) {
		if other == e {
			b.Wire = slices.Delete(b.Wire, i, i+1)
			return
		}
	}
}

func (e *Event) complete(answer refserver.Event, at time.Duration) {
	e.Abandoned = answer.Kind == refserver.EventUnanswered
	e.Answered = !e.Abandoned
	e.Took = at - e.At
	e.Status = answer.Status
	e.ErrorCode = answer.Code
	e.Body = answer.Body
	e.Injected = e.Injected || answer.Injected
	if len(answer.Actions) > 0 {
		e.Actions = actionsOf(answer.Actions)
	}
	if answer.Protocol != refserver.HTTP {
		e.ResponseType = answer.Operation
	}
}

// Connection is a gRPC connection that a client has set up.
type Connection struct {
	SetUp *Event
	// Module is the label that tells naming from config.
	Module string
	// End is the first end of the connection or its stream, nil if there is none. Closed is that of the TCP connection.
	End, Closed *Event
}

// IsOpenAt reports whether the connection was in use just before a time.
func (c *Connection) IsOpenAt(at time.Duration) bool {
	return c.SetUp.At <= at && (c.End == nil || c.End.At >= at)
}

// Owns reports whether an event belongs to the connection.
func (c *Connection) Owns(e *Event) bool { return e.place() == c.SetUp.place() }

// place is a gRPC connection, or all HTTP traffic of a server.
type place struct{ server, connection string }

func (e *Event) place() place {
	if e.Protocol == refserver.GRPC {
		return place{e.Server, e.Connection}
	}
	return place{server: e.Server}
}

// Connections returns the gRPC connections in the order of their set-up.
func (t *Trace) Connections() []*Connection {
	var all []*Connection
	known := map[place]*Connection{}
	for _, e := range t.Wire {
		c := known[e.place()]
		switch {
		case c == nil && e.IsSetUp():
			var setUp struct{ Labels struct{ Module string } }
			_ = json.Unmarshal([]byte(e.RequestBody), &setUp) // the label is optional
			c = &Connection{SetUp: e, Module: setUp.Labels.Module}
			known[e.place()] = c
			all = append(all, c)
		case c != nil && e.IsEnd():
			c.End = cmp.Or(c.End, e)
			if e.Kind == refserver.EventClosed {
				c.Closed = e
			}
		}
	}
	return all
}

// Between returns the events of the wire from one time up to another, both included.
func (t *Trace) Between(from, until time.Duration) []*Event {
	return Filter(t.Wire, func(e *Event) bool { return e.At >= from && e.At <= until })
}

// Following returns the events of the wire from the start of a fault for as long as its effects were observed.
func (t *Trace) Following(f *Fault) []*Event { return t.Between(f.At, t.ObservedUntil(f)) }

// Requests returns the requests from a time on that do something with an item.
func (t *Trace) Requests(from time.Duration, verb Verb, item Item) []*Event {
	return Filter(t.Wire, func(e *Event) bool { return e.At >= from && e.Does(verb, item) })
}
