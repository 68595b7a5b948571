package watch

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/naming"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// This file records what consumers get of the instances of an application.

// listed is an instance of the application as a server gives it to consumers.
type listed struct {
	Item     trace.Item       `json:"item"`
	Instance adapter.Instance `json:"instance"`
}

// listing has the instances that the servers list at one moment.
type listing []listed

// The moments of listings, besides those before and after each fault.
const (
	atStart        = "at the start"
	beforeShutdown = "before the shutdown"
	afterShutdown  = "after the shutdown"
)

func beforeStep(s *step) string { return "before the step " + s.name }
func afterStep(s *step) string  { return "after the step " + s.name }

// listingTime is how long the listing may lag behind the traffic. It includes two heartbeats.
const listingTime = 12 * time.Second

// of returns the instances at the address of an item. Some lines have one for each cluster.
func (l listing) of(item trace.Item) (instances []adapter.Instance) {
	for _, each := range l {
		if each.Item == item {
			instances = append(instances, each.Instance)
		}
	}
	return instances
}

func (l listing) has(item trace.Item) bool { return len(l.of(item)) > 0 }

// listingAt returns the listing of a moment with its mark, which is nil if the run has none.
func listingAt(t *trace.Trace, moment string) (listing, *trace.Mark) {
	mark := t.Mark(listedMark + moment)
	if mark == nil {
		return nil, nil
	}
	return listingIn(mark), mark
}

func listingIn(mark *trace.Mark) (l listing) {
	_ = json.Unmarshal([]byte(mark.Value), &l) // noteListing has written it
	return l
}

// whileRunning returns all that was listed before the shutdown, oldest first.
func whileRunning(t *trace.Trace) (all listing) {
	for _, mark := range t.Marks {
		if strings.HasPrefix(mark.Name, listedMark) && mark.Name != listedMark+afterShutdown {
			all = append(all, listingIn(mark)...)
		}
	}
	return all
}

// listing looks up each instance that the application has ever asked for. It asks the server that has last served a request for the
// instance, because the other servers learn of a change later.
func (r *run) listing(t *trace.Trace) (l listing) {
	var items []trace.Item
	serverOf := map[trace.Item]string{}
	for _, e := range t.Wire {
		for _, a := range e.Actions {
			if a.Item.Kind != trace.Instance || !e.IsServed() {
				continue
			}
			if serverOf[a.Item] == "" {
				items = append(items, a.Item)
			}
			serverOf[a.Item] = e.Server
		}
	}

	for _, item := range items {
		for _, host := range r.serverAt(serverOf[item]).Hosts(serviceKey(item)) {
			if instance := adapter.Instance(host); instance.Address() == item.Detail {
				l = append(l, listed{Item: item, Instance: *withoutSecrets(&instance)})
			}
		}
	}
	return l
}

func (r *run) serverAt(address string) *refserver.Server {
	return r.servers[slices.Index(harness.Addresses(r.servers...), address)]
}

func serviceKey(item trace.Item) naming.ServiceKey {
	return naming.ServiceKey{Namespace: cmp.Or(item.Namespace, api.DefaultNamespace), Group: item.Group, Name: item.Name}
}

func (r *run) noteListing(moment string) {
	var l listing
	r.read(func(t *trace.Trace) { l = r.listing(t) })

	text, _ := json.Marshal(l) // the server gives only finite weights
	r.note(listedMark+moment, string(text))
}

// noteFirstListing waits for what the servers do by themselves: they tell each other of an instance, and a heartbeat makes it healthy.
func (r *run) noteFirstListing() {
	r.await(r.Now()+listingTime, func(t *trace.Trace) bool {
		l := r.listing(t)
		return !slices.ContainsFunc(keptInstances(t), func(w *wish) bool {
			awaitsBeat := w.needsBeats() && slices.ContainsFunc(l.of(w.item), func(i adapter.Instance) bool { return !i.Healthy })
			return awaitsBeat || !l.has(w.item)
		})
	})
	r.noteListing(atStart)
}

// keptInstances returns the instances that the application has registered, and neither withdrawn nor lost before the faults.
func keptInstances(t *trace.Trace) []*wish {
	return trace.Filter(wishesIn(t), func(w *wish) bool { return w.item.Kind == trace.Instance && !isWrittenOff(t, w.item) })
}

// noteListingAfter gives the instances that the traffic shows as restored the time to be listed as before the fault.
func (r *run) noteListingAfter(s *step) {
	r.closeSilentConnections(s)
	isSettled := r.await(r.Now()+listingTime, func(t *trace.Trace) bool {
		_, lost := recovery(viewOf(t, s), s)
		return slices.ContainsFunc(lost, isInstance) || !changeSince(t, beforeStep(s), r.listing(t)).Failed()
	})

	// If the time is over, an instance that is missing proves nothing.
	isCutShort := !isSettled && r.Holds(func(t *trace.Trace) bool {
		return t.End >= r.deadline && changeSince(t, beforeStep(s), r.listing(t)).Code == trace.Missing
	})
	if !isCutShort && !r.hasEnded() {
		r.noteListing(afterStep(s))
	}
}

// closeSilentConnections does what the servers would do half a minute later. Until then, they list the instances of such a connection
// in place of those that the application has restored.
func (r *run) closeSilentConnections(s *step) {
	var left []*trace.Connection
	r.read(func(t *trace.Trace) {
		view := viewOf(t, s)
		_, lost := recovery(view, s)
		if f := trace.Last(view.Faults); f != nil && f.Kind == trace.Silence && len(lost) == 0 {
			left = view.Hit(f)
		}
	})

	for _, c := range left {
		r.serverAt(c.SetUp.Server).CloseConnection(c.SetUp.Connection)
	}
	if len(left) > 0 {
		r.Sleep(steadyTime)
	}
}

func isInstance(item trace.Item) bool { return item.Kind == trace.Instance }
