package naming

import (
	"cmp"
	"errors"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/wire"
)

// pushTask is the one pending push of a service.
type pushTask struct {
	task *clock.Task
	// start is when the earliest of the merged requests came.
	start time.Time
	delay time.Duration
	// targets are the ids of the clients to push to; nil for all subscribers.
	targets map[string]bool
	// view replaces the current one unless it is nil.
	view *snapshot
}

// changed schedules a new view of a service and, if pushes is true, its push to all subscribers.
func (r *Registry) changed(s *service, pushes bool) {
	s.updated = r.clock.Now()
	s.assumesEphemeral = false
	r.announce(s)
	r.invalidateView(s)
	if pushes && (!r.accepting || r.b.Cluster.PushesRemoteChanges) {
		r.schedule(s, r.b.Push.Delay, allSubscribers)
	} else {
		r.schedule(s, r.b.Push.Delay, noSubscribers)
	}
}

// invalidateView drops the cached view on release lines where readers always see the current state.
func (r *Registry) invalidateView(s *service) {
	if !r.b.View.Cached {
		s.cache = nil
	}
}

// Targets of a push other than a single client. No client has one of these ids.
const (
	allSubscribers = ""
	noSubscribers  = "#"
)

// schedule asks for a push of a service to one client, to all or to none, and merges it with the pending one: the
// earliest start counts, with the delay of the latest request.
func (r *Registry) schedule(s *service, delay time.Duration, target string) {
	if old := s.push; old != nil && old.covers(delay, target) && r.b.Push.KeepsEarliestStart {
		return
	}
	next := &pushTask{start: r.clock.Now(), delay: delay}
	if target != allSubscribers {
		next.targets = map[string]bool{target: true}
	}
	if old := s.push; old != nil {
		old.task.Stop()
		if old.start.Before(next.start) && r.b.Push.KeepsEarliestStart {
			next.start = old.start
		}
		if old.targets == nil {
			next.targets = nil
		}
		if next.targets != nil {
			for id := range old.targets {
				next.targets[id] = true
			}
		}
	}
	if r.b.Push.SendsFirstChange {
		next.view = r.rebuild(s)
	}
	s.push = next
	r.scheduleTick(s, next.start.Add(delay))
}

// most is how many clients the push may be for.
func (p *pushTask) most() int {
	if p.targets == nil {
		return math.MaxInt
	}
	return len(p.targets)
}

// covers reports whether a request changes nothing about the pending push.
func (p *pushTask) covers(delay time.Duration, target string) bool {
	return p.delay == delay && (p.targets == nil || p.targets[target])
}

// scheduleTick schedules the pending push of a service for the first tick of the push engine at or after due.
func (r *Registry) scheduleTick(s *service, due time.Time) {
	tick := r.b.Push.Tick
	since := due.Sub(r.epoch)
	if late := since % tick; late > 0 {
		since += tick - late
	}
	wait := r.epoch.Add(since).Sub(r.clock.Now())
	p := s.push
	p.task = r.clock.After(max(wait, 0), func() { r.runPushTask(s, p) })
}

type delivery struct {
	pusher Pusher
	to     Subscription
	view   *PushedView
}

// PushedView is what one push sends to all subscribers that see a service alike.
type PushedView struct {
	wire.ServiceInfo
	encode func() ([]byte, error)
}

// NewPushedView makes a view that is encoded once, however many receive it.
func NewPushedView(info wire.ServiceInfo) *PushedView {
	return &PushedView{info, sync.OnceValues(func() ([]byte, error) { return wire.Marshal(info) })}
}

// JSON is the view as it is sent. It must not be changed.
func (v *PushedView) JSON() ([]byte, error) { return v.encode() }

// runPushTask renews the view of a service and sends it. It runs as a task of the clock.
func (r *Registry) runPushTask(s *service, p *pushTask) {
	r.mu.Lock()
	if s.push != p {
		r.mu.Unlock()
		return
	}
	if !r.switches.PushEnabled && r.b.Push.StopsWithSwitch {
		r.held[s] = true
		r.mu.Unlock()
		return
	}
	s.push = nil
	deliveries := r.deliveries(s, p)
	r.release(s)
	r.mu.Unlock()
	for i := range deliveries {
		d := &deliveries[i]
		d.pusher.Push(d.to, d.view, func(err error) { r.pushed(d.to, p.start, err) })
		if again := r.b.Push.RepeatAfter; again > 0 {
			r.clock.After(again, func() { d.pusher.Push(d.to, d.view, func(error) {}) })
		}
	}
}

func (r *Registry) deliveries(s *service, p *pushTask) []delivery {
	snap := cmp.Or(p.view, r.rebuild(s))
	// Subscribers with the same sight get the same view.
	type sight struct {
		kind     Kind
		clusters string
	}
	views := map[sight]*PushedView{}
	subscribers := r.subscribersOf(s)
	all := make([]delivery, 0, min(len(subscribers), p.most()))
	for c := range subscribers {
		if len(all) > 0 && !r.b.Push.EverySubscriber {
			break
		}
		if r.dropIfSilent(c) || p.targets != nil && !p.targets[c.id] || r.pushers[c.kind] == nil {
			continue
		}
		to := Subscription{c.id, s.key, c.subscriptions[s]}
		if r.skipsInJob(behaviour.ServicePush, s, to.Subscriber.Clusters) {
			continue
		}
		seen := sight{c.kind, to.Subscriber.Clusters}
		if r.b.Push.SharesViews {
			seen.clusters = ""
		}
		view := views[seen]
		if view == nil {
			view = NewPushedView(r.withoutOmitted(r.pushedView(s, snap, to, c.kind)))
			views[seen] = view
		}
		if len(view.Hosts) > 0 || r.b.Push.SendsEmpty {
			all = append(all, delivery{r.pushers[c.kind], to, view})
			if len(view.Hosts) == 0 {
				r.emptyPushes++
			}
		}
	}
	return all
}

// pushedView is what a subscriber is sent. Addresses get the hosts of their clusters in any case.
func (r *Registry) pushedView(s *service, snap *snapshot, to Subscription, kind Kind) wire.ServiceInfo {
	if r.b.Push.SubscriberClusters {
		return r.selectView(s.key, snap, Selection{Clusters: to.Subscriber.Clusters})
	}
	view := r.selectView(s.key, snap, Selection{})
	if kind != Connection {
		view.Clusters = new(wire.Text(to.Subscriber.Clusters))
		wanted := r.clusterFilter(to.Subscriber.Clusters)
		view.Hosts = slices.DeleteFunc(view.Hosts, func(in wire.Instance) bool { return !wanted(string(*in.ClusterName)) })
	}
	return view
}

// withoutOmitted removes from a view what pushes omit.
func (r *Registry) withoutOmitted(view wire.ServiceInfo) wire.ServiceInfo {
	if r.b.Push.OmitsClusters {
		view.Clusters = new(wire.Text)
	}
	if r.b.Push.OmitsWeights {
		for i := range view.Hosts {
			view.Hosts[i].Weight = wire.Double(r.b.Registration.DefaultWeight)
		}
	}
	return view
}

// subscribersOf are the clients that are pushed a service.
func (r *Registry) subscribersOf(s *service) map[*client]bool {
	if !r.b.Push.Namesakes {
		return s.subscribers
	}
	all := map[*client]bool{}
	for key, o := range r.services {
		if key.Name == s.key.Name {
			maps.Copy(all, o.subscribers)
		}
	}
	return all
}

// pushed records the outcome of a push that was requested at start. A failed one is repeated only for that client.
func (r *Registry) pushed(to Subscription, start time.Time, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err == nil {
		r.pushes.Succeeded++
		r.costs.add(r.clock.Now().Sub(start))
		return
	}
	r.pushes.Failed++
	if r.b.Push.Retries && !errors.Is(err, ErrGivenUp) {
		r.schedule(r.record(to.Service), r.b.Push.RetryDelay, to.Client)
	}
}

// resumePushes schedules the pushes that became due while pushing was switched off.
func (r *Registry) resumePushes() {
	for s := range r.held {
		if s.push != nil {
			r.scheduleTick(s, r.clock.Now())
		}
	}
	clear(r.held)
}

// PushCounts count pushes since the start or the last reset.
type PushCounts struct {
	// Succeeded and Failed are the pushes whose outcome is known.
	Succeeded, Failed int
	// AverageCost and MostCost are what those of the last minute took that succeeded, negative when there were none. The
	// average is up to 15 s old.
	AverageCost, MostCost time.Duration
}

// Pushes counts pushes, and starts to count again when reset is true.
func (r *Registry) Pushes(reset bool) PushCounts {
	r.mu.Lock()
	defer r.mu.Unlock()
	counts := r.pushes
	counts.AverageCost = r.costs.average
	counts.MostCost = r.costs.most
	if reset {
		r.pushes = PushCounts{}
		r.costs = noCosts()
	}
	return counts
}
