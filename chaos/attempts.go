package chaos

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
)

// MostStarts is how often a cluster is started for one scenario, if its starts fail.
const MostStarts = 3

// record runs a scenario, and runs it once more alone if an overloaded machine has spoiled it.
func (o Options) record(ctx context.Context, s scenario.Scenario, rec *engine.Recorder) error {
	o.clusters.waiting.Add(-1)

	leave := o.clusters.enter(ctx, besideOthers)
	undecided, err := o.recordOnce(ctx, s, rec, s.Name)
	leave()

	mayRepeat := o.clusters.canReplace() && o.Budget == 0 && !isUpgrade(s) && ctx.Err() == nil
	if undecided == "" || !mayRepeat || o.clusters.repeated.Add(1) > mostRepeated {
		return err
	}

	if o.Notify != nil {
		o.Notify(s.Name + ": the test machine was overloaded, so this scenario will run once more, alone")
	}
	defer o.clusters.enter(ctx, alone)()
	if ctx.Err() != nil {
		return err
	}

	rec.Fact(history.EventRepeated, undecided)
	_, err = o.recordOnce(ctx, s, rec, s.Name+".alone")
	return err
}

// recordOnce replaces a cluster that fails before the first fault. It returns what an overloaded machine has left undecided.
func (o Options) recordOnce(ctx context.Context, s scenario.Scenario, rec *engine.Recorder, firstName string) (undecided string, _ error) {
	for start := 1; ; start++ {
		name := firstName
		if start > 1 {
			name = fmt.Sprint(name, ".", start)
		}

		r := runner{Options: o, scenario: s, rec: rec, upgraded: map[int]string{}}
		r.canReplace = start < MostStarts && o.clusters.canReplace()
		r.Wait = cmp.Or(o.Wait, DefaultWait)
		r.Period = cmp.Or(o.Period, DefaultPeriod)
		err := r.runOnCluster(ctx, name)
		if r.notPrepared == nil || ctx.Err() != nil {
			return r.unlessCrashed(r.undecided), err
		}

		reason := strings.Join(append([]string{r.notPrepared.Error()}, r.crashes...), "\n")
		switch {
		case invariant.Overload(&history.History{Lateness: r.lateness}) != "":
			rec.Fact(history.EventNotPrepared, reason)
			return r.unlessCrashed(reason), nil
		case !r.canReplace:
			return "", engine.Untestable("%s", reason)
		}

		rec.Fact(history.EventReplaced, reason)
		r.ShowProgress("replacing a cluster that has failed its start: " + strings.ReplaceAll(reason, "\n", "; "))
	}
}

// unlessCrashed drops a reason to repeat the scenario if a node has printed a crash, which no overload explains.
func (r *runner) unlessCrashed(reason string) string {
	if len(r.crashes) > 0 {
		return ""
	}
	return reason
}

// runOnCluster takes a cluster from the pool, and gives it back.
func (r *runner) runOnCluster(ctx context.Context, name string) error {
	stopMeasuring := r.measureLateness()
	l, err := r.clusters.take(ctx, name, r.prefersNewCluster())
	if err != nil {
		r.notPrepared = err
		r.recordLateness(stopMeasuring())
		return err
	}

	isSound := false
	defer func() { r.clusters.giveBack(l, isSound && !r.isLastOnCluster) }()
	if l.isUsed && l.remove != nil {
		shortenRaftLog(ctx, l.Cluster)
	}

	r.Cluster = l.Cluster
	r.endWarmUp = func() {}
	if !l.isUsed && r.readBack() != nil {
		// A pipeline often starts the servers of --target just before the run, so each cluster counts as new in its first scenario.
		r.awaitLoadOfNewCluster(ctx)

		// The first requests make a JVM load and compile much code, so they take a turn like a start.
		r.endWarmUp = r.clusters.takeTurn(ctx)
		defer r.endWarmUp()
	}

	stopMeasuring() // the start of servers keeps any machine busy
	stopMeasuring = r.measureLateness()

	r.rec.KeepEvents()
	r.began = time.Now()
	r.findCrashes()
	err = r.run(ctx)

	r.recordLateness(stopMeasuring())
	r.findCrashes()
	for _, sentence := range r.crashes {
		r.rec.Fact(history.EventCrash, sentence)
	}

	needsVerdict := !isUpgrade(r.scenario) && (r.Finished != nil || r.Supply != nil)
	if needsVerdict && err == nil && ctx.Err() == nil {
		isSound = r.finish()
	}
	return err
}

// shortenRaftLog keeps the writes of earlier scenarios out of the next start of a node with embedded storage. If that node replays
// them for more than 2 s, its first query can fail, and Nacos then hangs or ends. The scenario alone would not reproduce that.
func shortenRaftLog(ctx context.Context, c cluster.Cluster) {
	harm.CompactDisposable(ctx, fixtures.HTTPOptionsOf(c.Nodes()))
}

func (r *runner) recordLateness(l history.Lateness) {
	r.lateness = l
	r.rec.Fact(history.EventLateness, l)
}

// findCrashes adds the crashes that the nodes have printed since its last call.
func (r *runner) findCrashes() {
	output, isKept := r.Cluster.(cluster.Logger)
	if !isKept {
		return
	}

	for node := range r.size() {
		lines, file := output.Crashes(node)
		for _, line := range lines {
			r.crashes = append(r.crashes, fmt.Sprintf("Node %d has printed to %s: %s", node, file, line))
		}
	}
}
