// Package distro shares ephemeral instances between the members of a cluster, as Nacos does with its Distro protocol: each member has
// all instances, and one member is responsible for each of them.
//
// A single server is responsible for all instances, and sends nothing.
package distro

import (
	"encoding/gob"
	"errors"
	"maps"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// Messages between members.
type (
	// syncShares has shares that have changed. Those without publications have ended.
	syncShares struct{ Shares []naming.Share }
	// verify has the revisions of all shares that its sender is responsible for. The answer are the ids of those that differ.
	verify struct {
		Revisions  map[string]uint64
		OfServices bool
	}
	// load asks for all shares of services, or of clients. The answer is syncShares.
	load struct {
		From       string
		OfServices bool
	}
)

// Node is a member of a cluster.
type Node struct {
	b        behaviour.Cluster
	peers    cluster.Peers
	members  *cluster.Members
	registry *naming.Registry
	clock    *clock.Clock
	starting func() bool

	mu sync.Mutex
	// waiting are the changes that the other members must still get, by member.
	waiting map[string]*changes
	// loaded is set once the member has the instances of the others.
	loaded bool
	closed bool
	stops  []func()
}

// changes are the shares that have changed for one member.
type changes struct {
	// due has them by the time at which they are sent.
	due map[time.Time][]string
	// known is the set of them.
	known map[string]bool
}

// precision is the share of the delay within which changes travel in one message.
const precision = 20

// New makes a registry that of a member of a cluster. Starting reports whether clients cannot reach the server yet.
func New(peers cluster.Peers, r *naming.Registry, c *clock.Clock, starting func() bool) *Node {
	for _, message := range []any{syncShares{}, verify{}, load{}} {
		gob.Register(message)
	}
	b := r.Behaviour()
	n := &Node{
		b: b.Cluster, peers: peers, members: cluster.NewMembers(b, peers, c), registry: r, clock: c, starting: starting, waiting: map[string]*changes{},
	}
	r.SetSharing(n)
	n.stops = append(n.stops, c.Every(n.b.VerifyPeriod, n.b.VerifyPeriod, n.verify))
	return n
}

// Close ends all messages.
func (n *Node) Close() {
	n.mu.Lock()
	n.closed = true
	stops := n.stops
	n.mu.Unlock()
	for _, stop := range stops {
		stop()
	}
	n.members.Close()
}

// Peers returns the cluster that this server is a member of.
func (n *Node) Peers() cluster.Peers { return n.peers }

// Members returns what this server knows of the members.
func (n *Node) Members() *cluster.Members { return n.members }

// Owns implements naming.Sharing.
func (n *Node) Owns(tag string) bool {
	if !n.b.OwnsWhileStarting && n.starting() {
		return false
	}
	return n.members.Owner(tag) == n.peers.Self()
}

// Changed implements naming.Sharing.
func (n *Node) Changed(id string) {
	for _, to := range n.members.Others(false) {
		n.schedule(to, n.b.SyncDelay, id)
	}
}

// schedule sends a share to a member after a delay, unless the member gets it anyway.
func (n *Node) schedule(to string, delay time.Duration, ids ...string) {
	unit := max(n.b.SyncDelay/precision, 1)
	due := n.clock.Now().Add(delay + unit).Truncate(unit)
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.closed {
		return
	}
	all := n.waiting[to]
	if all == nil {
		all = &changes{map[time.Time][]string{}, map[string]bool{}}
		n.waiting[to] = all
	}
	for _, id := range ids {
		if all.known[id] {
			continue
		}
		all.known[id] = true
		if all.due[due] == nil {
			n.clock.After(due.Sub(n.clock.Now()), func() { n.send(to, due) })
		}
		all.due[due] = append(all.due[due], id)
	}
}

// send sends the changes that are due. It tries again until the member has them or leaves the cluster.
func (n *Node) send(to string, due time.Time) {
	n.mu.Lock()
	all := n.waiting[to]
	ids := all.due[due]
	delete(all.due, due)
	for _, id := range ids {
		delete(all.known, id)
	}
	closed := n.closed
	n.mu.Unlock()
	up, known := n.members.IsUp(to)
	switch {
	case closed || !known:
	case !up && n.b.SyncNeedsUp:
		n.retry(to, ids)
	default:
		n.sendNow(to, ids)
	}
}

func (n *Node) retry(to string, ids []string) {
	if n.b.RetriesSync {
		n.schedule(to, n.b.SyncRetryDelay, ids...)
	}
}

func (n *Node) sendNow(to string, ids []string) {
	message := syncShares{make([]naming.Share, len(ids))}
	for i, id := range ids {
		message.Shares[i], _ = n.registry.Share(id)
	}
	n.peers.Call(to, message, n.b.ReportTimeout, func(_ any, err error) {
		if err != nil {
			n.retry(to, ids)
		}
	})
}

// verify lets the other members compare their copies, once this one has theirs.
func (n *Node) verify() {
	if !n.isLoaded() {
		return
	}
	own := verify{OfServices: n.registry.SharesServices(), Revisions: n.registry.Revisions(true)}
	if len(own.Revisions) == 0 {
		return
	}
	for _, to := range n.members.Others(true) {
		n.peers.Call(to, own, n.b.ReportTimeout, func(answer any, err error) {
			if differ, ok := answer.([]string); ok && err == nil && len(differ) > 0 {
				n.sendNow(to, differ)
			}
		})
	}
}

// Receive handles a message of another member.
func (n *Node) Receive(from string, message any) (any, error) {
	if n.starting() {
		return nil, syscall.ECONNREFUSED
	}
	switch m := message.(type) {
	case cluster.Report:
		return n.members.Heard(from, m), nil
	case syncShares:
		for _, s := range m.Shares {
			if n.b.TakesForeignChanges || !s.HasOwnerTag() || n.members.Owner(naming.OwnerTag(s.ID)) == from {
				n.registry.Accept(s)
			}
		}
		return true, nil
	case verify:
		return n.compare(from, m), nil
	case load: // also before this member has loaded, or none ever would when all start together
		if m.OfServices != n.registry.SharesServices() && !n.registry.DoubleWrites() {
			return nil, errors.ErrUnsupported
		}
		return syncShares{n.registry.Shares(m.OfServices)}, nil
	}
	return nil, errors.ErrUnsupported
}

// compare returns the ids of the shares whose copies differ. Members that share services ignore all revisions if they are
// responsible for one of them, and drop services that the other one no longer has.
// Source: nacos 1.4.8 naming/src/main/java/com/alibaba/nacos/naming/consistency/ephemeral/distro/DistroConsistencyServiceImpl.java:171-234.
func (n *Node) compare(from string, m verify) []string {
	revisions := m.Revisions
	switch {
	case m.OfServices == n.registry.SharesServices():
	case n.registry.InOldMode():
		return slices.Sorted(maps.Keys(revisions)) // the registry keeps them for 2.0 mode
	default:
		return nil
	}
	if m.OfServices && n.b.Verifies {
		for id := range revisions {
			if n.Owns(naming.OwnerTag(id)) {
				return nil
			}
		}
		n.registry.Drop(func(id string) bool {
			_, listed := revisions[id]
			return !listed && n.members.Owner(naming.OwnerTag(id)) == from
		})
	}
	return n.registry.Renew(revisions)
}

// Load gets all instances from one of the other members, and calls done after the last one was asked. Without any answer it tries
// again later.
func (n *Node) Load(done func()) {
	others := n.members.Others(false)
	if len(others) == 0 || !n.b.LoadsSnapshot {
		n.HasLoaded()
		done()
		return
	}
	n.loadFrom(others, done)
}

func (n *Node) loadFrom(members []string, done func()) {
	if len(members) == 0 {
		n.mu.Lock()
		defer n.mu.Unlock()
		if !n.closed {
			n.clock.After(n.b.LoadRetryDelay, func() { n.Load(func() {}) })
		}
		done()
		return
	}
	request := load{From: n.peers.Self(), OfServices: n.registry.SharesServices()}
	n.peers.Call(members[0], request, n.b.ReportTimeout, func(answer any, err error) {
		all, ok := answer.(syncShares)
		if err != nil || !ok {
			n.loadFrom(members[1:], done)
			return
		}
		for _, s := range all.Shares {
			n.registry.Accept(s)
		}
		n.HasLoaded()
		done()
	})
}

func (n *Node) isLoaded() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.loaded
}

// HasLoaded tells the member that the others have no instances that it needs.
func (n *Node) HasLoaded() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.loaded = true
}

// Waiting returns how many changes other members must still get.
func (n *Node) Waiting() (count int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for to, all := range n.waiting {
		if slices.Contains(n.peers.Members(), to) {
			count += len(all.known)
		}
	}
	return count
}
