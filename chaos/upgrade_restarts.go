package chaos

import (
	"context"
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// restartKind returns the gentlest fault that restarts a node, or "" if the cluster has none.
func (r *runner) restartKind() cluster.Kind {
	for _, kind := range []cluster.Kind{cluster.Stop, cluster.Kill} {
		if r.Cluster.CanInject(cluster.Fault{Kind: kind, Nodes: []int{0}}) == nil {
			return kind
		}
	}
	return ""
}

// RestartNodes implements UpgradeScenario.
func (r *runner) RestartNodes(ctx context.Context, thenTogether bool) (allCameBack bool, err error) {
	// Clients must notice a stop, or nothing shows that it has happened.
	pause := scenario.Duration((2 * r.Period).String())

	if r.size() > 1 {
		err := r.steps(ctx, []scenario.Step{{Fault: r.restartKind(), Nodes: "each", For: pause, Then: "5s"}})
		if err != nil || r.lost || !thenTogether {
			return !r.lost, err
		}
	}

	// With embedded storage, a start of all nodes has two defects that no upgrade causes: the many writes of the run make the leader
	// hide configurations, and a node can hang. The restarts so far have replayed the Raft log, so a snapshot now hides nothing.
	r.nodesMayHang = harm.Compact(ctx, fixtures.HTTPOptionsOf(r.Cluster.Nodes())) != harm.NotNeeded
	err = r.steps(ctx, []scenario.Step{{Fault: r.restartKind(), Nodes: "all", For: pause}})
	r.nodesMayHang = false
	return !r.lost, err
}

// stoppedRaft describes an error that has stopped a Raft group at a node, or returns "". Nacos does not recover from it without a restart.
func (r *runner) stoppedRaft(ctx context.Context, node int) string {
	self, _ := members.Self(ctx, r.Cluster.Nodes()[node].HTTPOptions())
	for _, name := range slices.Sorted(maps.Keys(self.RaftGroups)) {
		if problem := self.RaftGroups[name].ErrMsg; problem != "" {
			return "its Raft group " + name + " has stopped: " + plaintext.Cut(problem, 200)
		}
	}
	return ""
}
