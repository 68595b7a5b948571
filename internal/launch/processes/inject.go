package processes

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/launch/faults"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Supported are the faults that processes can have.
var Supported = faults.Support{
	cluster.Kill, cluster.Stop, cluster.Erase, cluster.Pause, cluster.FullDisk, cluster.FileLimit, cluster.ClockJump,
	cluster.NewAddress, cluster.Upgrade, cluster.Remove,
	cluster.DatabaseOutage, cluster.SlowDatabase, cluster.ReadOnlyDatabase,
	cluster.Partition, cluster.Loss, cluster.Delay, cluster.Throttle,
}

func (c *processes) CanInject(f cluster.Fault) error {
	switch err := faults.Check(f, len(c.nodes)); {
	case err != nil:
		return err
	case !Supported.Has(f.Kind):
		return fmt.Errorf("processes do not have the fault %s", f.Kind)
	case f.Kind.OfNetwork():
		return c.noNetwork
	case (f.Kind == cluster.Erase || f.Kind == cluster.FullDisk) && !c.options.Program.UsesData:
		return errors.New("the fault needs {data} in the command of --process, where the data directory belongs")
	case f.Kind == cluster.Remove && c.options.Program.SetMembers == nil:
		return errors.New("a command gets {members} only at its start; --dist has the fault remove")
	case f.Kind == cluster.NewAddress:
		return c.obstacleToMove(f)
	case f.Kind == cluster.FullDisk:
		return c.noNamespaces
	case f.Kind == cluster.FileLimit && runtime.GOOS != "linux":
		return errors.New("the fault needs Linux")
	case f.Kind == cluster.ClockJump:
		return c.noClock
	case f.Kind.OfDatabase():
		return c.options.CanInterruptDatabase()
	case (f.Kind == cluster.Pause || f.Kind == cluster.Stop) && runtime.GOOS == "windows":
		return errors.New("the fault needs Linux or macOS")
	case f.Kind == cluster.Upgrade && len(c.options.Upgrades) == 0:
		return errors.New("the fault needs the command of the new version")
	}
	return nil
}

// Inject needs no journal: all faults end with the nodes, and those with this program.
func (c *processes) Inject(ctx context.Context, f cluster.Fault) (cluster.Undo, error) {
	switch err := c.CanInject(f); {
	case err != nil:
		return nil, err
	case f.Kind.OfClients():
		return nil, faults.ErrOfClients
	case f.Kind.OfNetwork():
		return c.network.inject(f), nil
	case f.Kind.OfDatabase():
		return c.options.Database.Inject(ctx, f)
	case f.Kind == cluster.Remove:
		return c.remove(ctx, f)
	case f.Kind == cluster.NewAddress:
		return c.move(ctx, f)
	}
	if err := c.options.Prepare(ctx, f, int(c.nodes[f.Nodes[0]].upgrades.Load())); err != nil {
		return nil, err
	}
	return faults.OnEach(ctx, f.Nodes, func(i int) (cluster.Undo, error) {
		wasRunning := c.nodes[i].Ended(ctx) == ""
		happened, undo, err := c.injectInto(ctx, c.nodes[i], f)
		if undo == nil {
			return nil, err
		}
		return func(context.Context) (cluster.Effect, error) {
			if !wasRunning || happened == "" {
				return "", undo()
			}
			return faults.Effectf("node %d %s", i, happened), undo()
		}, err
	})
}

// remove changes the member lists of the nodes that stay. It reports no effect: a changed file does not prove that a node has read it.
func (c *processes) remove(ctx context.Context, f cluster.Fault) (cluster.Undo, error) {
	var staying []process.Place
	var members []string
	for i, n := range c.nodes {
		if !slices.Contains(f.Nodes, i) {
			staying = append(staying, n.Present())
			members = append(members, n.Address())
		}
	}
	setMembers := c.options.Program.SetMembers
	return faults.OnEach(ctx, staying, func(p process.Place) (cluster.Undo, error) {
		return func(context.Context) (cluster.Effect, error) { return "", setMembers(p, p.Members) }, setMembers(p, members)
	})
}

// injectInto returns what has happened to the node.
func (c *processes) injectInto(ctx context.Context, n *node, f cluster.Fault) (happened string, undo func() error, err error) {
	switch f.Kind {
	case cluster.Kill:
		return "was killed", n.Start, n.Kill()
	case cluster.Erase:
		if err = n.Kill(); err == nil {
			err = n.Supervisor.Erase(n.Place.Data())
		}
		return "was killed and lost its data", n.Start, err
	case cluster.Upgrade:
		happened, err = n.upgrade(ctx, c.options.Upgrades)
		return happened, n.Start, err
	case cluster.Stop:
		happened, err = n.stop(ctx)
		return happened, n.Start, err
	case cluster.Pause:
		return "was paused", n.Supervisor.Resume, n.Supervisor.Pause()
	case cluster.FullDisk:
		return "had no space left for a test write", n.freeDisk, n.Supervisor.Fill(n.Place.Data())
	case cluster.FileLimit:
		if undo, err = n.limitFiles(); !answers(ctx, c.targets[n.Place.Node]) {
			happened = "served no new connection"
		}
		return happened, undo, err
	case cluster.ClockJump:
		happened, err = n.clock.jump(ctx, f.By, c.targets[n.Place.Node])
		return happened, func() error { return n.clock.set(0) }, err
	}
	return "", nil, fmt.Errorf("unknown fault %q", f.Kind)
}

// answers reports whether a node answers on two new connections. A thread that waits for one has reserved its file already.
func answers(ctx context.Context, node *fixtures.Target) bool {
	once := func() bool {
		return node.HTTPOptions().Send(ctx, api.V1.GetMetrics().HTTPRequest, time.Second).Err == ""
	}
	once()
	return once()
}

func (n *node) freeDisk() error {
	if err := n.Supervisor.Free(n.Place.Data()); err != nil {
		return err
	}
	return n.startIfEnded()
}

// startIfEnded starts a node that has not survived a fault.
func (n *node) startIfEnded() error {
	if n.Status() == "" {
		return nil
	}
	return n.Start()
}
