package suite

import (
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

func TestAClosedClientMayOnlyFinishItsLongPoll(t *testing.T) {
	const (
		poll = "POST /nacos/v1/cs/configs/listener"
		read = "GET /nacos/v1/cs/configs"
	)
	verbs := map[string]refserver.Verb{poll: refserver.VerbListen, read: refserver.VerbGet}
	// The poll lasts from 1 s to 10 s, and the close is at 2 s.
	for name, c := range map[string]struct {
		operation, dataID string
		second            int
		passes            bool
	}{
		"a read of the change":  {read, "a", 11, true},
		"a read before that":    {read, "a", 8, false},
		"a later read":          {read, "a", 14, false},
		"another configuration": {read, "b", 11, false},
		"the next poll":         {poll, "a", 11, false},
	} {
		var b trace.Builder
		at := func(second int) time.Time { return b.Start.Add(time.Duration(second) * time.Second) }
		request := func(seq, second int, operation, dataID string) {
			b.Add(refserver.Event{
				Seq: seq, Time: at(second), Kind: refserver.EventRequest, Protocol: refserver.HTTP,
				Message: refserver.Message{Operation: operation}, Actions: []refserver.Action{{Verb: verbs[operation], Group: "g", Name: dataID}},
			})
		}
		request(1, 1, poll, "a")
		b.Add(refserver.Event{Time: at(10), Kind: refserver.EventResponse, ReplyTo: 1, Status: 200})
		request(2, c.second, c.operation, c.dataID)
		closed := &trace.Mark{Entry: trace.Entry{At: 2 * time.Second}, Name: clientsClosed}
		result := isSilentAfterClose(&trace.Trace{Wire: b.Wire, Marks: []*trace.Mark{closed}, End: 20 * time.Second})
		if result.Passed() != c.passes {
			t.Errorf("%s: expected a pass to be %t, found: %s", name, c.passes, result.Reason)
		}
	}
}
