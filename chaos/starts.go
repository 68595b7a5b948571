package chaos

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/workload"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/launch"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// The codes with which awaitNode reports a node that keeps running. No report has them.
const (
	timedOut   = "timeout"
	deadlocked = string(cluster.Deadlock)
	notWoken   = string(cluster.LostWakeup)
)

func isKnownHang(why string) bool { return why == deadlocked || why == notWoken }

// A node that does not answer is examined for a known hang with a thread dump. Most nodes start before the first one.
const (
	firstThreadDump  = 20 * time.Second
	threadDumpPeriod = 10 * time.Second
)

// awaitNodes waits until all nodes answer after a fault, and adds the starts that have failed to it. The invariants report those starts,
// and the nodes that have not come back.
func (r *runner) awaitNodes(ctx context.Context, f *history.Fault) {
	began := time.Now()
	r.startDeadline = began.Add(r.Wait)

	for node := range r.size() {
		why := r.awaitNode(ctx, node, began, f)

		// Without further starts, one known defect would leave all other checks of the scenario undecided.
		for restarts := 0; isKnownHang(why) && restarts < launch.MostRestarts; restarts++ {
			r.startAfterHang(ctx, node, why, f)
			why = r.awaitNode(ctx, node, time.Now(), f)
		}

		if note := r.reasonToStartAgain(node, why); note != "" {
			r.startAgain(ctx, node, note)
			why = r.awaitNode(ctx, node, time.Now(), f)
		}

		if why != "" {
			r.giveUp(node, why, f)
			return
		}
	}

	r.hindered = nil
}

// startAfterHang adds a known hang to the fault, and starts the node again.
func (r *runner) startAfterHang(ctx context.Context, node int, why string, f *history.Fault) {
	hang := "kept waiting for an election that was over"
	if why == deadlocked {
		hang = "had a deadlock"
		f.Deadlocked = append(f.Deadlocked, node)
		harm.CompactStarting(ctx, fixtures.HTTPOptionsOf(r.Cluster.Nodes()), node) // a long log makes the deadlock more likely
	} else {
		f.LostWakeup = append(f.LostWakeup, node)
	}

	r.startAgain(ctx, node, fmt.Sprintf("While it started, node %d %s. It was started again, and its log has the thread dump.", node, hang))
}

// reasonToStartAgain returns a sentence if an operator or a service manager would start a node once more, or "".
func (r *runner) reasonToStartAgain(node int, why string) string {
	switch {
	case isKnownHang(why): // it has had all its starts
		return ""
	case why == timedOut && r.nodesMayHang:
		return fmt.Sprintf("Node %d hung when all nodes started together, as Nacos can with embedded storage, and was started again.", node)
	case why != "" && why != timedOut && slices.Contains(r.hindered, node): // only a node that keeps running and stays useless is a failure
		return fmt.Sprintf("Node %d could not start during the fault, and was started again after it: %s", node, why)
	}
	return ""
}

func (r *runner) startAgain(ctx context.Context, node int, note string) {
	r.ShowProgress(note)

	kind := cluster.Kill
	if r.nodesMayHang {
		kind = r.restartKind()
	}

	start, err := r.Cluster.Inject(ctx, cluster.Fault{Kind: kind, Nodes: []int{node}})
	if err == nil {
		_, err = start(context.WithoutCancel(ctx))
	}
	if err != nil {
		note += " That failed: " + err.Error()
	}
	r.rec.Fact(history.EventNote, note)
	r.startDeadline = time.Now().Add(r.Wait)
}

func (r *runner) giveUp(node int, why string, f *history.Fault) {
	switch why {
	case timedOut:
		why = "it did not answer within " + reports.Duration(r.Wait) + " (--wait)."
	case deadlocked:
		why = "its last start has ended in a deadlock."
	case notWoken:
		why = "in its last start, it kept waiting for an election that was over."
	}

	r.rec.Fact(history.EventNote, fmt.Sprintf("Node %d has not come back, so there were no further steps: %s", node, why))
	f.FailedStart = fmt.Sprintf("node %d has not come back: %s", node, why)
	r.ShowProgress(f.FailedStart)
	r.lost = true
}

// awaitNode returns why a node will not answer. It returns "" if the node answers, or if ctx ends.
func (r *runner) awaitNode(ctx context.Context, node int, started time.Time, f *history.Fault) string {
	nextDump := started.Add(firstThreadDump)

	for tries := 0; !r.workload.Answers(ctx, node) && workload.Sleep(ctx, DefaultPeriod); tries++ {
		if tries == 4 {
			r.ShowProgress(fmt.Sprintf("waiting up to %s for %s", reports.Duration(r.Wait), history.NodeName(node)))
		}

		why := r.restartAfterMissedElections(ctx, f)[node]
		if why == "" && isUpgrade(r.scenario) {
			why = r.stoppedRaft(ctx, node)
		}
		if why == "" && time.Now().After(nextDump) {
			why = r.findHang(ctx, node)
			nextDump = time.Now().Add(threadDumpPeriod)
		}
		if why != "" {
			return why
		}
		if time.Now().After(r.startDeadline) {
			return timedOut
		}
	}
	return ""
}

// restartAfterMissedElections starts each node again that has missed an election, as a service manager would. It looks at all nodes, because
// the node that the run waits for may need them for a majority. It returns for each node how it has ended, or "" if it runs now.
//
// It starts no node of an upgrade, where a node that needs a second start is a result. Nor does it count a start that a fault has hindered.
func (r *runner) restartAfterMissedElections(ctx context.Context, f *history.Fault) (ends []string) {
	for node := range r.size() {
		status := r.ended(ctx, node)
		missed := lists.Filter(f.MissedElection, func(other int) bool { return other == node })

		mayRestart := len(missed) < launch.MostRestarts && !isUpgrade(r.scenario) && !slices.Contains(r.hindered, node)
		if launch.HasMissedElection(status) && mayRestart {
			f.MissedElection = append(f.MissedElection, node)
			r.startAgain(ctx, node, fmt.Sprintf("Node %d ended in its start, because Raft could not answer its first query, and was started again.", node))
			status = ""
		}
		ends = append(ends, status)
	}
	return ends
}

// ended returns how the process of a node has ended, if the cluster knows that it has.
func (r *runner) ended(ctx context.Context, node int) string {
	if m, knows := r.Cluster.(cluster.Monitor); knows {
		return m.Ended(ctx, node)
	}
	return ""
}

// findHang returns deadlocked, notWoken or "". It examines no node of an upgrade, where a node that needs a second start is a result.
func (r *runner) findHang(ctx context.Context, node int) string {
	observer, observes := r.Cluster.(cluster.HangObserver)
	if !observes || isUpgrade(r.scenario) {
		return ""
	}
	return string(observer.FindHang(ctx, node))
}
