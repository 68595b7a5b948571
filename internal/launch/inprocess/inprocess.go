// Package inprocess is a cluster of reference servers in this process.
package inprocess

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/faults"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/wire/memnet"
)

// Options describe a cluster.
type Options struct {
	Nodes int
	Line  string
	// Defect changes the behaviour of the line. It may be nil.
	Defect func(*behaviour.Behaviour)
	// Upgrade, if set, is the line of a node after the fault cluster.Upgrade. UpgradeDefect changes it, and may be nil.
	Upgrade       string
	UpgradeDefect func(*behaviour.Behaviour)
	// Password, if set, turns authentication on, with an administrator whom Nodes log in as.
	Password string
	// Servers returns further options of the servers, such as a seed. It may be nil.
	Servers func() []refserver.Option
}

// Cluster implements cluster.Cluster. Its network is in memory, so it also runs in virtual time.
type Cluster struct {
	servers *refserver.Cluster
	memory  *memnet.Network
	nodes   []*fixtures.Target

	// starting are the nodes that wait for the others before they answer.
	starting sync.WaitGroup
	open     context.Context
	close    context.CancelFunc

	mu      sync.Mutex
	network []*cluster.Fault
	// lines has the line of each node, and next the version after an upgrade, nil for none.
	lines []string
	next  *version
}

// version is a line with its behaviour.
type version struct {
	line      string
	behaviour behaviour.Behaviour
}

func newVersion(line string, defect func(*behaviour.Behaviour)) (*version, error) {
	b, err := behaviour.ForLine(behaviour.Line(line))
	if err != nil {
		return nil, err
	}
	if defect != nil {
		defect(&b)
	}
	return &version{line: line, behaviour: b}, nil
}

// electionTimeout is that of real servers.
const electionTimeout = 5 * time.Second

// Start starts the servers.
func Start(ctx context.Context, o Options) (*Cluster, error) {
	first, err := newVersion(o.Line, o.Defect)
	if err != nil {
		return nil, err
	}
	c := &Cluster{memory: &memnet.Network{}}
	if o.Upgrade != "" {
		if err := c.SetUpgrade(o.Upgrade, o.UpgradeDefect); err != nil {
			return nil, err
		}
	}
	options := []refserver.Option{
		refserver.WithBehaviour(first.behaviour), refserver.WithMemoryNetwork(c.memory), refserver.WithElectionTimeout(electionTimeout),
	}
	if o.Password != "" {
		options = append(options, refserver.WithAuthentication(refserver.PasswordAuthentication(o.Password)))
	}
	if o.Servers != nil {
		options = append(options, o.Servers()...)
	}
	if c.servers, err = refserver.NewCluster(o.Nodes, options...); err != nil {
		return nil, err
	}
	if err := c.servers.Start(ctx); err != nil {
		return nil, err
	}
	c.open, c.close = context.WithCancel(context.Background())
	c.lines = slices.Repeat([]string{o.Line}, o.Nodes)
	for i := range o.Nodes {
		c.nodes = append(c.nodes, c.Target(i))
	}
	if err := c.logIn(ctx, o.Password); err != nil {
		return nil, errors.Join(err, c.Close())
	}
	return c, nil
}

// logIn does nothing without a password.
func (c *Cluster) logIn(ctx context.Context, password string) error {
	if password == "" {
		return nil
	}
	for _, node := range c.nodes {
		address := fixtures.Address{URL: node.HTTP, User: launch.Administrator, Password: password}
		remote, err := fixtures.Await(ctx, fixtures.StartTime, address, node.Dial)
		if err != nil {
			return err
		}
		node.User = address.User
		node.Password = password
		node.Credentials = remote.Target().Credentials
	}
	return nil
}

// SetUpgrade sets the line that nodes have after later faults of the kind cluster.Upgrade. It can be an older one. The defect changes
// its behaviour, and may be nil.
func (c *Cluster) SetUpgrade(line string, defect func(*behaviour.Behaviour)) error {
	next, err := newVersion(line, defect)
	if err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.next = next
	return nil
}

// Target returns a node as it is now. After an upgrade, it differs from that of Nodes.
func (c *Cluster) Target(node int) *fixtures.Target {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.servers.Node(node)
	b := s.Behaviour()
	return &fixtures.Target{
		Name: "embedded reference cluster", HTTP: s.Addr(), GRPC: s.GRPCAddr(), ContextPath: b.HTTP.ContextPath, IsReferenceNode: true,
		Version: b.Server.Version, Line: c.lines[node], Dial: c.memory.Dial, Listen: c.memory.Listen, ListenPacket: c.memory.ListenPacket,
	}
}

// Servers returns the servers, for tests that change or inspect them.
func (c *Cluster) Servers() *refserver.Cluster { return c.servers }

// Nodes implements cluster.Cluster.
func (c *Cluster) Nodes() []*fixtures.Target { return c.nodes }

// LoadedSnapshots implements cluster.SnapshotObserver.
func (c *Cluster) LoadedSnapshots(node int) (all []cluster.LoadedSnapshot, isKnown bool) {
	for _, load := range c.servers.Node(node).SnapshotLoads() {
		all = append(all, cluster.LoadedSnapshot{IsFromLeader: load.IsFromLeader})
	}
	return all, true
}

// Supported are the faults that work in this process.
var Supported = faults.Support{
	cluster.Kill, cluster.Stop, cluster.Erase, cluster.Pause, cluster.Remove, cluster.Upgrade,
	cluster.Partition, cluster.Loss, cluster.Delay,
}

// CanInject implements cluster.Cluster.
func (c *Cluster) CanInject(f cluster.Fault) error {
	if f.Kind.OfDatabase() {
		return faults.ErrNoDatabase
	}
	if f.Kind == cluster.NewAddress {
		return fmt.Errorf("the fault %s needs a network namespace for each server: use --dist", f.Kind)
	}
	if f.Port != "" || !Supported.Has(f.Kind) {
		return fmt.Errorf("the %s needs servers in processes of their own: use --process", f)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if f.Kind == cluster.Upgrade && c.next == nil {
		return errors.New("an upgrade needs a new version: use nacos-tck upgrade with --from and --to")
	}
	return nil
}

// Inject implements cluster.Cluster.
func (c *Cluster) Inject(_ context.Context, f cluster.Fault) (cluster.Undo, error) {
	if err := c.CanInject(f); err != nil {
		return nil, err
	}
	if f.Kind.OfNetwork() {
		c.setNetwork(&f, true)
		return func(context.Context) (cluster.Effect, error) { c.setNetwork(&f, false); return "", nil }, nil
	}
	var problems []error
	for _, node := range f.Nodes {
		switch f.Kind {
		case cluster.Pause:
			c.servers.Pause(node)
		case cluster.Remove:
			c.servers.SetListed(node, false)
		case cluster.Stop:
			problems = append(problems, c.servers.Stop(node))
		case cluster.Kill:
			problems = append(problems, c.servers.Kill(node))
		case cluster.Erase:
			problems = append(problems, c.servers.Kill(node), c.servers.Erase(node))
		case cluster.Upgrade:
			problems = append(problems, c.servers.Stop(node), c.replace(node))
		}
	}
	return func(context.Context) (cluster.Effect, error) { c.restore(f); return "", nil }, errors.Join(problems...)
}

// replace gives a stopped node the next version.
func (c *Cluster) replace(node int) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err := c.servers.Replace(node, refserver.WithBehaviour(c.next.behaviour)); err != nil {
		return err
	}
	c.lines[node] = c.next.line
	return nil
}

func (c *Cluster) restore(f cluster.Fault) {
	for _, node := range f.Nodes {
		switch f.Kind {
		case cluster.Pause:
			c.servers.Resume(node)
		case cluster.Remove:
			c.servers.SetListed(node, true)
		default:
			c.starting.Go(func() { _ = c.servers.Start(c.open, node) }) // the clients notice if it fails
		}
	}
}

// setNetwork adds or removes a fault, and gives each of its links the worst of the faults that it then has.
func (c *Cluster) setNetwork(changed *cluster.Fault, active bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.network = slices.DeleteFunc(c.network, func(f *cluster.Fault) bool { return f == changed }); active {
		c.network = append(c.network, changed)
	}
	for _, link := range changed.Links(len(c.nodes)) {
		loss, delay := 0.0, time.Duration(0)
		for _, f := range c.network {
			if !slices.Contains(f.Links(len(c.nodes)), link) {
				continue
			}
			if loss, delay = max(loss, f.Share), max(delay, f.By); f.Kind == cluster.Partition {
				loss = 1
			}
		}
		c.servers.Drop(link.From, link.To, loss)
		c.servers.Delay(link.From, link.To, delay)
	}
}

// Close implements cluster.Cluster.
func (c *Cluster) Close() error {
	c.servers.Heal()
	c.close()
	c.starting.Wait()
	return c.servers.Close()
}
