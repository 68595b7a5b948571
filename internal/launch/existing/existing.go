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

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/launch"
	"github.com/nacos-tck/nacos-tck/internal/launch/teardown"
)

// Options describe a deployment.
type Options struct {
	Nodes []fixtures.Address
	// Faults are values of --fault: "restart=ssh {host} systemctl restart nacos". See docs/chaos-targets.md.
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
	// BeforeWrites, if set, is called before Connect removes the data of killed runs. Connect returns its error.
	BeforeWrites func(nodes []*fixtures.Target) error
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
	options  Options
	commands map[cluster.Kind]command
	journal  *teardown.Journal
	nodes    []*fixtures.Target
	remote   *fixtures.Remote
}

// Connect detects the nodes, and undoes what killed runs have left on them: data and, if the deployment is disposable, faults.
func Connect(ctx context.Context, o Options) (*Cluster, error) {
	name, commands, err := o.parse()
	if err != nil {
		return nil, err
	}
	c := &Cluster{options: o, commands: commands, journal: teardown.New(name)}
	wait := o.Wait
	if o.Disposable {
		report, err := teardown.RecoverOf(ctx, name)
		c.notifyOfLeftovers(strings.Join(report.Done, ", "), err)
		if len(report.Done) > 0 { // nodes may be starting
			wait = cmp.Or(wait, fixtures.StartTime)
		}
	}
	common := launch.Options{Wait: wait, Unsupported: o.Unsupported, Notify: o.Notify}
	if c.remote, err = launch.Connect(ctx, o.Nodes, common); err != nil {
		return nil, err
	}
	c.nodes = c.remote.Target().All()
	for _, node := range c.nodes {
		if err := launch.RequirePorts(node, o.Unsupported); err != nil {
			return nil, err
		}
		node.UseSystemNetwork()
	}
	if o.BeforeWrites != nil {
		if err := o.BeforeWrites(c.Nodes()); err != nil {
			return nil, err
		}
	}
	c.remote.RecoveryTime = cmp.Or(o.Wait, fixtures.StartTime)
	launch.UndoLeftovers(ctx, c.remote, common)
	return c, nil
}

// Close undoes the remaining faults, and then the changes in the Undo log of the nodes. Its error has a fixtures.NotUndoneError
// when changes are left.
func (c *Cluster) Close() error { return errors.Join(c.journal.Close(), c.remote.Close()) }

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
