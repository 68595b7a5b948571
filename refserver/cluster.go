package refserver

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/cluster"
)

// Cluster is a number of servers in this process that are members of one Nacos cluster. Its methods identify them by their index,
// which starts at 0. They can be called from any goroutine.
type Cluster struct {
	network *cluster.Network

	mu sync.Mutex
	// nodes is replaced, never changed.
	nodes []*Server
}

// PortStep is the distance between the HTTP ports of members on one host.
const PortStep = 10

// NewCluster returns a cluster of n servers that are not started yet. All have the same options. With WithPort, their HTTP ports
// are 10 apart. With WithDataDir, the first one uses the directory itself and each other one a folder in it. On a network in
// memory or with WithHostPerNode, each has its own host, from that of WithHost on.
func NewCluster(n int, opts ...Option) (*Cluster, error) {
	if n < 1 {
		return nil, fmt.Errorf("refserver: NewCluster: expected at least one server, found %d", n)
	}
	c := &Cluster{network: cluster.NewNetwork()}
	for i := range n {
		o := newOptions(opts)
		if err := o.becomeMember(i); err != nil {
			return nil, fmt.Errorf("refserver: NewCluster: %w", err)
		}
		s, err := newServer(o)
		if err != nil {
			return nil, err
		}
		c.nodes = append(c.nodes, s)
	}
	return c, nil
}

// becomeMember changes the options from those of a single server to those of member i of a cluster.
func (o *options) becomeMember(i int) error {
	if o.listeners != (ports{}) {
		return errors.New("WithListeners: expected WithMemoryNetwork for the servers of a cluster")
	}
	if o.port != 0 {
		o.port += i * PortStep
	}
	if o.console != nil && *o.console != 0 {
		o.console = new(*o.console + i*PortStep)
	}
	o.moves = true
	o.seeded = i > 0
	if i > 0 && o.data != "" {
		o.data = filepath.Join(o.data, "node"+strconv.Itoa(i+1))
	}
	if o.memory != nil || o.hostPerNode {
		host, err := netip.ParseAddr(o.host)
		if err != nil {
			return fmt.Errorf("WithHost: expected an IP address, because each server gets its own: %w", err)
		}
		for range i {
			host = host.Next()
		}
		o.host = host.String()
	}
	return nil
}

// RunCluster starts a cluster of n servers for a test and closes it when the test ends. If it cannot start, the test fails at once.
func RunCluster(t T, n int, opts ...Option) *Cluster {
	t.Helper()
	c, err := NewCluster(n, opts...)
	if err != nil {
		t.Fatalf("%v", err)
	}
	if err := c.Start(t.Context()); err != nil {
		t.Fatalf("start the cluster of reference servers: %v", err)
	}
	t.Cleanup(func() {
		if err := c.Close(); err != nil {
			t.Errorf("close the cluster of reference servers: %v", err)
		}
	})
	return c
}

// Start starts the given servers, all if none is given. When it returns, they answer. A server that was stopped starts again at its
// former addresses, and gets the ephemeral instances of the others first. If the first start fails, the cluster is closed.
func (c *Cluster) Start(ctx context.Context, nodes ...int) error {
	if c.Node(0).http != nil {
		return c.each(nodes, func(s *Server) error {
			c.network.Return(s.peers.(*cluster.Node))
			return s.resume(ctx)
		})
	}
	if len(nodes) > 0 {
		return errors.New("refserver: start: the cluster was not started yet: start all servers first")
	}
	for _, s := range c.servers() {
		if err := s.open(ctx); err != nil {
			return errors.Join(err, c.Close())
		}
		s.peers = c.network.Join(s.Addr(), s.clock)
		s.founds = true
	}
	if err := c.found(ctx); err != nil {
		return errors.Join(err, c.Close())
	}
	// Now the first server has written the seed.
	return c.each(nil, func(s *Server) error { return s.current().catchUp(ctx) })
}

// found runs all servers for the first time. If one fails, the others stop waiting for it.
func (c *Cluster) found(ctx context.Context) error {
	founders, err := withLogs(c.servers())
	if err != nil {
		return fmt.Errorf("refserver: start: %w", &DataError{err})
	}
	group, ctx := errgroup.WithContext(ctx)
	for _, s := range c.servers() {
		s.founders = founders
		group.Go(func() error { return s.run(ctx) })
	}
	return group.Wait()
}

// each calls f for the given servers at the same time, for all if none is given.
func (c *Cluster) each(nodes []int, f func(*Server) error) error {
	if len(nodes) == 0 {
		for i := range c.servers() {
			nodes = append(nodes, i)
		}
	}
	var running sync.WaitGroup
	problems := make([]error, len(nodes))
	for at, i := range nodes {
		running.Go(func() { problems[at] = f(c.Node(i)) })
	}
	running.Wait()
	return errors.Join(problems...)
}

// Close stops all servers.
func (c *Cluster) Close() error {
	for i, s := range c.servers() {
		if s.peers != nil {
			c.Resume(i)
		}
	}
	return c.each(nil, (*Server).Close)
}

// Size returns the number of servers, running or not.
func (c *Cluster) Size() int { return len(c.servers()) }

// Node returns a server.
func (c *Cluster) Node(i int) *Server { return c.servers()[i] }

func (c *Cluster) servers() []*Server {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.nodes
}

// Addrs returns the addresses of the HTTP ports, for clients that know several servers.
func (c *Cluster) Addrs() []string {
	all := make([]string, len(c.servers()))
	for i, s := range c.servers() {
		all[i] = s.Addr()
	}
	return all
}

// Stop ends a server until Start, as SIGTERM does: its connections and ports close. It stays in the list of members.
func (c *Cluster) Stop(i int) error { return c.halt(i) }

// Kill ends a server until Start, as SIGKILL does. Like Stop, it loses ephemeral instances that the others do not have yet: real
// servers send nothing more when they end.
func (c *Cluster) Kill(i int) error { return c.halt(i) }

// halt ends a server, and its pause if it has one.
func (c *Cluster) halt(i int) error {
	if c.Node(i).isRunning() {
		c.Resume(i)
	}
	return c.Node(i).halt()
}

// Erase removes the data of a stopped server, as if its disk had been replaced. After Start it gets the data from the others.
func (c *Cluster) Erase(i int) error {
	s := c.Node(i)
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.halted {
		return fmt.Errorf("refserver: erase: expected server %d to be stopped: call Stop or Kill first", i)
	}
	if err := s.eraseData(); err != nil {
		return fmt.Errorf("refserver: erase: %w", err)
	}
	return nil
}

// Remove stops a server and removes it from the list of members, until Start. The others notice with their next reports, and it
// loses its vote.
func (c *Cluster) Remove(i int) error {
	err := c.halt(i)
	c.network.Leave(c.Node(i).Addr())
	return err
}

// SetListed takes a server out of the member lists of the others, as an edit of their cluster.conf does, or puts it back. Unlike after
// Remove, it keeps running with its clients and its own list.
func (c *Cluster) SetListed(i int, listed bool) { c.network.SetListed(c.Node(i).Addr(), listed) }

// Pause makes a server do nothing until Resume, as SIGSTOP does: its ports accept connections, but nobody gets an answer.
func (c *Cluster) Pause(i int) {
	s := c.Node(i)
	s.Pause()
	s.peers.(*cluster.Node).SetPaused(true)
	s.clock.Pause()
}

// Resume ends Pause.
func (c *Cluster) Resume(i int) {
	s := c.Node(i)
	s.peers.(*cluster.Node).SetPaused(false)
	s.clock.Resume()
	s.Resume()
}

// Partition cuts the given servers off from all others, in both directions, until Heal. Clients reach all servers.
func (c *Cluster) Partition(nodes ...int) {
	for from := range c.servers() {
		for to := range c.servers() {
			if slices.Contains(nodes, from) != slices.Contains(nodes, to) {
				c.Drop(from, to, 1)
			}
		}
	}
}

// Drop loses a share of what one server sends to another, from 0 for nothing to 1 for everything.
func (c *Cluster) Drop(from, to int, share float64) {
	c.network.Drop(c.Node(from).Addr(), c.Node(to).Addr(), share)
}

// Delay makes everything that one server sends to another take longer.
func (c *Cluster) Delay(from, to int, by time.Duration) {
	c.network.Delay(c.Node(from).Addr(), c.Node(to).Addr(), by)
}

// Heal ends Partition, Drop and Delay.
func (c *Cluster) Heal() { c.network.Heal() }

// Advance moves the time of all servers forward together, as Server.Advance does for one.
func (c *Cluster) Advance(d time.Duration) {
	clocks := make([]*clock.Clock, len(c.servers()))
	for i, s := range c.servers() {
		clocks[i] = s.clock
	}
	clock.Advance(d, clocks...)
}

const (
	// convergencePeriod is how often WaitConverged looks.
	convergencePeriod = 5 * time.Millisecond
	// convergenceLimit is how long WaitConverged waits if the context has no deadline.
	convergenceLimit = time.Minute
)

// WaitConverged waits until all running servers see each other UP and have the same data. It waits for at most a
// minute, or until the deadline of the context. The error says what differs.
func (c *Cluster) WaitConverged(ctx context.Context) error {
	if _, limited := ctx.Deadline(); !limited {
		limit, cancel := context.WithTimeout(ctx, convergenceLimit)
		defer cancel()
		ctx = limit
	}
	for {
		problem := c.difference()
		if problem == nil {
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("refserver: the cluster has not converged: %w", problem)
		case <-time.After(convergencePeriod):
		}
	}
}

// difference returns an error if the running servers do not agree.
func (c *Cluster) difference() error {
	var first map[string]uint64
	var applied uint64
	var addresses []string
	for _, s := range c.servers() {
		if s.isRunning() {
			addresses = append(addresses, s.Addr())
		}
	}
	for _, s := range c.servers() {
		if !s.isRunning() {
			continue
		}
		state := s.current().state
		for _, m := range state.member.Members().All() {
			if slices.Contains(addresses, m.Address) && m.State != cluster.Up {
				return fmt.Errorf("%s sees %s as %s", s.Addr(), m.Address, m.State)
			}
		}
		revisions := state.registry.Revisions(false)
		if first == nil {
			first = revisions
			applied = state.replica.Applied()
		}
		if state.replica.Applied() != applied {
			return fmt.Errorf("%s and %s have applied different durable writes", addresses[0], s.Addr())
		}
		state.configs.DumpWaiting()
		if maps.Equal(first, revisions) {
			continue
		}
		for id := range union(first, revisions) {
			if first[id] != revisions[id] {
				return fmt.Errorf("%s and %s have different instances of %s", addresses[0], s.Addr(), id)
			}
		}
	}
	return nil
}

func union(a, b map[string]uint64) map[string]uint64 {
	all := maps.Clone(a)
	maps.Copy(all, b)
	return all
}

// isRunning reports whether the server has a running process.
func (s *Server) isRunning() bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.process != nil && !s.halted && !s.ended
}

// leader returns the function that returns the leader of the cluster, nil for a single server.
func (st state) leader() func() (member string, term int) {
	if st.replica == nil {
		return nil
	}
	return func() (string, int) {
		status := st.replica.Status()
		if !st.registry.Behaviour().Cluster.ShowsLeader {
			status.Leader = st.member.Peers().Self()
		}
		return status.Leader, int(status.Term)
	}
}

// loadInstances gets the ephemeral instances of the other members before the server answers. When all members start together,
// there are none.
func (s *Server) loadInstances(st state) {
	switch {
	case st.member == nil:
	case s.founds:
		s.founds = false
		st.member.HasLoaded()
	default:
		loaded := make(chan struct{})
		st.member.Load(sync.OnceFunc(func() { close(loaded) }))
		<-loaded
	}
}
