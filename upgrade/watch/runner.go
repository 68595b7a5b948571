package watch

import (
	"context"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// options describe one upgrade, and how it is watched.
type options struct {
	chaos.Upgrade
	Watcher
}

// runner records one upgrade.
type runner struct {
	options
	scenario chaos.UpgradeScenario
	rec      *engine.Recorder
	observer *Observer
	workload *workload.Workload
	// in1x is true until the nodes have left Nacos 1.x for good.
	in1x bool
	// writesBefore is empty for an upgrade from 1.x, after which all writes must work.
	writesBefore []seed.ClientAPI
	preview      preview
	// announced has the failures that the user has seen, by the name of their check.
	announced map[string]*announcement
}

// healthCheckTime lets servers that have just started find out the health of their instances.
const healthCheckTime = 15 * time.Second

// Record implements chaos.Watcher.
func (w Watcher) Record(ctx context.Context, scenario chaos.UpgradeScenario, upgrade chaos.Upgrade, rec *engine.Recorder) error {
	if upgrade.IsRehearsal {
		w.SnapshotDir = ""
	}
	o := options{Upgrade: upgrade, Watcher: w}

	observer, before := Observe(ctx, o, scenario.ShowProgress)
	start := Start{State: before, To: o.To, ReadOnly: o.ReadOnly, Unwritten: o.Unwritten}
	if o.IsRehearsal {
		start.Steps = len(o.Steps)
	}
	r := &runner{
		options: o, scenario: scenario, rec: rec, observer: observer, in1x: o.BeginsIn1x || before.In1x(),
		announced: map[string]*announcement{},
	}

	healthIsKnown := time.Now().Add(healthCheckTime)

	// The conformance checks run without the workload, so that neither slows the other down.
	baselines, baselineErr := r.runBaselines(ctx)
	if ctx.Err() != nil {
		return nil
	}
	err := scenario.WithWorkload(ctx, r.in1x, func(clients *workload.Workload) error {
		r.workload = clients
		if !o.ReadOnly { // such clients watch gRPC already
			clients.WatchGRPC()
		}
		if o.IsRehearsal {
			workload.Sleep(ctx, time.Until(healthIsKnown))
		}
		if r.in1x && o.RunChecks != nil {
			baselines[0].sentDatagrams = clients.AwaitDatagram(ctx)
		}
		if ctx.Err() != nil {
			return nil
		}
		// The data is read last, so that clients have little time to change it before the upgrade.
		scenario.ShowProgress("reading the data of the servers")
		start.Mismatches, start.WrongRead = observer.ReadData(ctx)
		if ctx.Err() != nil {
			return nil
		}
		if o.SnapshotDir != "" {
			file, err := r.saveSnapshot()
			if err != nil {
				return engine.Untestable("%w", err)
			}
			start.Snapshot = file
			start.IsSaved = true
		}

		r.writesBefore = r.tryWrites(ctx) // they need the size of the largest content
		r.edit(ctx)
		rec.Fact(EventStart, start)

		err := r.takeSteps(ctx)
		if ctx.Err() != nil {
			r.recordInterruption(ctx)
		}
		return err
	})

	// The clean-up writes too, and so can stop a Raft group.
	if err == nil && ctx.Err() == nil && !o.ReadOnly {
		r.recordConformance(ctx, baselines, baselineErr)
		rec.Fact(EventCleaned, observer.Groups(ctx))
	}
	return err
}

// outcome is the state of the cluster when all nodes have taken a step.
type outcome int

const (
	ready         outcome = iota // the cluster can take any further step
	nodeLost                     // a node has not come back
	stuckIn1xMode                // all nodes run 2.x, but not all have switched to its data model
)

// allows reports whether the next step can follow.
func (o outcome) allows(next cluster.UpgradeStep) bool {
	switch o {
	case nodeLost: // another restart would only do more damage
		return false
	case stuckIn1xMode: // the nodes still have the data of 1.x, so only the way back is open
		return next.Rollback
	}
	return true
}

func (r *runner) takeSteps(ctx context.Context) error {
	for index, step := range r.Steps {
		var next cluster.UpgradeStep
		if index+1 < len(r.Steps) {
			next = r.Steps[index+1]
		}

		state, err := r.takeStep(ctx, index, next)
		isFollowed := r.Restarts || index+1 < len(r.Steps)
		if err == nil && state == ready && isFollowed {
			r.edit(ctx)
		}
		if err == nil && ctx.Err() == nil && state == ready && r.Restarts {
			isIntermediate := index+1 < len(r.Steps) && !next.Rollback
			state, err = r.restart(ctx, step, isIntermediate)
		}
		if err != nil || ctx.Err() != nil || !state.allows(next) {
			return err
		}
	}
	return nil
}

// takeStep replaces all nodes, and records the result.
func (r *runner) takeStep(ctx context.Context, index int, next cluster.UpgradeStep) (outcome, error) {
	step := r.Steps[index]
	r.prepare(ctx, step)

	allCameBack, err := r.withRepairs(ctx, func() (bool, error) { return r.scenario.ReplaceNodes(ctx, index) })
	if err != nil || ctx.Err() != nil {
		return nodeLost, err
	}

	r.beginPreview()
	state := nodeLost
	if allCameBack {
		state = r.finish(ctx, next)
	}

	// The checks need the data also after a step that went wrong.
	when := afterStep
	if state == ready && r.Restarts {
		when = beforeRestarts
	}
	r.recordStop(ctx, step, when)
	return state, nil
}

// restart shows damage that the first start of a new version hides, such as files that it cannot read.
func (r *runner) restart(ctx context.Context, step cluster.UpgradeStep, isIntermediate bool) (outcome, error) {
	// Nodes with double write start in the mode of 1.x again, where persistent writes are not safe.
	if r.in1x && r.hasDoubleWrite(ctx) && !r.PersistentWrites {
		r.workload.StopPersistentWrites(ctx)
	}

	// The runbook never starts all nodes together. So a defect of such a start does not count against an intermediate version.
	isRisky := len(r.Nodes) > 1 && upgradefacts.MayFallBackTo1x(step.Version)
	thenTogether := !isIntermediate || !isRisky
	if !thenTogether {
		r.rec.Fact(history.EventNote, "The nodes of "+step.Version+" were restarted only one by one. "+upgradefacts.JointStartWarning)
	}

	allCameBack, err := r.withRepairs(ctx, func() (bool, error) { return r.scenario.RestartNodes(ctx, thenTogether) })
	if err != nil || ctx.Err() != nil {
		return nodeLost, err
	}

	r.beginPreview()
	state := ready
	if !allCameBack {
		state = nodeLost
	} else if !r.awaitSwitch(ctx) {
		state = stuckIn1xMode
	}

	r.recordStop(ctx, step, afterRestarts)
	return state, nil
}

// prepare does what must come before the first node is replaced. The cluster itself changes the schema.
func (r *runner) prepare(ctx context.Context, step cluster.UpgradeStep) {
	if r.IsRehearsal && upgradefacts.LacksDoubleWrite(step.Version) {
		r.closeDoubleWrite(ctx)
	}
	if r.IsRehearsal {
		r.prepareCluster(ctx, step)
	}

	returnsTo1x := r.in1x && step.Rollback || release.Is1x(r.To)
	if returnsTo1x && !r.PersistentWrites && !r.ReadOnly {
		// A node that comes back as 1.x can lack the writes that were made while it was down.
		r.workload.StopPersistentWrites(ctx)
	}
}

// finish does what must come after the last node has been replaced. Only an upgrade from 1.x needs anything.
func (r *runner) finish(ctx context.Context, next cluster.UpgradeStep) outcome {
	if !r.in1x {
		return ready
	}
	runs1x := func(n Node) bool { return release.Is1x(n.Version) }
	if slices.ContainsFunc(r.observer.Nodes(ctx), runs1x) {
		// No switch is due: the step went to another release of 1.x, went back, or has left some nodes out.
		if !r.isHalfway(ctx) {
			r.workload.Resume() // all nodes run 1.x, so persistent writes are safe
		}
		return ready
	}
	if !r.awaitSwitch(ctx) {
		return stuckIn1xMode
	}
	// Closing double write would end the way back.
	if returnsTo1x := next.Rollback || release.Is1x(next.Version); !returnsTo1x {
		r.leave1x(ctx)
	}
	return ready
}

// recordStop watches the clients, and then compares the data with the data at the start.
func (r *runner) recordStop(ctx context.Context, step cluster.UpgradeStep, when phase) {
	r.workload.Disturbed()
	r.watch(ctx, when)
	if ctx.Err() != nil {
		return
	}

	r.scenario.ShowProgress("comparing the data")
	stop := r.observer.Stop(ctx)
	stop.ClientAPIs = append(stop.ClientAPIs, r.tryWrites(ctx)...)
	if ctx.Err() != nil {
		return // data that was not read would look lost
	}

	stop.To = step.Version
	stop.Rollback = step.Rollback
	stop.Restarted = when == afterRestarts
	r.rec.Fact(EventStop, stop)
	r.announceStop(stop)
}

// recordInterruption tells the operator later which node has which version.
func (r *runner) recordInterruption(ctx context.Context) {
	const limit = 5 * time.Second
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), limit)
	defer cancel()

	nodes := r.observer.Nodes(ctx)
	if ctx.Err() == nil { // otherwise nodes that were not asked would look down
		r.rec.Fact(EventInterrupted, State{Nodes: nodes})
	}
}
