package chaos

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/internal/timeline"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations/readback"
	"github.com/nacos-tck/nacos-tck/reports"
)

// These known defects make nearly all data of a node wrong. A rule that excused them would hide any other loss, so a run avoids them.
const (
	snapshotNotWritten = "snapshot-not-written"
	snapshotNotSent    = "snapshot-not-sent"
)

// prepareSnapshots returns a function to call at the end, while the clients still run.
//
// A node that starts can load a snapshot that its scenario has not asked for: each Raft group writes one by itself, first 15 to 30 minutes
// after its start. So each scenario with a start records the loads, and tells an outdated list from a lost update.
func (r *runner) prepareSnapshots(ctx context.Context) (finish func()) {
	steps := r.scenario.Steps
	hasSnapshots := scenario.Has(steps, cluster.RaftSnapshot) || slices.Contains(r.scenario.Workload, workload.RaftSnapshot)
	if !hasSnapshots && !restartsNodes(r.scenario) {
		return func() {}
	}

	hasSnapshotInside := func(s scenario.Step) bool { return scenario.Has(s.During, cluster.RaftSnapshot) }
	if slices.ContainsFunc(steps, hasSnapshotInside) {
		r.workload.AddSpareInstances(ctx)
	}

	recordLoads := r.observeLoads()
	return func() {
		recordLoads()
		r.workload.RefreshHiddenUpdate(ctx)
	}
}

// firstSnapshot returns the snapshot of the first step, or nil.
func firstSnapshot(steps []scenario.Step) *readback.Snapshot {
	switch {
	case len(steps) == 0:
		return nil
	case steps[0].Fault == cluster.RaftSnapshot:
		return &readback.Snapshot{Phase: readback.Before}
	case scenario.Has(steps[0].During, cluster.RaftSnapshot):
		return &readback.Snapshot{Phase: readback.During, After: steps[0].For.Value()}
	}
	return nil
}

// observeLoads returns the function that records which snapshots the nodes have loaded since.
func (r *runner) observeLoads() (record func()) {
	observer, observes := r.Cluster.(cluster.SnapshotObserver)
	if !observes {
		return func() {}
	}

	// The cluster may have run other scenarios.
	earlier := make([][]cluster.LoadedSnapshot, r.size())
	wasKnown := make([]bool, r.size())
	for node := range earlier {
		earlier[node], wasKnown[node] = observer.LoadedSnapshots(node)
	}

	return func() {
		for node, before := range earlier {
			all, isKnown := observer.LoadedSnapshots(node)
			isContinued := len(all) >= len(before) && slices.Equal(all[:len(before)], before) // a log begins anew at midnight
			if wasKnown[node] && isKnown && isContinued {
				r.rec.Fact(history.EventLoads, history.Loads{Node: node, Snapshots: all[len(before):]})
			}
		}
	}
}

// snapshotStep counts Then from the start of each snapshot, so that slow snapshots do not prolong a fault around them.
func (r *runner) snapshotStep(ctx context.Context, s scenario.Step) error {
	leader := 0
	if s.Nodes == "leader" || s.Nodes == "follower" { // the question takes seconds if a node is paused
		leader, _ = r.workload.Leader(ctx)
	}

	snapshots, err := s.Faults(r.size(), leader)
	if err != nil {
		return err
	}

	for _, snapshot := range snapshots {
		end := time.Now().Add(s.Then.Value())
		r.writeSnapshots(ctx, snapshot.Nodes)
		workload.Sleep(ctx, time.Until(end))
	}
	return nil
}

// writeSnapshots passes over the nodes that are down or paused.
func (r *runner) writeSnapshots(ctx context.Context, chosen []int) {
	running := r.withoutFault(chosen, cluster.Kind.StopsNodes)
	if len(running) == 0 || ctx.Err() != nil {
		return
	}

	if problem := r.obstacleToSnapshots(); problem != "" {
		for _, node := range running {
			r.rec.Fact(history.EventSnapshot, history.Snapshot{Node: node, Problem: problem})
		}
		return
	}

	r.ShowProgress(cluster.Fault{Kind: cluster.RaftSnapshot, Nodes: running}.String())

	unaffected := r.withoutFault(running, cluster.Kind.IsFault)
	if len(r.active) > 0 && len(unaffected) > 0 {
		r.workload.RemoveSpareInstance(ctx, unaffected[0])
	}

	r.workload.WriteSnapshots(ctx, running)
}

// obstacleToSnapshots returns why the steps with snapshots are left out, or "".
func (r *runner) obstacleToSnapshots() string {
	if !r.mayDamageCluster() {
		return "an early snapshot is not known to be harmless, so it needs a cluster that can have faults (--disposable)"
	}

	isThisByDefault := func(s scenario.Scenario) bool { return s.Name == r.scenario.Name && !s.Optional }
	isDefault := r.scenario.Copies != nil || slices.ContainsFunc(scenario.Shipped(), isThisByDefault) // copies repeat such a scenario
	if !isDefault {
		return ""
	}

	const because = "this release has the known defect %s; --defects asks for the snapshot anyway"
	switch first := r.Cluster.Nodes()[0]; {
	case first.IsRelease && release.Is1x(first.Version):
		// A node of 1.x stores a snapshot without telling its services, and the catalogue has no excuse for what follows.
		// Source: nacos 1.4.8 NamingSnapshotOperation.onSnapshotLoad; not measured.
		return "the default scenarios ask Nacos 1.x for none"
	case r.avoids(snapshotNotWritten):
		return fmt.Sprintf(because, snapshotNotWritten)
	case r.avoids(snapshotNotSent) && len(r.active) > 0:
		return fmt.Sprintf(because, snapshotNotSent)
	}
	return ""
}

// needsWholeRaftLog reports whether a node of a scenario loses its data, and can get that data back only from the Raft log.
// Only a new cluster is known to have the whole log, because snapshots truncate it.
func (o Options) needsWholeRaftLog(s scenario.Scenario) bool {
	return o.avoids(snapshotNotSent) && scenario.Has(s.Steps, cluster.Erase)
}

// prefersNewCluster reports whether an earlier snapshot could spoil the scenario. Nacos writes its first one after 15 minutes or more.
func (r *runner) prefersNewCluster() bool {
	return r.needsWholeRaftLog(r.scenario) || r.avoids(snapshotNotWritten)
}

// leaveOutHarmfulSnapshot returns the further workloads of the scenario that may run. The workload with a snapshot is left out on the
// same clusters as a step with a snapshot, and the recording says so.
func (r *runner) leaveOutHarmfulSnapshot() []workload.Extra {
	extras := r.scenario.Workload
	if !slices.Contains(extras, workload.RaftSnapshot) || r.mayDamageCluster() {
		return extras
	}

	for node := range r.size() {
		r.rec.Fact(history.EventSnapshot, history.Snapshot{Node: node, Problem: r.obstacleToSnapshots()})
	}
	return slices.DeleteFunc(slices.Clone(extras), func(e workload.Extra) bool { return e == workload.RaftSnapshot })
}

// withoutFault returns the nodes that have no active fault of the chosen kinds.
func (r *runner) withoutFault(nodes []int, isChosen func(cluster.Kind) bool) []int {
	return slices.DeleteFunc(slices.Clone(nodes), func(node int) bool {
		return slices.ContainsFunc(r.active, func(f cluster.Fault) bool { return isChosen(f.Kind) && slices.Contains(f.Nodes, node) })
	})
}

// mayDamageCluster reports whether the servers end with the run, or their owner has allowed faults beyond the connections of clients.
func (r *runner) mayDamageCluster() bool {
	if r.Cluster.Nodes()[0].Undo == nil { // only servers that stay have an undo log
		return true
	}

	return slices.ContainsFunc(cluster.Kinds(), func(kind cluster.Kind) bool {
		isDamaging := kind.IsFault() && !kind.OfClients() && kind != cluster.Upgrade
		return isDamaging && r.Cluster.CanInject(cluster.Fault{Kind: kind, Nodes: []int{0}}) == nil
	})
}

// snapshotFindings collects what the scenarios of a run have shown about recovery from snapshots.
type snapshotFindings struct{ seen, notSeen []string }

func (f *snapshotFindings) add(scenario string, h *history.History) {
	seen, notSeen := timeline.Recoveries(h)
	for _, sentence := range seen {
		f.seen = append(f.seen, scenario+": "+sentence)
	}
	for _, sentence := range notSeen {
		f.notSeen = append(f.notSeen, scenario+": "+sentence)
	}
}

func (f *snapshotFindings) statements() []reports.Statement {
	all := []reports.Statement{
		{Topic: "raft-snapshots", Kind: reports.StatementNote, Text: "Nodes have recovered from Raft snapshots:", Details: f.seen},
		{
			Topic: "raft-snapshots-not-seen", Kind: reports.StatementSummary, Details: f.notSeen,
			Text: "Recovery from a Raft snapshot was left out or not seen here, so the verdict may not cover it:",
		},
	}
	return slices.DeleteFunc(all, func(s reports.Statement) bool { return len(s.Details) == 0 })
}
