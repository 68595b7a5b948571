package trace

import (
	"net/url"
	"slices"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// script writes a record by hand, one exchange a second.
type script struct {
	Builder
	seq int
}

func (s *script) add(e refserver.Event) int {
	s.seq++
	e.Seq = s.seq
	e.Time = s.Start.Add(time.Duration(len(s.Wire)+1) * time.Second)
	s.Add(e)
	return s.seq
}

func (s *script) grpc(connection, payloadType, body string, status int) {
	e := refserver.Event{Kind: refserver.EventRequest, Protocol: refserver.GRPC, Connection: connection}
	e.Operation = payloadType
	e.Body = body
	s.add(refserver.Event{Kind: refserver.EventResponse, ReplyTo: s.add(e), Status: status})
}

func (s *script) http(operation string, params url.Values, answer string) {
	e := refserver.Event{Kind: refserver.EventRequest, Protocol: refserver.HTTP, Query: params.Encode()}
	e.Operation = operation
	s.add(refserver.Event{Kind: refserver.EventResponse, ReplyTo: s.add(e), Status: 200, Message: refserver.Message{Body: answer}})
}

// held returns the items at the end, after the trace has been through the event log of a release that recorded no actions.
func (s *script) held() (items []string) {
	for _, e := range s.Wire {
		e.Actions = nil
	}

	end := time.Duration(len(s.Wire)+2) * time.Second
	var events []reports.Event
	rec := engine.NewRecorder("test", s.Start, func(e reports.Event) { events = append(events, e) })
	(&Trace{Wire: s.Wire, End: end}).Record(rec, s.Start)
	t := Of(engine.NewHistory(engine.Window{}, events...))
	for _, h := range t.Held(t.End) {
		items = append(items, h.Item.String())
	}
	return items
}

func TestHeldFollowsTheServer(t *testing.T) {
	const (
		register = `{"type":"registerInstance","serviceName":"a","instance":{"ip":"192.0.2.1","port":1}}`
		batch    = `{"serviceName":"a","instances":[{"ip":"192.0.2.1","port":1},{"ip":"192.0.2.2","port":1}]}`
	)
	beat := url.Values{"serviceName": {"g@@a"}, "ip": {"192.0.2.1"}, "port": {"1"}, "namespaceId": {"public"}}
	list := url.Values{"serviceName": {"a"}, "udpPort": {"0"}}
	for name, c := range map[string]struct {
		write func(*script)
		want  []string
	}{
		"a rejected registration": {write: func(s *script) { s.grpc("1", "InstanceRequest", register, 500) }},
		"a persistent instance":   {write: func(s *script) { s.grpc("1", "PersistentInstanceRequest", register, 200) }},
		"a registration replaces a batch": {
			write: func(s *script) {
				s.grpc("1", "BatchInstanceRequest", batch, 200)
				s.grpc("1", "InstanceRequest", register, 200)
			},
			want: []string{"the instance 192.0.2.1:1 of a"},
		},
		"a deregistration removes a batch": {write: func(s *script) {
			s.grpc("1", "BatchInstanceRequest", batch, 200)
			s.grpc("1", "InstanceRequest", `{"type":"deregisterInstance","serviceName":"a","instance":{"ip":"192.0.2.1","port":1}}`, 200)
		}},
		"a connection takes only its own items with it": {
			write: func(s *script) {
				s.grpc("1", "InstanceRequest", register, 200)
				s.grpc("2", "ConfigBatchListenRequest", `{"configListenContexts":[{"dataId":"d","group":"g","tenant":"n"}]}`, 200)
				s.add(refserver.Event{Kind: refserver.EventClosed, Protocol: refserver.GRPC, Connection: "1"})
			},
			want: []string{"the listener on d in group g in namespace n"},
		},
		"an accepted heartbeat": {
			write: func(s *script) { s.http("PUT /nacos/v1/ns/instance/beat", beat, `{"code":10200}`) },
			want:  []string{"the instance 192.0.2.1:1 of a in group g"},
		},
		"an unknown heartbeat": {write: func(s *script) { s.http("PUT /nacos/v1/ns/instance/beat", beat, `{"code":20404}`) }},
		"a deregistration of another kind": {
			write: func(s *script) {
				s.http("POST /nacos/v1/ns/instance", beat, "ok")
				s.http("DELETE /nacos/v1/ns/instance", url.Values{"serviceName": {"g@@a"}, "ip": {"192.0.2.1"}, "port": {"1"}, "ephemeral": {"1"}}, "ok")
			},
			want: []string{"the instance 192.0.2.1:1 of a in group g"},
		},
		"a poll that is encoded twice": {
			write: func(s *script) {
				s.http("POST /nacos/v1/cs/configs/listener", url.Values{"Listening-Configs": {url.QueryEscape("d\x02g\x02\x01")}}, "")
			},
			want: []string{"the listener on d in group g"},
		},
		"one list": {write: func(s *script) { s.http("GET /nacos/v1/ns/instance/list", list, "") }},
		"a polled list": {
			write: func(s *script) {
				s.http("GET /nacos/v1/ns/instance/list", list, "")
				s.http("GET /nacos/v1/ns/instance/list", list, "")
			},
			want: []string{"the subscription to a"},
		},
	} {
		var s script
		c.write(&s)
		if found := s.held(); !slices.Equal(found, c.want) {
			t.Errorf("%s: expected %q, found %q", name, c.want, found)
		}
	}
}

func TestAbsenceFailsOnlyAfterTheWholeLimit(t *testing.T) {
	deadline := Deadline{From: time.Second, Observed: 10 * time.Second, Limit: 10 * time.Second}
	if result := deadline.Missed("nothing"); result.Verdict != reports.Inconclusive {
		t.Errorf("expected no verdict after 9 of 10 s, found %+v", result)
	}
	deadline.Observed += time.Second
	if result := deadline.Missed("nothing"); result.Code != Missing {
		t.Errorf("expected a failure after 10 s, found %+v", result)
	}
}

func TestABusyLoopOfConnectionsLeavesRoomInTheTrace(t *testing.T) {
	var s script
	for range AllRefusals + 50*refusalStep {
		s.add(refserver.Event{Kind: refserver.EventRefused})
	}
	if kept := len(s.Wire); kept != AllRefusals+50 {
		t.Errorf("expected %d refused connections, found %d", AllRefusals+50, kept)
	}
}

func TestBusyLoopIsThinnedOutButItsEndStays(t *testing.T) {
	var b Builder
	for i, status := range append(slices.Repeat([]int{500}, 1000), 200) {
		b.Add(refserver.Event{Seq: i + 1, Kind: refserver.EventRequest, Protocol: refserver.HTTP})
		b.Add(refserver.Event{ReplyTo: i + 1, Kind: refserver.EventResponse, Protocol: refserver.HTTP, Status: status})
	}

	if len(b.Wire) != 101 || !Last(b.Wire).OK() {
		t.Errorf("expected 100 errors and the success, found %d events", len(b.Wire))
	}
}

func TestBusyLoopsAreJudgedByTheirPauses(t *testing.T) {
	const ms = time.Millisecond
	read := []Action{{Verb: Read, Item: Item{Kind: Listener, Name: "d"}}}
	poll := []Action{{Verb: Add, Item: Item{Kind: Listener, Name: "d"}}}

	for name, c := range map[string]struct {
		actions []Action
		// took is the time of the server for each request. The pauses are repeated.
		took   time.Duration
		pauses []time.Duration
		isBusy bool
	}{
		"no pause":                     {read, ms, []time.Duration{0}, true},
		"a slow server":                {read, 300 * ms, []time.Duration{5 * ms}, true},
		"a machine that stalls":        {read, ms, append(slices.Repeat([]time.Duration{20 * ms}, 20), 5*time.Second), true},
		"polls that end at once":       {poll, ms, []time.Duration{10 * ms}, true},
		"five a second":                {read, ms, []time.Duration{200 * ms}, false},
		"three attempts, then a pause": {read, ms, []time.Duration{0, 0, time.Second}, false},
		"polls that are held":          {poll, 30 * time.Second, []time.Duration{0}, false},
	} {
		var events []*Event
		var at time.Duration
		for i := range 60 {
			events = append(events, &Event{Entry: Entry{At: at}, Protocol: refserver.HTTP, Took: c.took, Actions: c.actions})
			at += c.took + c.pauses[i%len(c.pauses)]
		}

		if loops := BusyLoops(events, 60*ms); (len(loops) > 0) != c.isBusy {
			t.Errorf("%s: expected a busy loop to be %t, found %v", name, c.isBusy, loops)
		}
	}
}
