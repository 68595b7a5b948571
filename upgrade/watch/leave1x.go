package watch

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/prepare"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// writeTime is the time limit of a request that needs Raft.
const writeTime = 15 * time.Second

// isHalfway reports whether some nodes have left 1.x or its mode, and others have not.
func (r *runner) isHalfway(ctx context.Context) bool {
	return upgradefacts.StageOf(ctx, r.observer.Addresses()) == upgradefacts.Leaving1x
}

// prepareCluster does what the runbook does before nodes leave their Raft logs behind.
func (r *runner) prepareCluster(ctx context.Context, step cluster.UpgradeStep) {
	if len(r.Nodes) == 1 {
		return
	}
	from := members.Version(ctx, r.Nodes[0].HTTPOptions())

	var err error
	switch {
	case prepare.IsNeeded(from, step.Version):
		_, err = prepare.Cluster(ctx, r.Nodes[0], r.Rate, r.scenario.ShowProgress)
	case upgradefacts.CannotReadRaftLog(from, step.Version):
		err = prepare.WriteRaftSnapshots(ctx, r.Nodes[0].HTTPOptions(), r.scenario.ShowProgress)
	}

	if err != nil { // the comparison shows what that costs
		r.rec.Fact(history.EventNote, "The cluster was not prepared for the step from "+from+": "+err.Error())
	}
}

// awaitSwitch waits until all nodes have left the mode of 1.x, and reports whether they have.
func (r *runner) awaitSwitch(ctx context.Context) bool {
	if !r.isHalfway(ctx) {
		return true
	}
	r.scenario.ShowProgress("waiting up to " + reports.Duration(r.Wait) + " until all nodes have left the mode of 1.x")
	const usualTime = 20 * time.Second
	start := time.Now()
	for time.Since(start) < r.Wait && ctx.Err() == nil {
		if poll.Until(ctx, usualTime, time.Second, func() bool { return !r.isHalfway(ctx) }) {
			r.recordPhase(start, "all nodes left the mode of 1.x")
			return true
		}
		r.previewIfDue(ctx)

		// A node does not switch while only one of its data models has a service. The services of a user are not ours to delete.
		if r.IsRehearsal {
			r.deleteEmptyServices(ctx)
		}
	}
	r.recordPhase(start, "not all nodes left the mode of 1.x")
	return false
}

// deleteEmptyServices relies on the servers, which refuse to delete a service with instances.
func (r *runner) deleteEmptyServices(ctx context.Context) {
	for _, node := range r.observer.Addresses() {
		mode := upgradefacts.ModeOf(ctx, node)
		if mode == nil || mode.Upgraded {
			continue
		}
		for _, name := range mode.OnlyV1 {
			namespace, grouped, _ := strings.Cut(name, "##")
			deletion := api.V1.DeleteService(api.Service{Namespace: namespace, Name: grouped})
			node.Send(ctx, deletion.HTTPRequest, writeTime)
		}
	}
}

// leave1x does what is safe only when all nodes have switched, and will not go back.
func (r *runner) leave1x(ctx context.Context) {
	r.in1x = false
	if r.IsRehearsal {
		r.closeDoubleWrite(ctx)
	}
	r.workload.Resume()
	r.workload.StartGRPC()
	r.preview.postpone()
}

func (r *runner) hasDoubleWrite(ctx context.Context) bool {
	return slices.ContainsFunc(r.observer.Nodes(ctx), func(n Node) bool { return n.Mode != nil && n.Mode.DoubleWrite })
}

// closeDoubleWrite does nothing unless a node has double write on.
func (r *runner) closeDoubleWrite(ctx context.Context) {
	if !r.hasDoubleWrite(ctx) {
		return
	}
	r.scenario.ShowProgress("closing double write")
	forAllNodes := api.V1.SetSwitch("doubleWriteEnabled", "false").With("debug", "false")
	var answer api.Answer
	closed := poll.Until(ctx, time.Minute, 2*time.Second, func() bool {
		if !answer.Acknowledged() {
			answer = api.HTTPAnswer(r.observer.Addresses()[0].Send(ctx, forAllNodes.HTTPRequest, writeTime))
		}
		return !r.hasDoubleWrite(ctx)
	})
	if !closed {
		note := fmt.Sprintf("Double write stayed on. The server answered: %d %.200s%s", answer.Status, answer.Body, answer.Err)
		r.rec.Fact(history.EventNote, note)
	}
}

// recordPhase records a time in which all nodes changed as a part of the upgrade, so that the limits count from its end.
func (r *runner) recordPhase(start time.Time, effect cluster.Effect) {
	f := history.Fault{Fault: cluster.Fault{Kind: cluster.Upgrade}, Effect: effect}
	for node := range r.Nodes {
		f.Nodes = append(f.Nodes, node)
	}
	r.rec.Record(reports.KindMark, history.EventFault, start, time.Now(), f)
}
