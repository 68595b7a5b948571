// Package inprocess is a cluster of reference servers in this process.
//
// Deprecated: use target.Open of package fixtures/target, with an empty Spec.
package inprocess

import (
	"context"

	"github.com/nacos-tck/nacos-tck/internal/launch/inprocess"
)

// The types have moved, and are the same.
type (
	Options = inprocess.Options
	Cluster = inprocess.Cluster
)

// Start starts the servers.
func Start(ctx context.Context, o Options) (*Cluster, error) {
	return inprocess.Start(ctx, o)
}

// InVirtualTime runs f in a testing/synctest bubble, also outside of tests.
func InVirtualTime(f func()) {
	inprocess.InVirtualTime(f)
}
