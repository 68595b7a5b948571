package chaos

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// baseline is how long the clients run before the first fault.
const baseline = 12 * time.Second

// runner records one scenario.
type runner struct {
	Options
	scenario scenario.Scenario
	rec      *engine.Recorder
	workload *workload.Workload
	// active are the faults that are in place, the innermost last.
	active []cluster.Fault
	// resumed is when all connections between the nodes carry data again, at the latest.
	resumed time.Time
	// lost is set when a node has not come back. Further faults would only do more damage.
	lost bool
	// nodesMayHang is set while a node that does not start gets a second start.
	nodesMayHang bool
	// startDeadline is the time until which the run waits for nodes that are starting.
	startDeadline time.Time
	// removed are the nodes that have not started since they were taken out of the member lists.
	removed []int
	// upgraded has the version of each node after its last upgrade.
	upgraded map[int]string
	// hindered are the nodes that have started during a fault which can make a start fail.
	hindered []int

	// canReplace is true if the scenario gets another cluster after a failed start.
	canReplace bool
	// endWarmUp lets other clusters start nodes again, after the first requests to a new cluster. It may be called twice.
	endWarmUp func()
	// isLastOnCluster is true if the scenario has left its data, because no other scenario needs the cluster.
	isLastOnCluster bool
	// began is when the scenario got its cluster.
	began time.Time
	// notPrepared is why the cluster has failed before the first fault, or nil.
	notPrepared error
	lateness    history.Lateness
	crashes     []string
	// undecided describes the violations that a second run on a quiet machine should decide. It is empty if there are none.
	undecided string
}

func (r *runner) run(ctx context.Context) error {
	if isUpgrade(r.scenario) {
		return r.runUpgrade(ctx)
	}

	// Most scenarios wait for their turn before the first fault, so that their steps keep their times. The empty services of the
	// workload could expire during that wait. So a scenario that needs them in its Raft snapshots waits before it writes them.
	turn := sync.OnceValue(func() func() { return r.takeTurn(ctx) })
	if scenario.Has(r.scenario.Steps, cluster.RaftSnapshot) {
		endTurn := turn()
		defer endTurn()
	}

	return r.WithWorkload(ctx, r.leaves1x(), func(*workload.Workload) error {
		r.endWarmUp()
		endTurn := turn()
		err := r.steps(ctx, r.scenario.Steps)
		endTurn()
		if err != nil || ctx.Err() != nil {
			return err
		}

		r.workload.Resume()
		r.AwaitRecovery(ctx)
		return nil
	})
}

// takeTurn waits only if the scenario soon starts nodes. Its result may be called twice.
func (r *runner) takeTurn(ctx context.Context) (end func()) {
	faults, length, _ := scenario.Plan(r.scenario.Steps, r.size()) // a planned scenario has no error
	startsNodes := slices.ContainsFunc(faults, func(f cluster.Fault) bool { return f.Kind.EndsNodes() })
	if startsNodes && length < longestTurn {
		r.endWarmUp()
		return r.clusters.takeTurn(ctx)
	}
	return func() {}
}

// WithWorkload calls faults while the clients run, and removes their data afterwards.
func (r *runner) WithWorkload(ctx context.Context, leaves1x bool, faults func(*workload.Workload) error) (err error) {
	if r.ReadOnly {
		r.ShowProgress("starting clients that only read")
	} else {
		r.ShowProgress("writing data and starting clients")
	}

	extras := r.leaveOutHarmfulSnapshot()
	mover, _ := r.Cluster.(cluster.Mover)
	options := workload.Options{
		Nodes: r.Cluster.Nodes(), Mover: mover, Unsupported: r.Unsupported, Extras: extras, SDK: r.SDK, Period: r.Period,
		Leaves1x: leaves1x && !r.PersistentWrites, PersistentWrites: r.PersistentWrites, ReadOnly: r.ReadOnly,
		Sets: r.Upgrade == nil, Probes: !isUpgrade(r.scenario),
		ReasonAgainstConfigs: r.reasonAgainstConfigs(),
		ShortSetUp:           r.canReplace && len(r.crashes) > 0,
		Seed:                 r.Seed ^ uint64(crc32.ChecksumIEEE([]byte(r.scenario.Name+r.scenario.Description))),
	}
	if r.clusters.canReplace() && !isUpgrade(r.scenario) {
		options.EndsCluster = r.endsCluster
		options.LeavesExpiring = true
	}
	if !replacesNodes(r.scenario) {
		options.Ways = r.ways
		options.MayLeaveOut = true
		options.ToleratesOptional = r.HasEarlierExpectations
		options.PartsOfBaseline = r.partsOfBaseline(r.scenario.Name)
	}

	options.ReadBack = r.readBack()
	r.workload, err = workload.Start(ctx, options, r.rec)
	if err != nil {
		r.notPrepared = err
		return engine.Untestable("%w", err)
	}
	defer r.workload.Close()

	// A short gap can begin at any time. If the scenario ended in it, it would look like a loss.
	defer r.workload.EndReads(ctx, r.hasRecentViolation, 2*invariant.LongestShortGap)

	finishSnapshots := r.prepareSnapshots(ctx)
	defer finishSnapshots()
	workload.Sleep(ctx, baseline)
	r.workload.AwaitReadBack(ctx)
	r.measure(ctx)
	defer r.measure(ctx)
	if err := faults(r.workload); err != nil {
		return err
	}

	r.workload.ReadSets(ctx, invariant.LimitsOf(r.line()).Replication)
	if mayLoadCaches(r.scenario) {
		r.workload.FindLostConfigs(ctx)
	}
	return nil
}

func (r *runner) hasRecentViolation() bool {
	h, err := history.Decode(r.rec.Events()) // the verdict reports an error
	return err == nil && invariant.LimitsOf(r.line()).HasRecentViolation(h)
}

// endsCluster decides whether the cluster ends with this scenario. The run has started that cluster.
func (r *runner) endsCluster() bool {
	r.isLastOnCluster = !r.clusters.needsUsedClusters()
	return r.isLastOnCluster
}

// AwaitRecovery lets the clients run until the cluster must have recovered, and a little longer.
func (r *runner) AwaitRecovery(ctx context.Context) {
	if ctx.Err() != nil {
		return
	}
	observation := r.ObservationTime()
	r.ShowProgress("watching for " + reports.Duration(observation))
	workload.Sleep(ctx, observation)
}

// ObservationTime implements UpgradeScenario.
func (r *runner) ObservationTime() time.Duration {
	return max(time.Until(r.resumed), 0) + invariant.LimitsOf(r.line()).Observation()
}

// leaves1x reports whether the scenario upgrades a node of 1.x.
func (r *runner) leaves1x() bool {
	isOld := func(t *fixtures.Target) bool { return release.Is1x(t.Line) || release.Is1x(t.Version) }
	return scenario.Has(r.scenario.Steps, cluster.Upgrade) && slices.ContainsFunc(r.Cluster.Nodes(), isOld)
}

// ShowProgress implements UpgradeScenario.
func (r *runner) ShowProgress(text string) {
	if r.Notify != nil {
		r.Notify(r.scenario.Name + ": " + text)
	}
}

func (r *runner) steps(ctx context.Context, steps []scenario.Step) error {
	for _, s := range steps {
		if s.Fault == cluster.RaftSnapshot {
			if err := r.snapshotStep(ctx, s); err != nil {
				return err
			}
			continue
		}

		faults, err := r.faultsOf(ctx, s)
		if err != nil {
			return err
		}
		for _, f := range faults {
			if err := r.step(ctx, s, f); err != nil || r.lost {
				return err
			}
			workload.Sleep(ctx, s.Then.Value())
		}
	}
	return nil
}

// faultsOf chooses the nodes for the roles of a step. It passes over a node that cannot have the fault at the moment.
func (r *runner) faultsOf(ctx context.Context, s scenario.Step) (faults []cluster.Fault, err error) {
	leader, known := r.workload.Leader(ctx)
	for offset := range r.size() {
		faults, err = s.Faults(r.size(), (leader+offset)%r.size())
		if err != nil {
			return nil, err
		}
		if r.excluding(faults[0]) == nil {
			break
		}
	}

	if !known && s.Nodes == "leader" && r.size() > 1 {
		r.rec.Fact(history.EventNote, fmt.Sprintf("No node says that it is the leader, so node %d has the fault.", faults[0].Nodes[0]))
	}
	return faults, nil
}

// excluding returns the active fault during which a fault cannot begin, or nil.
func (r *runner) excluding(f cluster.Fault) *cluster.Fault {
	for _, outer := range r.active {
		if scenario.Excludes(outer, f) {
			return &outer
		}
	}
	return nil
}

// step injects a fault and undoes it, also when ctx ends. If the fault does not work, the history says so.
func (r *runner) step(ctx context.Context, s scenario.Step, f cluster.Fault) (err error) {
	if ctx.Err() != nil {
		return nil
	}

	interruptsWrites := f.Kind == cluster.Kill || f.Kind == cluster.Pause
	if interruptsWrites && !scenario.Has(r.scenario.Steps, cluster.Upgrade) {
		r.workload.WriteBeforeFault(ctx, f)
	}

	r.ShowProgress(f.String())
	recorded := history.Fault{Fault: f, Certain: r.Cluster.Nodes()[0].Undo == nil} // only servers that stay have an undo log
	start := time.Now()
	undo, problem := r.inject(ctx, f)
	if problem == nil {
		recorded.Injected = time.Since(start)
		r.workload.Disturbed()
		r.active = append(r.active, f)
		r.trackRemoved(f)
		workload.Sleep(ctx, s.For.Value())
		err = r.steps(ctx, s.During)
		r.active = r.active[:len(r.active)-1]
		r.measure(ctx)
		recorded.Undone = time.Since(start)
		undoing, cancel := context.WithTimeout(context.WithoutCancel(ctx), r.Wait)
		defer cancel()
		recorded.Effect, problem = undo(undoing)
	}
	if f.Kind.EndsNodes() && slices.ContainsFunc(r.active, canFailStart) {
		r.hindered = append(r.hindered, f.Nodes...)
	}
	if problem != nil {
		recorded.Err = problem.Error()
	} else if (f.Kind.OfNodes() || len(s.During) > 0) && !slices.ContainsFunc(r.active, hindersStart) {
		r.awaitNodes(ctx, &recorded)
	}
	if f.Kind == cluster.Upgrade && problem == nil {
		recorded.Effect = r.versions(ctx, f)
	}
	if resumed := time.Now().Add(invariant.Backoff(f.Kind, recorded.Undone)); resumed.After(r.resumed) {
		r.resumed = resumed
	}
	r.rec.Record(reports.KindMark, history.EventFault, start, time.Now(), recorded)
	if f.Kind == cluster.Remove && len(r.removed) > 0 {
		// Nacos has taken the nodes out of its Raft groups, and a node joins them only at its start. So an interrupted run restarts them too.
		restart := cluster.Fault{Kind: cluster.Stop, Nodes: slices.Clone(r.removed)}
		err = errors.Join(err, r.step(context.WithoutCancel(ctx), scenario.Step{For: restartPause}, restart))
	}
	return err
}

// restartPause is how long a removed node stays down. Clients must notice the stop, or nothing shows that it has happened.
const restartPause scenario.Duration = "5s"

func (r *runner) trackRemoved(f cluster.Fault) {
	switch {
	case f.Kind == cluster.Remove:
		r.removed = append(r.removed, f.Nodes...)
	case f.Kind.EndsNodes():
		r.removed = slices.DeleteFunc(r.removed, func(node int) bool { return slices.Contains(f.Nodes, node) })
	}
}

func (r *runner) inject(ctx context.Context, f cluster.Fault) (cluster.Undo, error) {
	if outer := r.excluding(f); outer != nil {
		return nil, fmt.Errorf("it cannot begin during the %s", outer)
	}
	switch {
	case f.Kind.OfClients():
		return r.workload.Inject(ctx, f)
	case f.Kind == cluster.Upgrade && r.Upgrade != nil:
		nothing := func(context.Context) (cluster.Effect, error) { return "", nil }
		return nothing, r.Upgrade(ctx, func(node int) bool { return r.workload.Answers(ctx, node) })
	}
	return r.Cluster.Inject(ctx, f)
}

// hindersStart reports whether nodes may be unable to start during a fault.
func hindersStart(f cluster.Fault) bool { return f.Port != cluster.HTTPPort && !f.Kind.OfClients() }

// canFailStart reports whether a correct node may end if it starts during a fault.
func canFailStart(f cluster.Fault) bool { return f.Kind.OfDatabase() || f.Kind == cluster.FullDisk }

// measure records what the nodes use, if the cluster knows it.
func (r *runner) measure(ctx context.Context) {
	if m, knows := r.Cluster.(cluster.Monitor); knows {
		usage := make([]cluster.Usage, r.size())
		for node := range usage {
			usage[node] = m.Usage(ctx, node)
		}
		r.rec.Fact(history.EventUsage, usage)
	}
}

// versions describes what an upgrade has changed.
func (r *runner) versions(ctx context.Context, f cluster.Fault) cluster.Effect {
	var changes []string
	for _, node := range f.Nodes {
		before := cmp.Or(r.upgraded[node], r.Cluster.Nodes()[node].Version)
		after := cmp.Or(r.workload.Version(ctx, node), fixtures.UnknownVersion)
		r.upgraded[node] = after
		change := "from version " + before + " to " + after
		if before == after {
			change = "the version is still " + after
		}
		changes = append(changes, change)
	}
	return cluster.Effect(strings.Join(slices.Compact(changes), ", "))
}
