// Package processes is a cluster of one or more processes on this machine. On Linux each node can have a network namespace, and a
// netswitch joins them. However the program ends, the nodes end with it.
package processes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"path/filepath"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
	"github.com/nacos-tck/nacos-tck/internal/launch/process/supervisor"
)

// Options describe a cluster.
type Options struct {
	launch.Options
	Program *process.Program
	// Upgrades replace Program one after the other, in the faults cluster.Upgrade. The last one stays.
	Upgrades []*process.Program
	// Seed selects the packets that cluster.Loss loses.
	Seed uint64
	// ClockJumps loads libfaketime into the nodes, which cluster.ClockJump needs and which slows them down.
	ClockJumps bool
}

// processes implements cluster.Cluster.
type processes struct {
	options Options
	dir     *launch.TempDir
	nodes   []*node
	targets []*fixtures.Target
	closing sync.Once
	moving  sync.Mutex

	network     *network // nil for nodes on 127.0.0.1
	libfaketime string
	// Why the cluster lacks something, or nil.
	noNamespaces, noNetwork, noClock error
}

// Start runs the nodes and waits until they are ready. After an error only their output is left. A cluster with network namespaces
// is also a cluster.Capturer, and only Target.Dial reaches its nodes.
func Start(ctx context.Context, o Options) (cluster.Cluster, error) {
	for _, p := range append([]*process.Program{o.Program}, o.Upgrades...) {
		if p.Notice != "" {
			o.Say("%s", p.Notice)
		}
	}

	const attempts = 3
	for attempt := 1; ; attempt++ {
		c, err := start(ctx, o)
		if !errors.Is(err, errPortTaken) || attempt == attempts || ctx.Err() != nil {
			return c, err
		}
		o.Say("%v; starting again on other ports", errPortTaken)
	}
}

// errPortTaken is possible because a server opens its ports long after they were found to be free.
var errPortTaken = errors.New("another program has taken a port of a node")

func start(ctx context.Context, o Options) (cluster.Cluster, error) {
	dir, err := launch.NewTempDir(ctx)
	if err != nil {
		return nil, err
	}
	o.Program = new(*o.Program)
	o.Program.Secrets = slices.Concat(o.Program.Secrets, o.Secrets)
	for _, later := range o.Upgrades {
		o.Program.Secrets = append(o.Program.Secrets, later.Secrets...)
	}
	c := &processes{options: o, dir: dir}
	c.probe()
	if err = c.launch(); err == nil {
		err = c.detect(ctx)
	}
	if err != nil {
		err = errors.Join(err, c.Close())
		if c.hasLostPort() {
			return nil, fmt.Errorf("%w: %w", errPortTaken, err)
		}
		return nil, err
	}
	if c.network == nil {
		return c, nil
	}
	return struct {
		*processes
		cluster.Capturer
	}{c, c.network.capture}, nil
}

// hasLostPort reports whether a port of a node is in use although the cluster is closed. Unlike the output of a server, that sign
// is the same for every program and language.
func (c *processes) hasLostPort() bool {
	isTaken := func(n *node) bool { return !process.AllFree(int(n.Place.Address.Port())) }
	return c.network == nil && slices.ContainsFunc(c.nodes, isTaken)
}

// probe finds out which faults this machine allows, by trying it. Without faults, the nodes get the disk and the network of the
// machine, so that nothing changes what a load test measures.
func (c *processes) probe() {
	if !c.options.ForFaults {
		c.noNamespaces = errors.New("the nodes were not started for faults")
		c.noNetwork = c.noNamespaces
		c.noClock = c.noNamespaces
		return
	}
	s, err := supervisor.Start(supervisor.Config{Namespaces: true, Disks: []string{c.dir.Path}})
	if err == nil {
		err = s.Close()
	}
	if err != nil {
		c.noNamespaces = fmt.Errorf("the fault needs Linux, and root or user namespaces (%w)", err)
	}
	if c.options.ClockJumps {
		c.libfaketime, err = findLibfaketime()
	} else {
		err = errors.New("the nodes were started without libfaketime")
	}
	c.noClock = cmp.Or(c.noNamespaces, err)
	if !c.options.Program.UsesHost {
		c.noNetwork = errors.New("faults of the network need {host} in the command of --process, where the address of the node belongs")
	} else if c.network, err = newNetwork(c.dir.Path); err != nil {
		c.noNetwork = fmt.Errorf("faults of the network need Linux, and root or user namespaces (%w)", err)
		c.options.Say("the nodes use the network of this machine, where other machines can reach the Raft and gRPC ports of Nacos: %v", c.noNetwork)
	}
}

func (c *processes) launch() error {
	addresses, err := c.addresses()
	if err != nil {
		return err
	}
	var place process.Place
	if place.Database, err = c.reachDatabase(); err != nil {
		return err
	}
	for _, address := range addresses {
		place.Members = append(place.Members, address.String())
	}
	for i, address := range addresses {
		place.Node = i
		place.Address = address
		place.Home = filepath.Join(c.dir.Path, fmt.Sprint("node-", i))
		if err := c.addNode(place); err != nil {
			return fmt.Errorf("node %d: %w", i, err)
		}
	}
	if c.network != nil {
		c.network.connect(c.options.Seed)
	}
	for _, n := range c.nodes {
		if err := n.Start(); err != nil {
			return err
		}
	}
	return nil
}

func (c *processes) addresses() (all []netip.AddrPort, err error) {
	for i := range c.options.Nodes {
		address := netip.AddrPortFrom(nodeHost(i), mainPort)
		if c.network == nil {
			if address, err = process.FreeAddress(); err != nil {
				return nil, err
			}
		}
		all = append(all, address)
	}
	return all, nil
}

// reachDatabase returns the database as the nodes reach it. For faults that is through this program.
func (c *processes) reachDatabase() (process.Database, error) {
	db := c.options.Database
	if db == nil {
		return process.Database{}, nil
	}
	if direct, possible := db.Direct(); possible && !c.options.ForFaults {
		return direct, nil
	}
	host := "127.0.0.1"
	config := net.ListenConfig{}
	if c.network != nil {
		host = clientHost.String()
		config.Control = c.network.clients.Control
	}
	l, err := config.Listen(context.Background(), "tcp4", host+":0")
	if err != nil {
		return process.Database{}, err
	}
	return db.Through(l), nil
}

// addNode makes all that a node needs before it starts.
func (c *processes) addNode(place process.Place) (err error) {
	n := &node{}
	o := process.Options{Place: place, Program: c.options.Program, Dial: dialLoopback}
	if o.Log, err = c.options.LogFile(cmp.Or(c.options.LogDir, c.dir.Path), place.Node); err != nil {
		return err
	}
	if !c.options.ForFaults && !c.options.Official { // a command may have something to finish
		o.Config.Grace = process.StopTime
	}
	if c.noNamespaces == nil {
		o.Config.Namespaces = true
		o.Config.Disks = []string{place.Data()}
	}
	if c.noClock == nil {
		n.clock = clock(place.Home + ".clock")
		o.Env = n.clock.env(c.libfaketime)
		o.Config.Disks = append(o.Config.Disks, sharedMemory)
		if err := n.clock.set(0); err != nil {
			return err
		}
	}
	if c.network != nil {
		o.Config = c.network.next(o.Config)
		o.Dial = c.network.dial
	}
	if n.Server, err = process.New(o); err != nil {
		return err
	}
	if c.network != nil {
		c.network.add(n.Supervisor)
	}
	c.nodes = append(c.nodes, n)
	return nil
}

func dialLoopback(ctx context.Context, address string) (net.Conn, error) {
	return new(net.Dialer).DialContext(ctx, "tcp", address)
}

func (c *processes) detect(ctx context.Context) (err error) {
	o := c.options.Options
	if c.network != nil {
		o.Dial = c.dial
	}
	c.targets, err = launch.Await(ctx, c.nodes, o)
	for _, t := range c.targets {
		t.StoresData = c.options.Program.UsesData
		if c.network != nil {
			c.network.listenFor(t)
		} else if o.ForFaults {
			t.UseSystemNetwork()
		}
	}
	return err
}

func (c *processes) Nodes() []*fixtures.Target { return slices.Clone(c.targets) }

// Supervisors returns the ids of the processes below which the nodes run.
func (c *processes) Supervisors() (ids []int) {
	for _, n := range c.nodes {
		ids = append(ids, n.Supervisor.Pid())
	}
	return ids
}

// Close ends the nodes, and with them their faults.
func (c *processes) Close() (err error) {
	c.closing.Do(func() {
		var nodes errgroup.Group
		for _, n := range c.nodes {
			nodes.Go(n.Close)
		}
		err = nodes.Wait()
		if c.network != nil {
			err = errors.Join(err, c.network.close())
		}
		err = errors.Join(err, c.dir.Close())
	})
	return err
}
