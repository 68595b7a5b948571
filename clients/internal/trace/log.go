package trace

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// stored is the data of an event in the log. Source tells the parts of a trace apart; each uses some of the other fields.
type stored struct {
	Source string
	// Method is set for an HTTP request. Its path is then at the start of Event.Query, which the log calls URL.
	Method string `json:",omitempty"`
	*Event
	Fault *Fault `json:",omitempty"`
}

// storedEvent gives an HTTP request the method and the URL that it has in all other event logs.
func storedEvent(e Event) stored {
	method, path, hasPath := strings.Cut(e.Operation, " ")
	if e.Protocol != refserver.HTTP || !hasPath {
		return stored{Source: ofServer, Event: &e}
	}

	e.Operation = ""
	e.Query = path + e.Query
	return stored{Source: ofServer, Method: method, Event: &e}
}

// restoreOperation undoes storedEvent. Logs of 0.4.0 have no method, and need no change.
func (s stored) restoreOperation() {
	if s.Method == "" {
		return
	}

	path, _, _ := strings.Cut(s.Query, "?")
	s.Operation = s.Method + " " + path
	s.Query = strings.TrimPrefix(s.Query, path)
}

// The values of stored.Source.
const (
	ofServer   = "server"
	ofFault    = "fault"
	ofCall     = "call"
	ofListener = "listener"
	ofMark     = "mark"
	ofEnd      = "end"
)

// Record writes the trace to the event log. Its times count from start.
//
// An event gets only the time at which it began. The engine takes a long exchange for a sign of a slow machine, but here a long poll or
// a hanging call is part of the scenario.
func (t *Trace) Record(rec *engine.Recorder, start time.Time) {
	type line struct {
		at   time.Duration
		kind reports.Kind
		name string
		data stored
	}
	var lines []line
	for _, f := range t.Faults {
		lines = append(lines, line{f.At, reports.KindMark, f.title(), stored{Source: ofFault, Fault: f}})
	}
	for _, m := range t.Marks {
		lines = append(lines, line{m.At, reports.KindMark, m.Name, stored{Source: ofMark, Event: &Event{RequestBody: m.Value}}})
	}
	for _, c := range t.Calls {
		call := &Event{RequestBody: encode(c.Command), Took: c.Took, Answered: c.Returned()}
		if c.Returned() {
			call.Body = encode(c.Answer)
		}
		lines = append(lines, line{c.At, reports.KindSample, c.Name, stored{Source: ofCall, Event: call}})
	}
	for _, e := range t.Wire {
		kind := reports.KindSend
		if e.IsRequest() {
			kind = reports.KindRequest
		} else if e.IsPush() {
			kind = reports.KindPush
		}
		lines = append(lines, line{e.At, kind, e.title(), storedEvent(*e)})
	}
	for _, c := range t.Callbacks {
		callback := &Event{RequestBody: encode(c.Message)}
		lines = append(lines, line{c.At, reports.KindSample, "listener", stored{Source: ofListener, Event: callback}})
	}
	slices.SortStableFunc(lines, func(a, b line) int { return cmp.Compare(a.at, b.at) })
	for _, l := range append(lines, line{t.End, reports.KindMark, "end of the observation", stored{Source: ofEnd}}) {
		rec.Record(l.kind, l.name, start.Add(l.at), start.Add(l.at), l.data)
	}
}

func (f *Fault) title() string {
	title := fmt.Sprintf("fault %s on %s", f.Kind, cmp.Or(f.Server, "all servers"))
	if f.Lasts >= time.Second {
		title += " for " + reports.Duration(f.Lasts)
	}
	return title
}

func (e *Event) title() string {
	if e.Operation != "" && (e.IsRequest() || e.IsPush()) {
		return string(e.Kind)
	}
	return fmt.Sprintf("%s %s", e.Connection, e.Kind)
}

func encode(value any) string {
	text, _ := json.Marshal(value) // commands and messages have no values that fail
	return string(text)
}

// Of reads the trace of a scenario from the event log. It panics if the log is damaged, which the engine reports.
func Of(h engine.History) *Trace {
	t := &Trace{Limit: h.Window().Until}

	var old oldRequests
	defer old.close()

	for _, logged := range h.Events() {
		switch part := h.Once(logged, old.decode).(type) {
		case *Event:
			t.Wire = append(t.Wire, part)
		case *Fault:
			t.Faults = append(t.Faults, part)
		case *Call:
			t.Calls = append(t.Calls, part)
		case *Callback:
			t.Callbacks = append(t.Callbacks, part)
		case *Mark:
			t.Marks = append(t.Marks, part)
		case time.Duration:
			t.End = part
		}
	}
	return t
}

func decode(logged reports.Event) any {
	mustDecode := func(text []byte, into any) {
		if err := json.Unmarshal(text, into); err != nil && len(text) > 0 {
			panic(fmt.Errorf("event %d of %s: %w", logged.Seq, logged.Timeline, err))
		}
	}
	data := stored{Event: &Event{}, Fault: &Fault{}}
	mustDecode(logged.Data, &data)
	entry := Entry{At: logged.Sent, logged: logged}
	switch data.Source {
	case ofServer:
		data.Entry = entry
		data.restoreOperation()
		return data.Event
	case ofFault:
		data.Fault.Entry = entry
		return data.Fault
	case ofCall:
		call := &Call{Entry: entry, Name: logged.Name, Took: data.Took}
		mustDecode([]byte(data.RequestBody), &call.Command)
		mustDecode([]byte(data.Body), &call.Answer)
		return call
	case ofListener:
		callback := &Callback{Entry: entry}
		mustDecode([]byte(data.RequestBody), &callback.Message)
		return callback
	case ofMark:
		return &Mark{Entry: entry, Name: logged.Name, Value: data.RequestBody}
	case ofEnd:
		return logged.Sent
	}
	return nil
}
