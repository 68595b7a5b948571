// Package config stores and serves configurations, independent of the transport. behaviour.Config has the differences between
// lines.
//
// A write is stored at once. The next dump, a periodic task, serves it to clients and notifies listeners.
package config

import (
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
	"github.com/nacos-tck/nacos-tck/refserver/internal/fuzzy"
)

// Store has the configurations of a server. Its methods may be called from any goroutine. State that survives a restart changes
// only through a committed Change.
type Store struct {
	b        behaviour.Config
	settings Settings
	clock    *clock.Clock
	epoch    time.Time
	// writes commits changes.
	writes *durable.Writer[Change]

	mu      sync.RWMutex
	entries map[Key]*entry
	// rows are all formal configurations by id, history all rows by number.
	rows    []*Config
	history []*History
	// inTenant has the rows of each namespace by id. inGroup counts the rows of the default namespace by group.
	inTenant   map[string][]*Config
	inGroup    map[string]int
	capacities map[CapacityKey]*Capacity
	nid        int64
	// named has the removals of the rows that are stored under the name of the default namespace; see commit.
	named map[Change]bool

	dumps    dumpQueue
	switches switches
	aggrs    aggregates
	watchers watchers
	watches  fuzzy.Watches[Key]
	polls    polls
	lastID   int64
	share    int64

	jobs  clock.JobFilter
	stops []func()
}

// New starts an empty store. Close stops its timers.
func New(b behaviour.Config, settings Settings, c *clock.Clock) *Store {
	store := &Store{
		b: b, settings: settings, clock: c, epoch: c.Now(), entries: map[Key]*entry{}, named: map[Change]bool{},
		inTenant: map[string][]*Config{}, inGroup: map[string]int{}, capacities: map[CapacityKey]*Capacity{},
		dumps: newDumps(), watchers: newWatchers(), polls: newPolls(),
	}
	store.watches = newWatches(store)
	store.writes = durable.NewWriter(&store.mu, c.Now, store.apply)
	store.stops = append(store.stops, c.Every(b.CleaningInitial, b.CleaningPeriod, store.cleanHistory))
	if b.Watched {
		store.stops = append(store.stops, c.Every(b.WatchTrimPeriod, b.WatchTrimPeriod, store.trimPatterns))
	}
	return store
}

// Behaviour returns the behaviour of the store.
func (c *Store) Behaviour() behaviour.Config { return c.b }

// Settings returns the settings of the store.
func (c *Store) Settings() Settings { return c.settings }

// Now returns the time of the store's clock.
func (c *Store) Now() time.Time { return c.clock.Now() }

// Close stops all timers, ends all long polls without a change, and rejects further writes. It must not be called from a task
// of the clock.
func (c *Store) Close() {
	for _, stop := range c.stops {
		stop()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.writes.Close()
	c.dumps.stop()
	c.polls.endAll()
}

// uptime returns the time since the start of the store.
func (c *Store) uptime() time.Duration { return c.clock.Now().Sub(c.epoch) }

// nextID returns an id that is greater than all previous ids.
func (c *Store) nextID() int64 {
	c.lastID = c.ownNumber(max(c.lastID+1, c.clock.Now().UnixMilli()<<20))
	return c.lastID
}

// shares is the number of shares that ShareNumbers divides the ids into.
const shares = 1 << 12

// ShareNumbers lets the servers of a cluster create ids at the same time: each uses those of its own share.
func (c *Store) ShareNumbers(share uint32) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.share = 1 + int64(share%(shares-1))
}

// ownNumber returns the next number of this server, from n on.
func (c *Store) ownNumber(n int64) int64 {
	if c.share == 0 {
		return n
	}
	return n + (c.share-n%shares+shares)%shares
}

// LastID returns the greatest id of any configuration or variant so far, 0 if there was none.
func (c *Store) LastID() int64 {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.lastID
}

// entry returns the state of a key. It creates a missing entry.
func (c *Store) entry(key Key) *entry {
	e := c.entries[key]
	if e == nil {
		e = &entry{key: key}
		c.entries[key] = e
	}
	return e
}

// release deletes the entry of a key if it is empty.
func (c *Store) release(key Key) {
	if e := c.entries[key]; e != nil && e.empty() {
		delete(c.entries, key)
	}
}
