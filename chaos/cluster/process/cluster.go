//go:build unix

package process

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/chaos/cluster"
	"github.com/nacos-tck/nacos-tck/chaos/cluster/internal/startup"
	"github.com/nacos-tck/nacos-tck/chaos/cluster/process/internal/supervisor"
	"github.com/nacos-tck/nacos-tck/chaos/internal/shell"
	"github.com/nacos-tck/nacos-tck/chaos/journal"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire"
)

// processes implements cluster.Cluster.
type processes struct {
	options Options
	journal *journal.Journal
	dir     string
	nodes   []*node
	targets []*fixtures.Target
	closing sync.Once

	network     *network // nil for nodes on 127.0.0.1
	libfaketime string
	// Why the cluster lacks something, or nil.
	noNamespaces, noNetwork, noClock error
}

func start(ctx context.Context, o Options) (cluster.Cluster, error) {
	c := &processes{options: o, journal: journal.New("processes")}
	err := c.launch()
	if err == nil {
		err = c.detect(ctx)
	}
	if err != nil {
		return nil, errors.Join(err, c.Close())
	}
	if c.network == nil {
		return c, nil
	}
	return struct {
		*processes
		cluster.Capturer
	}{c, c.network.capture}, nil
}

// probe finds out what this machine allows, by trying it.
func (c *processes) probe() {
	s, err := supervisor.Start(supervisor.Config{Namespaces: true, Disks: []string{c.dir}})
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
	if !shell.Uses(c.options.Command, "{host}") {
		c.noNetwork = errors.New("faults of the network need {host} in the command of --process, where the address of the node belongs")
	} else if c.network, err = newNetwork(c.dir); err != nil {
		c.noNetwork = fmt.Errorf("faults of the network need Linux, and root or user namespaces (%w)", err)
		if c.options.Notify != nil {
			c.options.Notify("the nodes run on 127.0.0.1: " + c.noNetwork.Error())
		}
	}
}

func (c *processes) launch() (err error) {
	if c.dir, err = c.journal.TempDir(); err != nil {
		return err
	}
	c.probe()
	var members []string
	for i := range c.options.Nodes {
		if err := c.addNode(i); err != nil {
			return err
		}
		members = append(members, c.nodes[i].Address())
	}
	if c.network != nil {
		c.network.connect(c.options.Seed)
	}
	for i, n := range c.nodes {
		port := int(n.address.Port())
		values := map[string]string{
			"{node}": strconv.Itoa(i), "{host}": n.address.Addr().String(), "{members}": strings.Join(members, ","), "{data}": n.data,
			"{port}": strconv.Itoa(port), "{grpc-port}": strconv.Itoa(port + wire.GRPCOffset),
		}
		n.command, n.upgrade = shell.Expand(c.options.Command, values), shell.Expand(c.options.Upgrade, values)
		if err := n.start(); err != nil {
			return err
		}
	}
	return nil
}

// addNode makes all that a node needs before it starts.
func (c *processes) addNode(index int) (err error) {
	n := &node{index: index, data: filepath.Join(c.dir, fmt.Sprint("node-", index))}
	if err := os.Mkdir(n.data, 0o700); err != nil {
		return err
	}
	var config supervisor.Config
	if c.noNamespaces == nil {
		config.Namespaces, config.Disks = true, []string{n.data}
	}
	if c.noClock == nil {
		n.clock = clock(n.data + ".clock")
		n.env, config.Disks = n.clock.env(c.libfaketime), append(config.Disks, sharedMemory)
		if err := n.clock.set(0); err != nil {
			return err
		}
	}
	startSupervisor := supervisor.Start
	if c.network != nil {
		n.address, startSupervisor = netip.AddrPortFrom(nodeHost(index), mainPort), c.network.addNode
	} else if n.address, err = c.freeAddress(); err != nil {
		return err
	}
	if n.output, err = startup.CreateLog(cmp.Or(c.options.LogDir, c.dir), index); err != nil {
		return err
	}
	config.Output = n.output
	if n.supervisor, err = startSupervisor(config); err != nil {
		return errors.Join(fmt.Errorf("start the supervisor of node %d: %w", index, err), n.output.Close())
	}
	c.nodes = append(c.nodes, n)
	return nil
}

// freeAddress returns an address on 127.0.0.1 whose ports neither a program nor an earlier node has.
func (c *processes) freeAddress() (netip.AddrPort, error) {
	for {
		port, err := fixtures.FreePorts()
		overlaps := func(n *node) bool {
			distance := port - int(n.address.Port())
			return max(distance, -distance)%wire.GRPCOffset <= 1 // a server has ports at -1000, 0, 1000 and 1001
		}
		if err != nil || !slices.ContainsFunc(c.nodes, overlaps) {
			return netip.AddrPortFrom(netip.AddrFrom4([4]byte{127, 0, 0, 1}), uint16(port)), err
		}
	}
}

func (c *processes) detect(ctx context.Context) (err error) {
	d := startup.Detection{Address: c.options.Address, Wait: c.options.Wait, Unsupported: c.options.Unsupported, Notify: c.options.Notify}
	useNetwork := (*fixtures.Target).UseSystemNetwork
	if c.network != nil {
		d.Dial, useNetwork = c.network.dial, c.network.listenFor
	}
	c.targets, err = startup.Await(ctx, c.nodes, d)
	for _, t := range c.targets {
		useNetwork(t)
	}
	return err
}

func (c *processes) Nodes() []*fixtures.Target { return slices.Clone(c.targets) }

// Close kills the nodes, which ends their faults.
func (c *processes) Close() (err error) {
	c.closing.Do(func() {
		for _, n := range c.nodes {
			err = errors.Join(err, n.supervisor.Close(), n.output.Close())
		}
		if c.network != nil {
			err = errors.Join(err, c.network.close())
		}
		err = errors.Join(err, c.journal.Close())
	})
	return err
}
