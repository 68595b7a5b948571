package suite

import (
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestValuesStayUntilSomethingChangesThem(t *testing.T) {
	at := func(second float64) trace.Entry { return trace.Entry{At: time.Duration(second * float64(time.Second))} }
	command := adapter.Command{Op: adapter.OpGet, Client: "c", DataID: "app"}

	served := func(second float64, content string) any {
		return &trace.Event{
			Entry: at(second), Kind: refserver.EventRequest, Protocol: refserver.GRPC, Answered: true, Body: `{"content":"` + content + `"}`,
			Actions: []trace.Action{{Verb: trace.Read, Item: itemOfCommand(command, ""), Effect: refserver.EffectDone}},
		}
	}
	heard := func(second float64, content string) any {
		return &trace.Callback{Entry: at(second), Message: adapter.Message{Type: adapter.TypeEvent, Listener: "l", Content: content}}
	}
	read := func(from, until float64, content string) any {
		answer := adapter.Message{Type: adapter.TypeAnswer, Content: content}
		return &trace.Call{Entry: at(from), Command: command, Answer: answer, Took: at(until - from).At}
	}

	for name, c := range map[string]struct {
		parts    []any
		expected reports.Verdict
	}{
		"one read":                   {[]any{served(1, "a"), read(2, 2, "a")}, reports.Inapplicable},
		"never the present value":    {[]any{served(1, "a"), heard(2, "b")}, reports.Inapplicable},
		"a change":                   {[]any{served(1, "a"), heard(1, "a"), served(9, "b"), heard(9, "b")}, reports.Pass},
		"a change recorded late":     {[]any{served(1, "a"), heard(1, "a"), heard(9, "b"), served(9.1, "b")}, reports.Pass},
		"reordered, and then right":  {[]any{served(1, "b"), heard(1, "b"), heard(2, "a"), heard(3, "b")}, reports.Pass},
		"reordered for good":         {[]any{served(1, "b"), heard(1, "b"), heard(2, "a")}, reports.Fail},
		"reads that overlap":         {[]any{served(1, "b"), read(7, 9, "b"), read(8, 10, "a"), read(11, 11, "b")}, reports.Pass},
		"the same content is served": {[]any{served(1, "b"), read(2, 2, "b"), served(8, "b"), read(9, 9, "a")}, reports.Fail},
		"a fault":                    {[]any{served(1, "b"), heard(1, "b"), &trace.Fault{Entry: at(8)}, heard(9, "a")}, reports.Pass},
	} {
		recorded := &trace.Trace{End: 20 * time.Second}
		recorded.Calls = []*trace.Call{{Command: adapter.Command{Op: adapter.OpListen, DataID: "app", Listener: "l"}}}
		for _, part := range c.parts {
			switch part := part.(type) {
			case *trace.Event:
				recorded.Wire = append(recorded.Wire, part)
			case *trace.Callback:
				recorded.Callbacks = append(recorded.Callbacks, part)
			case *trace.Call:
				recorded.Calls = append(recorded.Calls, part)
			case *trace.Fault:
				recorded.Faults = append(recorded.Faults, part)
			}
		}

		if result := valuesStay(recorded); result.Verdict != c.expected {
			t.Errorf("%s: expected %s, found %s: %s", name, c.expected, result.Verdict, result.Reason)
		}
	}
}
