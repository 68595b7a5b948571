package trace

import (
	"cmp"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// PollsConfigurations marks the trace of a client whose listeners read their configurations at intervals.
const PollsConfigurations = "the client polls its configurations"

// ComparesClusters marks a trace whose servers renew an instance only for a heartbeat that names its cluster.
const ComparesClusters = "heartbeats must name the cluster"

// Holding is an item that a client has on a server, and that is lost with its connection or with the server.
type Holding struct {
	Item Item
	// First and Last are the requests that have put it there or confirmed it.
	First, Last *Event
	// Instance has the fields of the last registration. It is nil if there were only light heartbeats.
	Instance *adapter.Instance
	// isOneRead is true for a service that was listed only once over HTTP, which does not show that the client polls it.
	isOneRead bool
}

// Held returns what the client had on the servers at a time.
func (t *Trace) Held(at time.Duration) []*Holding {
	return Filter(t.Gained(0, at), func(h *Holding) bool { return !h.isOneRead && !h.hasLapsed(at) })
}

// hasLapsed reports whether the client has stopped its beats or polls, which is how it gives up an item over HTTP.
func (h *Holding) hasLapsed(at time.Duration) bool {
	const longestPause = 35 * time.Second
	isWaiting := !h.Last.Answered && !h.Last.Abandoned
	return h.Last.Protocol == refserver.HTTP && !isWaiting && at-h.Last.At-h.Last.Took > longestPause
}

// Gained returns what the client has put on the servers from one time on, and still had there just before another.
func (t *Trace) Gained(from, until time.Duration) []*Holding {
	var all holdings
	polls := t.Mark(PollsConfigurations) != nil
	forgotten := Filter(t.FaultsOf(Forgotten), func(f *Fault) bool { return from <= f.At && f.At < until })
	for _, e := range t.Between(from, until) {
		switch {
		case e.IsEnd() && e.Protocol == refserver.GRPC && e.At < until:
			all.remove(e, func(Item) bool { return true })
		case polls && e.ReadsConfiguration() && e.IsServed():
			all.confirm(e, e.Actions[0])
		case e.IsServed():
			all.apply(e)
		}
	}

	// No event shows that a server has forgotten a connection.
	return slices.DeleteFunc(all, func(h *Holding) bool {
		return slices.ContainsFunc(forgotten, func(f *Fault) bool {
			return h.Last.Protocol == refserver.GRPC && h.Last.At <= f.At && f.Affects(h.Last)
		})
	})
}

// ReadsConfiguration reports whether the event is a request for the content of a configuration.
func (e *Event) ReadsConfiguration() bool {
	return len(e.Actions) > 0 && e.Actions[0].Verb == Read && e.Actions[0].Item.Kind == Listener
}

// IsServed reports whether the server has done what a request asks for. That includes the read of a configuration that does not exist,
// and a long poll that the server holds.
func (e *Event) IsServed() bool {
	if e.Effect() == "" {
		return e.IsLongPoll()
	}
	return e.Effect() == refserver.EffectDone || e.Effect() == refserver.EffectNotFound
}

type holdings []*Holding

func (all *holdings) remove(at *Event, matches func(Item) bool) {
	*all = slices.DeleteFunc(*all, func(h *Holding) bool { return h.Last.place() == at.place() && matches(h.Item) })
}

// apply changes the holdings as a server does.
func (all *holdings) apply(e *Event) {
	for i, a := range e.Actions {
		if a.Instance != nil && !a.Instance.Ephemeral { // the server stores it
			continue
		}
		if a.Item.Kind == Instance && e.Protocol == refserver.GRPC && i == 0 {
			// A connection has one instance or one batch in each service, which each request replaces or removes as a whole.
			all.remove(e, func(item Item) bool { return a.Item.Whole().Covers(item) && !e.Does(Add, item) })
		}
		switch {
		case a.Verb == Withdraw:
			all.remove(e, func(item Item) bool { return item == a.Item })
		case a.Verb == Add, a.Verb == Beat, a.Verb == Read && a.Item.Kind == Subscription && e.Protocol == refserver.HTTP:
			all.confirm(e, a)
		}
	}
}

func (all *holdings) confirm(e *Event, a Action) {
	h := First(*all, func(h *Holding) bool { return h.Item == a.Item && h.Last.place() == e.place() })
	if h == nil {
		*all = append(*all, &Holding{Item: a.Item, First: e, Last: e, Instance: a.Instance, isOneRead: a.Verb == Read})
		return
	}
	h.Last = e
	h.isOneRead = false
	if a.Verb == Add { // a heartbeat changes no field of an instance that exists
		h.Instance = cmp.Or(a.Instance, h.Instance)
	}
}

// Lost returns what a fault has taken from the client and the application still wants, of some kinds or of all. Each item has its
// newest holding.
func (t *Trace) Lost(f *Fault, kinds ...ItemKind) []*Holding {
	var lost []*Holding
	for _, h := range t.Held(f.At) {
		if !f.Affects(h.Last) || t.isDeregistered(h.Item) || len(kinds) > 0 && !slices.Contains(kinds, h.Item.Kind) {
			continue
		}
		if i := slices.IndexFunc(lost, func(other *Holding) bool { return other.Item == h.Item }); i >= 0 {
			lost[i] = h
		} else {
			lost = append(lost, h)
		}
	}
	return lost
}

// isDeregistered reports whether the application has deregistered an instance with its last call for it. That may not have reached a
// server, or the client may have undone it by mistake, which other checks find.
func (t *Trace) isDeregistered(item Item) bool {
	last := Last(Filter(t.Calls, func(c *Call) bool {
		return c.Command.Instance != nil && c.Command.Service == item.Name && c.Command.Instance.Address() == item.Detail
	}))
	return last != nil && last.Command.Op == adapter.OpDeregister
}

// Regained returns what the client has put on the servers after a fault, and kept while it was observed. Requests on the connections that
// the fault has hit do not count.
func (t *Trace) Regained(f *Fault) []*Holding {
	hit := t.Hit(f)
	return Filter(t.Gained(f.At, t.ObservedUntil(f)), func(h *Holding) bool {
		isOld := slices.ContainsFunc(hit, func(c *Connection) bool { return c.Owns(h.Last) })
		// Over HTTP, a request may have slipped in before the fault took effect.
		return !isOld && (h.Last.Protocol == refserver.GRPC || h.Last.At >= f.Until())
	})
}

// Hit returns the gRPC connections that a fault has disturbed.
func (t *Trace) Hit(f *Fault) []*Connection {
	return Filter(t.Connections(), func(c *Connection) bool {
		// A connection that is set up at the same time can be the answer to the fault.
		return c.SetUp.At < f.At && c.IsOpenAt(f.At) && f.Affects(c.SetUp)
	})
}

// Find returns the first holding of an item, or nil. An item without Detail stands for all details.
func Find(all []*Holding, item Item) *Holding {
	return First(all, func(h *Holding) bool { return item.Covers(h.Item) })
}
