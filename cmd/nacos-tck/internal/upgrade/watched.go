package upgrade

import (
	"context"
	"errors"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

// watched is a cluster that a run only reads.
type watched []*fixtures.Target

var errReadOnly = errors.New("the run only reads")

// Nodes implements cluster.Cluster.
func (w watched) Nodes() []*fixtures.Target { return w }

// CanInject implements cluster.Cluster.
func (watched) CanInject(cluster.Fault) error { return errReadOnly }

// Inject implements cluster.Cluster.
func (watched) Inject(context.Context, cluster.Fault) (cluster.Undo, error) { return nil, errReadOnly }

// Close implements cluster.Cluster.
func (watched) Close() error { return nil }
