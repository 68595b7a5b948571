package upgrade

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// tryWrites returns how the nodes take the writes of clients, except those that have failed before the upgrade too.
func (r *runner) tryWrites(ctx context.Context) []seed.ClientAPI {
	if r.ReadOnly || r.in1x {
		return nil
	}
	sizes := workload.Sizes{Content: r.observer.before.LargestContent, Metadata: r.observer.before.LargestMetadata()}
	try := func() []seed.ClientAPI { return slices.DeleteFunc(r.workload.TryWrites(ctx, sizes), r.hasFailedBefore) }
	found := try()
	if slices.ContainsFunc(found, hasProblem) && workload.Sleep(ctx, secondReading) { // one failure can be chance
		return try()
	}
	return found
}

func (r *runner) hasFailedBefore(now seed.ClientAPI) bool {
	return slices.ContainsFunc(r.writesBefore, func(was seed.ClientAPI) bool {
		return was.Request == now.Request && was.Version == now.Version && hasProblem(was)
	})
}

func hasProblem(a seed.ClientAPI) bool { return a.Problem != "" }
