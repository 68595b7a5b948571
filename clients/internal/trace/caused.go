package trace

import (
	"slices"
)

// Caused returns the last few requests that a call has probably caused. Those are the requests during the call that name its service or
// configuration, or that were rejected. If there are no such requests, all requests during the call count.
func (t *Trace) Caused(c *Call) []*Event {
	const most = 3
	during := Filter(t.Between(c.At, c.At+c.Took), func(e *Event) bool { return e.IsRequest() || e.IsRefused() })

	isNamed := func(a Action) bool { return a.Item.Name == c.Command.Service+c.Command.DataID }
	caused := Filter(during, func(e *Event) bool { return e.IsRejected() || slices.ContainsFunc(e.Actions, isNamed) })
	if len(caused) == 0 {
		caused = during
	}
	return caused[max(0, len(caused)-most):]
}

// Explain adds the requests that the calls in the evidence of a result have caused, because a library can hide what the server has
// answered. A call that has succeeded gets them only if the evidence has no traffic yet. A result about a listener
// also gets its subscription and its pushes.
func (t *Trace) Explain(r Result) Result {
	hasTraffic := slices.ContainsFunc(r.parts, func(part Evidence) bool {
		_, isEvent := part.(*Event)
		return isEvent
	})

	for _, call := range r.Calls() {
		if call.Succeeded() && hasTraffic {
			continue
		}
		for _, request := range t.Caused(call) {
			r = r.With(request)
		}
	}
	return t.withSubscription(r)
}

// Calls returns the calls in the evidence.
func (r Result) Calls() (calls []*Call) {
	for _, part := range r.parts {
		if call, isCall := part.(*Call); isCall {
			calls = append(calls, call)
		}
	}
	return calls
}
