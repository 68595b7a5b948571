package watch

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// tryWrites returns how the nodes take the writes of clients, except those that have failed before the upgrade too.
func (r *runner) tryWrites(ctx context.Context) []seed.ClientAPI {
	found := r.tryWritesOnce(ctx)
	if slices.ContainsFunc(found, hasProblem) && workload.Sleep(ctx, secondReading) { // one failure can be chance
		return r.tryWritesOnce(ctx)
	}
	return found
}

func (r *runner) tryWritesOnce(ctx context.Context) []seed.ClientAPI {
	const mostQuotas = 5
	if r.ReadOnly || r.in1x {
		return nil
	}

	data := r.observer.before
	found := r.workload.TryWrites(ctx, workload.Sizes{Content: data.LargestContent, DataID: data.LongestDataID(), Metadata: data.LargestMetadata()})
	// Without quotas, the run has no reason to write in a namespace of the user.
	if r.workload.ReasonAgainstConfigs == "" && readSettings(ctx, r.Nodes).enforceQuotas() {
		for _, place := range data.FullestQuotas(mostQuotas) {
			found = append(found, r.workload.TryQuota(ctx, place)...)
		}
	}
	return slices.DeleteFunc(found, r.hasFailedBefore)
}

func (r *runner) hasFailedBefore(now seed.ClientAPI) bool {
	return slices.ContainsFunc(r.writesBefore, func(was seed.ClientAPI) bool {
		return was.Request == now.Request && was.Version == now.Version && hasProblem(was)
	})
}

func hasProblem(a seed.ClientAPI) bool { return a.Problem != "" }
