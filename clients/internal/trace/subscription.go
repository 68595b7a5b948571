package trace

import (
	"cmp"
	"encoding/json"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
)

// Listening returns the last call that has added a listener, or nil.
func (t *Trace) Listening(listener string) *Call {
	return Last(Filter(t.Calls, func(c *Call) bool { return c.addsListener() && c.Command.Listener == listener }))
}

func (c *Call) addsListener() bool {
	return c.Command.Op == adapter.OpSubscribe || c.Command.Op == adapter.OpListen
}

// readsList reports whether a library can answer the call from what a subscription has brought.
func (c *Call) readsList() bool {
	return slices.Contains([]adapter.Op{adapter.OpInstances, adapter.OpSelect, adapter.OpPick}, c.Command.Op)
}

// withSubscription adds how the data should have reached the application: the call that has subscribed, its request, and the pushes
// around the failure. Without them, a reader cannot tell a library that never subscribed from a library that dropped a push.
func (t *Trace) withSubscription(r Result) Result {
	call := t.subscribingCall(r)
	if call == nil {
		return r
	}

	r = r.With(call)
	failedAt := slices.MaxFunc(r.parts, byTime).entry().At
	item := call.item()

	subscribes := func(a Action) bool {
		return a.Verb == Add && Item{Kind: a.Item.Kind, Group: a.Item.Group, Name: a.Item.Name} == item
	}
	requests := Filter(t.Wire, func(e *Event) bool { return slices.ContainsFunc(e.Actions, subscribes) })
	pushes := Filter(t.Wire, func(e *Event) bool { return e.pushedItem() == item })

	r = r.With(cmp.Or(around(requests, failedAt)))
	r = r.With(around(pushes, failedAt))

	inOrder := slices.SortedStableFunc(slices.Values(r.parts), byTime)
	r.parts = nil
	r.Evidence = nil
	return r.With(inOrder...)
}

// subscribingCall returns the call behind the first listener or read of a service in the evidence, or nil.
func (t *Trace) subscribingCall(r Result) *Call {
	for _, part := range r.parts {
		switch part := part.(type) {
		case *Callback:
			return t.Listening(part.Listener)
		case *Call:
			if part.addsListener() || part.readsList() {
				return part
			}
		}
	}
	return nil
}

func byTime(a, b Evidence) int { return cmp.Compare(a.entry().At, b.entry().At) }

// around returns the last event up to a time, and the first event after it. Each can be nil.
func around(events []*Event, at time.Duration) (before, after *Event) {
	before = Last(Filter(events, func(e *Event) bool { return e.At <= at }))
	after = First(events, func(e *Event) bool { return e.At > at })
	return before, after
}

// item returns the service or the configuration of a call. It has no namespace, because pushes of lists name none.
func (c *Call) item() Item {
	if c.Command.Op == adapter.OpListen {
		return Item{Kind: Listener, Group: c.Command.Group, Name: c.Command.DataID}
	}
	return Item{Kind: Subscription, Group: c.Command.Group, Name: c.Command.Service}
}

// pushedItem returns the service or the configuration of a push, and the zero value for other events.
func (e *Event) pushedItem() Item {
	switch {
	case e.IsPush("NotifySubscriberRequest", "dom"):
		return e.pushedList().Item
	case e.IsPush("ConfigChangeNotifyRequest"):
		var config struct{ Group, DataID string }
		_ = json.Unmarshal([]byte(e.RequestBody), &config) // a malformed push is about no configuration
		return Item{Kind: Listener, Group: config.Group, Name: config.DataID}
	}
	return Item{}
}
