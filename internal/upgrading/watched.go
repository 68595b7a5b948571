package upgrading

import (
	"context"
	"errors"

	"github.com/nacos-tck/nacos-tck/chaos/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

// Watched is a cluster that a run only reads.
type Watched []*fixtures.Target

var errReadOnly = errors.New("the run only reads")

// Nodes implements cluster.Cluster.
func (w Watched) Nodes() []*fixtures.Target { return w }

// CanInject implements cluster.Cluster.
func (Watched) CanInject(cluster.Fault) error { return errReadOnly }

// Inject implements cluster.Cluster.
func (Watched) Inject(context.Context, cluster.Fault) (cluster.Undo, error) { return nil, errReadOnly }

// Close implements cluster.Cluster.
func (Watched) Close() error { return nil }
