// Package inprocess is a cluster of reference servers in this process.
package inprocess

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures"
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
}

// Cluster implements cluster.Cluster. Its network is in memory, so it also runs in virtual time.
type Cluster struct {
	servers *refserver.Cluster
	nodes   []*fixtures.Target

	// starting are the nodes that wait for the others before they answer.
	starting sync.WaitGroup
	open     context.Context
	close    context.CancelFunc

	mu      sync.Mutex
	network []*cluster.Fault
}

// electionTimeout is that of real servers.
const electionTimeout = 5 * time.Second

// Start starts the servers.
func Start(ctx context.Context, o Options) (*Cluster, error) {
	b, err := behaviour.ForLine(behaviour.Line(o.Line))
	if err != nil {
		return nil, err
	}
	if o.Defect != nil {
		o.Defect(&b)
	}
	network := &memnet.Network{}
	servers, err := refserver.NewCluster(o.Nodes, refserver.WithBehaviour(b), refserver.WithMemoryNetwork(network), refserver.WithElectionTimeout(electionTimeout))
	if err != nil {
		return nil, err
	}
	if err := servers.Start(ctx); err != nil {
		return nil, err
	}
	c := &Cluster{servers: servers}
	c.open, c.close = context.WithCancel(context.Background())
	for i := range o.Nodes {
		s := servers.Node(i)
		c.nodes = append(c.nodes, &fixtures.Target{
			Name: "embedded reference cluster", HTTP: s.Addr(), GRPC: s.GRPCAddr(), ContextPath: b.HTTP.ContextPath,
			Version: b.Server.Version, Line: o.Line, Dial: network.Dial, Listen: network.Listen, ListenPacket: network.ListenPacket,
		})
	}
	return c, nil
}

// Nodes implements cluster.Cluster.
func (c *Cluster) Nodes() []*fixtures.Target { return c.nodes }

// CanInject implements cluster.Cluster.
func (c *Cluster) CanInject(f cluster.Fault) error {
	if f.Kind == cluster.DatabaseOutage {
		return faults.ErrNoDatabase
	}
	if f.Port != "" || slices.Contains([]cluster.Kind{cluster.Throttle, cluster.FullDisk, cluster.FileLimit, cluster.ClockJump, cluster.Upgrade}, f.Kind) {
		return fmt.Errorf("the %s needs servers in processes of their own: use --process", f)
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
		case cluster.Stop:
			problems = append(problems, c.servers.Stop(node))
		case cluster.Kill:
			problems = append(problems, c.servers.Kill(node))
		case cluster.Erase:
			problems = append(problems, c.servers.Kill(node), c.servers.Erase(node))
		}
	}
	return func(context.Context) (cluster.Effect, error) { c.restore(f); return "", nil }, errors.Join(problems...)
}

func (c *Cluster) restore(f cluster.Fault) {
	for _, node := range f.Nodes {
		if f.Kind == cluster.Pause {
			c.servers.Resume(node)
		} else {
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
