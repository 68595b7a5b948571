package history

import (
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Fault is a fault in a history.
type Fault struct {
	cluster.Fault
	// Injected and Undone are the times after Start between which the fault was in place for certain.
	Injected time.Duration  `json:"injected"`
	Undone   time.Duration  `json:"undone"`
	Effect   cluster.Effect `json:"effect,omitempty"`
	// Certain is true if nacos-tck runs the nodes. A command of the user may act late, and a supervisor may start nodes early.
	Certain bool `json:"certain,omitempty"`
	// Deadlocked has a node for each start after the fault that has ended in a deadlock. It was started again.
	Deadlocked []int `json:"deadlocked,omitempty"`
	// LostWakeup has a node for each start after the fault that has waited for a leader which it already knew. It was started again.
	LostWakeup []int `json:"lostWakeup,omitempty"`
	// MissedElection has a node for each start after the fault that has ended because the node knew no leader. It was started again.
	MissedElection []int `json:"missedElection,omitempty"`
	// FailedStart says which node has not come back after the fault, and what the run has seen of its start.
	FailedStart string `json:"failedStart,omitempty"`
	// Err is why the fault could not be injected or undone.
	Err string `json:"err,omitempty"`

	Start time.Duration  `json:"-"`
	End   time.Duration  `json:"-"`
	Event *reports.Event `json:"-"`
}

// Covers reports whether the fault was in place during the whole operation.
func (f Fault) Covers(o Entry) bool {
	return f.Start+f.Injected < o.Start && o.End < f.Start+f.Undone
}

// Has reports whether the node is one of those of the fault.
func (f Fault) Has(node int) bool { return slices.Contains(f.Nodes, node) }

// HasRepeatedStart reports whether a node has needed a further start after the fault, because of a known race.
func (f Fault) HasRepeatedStart() bool {
	return len(f.Deadlocked)+len(f.LostWakeup)+len(f.MissedElection) > 0
}

// StopsNodes reports whether the nodes of the fault answer nobody.
func (f Fault) StopsNodes() bool { return f.Kind.StopsNodes() }

// Evidence returns what shows that the fault had an effect, or "".
func (h *History) Evidence(f Fault) string {
	switch {
	case f.Err != "":
		return ""
	case f.Effect != "":
		return string(f.Effect)
	case f.StopsNodes():
		return h.evidenceOfStop(f)
	case f.Kind.OfClients():
		return "" // such a fault reports its own effect if a connection broke
	}
	for _, a := range h.Anomalies {
		if o := a.First(); f.overlaps(o.Entry) {
			return fmt.Sprintf("%s: %s at %s", o.Name, a.Symptom, o.Actor())
		}
	}
	if f.Kind == cluster.Partition {
		return "" // a partition that only slows writes down has not cut the nodes off
	}
	return h.evidenceOfSlowWrites(f)
}

// overlaps reports whether some of the operation lies between the start and the end of the fault.
func (f Fault) overlaps(o Entry) bool { return f.Start <= o.End && o.Start <= f.End }

// evidenceOfSlowWrites needs a write during the fault that took noticeably longer than all writes before the first fault.
func (h *History) evidenceOfSlowWrites(f Fault) string {
	const noticeable = 100 * time.Millisecond
	before := h.slowestWrite(h.Ready, h.Faults[0].Start)
	during := h.slowestWrite(f.Start, f.End)
	if during < before+noticeable {
		return ""
	}
	return fmt.Sprintf("writes took up to %s instead of %s", reports.Duration(during), reports.Duration(before))
}

// evidenceOfStop needs a failed operation at each node of the fault.
func (h *History) evidenceOfStop(f Fault) string {
	nodesWithFailure := map[int]bool{}
	count := 0
	for _, o := range slices.Concat(h.Reads, h.Writes, h.Disconnects) {
		// A compare-and-set also fails at a healthy node.
		failed := o.Outcome == Failed && o.Kind != CompareAndSet
		if failed && f.Has(o.Node) && f.overlaps(o) {
			nodesWithFailure[o.Node] = true
			count++
		}
	}
	if len(nodesWithFailure) < len(f.Nodes) {
		return ""
	}
	return fmt.Sprintf("%d requests and connections failed there", count)
}

func (h *History) slowestWrite(from, to time.Duration) (slowest time.Duration) {
	for _, w := range h.Writes {
		if from <= w.Start && w.End <= to {
			slowest = max(slowest, w.End-w.Start)
		}
	}
	return slowest
}

func areStepsOfUpgrade(faults []Fault) bool {
	isUpgrade := func(f Fault) bool { return f.Kind == cluster.Upgrade }
	isUnplanned := func(f Fault) bool { return f.Kind != cluster.Upgrade && f.Kind != cluster.Stop }
	return slices.ContainsFunc(faults, isUpgrade) && !slices.ContainsFunc(faults, isUnplanned)
}

// Describe names a fault, or a step of an upgrade: "kill of node 1", "restart of all nodes".
func (h *History) Describe(f Fault) string {
	switch {
	case !h.IsUpgrade:
		return f.String()
	case f.Kind == cluster.Upgrade && len(f.Nodes) > 1: // a list of the nodes would read as if all were down at once
		return "upgrade"
	case f.Kind == cluster.Stop && len(f.Nodes) > 1:
		return "restart of all nodes"
	case f.Kind == cluster.Stop && len(f.Nodes) == 1:
		return "restart of " + NodeName(f.Nodes[0])
	}
	return f.String()
}

// FollowsRestart reports whether the last step of an upgrade that began before a time was a restart without a new version.
func (h *History) FollowsRestart(t time.Duration) bool {
	for _, f := range slices.Backward(h.Faults) {
		if f.Start <= t {
			return h.IsUpgrade && f.Kind == cluster.Stop
		}
	}
	return false
}

// Phase describes a time by the last fault that began before it: "after the kill of node 1".
func (h *History) Phase(t time.Duration) string {
	phase := "without a fault"
	if h.IsUpgrade {
		phase = "before the upgrade"
	}

	ended := time.Duration(0)
	for _, f := range slices.Backward(h.Faults) {
		switch {
		case f.Start <= t && t < f.End:
			return "during the " + h.Describe(f)
		case f.Start <= t && f.End > ended:
			phase = "after the " + h.Describe(f)
			ended = f.End
		}
	}
	return phase
}
