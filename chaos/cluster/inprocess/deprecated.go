// Package inprocess is a cluster of reference servers in this process.
//
// Deprecated: use target.Open of package fixtures/target, with an empty Spec and the use Faults.
package inprocess

import (
	"context"

	"github.com/nacos-tck/nacos-tck/internal/launch/inprocess"
)

// Options describe a cluster: its size, its release line and its defects.
type Options = inprocess.Options

// Cluster implements cluster.Cluster. Its network is in memory, so it also runs in virtual time.
type Cluster = inprocess.Cluster

// Start starts the servers.
func Start(ctx context.Context, o Options) (*Cluster, error) {
	return inprocess.Start(ctx, o)
}

// InVirtualTime runs f in a testing/synctest bubble, also outside of tests. f must end all goroutines that it starts, and must not
// wait for channels or contexts from outside.
func InVirtualTime(f func()) {
	inprocess.InVirtualTime(f)
}
