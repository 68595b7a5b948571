package containers

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/moby/moby/client"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/launch/faults"
	"github.com/nacos-tck/nacos-tck/internal/launch/process"
)

// Supported are the faults that containers can have.
var Supported = faults.Support{
	cluster.Kill, cluster.Stop, cluster.Erase, cluster.Pause, cluster.Upgrade, cluster.Partition,
	cluster.DatabaseOutage, cluster.SlowDatabase, cluster.ReadOnlyDatabase,
}

// CanInject implements cluster.Cluster.
func (c *Cluster) CanInject(f cluster.Fault) error {
	switch err := faults.Check(f, c.options.Nodes); {
	case err != nil:
		return err
	case f.Kind.OfDatabase():
		return c.options.CanInterruptDatabase()
	case f.Kind == cluster.Upgrade && c.options.Upgrade == "":
		return errors.New("the fault needs the image of the new version")
	case f.Kind == cluster.Partition && (f.OneWay || f.Port != ""):
		return errors.New("containers have no partition of one direction or port; --dist and --process have it on Linux")
	case f.Kind == cluster.Remove || f.Kind == cluster.NewAddress:
		return fmt.Errorf("containers have a fixed member list; --dist has the fault %s", f.Kind)
	case !Supported.Has(f.Kind):
		return fmt.Errorf("containers do not have the fault %s; --dist and --process have it on Linux", f.Kind)
	}
	return nil
}

// Inject implements cluster.Cluster. The journal has no step for a fault, because it removes the whole cluster.
func (c *Cluster) Inject(ctx context.Context, f cluster.Fault) (cluster.Undo, error) {
	switch err := c.CanInject(f); {
	case err != nil:
		return nil, err
	case f.Kind.OfClients():
		return nil, faults.ErrOfClients
	case f.Kind == cluster.Partition:
		return c.partition(ctx, f.Links(len(c.nodes)))
	case f.Kind.OfDatabase():
		return c.options.Database.Inject(ctx, f)
	}
	if err := c.options.Prepare(ctx, f, int(c.nodes[f.Nodes[0]].upgrades.Load())); err != nil {
		return nil, err
	}
	return faults.OnEach(ctx, f.Nodes, func(i int) (undo cluster.Undo, err error) {
		n := c.nodes[i]
		err = n.change(ctx, func(ctx context.Context) (err error) {
			switch {
			case n.container == nil:
				err = errors.New("it is down already")
			case f.Kind == cluster.Pause:
				undo, err = n.pause(ctx)
			default:
				undo, err = n.end(ctx, f.Kind)
			}
			return err
		})
		return undo, err
	})
}

func (c *Cluster) partition(ctx context.Context, cut []cluster.Link) (cluster.Undo, error) {
	return faults.OnEach(ctx, c.links, func(l *link) (cluster.Undo, error) {
		if !slices.Contains(cut, cluster.Link{From: l.first.index, To: l.second.index}) {
			return nil, nil
		}
		if err := l.addCuts(ctx, 1); err != nil {
			return nil, err
		}
		return func(ctx context.Context) (cluster.Effect, error) {
			return faults.Effectf("nodes %d and %d were disconnected", l.first.index, l.second.index), l.addCuts(ctx, -1)
		}, nil
	})
}

func (n *node) pause(ctx context.Context) (cluster.Undo, error) {
	if _, err := n.cluster.engine.ContainerPause(ctx, n.name(), client.ContainerPauseOptions{}); err != nil {
		return nil, err
	}
	return func(ctx context.Context) (cluster.Effect, error) {
		return faults.Effectf("node %d was paused", n.index), n.change(ctx, func(ctx context.Context) error {
			_, err := n.cluster.engine.ContainerUnpause(ctx, n.name(), client.ContainerUnpauseOptions{})
			return err
		})
	}, nil
}

func (n *node) end(ctx context.Context, kind cluster.Kind) (undo cluster.Undo, err error) {
	var effect cluster.Effect
	switch {
	case n.Ended(ctx) != "": // by itself
	case kind == cluster.Stop || kind == cluster.Upgrade:
		err = n.container.Stop(ctx, new(process.StopTime))
		effect = faults.Effectf("node %d was stopped (%s)", n.index, n.Ended(ctx))
	case kind == cluster.Erase:
		effect = faults.Effectf("node %d was killed and lost its data", n.index)
	default:
		effect = faults.Effectf("node %d was killed", n.index)
	}
	if failure := n.remove(ctx); failure != nil {
		return nil, failure
	}
	if kind == cluster.Erase {
		_, err = n.cluster.engine.VolumeRemove(ctx, n.name(), client.VolumeRemoveOptions{})
	}
	if kind == cluster.Upgrade {
		err = errors.Join(err, n.upgrade(ctx))
	}
	return func(ctx context.Context) (cluster.Effect, error) { return effect, n.change(ctx, n.start) }, err
}
