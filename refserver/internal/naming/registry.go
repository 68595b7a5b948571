package naming

import (
	"math/rand/v2"
	"regexp"
	"sync"
	"sync/atomic"
	"time"
	"unique"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
	"github.com/nacos-tck/nacos-tck/refserver/internal/probe"
)

// Registry has the services and clients of a server. Its methods may be called from any goroutine. State that survives a restart
// changes only through a committed Change.
type Registry struct {
	b     behaviour.Behaviour
	clock *clock.Clock
	epoch time.Time
	// writes commits changes.
	writes *durable.Writer[Change]
	// names and clusterNames match the allowed names of services and clusters; nil allows all.
	names, clusterNames *regexp.Regexp

	mu       sync.Mutex
	clients  map[string]*client
	services map[ServiceKey]*service
	marks    map[expiredMetadata]time.Time
	switches Switches
	pushes   PushCounts
	costs    pushLatency
	pushers  map[Kind]Pusher
	// emptyPushes and probeCounts are only for Metrics. The latter counts answered probes by the type of their checker.
	emptyPushes int
	probeCounts map[string]int
	// held are the services whose push tasks became due while pushing was switched off.
	held map[*service]bool
	// byNamespace has the records of services, so that a list of one namespace does not search the others.
	byNamespace map[string]map[*service]bool
	// namespaces are those that ever had a service.
	namespaces map[string]bool
	// created are the namespaces that operators set up, in order of creation.
	created []Namespace
	// sequence numbers publications, so that views keep their order.
	sequence  uint64
	hostLists hostLists

	// sharing connects the registry to those of a cluster, nil for a single server. accepting is set while it takes their data.
	sharing   Sharing
	accepting bool
	// oldMode is set in 1.x mode, and changes under the lock. hidden are the shares that readers do not see meanwhile, by id.
	oldMode atomic.Bool
	hidden  map[string]hiddenShare

	snowflakes snowflakes
	watches    watches

	// probes checks persistent instances, nil if there is no network; random spreads the first checks.
	probes *probe.Pool
	random *rand.Rand

	jobs  clock.JobFilter
	stops []func()
}

// New starts an empty registry that behaves like b. Close ends its timers.
func New(b behaviour.Behaviour, c *clock.Clock) *Registry {
	r := &Registry{
		b: b, clock: c, epoch: c.Now(),
		clients: map[string]*client{}, services: map[ServiceKey]*service{}, marks: map[expiredMetadata]time.Time{},
		random: rand.New(rand.NewPCG(1, 1)), probeCounts: map[string]int{}, byNamespace: map[string]map[*service]bool{},
		switches: defaultSwitches(b), pushers: map[Kind]Pusher{}, held: map[*service]bool{}, namespaces: map[string]bool{},
		names: syntax(b.Services.NameSyntax), clusterNames: syntax(b.Services.ClusterSyntax),
	}
	r.jobs.Fault = b.Mutation.Job
	r.watches = newWatches(r)
	r.writes = durable.NewWriter(&r.mu, c.Now, r.apply)
	r.stops = append(r.stops,
		c.Every(0, b.Cleaning.ClientPeriod, r.dropSilentClients),
		c.Every(b.Cleaning.EmptyServiceInitial, b.Cleaning.EmptyServicePeriod, r.dropEmptyServices),
		c.Every(b.Cleaning.MetadataInitial, b.Cleaning.MetadataPeriod, r.dropExpiredMetadata),
	)
	r.costs = noCosts()
	r.stops = append(r.stops, r.countCosts()...)
	if b.Datagrams.Pollers {
		r.stops = append(r.stops, c.Every(0, b.Datagrams.PollerPeriod, r.dropSilentPollers))
	}
	if b.Watch.Served {
		r.stops = append(r.stops, c.Every(b.Watch.TrimPeriod, b.Watch.TrimPeriod, r.trimPatterns))
	}
	return r
}

// Behaviour returns the behaviour of the registry.
func (r *Registry) Behaviour() behaviour.Behaviour { return r.b }

// Now is the registry's time.
func (r *Registry) Now() time.Time { return r.clock.Now() }

// Every runs f on the registry's clock with a fixed delay, until the returned function is called.
func (r *Registry) Every(delay time.Duration, f func()) (stop func()) {
	return r.clock.Every(delay, delay, f)
}

// uptime is the time since the registry was started.
func (r *Registry) uptime() time.Duration { return r.clock.Now().Sub(r.epoch) }

// SetPusher sets the pusher for clients of a kind. Clients of a kind without a pusher receive no pushes.
func (r *Registry) SetPusher(kind Kind, p Pusher) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.pushers[kind] = p
}

// Close stops all timers and probes, and rejects further changes. It must not be called from a task of the clock.
func (r *Registry) Close() {
	for _, stop := range r.stops {
		stop()
	}
	r.stopTasks()
	if r.probes != nil {
		r.probes.Close()
	}
}

func (r *Registry) stopTasks() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.writes.Close()
	for _, c := range r.clients {
		c.stopBeatCheck()
		c.healthCheck.stop()
	}
	for _, m := range r.watches.messages {
		m.task.Stop()
	}
	clear(r.watches.messages)
	for _, s := range r.services {
		s.stopHealthChecks()
		if s.push != nil {
			s.push.task.Stop()
			s.push = nil
		}
		s.stopBeatCheck()
	}
}

// intern makes equal names share their memory.
func intern(s string) string { return unique.Make(s).Value() }
