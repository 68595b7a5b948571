package watch

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// wish is an instance, a subscription or a listener that the application has asked for, and not withdrawn.
type wish struct {
	item trace.Item
	// request is the last request that has added the item. Last is that request, or a later heartbeat.
	request, last *trace.Event
	// since is the time of the first request.
	since time.Duration
	// instance is nil unless the request describes one.
	instance *adapter.Instance
}

// wishesIn returns the wishes in the order of their first requests.
func wishesIn(t *trace.Trace) (wishes []*wish) {
	known := map[trace.Item]bool{}
	for _, e := range t.Wire {
		if e.Operation == "BatchInstanceRequest" {
			wishes = slices.DeleteFunc(wishes, func(w *wish) bool { return w.isDroppedBy(e) })
		}

		for _, a := range e.Actions {
			w := trace.First(wishes, func(w *wish) bool { return w.item == a.Item })
			switch {
			case a.Verb == trace.Withdraw:
				wishes = slices.DeleteFunc(wishes, func(other *wish) bool { return other == w })
			case w == nil && (a.Verb == trace.Add || (a.Verb == trace.Beat && !known[a.Item])):
				wishes = append(wishes, &wish{item: a.Item, request: e, last: e, since: e.At, instance: a.Instance})
			case a.Verb == trace.Add:
				w.request = e
				w.last = e
				w.instance = a.Instance
			case w != nil && a.Verb == trace.Beat:
				w.last = e
			}
			known[a.Item] = true
		}
	}
	return wishes
}

// isReplacedBy reports whether a request on the same gRPC connection is about other instances of the same service.
func (w *wish) isReplacedBy(e *trace.Event) bool {
	isOnSameConnection := e.Protocol == refserver.GRPC && e.Connection == w.request.Connection
	return w.item.Kind == trace.Instance && isOnSameConnection && e.IsAbout(w.item.Whole()) && !e.IsAbout(w.item)
}

// isDroppedBy reports whether a batch leaves out an instance on purpose: clients deregister a member by registering the rest of its
// batch. A batch with only other members replaces the instance by mistake.
func (w *wish) isDroppedBy(batch *trace.Event) bool {
	isKept := func(a trace.Action) bool { return batch.IsAbout(a.Item) }
	return w.isReplacedBy(batch) && (isDeregistration(batch) || slices.ContainsFunc(w.request.Actions, isKept))
}

func (w *wish) endsWithConnection() bool {
	return w.request.Protocol == refserver.GRPC && !w.isPersistent()
}

func (w *wish) isPersistent() bool { return w.instance != nil && !w.instance.Ephemeral }

func (w *wish) needsBeats() bool {
	return w.item.Kind == trace.Instance && w.request.Protocol == refserver.HTTP && !w.isPersistent()
}

// cause says why the servers lack an item, as far as the traffic shows it, and returns the event that shows it.
func (w *wish) cause(t *trace.Trace) (string, *trace.Event) {
	later := t.Wire[slices.Index(t.Wire, w.request):]
	replacement := trace.First(later, w.isReplacedBy)
	end := trace.First(later, func(e *trace.Event) bool { return e.IsEnd() && e.Connection == w.request.Connection })

	switch {
	case w.request.IsRejected():
		return "the server rejected the request: " + w.request.Refusal(), w.request
	case w.needsBeats():
		return w.causeInBeats()
	case w.request.Protocol == refserver.HTTP:
		return "the application has stopped polling", w.last
	case replacement != nil:
		return "a request for another instance replaced it, because a gRPC connection has only one instance or batch in a service", replacement
	case end != nil && end.ByClient:
		return "the application ended its connection " + reports.Duration(end.At-w.request.At) + " after the request", end
	case end != nil:
		return "the server closed its connection, which had not answered, " + reports.Duration(end.At-w.request.At) + " after the request", end
	}
	return "the traffic does not show why", w.last
}

func (w *wish) causeInBeats() (string, *trace.Event) {
	switch {
	case !w.last.Does(trace.Beat, w.item):
		return "no heartbeat has named its service, group, namespace and address", w.last
	case w.last.Answered && !w.last.IsServed():
		return "the server does not accept its heartbeats", w.last
	}
	return "its heartbeats have stopped, are too rare, or name another cluster or service in their JSON", w.last
}
