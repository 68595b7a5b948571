package raftlog_test

import (
	"log/slog"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
	"github.com/nacos-tck/nacos-tck/refserver/internal/raftlog"
)

// notes is a domain of texts that grow by one letter with each write.
type notes struct {
	mu     sync.Mutex
	texts  map[string]string
	writes *durable.Writer[config.Change]
}

func newNotes() *notes {
	n := &notes{texts: map[string]string{}}
	n.writes = durable.NewWriter(&n.mu, time.Now, func(changes []config.Change, _ time.Time) {
		for _, c := range changes {
			switch c := c.(type) {
			case config.Put:
				n.texts[c.Config.DataID] = c.Config.Content
			case config.Removed:
				delete(n.texts, c.Key.DataID)
			}
		}
	})
	return n
}

func (n *notes) Restore(all []durable.Change) { n.Apply(durable.Entry{Changes: all}) }
func (n *notes) SetLog(l durable.Log)         { n.writes.SetLog(l) }
func (n *notes) Apply(e durable.Entry)        { n.writes.Apply(e) }

// add appends to a text, which is lost if two members do so at the same time without locks.
func (n *notes) add(name, more string) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	defer n.writes.LockKey(name)()
	next := config.Config{Key: config.Key{DataID: name}, Content: n.texts[name] + more}
	return n.writes.Commit(config.Put{Config: next})
}

func (n *notes) remove(name string) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	defer n.writes.LockKey(name)()
	return n.writes.Commit(config.Removed{Key: config.Key{DataID: name}})
}

func (n *notes) all() map[string]string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return maps.Clone(n.texts)
}

// member is a member of a cluster under test. Its disk outlives it.
type member struct {
	peers *cluster.Node
	disk  *raftlog.Disk
	node  *raftlog.Node // nil while it is stopped
	notes atomic.Pointer[notes]
}

const (
	election = time.Second
	stale    = 8 * time.Second
)

func (m *member) start(t *testing.T) {
	t.Helper()
	if m.node != nil {
		return
	}
	node, err := raftlog.Open(raftlog.Config{Peers: m.peers, Disk: m.disk, Election: election, Stale: stale, Log: slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn}))})
	if err != nil {
		t.Fatal(err)
	}
	next := newNotes()
	if err := node.Attach(next); err != nil {
		t.Fatal(err)
	}
	next.SetLog(node.Log(raftlog.Limits{Write: 5 * time.Second, Waits: true}))
	m.node = node
	m.notes.Store(next)
}

func (m *member) stop(t *testing.T) {
	t.Helper()
	if m.node == nil {
		return
	}
	if err := m.node.Close(); err != nil {
		t.Error(err)
	}
	m.node = nil
}

var addresses = []string{"10.0.0.1:8848", "10.0.0.2:8848", "10.0.0.3:8848"}

func startCluster(t *testing.T, network *cluster.Network) []*member {
	t.Helper()
	var members []*member
	for _, address := range addresses {
		members = append(members, &member{peers: network.Join(address, nil), disk: raftlog.NewMemory()})
	}
	for _, m := range members {
		m.start(t)
	}
	return members
}

func TestWritesOfAllMembersReachAll(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		members := startCluster(t, cluster.NewNetwork())
		began := time.Now()
		var writing sync.WaitGroup
		for i, m := range members {
			writing.Go(func() {
				for range 20 {
					if err := m.notes.Load().add("shared", string(rune('a'+i))); err != nil {
						t.Error(err)
					}
				}
			})
		}
		writing.Wait()
		t.Logf("60 writes took %s", time.Since(began))
		time.Sleep(election)
		for _, m := range members {
			text := m.notes.Load().all()["shared"]
			if len(text) != 60 || strings.Count(text, "a") != 20 {
				t.Errorf("expected 20 letters of each member, found %q", text)
			}
		}
		for _, m := range members {
			m.stop(t)
		}
	})
}

// TestALaggingMemberGetsASnapshot: one that was stopped while the others have removed the log that it needs.
func TestALaggingMemberGetsASnapshot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network := cluster.NewNetwork()
		members := startCluster(t, network)
		if err := members[0].notes.Load().add("removed", "x"); err != nil {
			t.Fatal(err)
		}
		time.Sleep(election)
		isolate(network, addresses[2]) // but running, so that its domain has state
		if err := members[0].notes.Load().remove("removed"); err != nil {
			t.Fatal(err)
		}
		for n := range 6000 {
			if err := members[0].notes.Load().add(strconv.Itoa(n%100), "x"); err != nil {
				t.Fatal(err)
			}
		}
		time.Sleep(time.Minute)
		network.Heal()
		time.Sleep(10 * election)
		members[1].stop(t)
		members[1].start(t)
		time.Sleep(election)
		for i, m := range members {
			if found := m.notes.Load().all(); len(found) != 100 || len(found["7"]) != 60 {
				t.Errorf("member %d: expected 100 texts of 60 letters, found %d, %q", i, len(found), found["7"])
			}
			m.stop(t)
		}
	})
}

// TestAFormerLeaderShowsItself until it has known the next one for a while.
func TestAFormerLeaderShowsItself(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network := cluster.NewNetwork()
		members := startCluster(t, network)
		time.Sleep(election)
		leader := slices.Index(addresses, members[0].node.Status().Leader)
		if leader < 0 || members[0].node.Status().Term != 1 {
			t.Fatalf("expected a leader in term 1, found %+v", members[0].node.Status())
		}
		self, other := addresses[leader], (leader+1)%3
		isolate(network, self)
		expect := func(when, old, others string) {
			t.Helper()
			if found := members[leader].node.Status().Leader; found != old {
				t.Errorf("%s: expected %s on the former leader, found %s", when, old, found)
			}
			if found := members[other].node.Status().Leader; (found == self) != (others == self) || found == "" {
				t.Errorf("%s: expected %s on another member, found %q", when, others, found)
			}
		}
		time.Sleep(10 * election)
		next := members[other].node.Status().Leader
		expect("during the cut", self, next)
		network.Heal()
		time.Sleep(stale / 2)
		expect("after the heal", self, next)
		time.Sleep(stale)
		expect("later", next, next)
		for _, m := range members {
			m.stop(t)
		}
	})
}

func TestAWriteGoesToTheNextLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network := cluster.NewNetwork()
		members := startCluster(t, network)
		time.Sleep(election)
		leader := slices.Index(addresses, members[0].node.Status().Leader)
		isolate(network, addresses[leader])
		other := members[(leader+1)%3]
		other.notes.Load().SetLog(other.node.Log(raftlog.Limits{Write: time.Minute, Waits: true}))
		if err := other.notes.Load().add("shared", "x"); err != nil {
			t.Error(err)
		}
		for _, m := range members {
			m.stop(t)
		}
	})
}

// isolate cuts a member off from the others.
func isolate(network *cluster.Network, self string) {
	for _, other := range addresses {
		if other != self {
			network.Drop(self, other, 1)
			network.Drop(other, self, 1)
		}
	}
}

// A clean-up on line 2.0 asks for one snapshot for each Raft group.
func TestSnapshotsCanFollowEachOtherAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network := cluster.NewNetwork()
		var members []*member
		for _, address := range addresses {
			disk, err := raftlog.OpenDirectory(t.TempDir(), "notes", slog.New(slog.DiscardHandler))
			if err != nil {
				t.Fatal(err)
			}
			defer disk.Close()
			members = append(members, &member{peers: network.Join(address, nil), disk: disk})
		}
		for _, m := range members {
			m.start(t)
			defer m.stop(t)
		}

		if err := members[0].notes.Load().add("stored", "x"); err != nil {
			t.Fatal(err)
		}
		for range 3 {
			if err := members[0].node.Snapshot(); err != nil {
				t.Fatal(err)
			}
		}
	})
}
