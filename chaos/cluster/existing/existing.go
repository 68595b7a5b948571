// Package existing is a cluster that the tool did not start. Its faults are commands of the user.
package existing

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/cluster"
	"github.com/nacos-tck/nacos-tck/chaos/journal"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// Options describe a deployment.
type Options struct {
	Nodes []fixtures.Address
	// Faults are values of --fault: "kill=kubectl delete pod nacos-{node}". See docs/chaos-targets.md.
	Faults []string
	// Disposable allows Faults.
	Disposable bool
	// Wait is the time limit for a node to answer. The default is fixtures.StartTime, but Connect then waits only for a
	// node that is starting.
	Wait time.Duration
	// Unsupported names the features that the servers are known to lack.
	Unsupported []string
	// Notify, if set, receives messages for the user.
	Notify func(string)
}

// Check returns an error for wrong usage. It runs and sends nothing.
func (o Options) Check() error {
	_, _, err := o.parse()
	return err
}

// parse returns the name of the deployment and its commands.
func (o Options) parse() (string, map[cluster.Kind]command, error) {
	if len(o.Nodes) == 0 {
		return "", nil, errors.New("--target: expected the address of each node, found none")
	}
	var names []string
	for _, address := range o.Nodes {
		t, err := address.Target()
		if err != nil {
			return "", nil, err
		}
		if slices.Contains(names, t.Name) {
			return "", nil, fmt.Errorf("--target: expected each node once, found %s twice", t.Name)
		}
		names = append(names, t.Name)
	}
	if len(o.Faults) > 0 && !o.Disposable {
		return "", nil, errors.New("--fault: faults interrupt all clients of the deployment and can destroy its data; if that is acceptable, add --disposable")
	}
	slices.Sort(names)
	commands, err := parseCommands(o.Faults, len(o.Nodes))
	return strings.Join(names, ","), commands, err
}

// Cluster implements cluster.Cluster.
type Cluster struct {
	options   Options
	commands  map[cluster.Kind]command
	journal   *journal.Journal
	nodes     []*fixtures.Target
	recovered bool // Connect has undone faults, so nodes may be starting
}

// Connect detects the nodes, and undoes what killed runs have left on them: data and, if the deployment is disposable, faults.
func Connect(ctx context.Context, o Options) (*Cluster, error) {
	name, commands, err := o.parse()
	if err != nil {
		return nil, err
	}
	c := &Cluster{options: o, commands: commands, journal: journal.New(name)}
	if o.Disposable {
		report, err := journal.RecoverOf(ctx, name)
		c.notifyOfLeftovers(strings.Join(report.Done, ", "), err)
		c.recovered = len(report.Done) > 0
	}
	for i := range o.Nodes {
		node, err := c.connect(ctx, i)
		if err != nil {
			return nil, fmt.Errorf("node %d: %w", i, err)
		}
		node.Target().UseSystemNetwork()
		c.nodes = append(c.nodes, node.Target())
	}
	for _, node := range c.nodes {
		c.undoLeftovers(ctx, node)
	}
	return c, nil
}

func (c *Cluster) connect(ctx context.Context, node int) (*fixtures.Remote, error) {
	o := c.options
	remote, err := fixtures.Connect(ctx, o.Nodes[node], o.Unsupported...)
	if err == nil || o.Wait == 0 && !c.recovered && !fixtures.IsStarting(err) {
		return remote, err
	}
	limit := cmp.Or(o.Wait, fixtures.StartTime)
	c.notify(fmt.Sprintf("waiting up to %v for node %d", limit, node))
	return fixtures.ConnectWithin(ctx, limit, o.Nodes[node], o.Unsupported...)
}

func (c *Cluster) notify(message string) {
	if c.options.Notify != nil {
		c.options.Notify(message)
	}
}

func (c *Cluster) notifyOfLeftovers(steps string, err error) {
	if steps != "" {
		c.notify("an earlier run could not undo its changes on this deployment; undoing them: " + steps)
	}
	if err != nil {
		c.notify(err.Error())
	}
}

// Nodes implements cluster.Cluster.
func (c *Cluster) Nodes() []*fixtures.Target { return slices.Clone(c.nodes) }
