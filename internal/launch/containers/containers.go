// Package containers is a cluster in containers of an official Nacos image, or of that of nacos-tck. It needs a Docker engine.
package containers

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/distribution/reference"

	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/docker"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Options describe a cluster.
type Options struct {
	launch.Options
	// Upgrade, if set, replaces Image in the fault cluster.Upgrade.
	Image, Upgrade string
	// Later are the images of further such faults. The last one stays.
	Later []string
	// Unreadable has for each such fault the files in the volume that the new image must not get, as a pattern of the shell, or "".
	Unreadable []string
	// Env adds to the environment variables of the containers, or overrides them.
	Env map[string]string
	// BindsRaftToName is true for Nacos 3.3 and later, whose Raft listens only at the address that the name of the node has.
	BindsRaftToName bool
}

// Check returns an error for wrong usage. It starts nothing.
func (o Options) Check() error {
	for _, image := range o.images() {
		if _, err := reference.ParseNormalizedNamed(image); err != nil {
			return fmt.Errorf("expected an image such as nacos/nacos-server:v2.5.1, found %q: %w", image, err)
		}
	}
	return launch.Check(o.Nodes, o.Wait, o.Address)
}

func (o Options) images() []string {
	if o.Upgrade == "" {
		return []string{o.Image}
	}
	return append([]string{o.Image, o.Upgrade}, o.Later...)
}

// Cluster implements cluster.Cluster.
type Cluster struct {
	options Options
	engine  *docker.Engine
	// nacos has the settings of all nodes.
	nacos   docker.Nacos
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
	e, err := docker.Open(ctx)
	if err != nil {
		return nil, err
	}
	c := &Cluster{options: o, engine: e}
	c.nacos = docker.Nacos{Line: o.Address.Line, Keys: launch.NewKeys(), Env: o.Env}
	if o.Official && o.Address.User == launch.Administrator {
		c.nacos.Password = o.Address.Password
	}
	c.options.Secrets = append(slices.Clip(o.Secrets), c.nacos.Keys.Secret, c.nacos.Keys.Identity)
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
		if err := c.engine.Pull(ctx, image); err != nil {
			return err
		}
	}
	if err := c.reachDatabase(ctx); err != nil {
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

func (c *Cluster) addNode(ctx context.Context, index int) error {
	n := &node{cluster: c, index: index}
	if c.options.LogDir != "" {
		path, err := c.options.LogFile(c.options.LogDir, index)
		if err == nil {
			n.log, err = os.Create(path)
		}
		if err != nil {
			return err
		}
	}
	c.nacos.Members = append(c.nacos.Members, fmt.Sprintf("%s:%d", hostName(index), docker.MainPort.Num()))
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

// reachDatabase forwards a port that containers can reach to the database, which may listen only on the loopback address.
func (c *Cluster) reachDatabase(ctx context.Context) error {
	if c.options.Database == nil {
		return nil
	}
	gateway, isLocal := c.engine.Gateway(ctx)
	listenAt := gateway.String()
	reachedAs := gateway.String()
	switch {
	case c.engine.Host != "127.0.0.1":
		return fmt.Errorf("--mysql: expected a Docker engine on this machine, found one at %s: name a database with --env", c.engine.Host)
	case !isLocal: // an engine in a virtual machine, such as Docker Desktop
		listenAt = "127.0.0.1"
		reachedAs = "host.docker.internal"
	}
	l, err := net.Listen("tcp4", listenAt+":0")
	if err != nil {
		return err
	}
	c.nacos.Database = c.options.Database.Through(l)
	c.nacos.Database.Address = strings.Replace(c.nacos.Database.Address, listenAt, reachedAs, 1)
	return nil
}

func (c *Cluster) detect(ctx context.Context) (err error) {
	c.targets, err = launch.Await(ctx, c.nodes, c.options.Options)
	gateway, isLocal := c.engine.Gateway(ctx)
	for _, t := range c.targets {
		t.StoresData = true
		if !c.options.ForFaults {
			continue
		}
		t.Dial = wire.TCP
		if isLocal {
			launch.ListenAt(t, gateway, net.ListenConfig{})
		}
	}
	return err
}

// Nodes implements cluster.Cluster. The targets have the published ports; the nodes know each other as nacos-0:8848 and so on.
func (c *Cluster) Nodes() []*fixtures.Target { return slices.Clone(c.targets) }

// Ended returns how a node has ended by itself, or "" while it runs or a fault keeps it down.
func (c *Cluster) Ended(ctx context.Context, index int) string {
	n := c.nodes[index]
	n.mu.Lock()
	defer n.mu.Unlock()

	if n.container == nil {
		return ""
	}
	if status := n.Ended(ctx); status != "" {
		return fmt.Sprintf("it ended (%s); its output ends with: %s", status, n.LastOutput(ctx))
	}
	return ""
}

// Close removes the containers, networks and volumes, which ends their faults.
func (c *Cluster) Close() (err error) {
	c.closing.Do(func() {
		for _, n := range c.nodes {
			err = errors.Join(err, n.close())
		}
		err = errors.Join(err, c.engine.Close())
	})
	return err
}
