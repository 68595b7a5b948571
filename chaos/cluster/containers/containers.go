// Package containers is a cluster in containers of an official Nacos image, or of that of nacos-tck. It needs a Docker engine.
package containers

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/distribution/reference"

	"github.com/nacos-tck/nacos-tck/chaos/cluster/internal/startup"
	"github.com/nacos-tck/nacos-tck/chaos/journal"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Options describe a cluster.
type Options struct {
	Image string
	// Upgrade, if set, is the image of a node after the fault cluster.Upgrade.
	Upgrade string
	Nodes   int
	// Env adds to the environment variables of the containers, or overrides them.
	Env map[string]string
	// Address has the context path, the login and the release line.
	Address fixtures.Address
	// Unsupported names the features that the servers are known to lack.
	Unsupported []string
	// Wait is the time limit for the start of a node, by default five minutes.
	Wait time.Duration
	// LogDir, if set, keeps the output of the nodes: node-0.log and so on.
	LogDir string
	// Notify, if set, receives messages for the user.
	Notify func(string)
}

// Check returns an error for wrong usage. It starts nothing.
func (o Options) Check() error {
	for _, image := range o.images() {
		if _, err := reference.ParseNormalizedNamed(image); err != nil {
			return fmt.Errorf("expected an image such as nacos/nacos-server:v2.5.1, found %q: %w", image, err)
		}
	}
	return startup.Check(o.Nodes, o.Wait, o.Address)
}

func (o Options) images() []string {
	if o.Upgrade == "" {
		return []string{o.Image}
	}
	return []string{o.Image, o.Upgrade}
}

// Cluster implements cluster.Cluster.
type Cluster struct {
	options Options
	engine  *engine
	journal *journal.Journal
	nodes   []*node
	links   []*link
	targets []*fixtures.Target
	closing sync.Once
}

// Start runs the nodes and waits until they answer. After an error only their output and the images are left.
func Start(ctx context.Context, o Options) (*Cluster, error) {
	if err := o.Check(); err != nil {
		return nil, err
	}
	e, err := findEngine(ctx)
	if err != nil {
		return nil, err
	}
	c := &Cluster{options: o, engine: e, journal: journal.New("containers", Actions())}
	if err = c.launch(ctx); err == nil {
		err = c.detect(ctx)
	}
	if err != nil {
		return nil, errors.Join(err, c.Close())
	}
	return c, nil
}

func (c *Cluster) launch(ctx context.Context) error {
	for _, image := range c.options.images() { // now, and not while a node is down
		if err := c.engine.pull(ctx, image); err != nil {
			return err
		}
	}
	if _, err := c.journal.Add(c.engine.removal()); err != nil {
		return err
	}
	for i := range c.options.Nodes {
		if err := c.addNode(ctx, i); err != nil {
			return err
		}
	}
	for _, n := range c.nodes {
		if err := n.startOnFreePorts(ctx); err != nil {
			return err
		}
	}
	return nil
}

func (c *Cluster) addNode(ctx context.Context, index int) (err error) {
	n := &node{cluster: c, index: index}
	if c.options.LogDir != "" {
		if n.log, err = startup.CreateLog(c.options.LogDir, index); err != nil {
			return err
		}
	}
	c.nodes = append(c.nodes, n)
	for _, earlier := range c.nodes[:index] {
		l, err := c.newLink(ctx, earlier, n)
		if err != nil {
			return err
		}
		c.links = append(c.links, l)
	}
	return nil
}

func (c *Cluster) detect(ctx context.Context) (err error) {
	o := c.options
	c.targets, err = startup.Await(ctx, c.nodes, startup.Detection{Address: o.Address, Wait: o.Wait, Unsupported: o.Unsupported, Notify: o.Notify})
	gateway, isLocal := c.engine.gateway(ctx, c.nodes[0].name())
	for _, t := range c.targets {
		t.Dial = wire.TCP
		if isLocal {
			startup.ListenAt(t, gateway, net.ListenConfig{})
		}
	}
	return err
}

// Nodes implements cluster.Cluster. The targets have the published ports; the nodes know each other as nacos-0:8848 and so on.
func (c *Cluster) Nodes() []*fixtures.Target { return slices.Clone(c.targets) }

// Close removes the containers, networks and volumes, which ends their faults.
func (c *Cluster) Close() (err error) {
	c.closing.Do(func() {
		for _, n := range c.nodes {
			err = errors.Join(err, n.close())
		}
		err = errors.Join(err, c.journal.Close(), c.engine.provider.Close())
	})
	return err
}
