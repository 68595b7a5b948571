package workload

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// WriteSnapshots asks the nodes for a snapshot of each Raft group, and records their answers.
// The caller must know that the run may damage the cluster.
func (w *Workload) WriteSnapshots(ctx context.Context, nodes []int) {
	var chosen []*node
	for _, index := range nodes {
		chosen = append(chosen, w.nodes[index])
	}
	w.writeSnapshotsAt(ctx, chosen)
}

func (w *Workload) writeSnapshotsAt(ctx context.Context, nodes []*node) {
	var writing sync.WaitGroup
	for _, n := range nodes {
		writing.Go(func() {
			start := time.Now()
			snapshot := n.writeSnapshot(ctx)
			w.rec.Record(reports.KindMark, history.EventSnapshot, start, time.Now(), snapshot)
		})
	}
	writing.Wait()
}

// writeSnapshot sends a request for each group, because a request for all groups ends at the first group that fails.
func (n *node) writeSnapshot(ctx context.Context) history.Snapshot {
	snapshot := history.Snapshot{Node: n.index}

	self, version := members.Self(ctx, n.HTTPOptions())
	if version == nil || self.RaftAddress == "" || len(self.RaftGroups) == 0 {
		snapshot.Problem = "the server shows no Raft groups"
		return snapshot
	}

	for _, group := range slices.Sorted(maps.Keys(self.RaftGroups)) {
		a := harm.RequestSnapshot(ctx, n.HTTPOptions(), version.WriteRaftSnapshotOf(self, group))
		switch {
		case a.Acknowledged():
			snapshot.Groups = append(snapshot.Groups, group)
		case a.LacksRoute():
			snapshot.Problem = "the server has no API for snapshots"
			return snapshot
		case a.IsForbidden():
			snapshot.Problem = "the request needs an administrator (--user)"
			return snapshot
		case a.Status == 0: // the other groups would only prolong the step
			snapshot.Problem = fmt.Sprintf("the request for %s got no answer: %s", group, a.Err)
			return snapshot
		default:
			snapshot.HasFailed = true
			snapshot.Problem = fmt.Sprintf("the request for %s got the answer %d %s", group, a.Status, cut(a.Body, 200))
		}
	}
	return snapshot
}

// AddSpareInstances registers persistent instances for RemoveSpareInstance. The other clients remove their instances within
// seconds, so a node that is away would hardly ever have an instance that a later snapshot lacks.
func (w *Workload) AddSpareInstances(ctx context.Context) {
	if w.ReadOnly || w.Leaves1x || w.lacks(fixtures.PersistentInstances) || !ShowsLeader(ctx, w.Nodes) {
		return
	}

	const count = 3 // a removal can fail while the nodes take over from each other
	for owner := range count {
		i := w.newPersistent(w.service("persistent"), owner)
		w.removeAtEnd("a persistent instance", deregister(i), stays)

		isStored := w.writeInstance(ctx, w.node(owner), i, valueOf(i), register(i))
		if isStored {
			w.spares = append(w.spares, i)
		}
	}
}

// RemoveSpareInstance deregisters one of the spare instances at a node, if any is left. Calls must not overlap.
func (w *Workload) RemoveSpareInstance(ctx context.Context, node int) {
	if len(w.spares) == 0 {
		return
	}

	i := w.spares[0]
	w.spares = w.spares[1:]
	w.writeInstance(ctx, w.nodes[node], i, history.Absent, deregister(i))
}

// RefreshHiddenUpdate changes the service of PersistentMetadata if a node lists its instance without the operator's update. Nacos
// then computes that list again. So the last reads tell an outdated list from a snapshot that has lost the update.
func (w *Workload) RefreshHiddenUpdate(ctx context.Context) {
	s := w.service("operated")
	if w.ReadOnly || w.lacks(fixtures.InstanceMetadata, fixtures.PersistentInstances) {
		return
	}

	_, weight := w.weights()
	list := inV1AndV3(func(v *api.Version) api.Request { return v.ListInstances(s) })
	hidesUpdate := func(n *node) bool {
		hosts := hostsOf(n.send(ctx, requestTime, list).Body)
		return len(hosts) > 0 && !slices.ContainsFunc(hosts, func(h host) bool { return h.Weight == weight })
	}
	if !slices.ContainsFunc(w.nodes, hidesUpdate) {
		return
	}

	w.note("A node listed an instance without the update of an operator, so the run added an instance to that service at its end.")
	i := w.newPersistent(s, 0)
	w.removeAtEnd("a persistent instance", deregister(i), stays)

	poll.Until(ctx, optionalTime, retryDelay, func() bool {
		return w.nodes[0].send(context.WithoutCancel(ctx), durableTime, register(i)).outcome == history.OK
	})
	poll.Until(ctx, optionalTime, retryDelay, func() bool { return !slices.ContainsFunc(w.nodes, hidesUpdate) })

	Sleep(ctx, 2*w.durablePeriod()) // until each node has been read again
}
