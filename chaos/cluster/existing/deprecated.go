// Package existing is a running deployment whose faults are commands of the user.
//
// Deprecated: use target.Open of package fixtures/target, with a URL.
package existing

import (
	"context"

	"github.com/nacos-tck/nacos-tck/internal/launch/existing"
)

// Options describe a deployment: the addresses of its nodes, and the commands for its faults.
type Options = existing.Options

// Cluster implements cluster.Cluster. Close undoes the remaining faults and the changes of data.
type Cluster = existing.Cluster

// Connect detects the nodes, and undoes what killed runs have left on them: data and, if the deployment is disposable, faults.
func Connect(ctx context.Context, o Options) (*Cluster, error) {
	return existing.Connect(ctx, o)
}
