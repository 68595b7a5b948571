// Package raftlog is the durable.Log of a cluster. It replicates the writes of all members with Raft.
//
// A write locks its keys at the leader, reads the state of its own member, and proposes an entry to the leader. So
// writes of different members behave as if they were made one after the other. The leader stores an entry only in the
// term in which its keys were locked.
package raftlog

import (
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
)

// The purposes of connections between members.
const (
	purposeRaft   = "raft"
	purposeWrites = "writes"
)

// Config configures a member.
type Config struct {
	Peers cluster.Peers
	// Disk keeps the log. The member does not close it.
	Disk *Disk
	// Election is how long the members wait for a leader that does not answer before they elect another one.
	Election time.Duration
	// Stale is how long a former leader shows itself as the leader when there is another one.
	Stale time.Duration
	// Moves is set if all members start at the same time, maybe with new addresses.
	Moves bool
	// Founders are the members with which every log begins; nil for those of Peers. The leader adds the others.
	Founders []string
	// Rejoins is set if the member was part of the running cluster before. Its leader knows who has joined or left since.
	Rejoins   bool
	Snapshots SnapshotOptions
	Log       *slog.Logger
}

// Node is a member of the cluster.
type Node struct {
	self      string
	peers     cluster.Peers
	log       *slog.Logger
	machine   *machine
	raft      *raft.Raft
	transport *raft.NetworkTransport
	disk      *Disk
	listeners []net.Listener
	conns     conns
	closed    chan struct{}
	stopped   chan struct{} // is closed once Raft commits nothing more
	running   sync.WaitGroup
	closing   sync.Once
	number    atomic.Uint64
	stale     time.Duration
	// snapshotting has an element while Snapshot runs. Waiting for a mutex would stop virtual time.
	snapshotting chan struct{}

	mu sync.Mutex
	// leadership is set while this member is the leader.
	leadership *leadership
	former     former
	// nextLeader is closed and replaced when this member learns of a leader.
	nextLeader chan struct{}
	// remote has the connection to the last other leader, or nil. Who takes it out may replace it.
	remote chan *remote
}

// Open starts a member. It has the state of its disk at once, and that of the cluster as soon as there is a leader.
func Open(c Config) (*Node, error) {
	n := &Node{
		self: c.Peers.Self(), peers: c.Peers, disk: c.Disk, stale: c.Stale, log: c.Log, nextLeader: make(chan struct{}),
		machine: newMachine(c.Peers.Self(), c.Log), closed: make(chan struct{}), stopped: make(chan struct{}), remote: make(chan *remote, 1),
		snapshotting: make(chan struct{}, 1),
	}
	n.number.Store(rand.Uint64())
	n.remote <- nil
	if err := n.open(c); err != nil {
		return nil, errors.Join(err, n.Close())
	}
	return n, nil
}

func (n *Node) open(c Config) error {
	elected := make(chan bool, 16)
	conf := raft.DefaultConfig()
	conf.LocalID = raft.ServerID(n.self)
	conf.NotifyCh = elected
	conf.HeartbeatTimeout = c.Election
	conf.ElectionTimeout = c.Election
	conf.LeaderLeaseTimeout = c.Election
	conf.MaxAppendEntries = 512
	conf.BatchApplyCh = true
	conf.TrailingLogs = trailingLogs
	conf.SnapshotThreshold = 4096
	conf.SnapshotInterval = 15 * time.Second
	conf.ShutdownOnRemove = false
	conf.NoLegacyTelemetry = true
	conf.Logger = hclog.FromStandardLogger(slog.NewLogLogger(n.log.Handler(), slog.LevelDebug), &hclog.LoggerOptions{Level: hclog.Info})

	sessions, err := n.listen(purposeWrites)
	if err != nil {
		return err
	}
	stream, err := n.listen(purposeRaft)
	if err != nil {
		return err
	}
	n.transport = raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream: streams{stream, n}, MaxPool: 3, Timeout: raftTimeout,
		Logger:          hclog.NewNullLogger(), // its goroutines outlive Close, and would then log each connection that has ended
		MaxRPCsInFlight: 1,                     // more can block replication for ever after a rejected entry (raft 1.8.0)
	})
	if err := n.bootstrap(*conf, c); err != nil {
		return err
	}
	n.machine.snapshots = c.Snapshots
	_, n.machine.hasOwnSnapshot = c.Disk.lastSnapshot()
	n.raft, err = raft.NewRaft(conf, n.machine, c.Disk.logs, c.Disk.stable, c.Disk.snapshots, n.transport)
	if err != nil {
		return fmt.Errorf("start Raft: %w", err)
	}
	leaders := n.observeLeader()
	if err := n.machine.replay(c.Disk); err != nil {
		return err
	}
	n.running.Go(func() { n.lead(elected, leaders) })
	n.running.Go(func() { n.serveSessions(sessions) })
	needed := len(n.peers.Members())/2 + 1
	if c.Moves && !c.Rejoins {
		needed = len(n.peers.Members()) // so that the leader does not depend on who starts first
	}
	n.running.Go(func() { n.electFirst(needed) })
	n.running.Go(n.followMembers)
	return nil
}

func (n *Node) listen(purpose string) (net.Listener, error) {
	l, err := n.peers.Listen(purpose)
	if err == nil {
		n.listeners = append(n.listeners, l)
	}
	return l, err
}

// raftTimeout is how long Raft waits for another member to answer.
const raftTimeout = 2 * time.Second

// bootstrap writes the list of members into an empty log, and compares it with that of an existing one.
func (n *Node) bootstrap(conf raft.Config, c Config) error {
	if c.Founders == nil {
		c.Founders = n.peers.Members()
	}
	var members raft.Configuration
	for _, address := range c.Founders {
		members.Servers = append(members.Servers, server(address))
	}
	d := n.disk
	used, err := raft.HasExistingState(d.logs, d.stable, d.snapshots)
	switch {
	case err != nil:
		return err
	case used && c.Rejoins, !slices.Contains(c.Founders, n.self):
		return nil
	case !used:
		return raft.BootstrapCluster(&conf, d.logs, d.stable, d.snapshots, n.transport, members)
	}
	look := conf // GetConfiguration changes it
	look.NoSnapshotRestoreOnStart = true
	known, err := raft.GetConfiguration(&look, newMachine(n.self, n.log), d.logs, d.stable, d.snapshots, n.transport)
	switch {
	case err != nil:
		return fmt.Errorf("read the members from the log: %w", err)
	case slices.Equal(addressesOf(known), addressesOf(members)):
		return nil
	case c.Moves && 2*len(members.Servers) <= len(known.Servers):
		return fmt.Errorf("the data directory belongs to a cluster of %d servers: start at least %d with their data, because fewer may not have all data",
			len(known.Servers), len(known.Servers)/2+1)
	case c.Moves:
		return raft.RecoverCluster(&conf, newMachine(n.self, n.log), d.logs, d.stable, d.snapshots, n.transport, members)
	}
	return fmt.Errorf("the data directory belongs to a cluster of %s, but the members are %s: start it with the same members, or choose another directory",
		strings.Join(addressesOf(known), ", "), strings.Join(addressesOf(members), ", "))
}

// addressesOf returns the addresses of members in order.
func addressesOf(members raft.Configuration) []string {
	all := make([]string, len(members.Servers))
	for i, m := range members.Servers {
		all[i] = string(m.Address)
	}
	slices.Sort(all)
	return all
}

// header returns the start of messages to Raft on other members.
func (n *Node) header() raft.RPCHeader {
	own := server(n.self)
	return raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(own.ID), Addr: n.transport.EncodePeer(own.ID, own.Address)}
}

func server(address string) raft.Server {
	return raft.Server{ID: raft.ServerID(address), Address: raft.ServerAddress(address)}
}

// Attach restores the state in empty domains. From then on they get all writes of the cluster.
func (n *Node) Attach(domains ...durable.Domain) error { return n.machine.attach(domains) }

// Close ends the member. Waiting writes fail.
func (n *Node) Close() (problem error) {
	n.closing.Do(func() { problem = n.close() })
	return problem
}

func (n *Node) close() (problem error) {
	close(n.closed)
	if n.raft != nil {
		problem = n.raft.Shutdown().Error()
	}
	close(n.stopped)
	for _, l := range n.listeners {
		problem = errors.Join(problem, l.Close())
	}
	if n.transport != nil {
		problem = errors.Join(problem, n.transport.Close())
	}
	n.conns.closeAll()
	n.running.Wait()
	return problem
}

// leads returns the leadership of this member, nil if it does not lead.
func (n *Node) leads() *leadership {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.leadership
}

func (n *Node) setLeadership(l *leadership) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.leadership != nil {
		close(n.leadership.locks.over)
	}
	if n.leadership = l; l != nil {
		n.former = former{term: l.locks.term}
	}
}
