package invariant

import (
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
)

// writeWithoutMajority does not look at configurations, because a database that the nodes share needs no majority.
func writeWithoutMajority(e examination) *Result {
	exercised := false
	for _, w := range e.Writes {
		// A node acknowledges the removal of an instance that it does not have, without asking the others.
		if !e.concerns(w) || w.Value == history.Absent {
			continue
		}

		faults := e.isolating(w)
		if len(faults) == 0 {
			continue
		}

		exercised = true
		if w.Outcome == history.OK {
			return violation("no-majority", []*reports.Event{w.Event}, "%s acknowledged a write at %s, during the %s",
				history.NodeName(w.Node), reports.Duration(w.Start), strings.Join(faults, " and the "))
		}
	}

	if !exercised {
		return &Result{Verdict: reports.Inapplicable, Code: "no-data", Reason: "no node was seen without a majority"}
	}
	return nil
}

// isolating names the faults that have left the node of a write running, but without a majority that it can reach.
func (e examination) isolating(w history.Entry) (names []string) {
	const signalTime = 100 * time.Millisecond // a process does not stop in the moment of its signal

	faults := e.FaultsCovering(w)
	changesMembers := slices.ContainsFunc(faults, func(f history.Fault) bool { return f.Kind == cluster.Remove })
	faults = slices.DeleteFunc(faults, func(f history.Fault) bool {
		separates := f.StopsNodes() || f.Kind == cluster.Partition
		return !separates || w.Start < f.Start+f.Injected+signalTime || e.Evidence(f) == ""
	})

	reached := len(history.Reachable(e.Nodes, w.Node, faults))
	if changesMembers || reached == 0 || isMajority(reached, e.Nodes) {
		return nil
	}

	for _, f := range faults {
		if !f.Certain && !e.isConfirmed(f, w) {
			return nil
		}
		names = append(names, f.String())
	}
	return names
}

// isConfirmed reports whether reads show that a fault was in place before and after a write. The member list is the best proof, because
// a node that starts early joins Raft before it answers clients.
func (e examination) isConfirmed(f history.Fault, w history.Entry) bool {
	count := func(chosen func(history.Anomaly) bool) int {
		return len(slices.DeleteFunc(e.anomaliesAround(w), func(a history.Anomaly) bool { return !chosen(a) }))
	}

	if slices.ContainsFunc(e.Reads, func(r history.Entry) bool { return r.Kind == history.Members }) {
		membersDown := count(func(a history.Anomaly) bool {
			return a.First().Kind == history.Members && a.Symptom == history.Missing && a.First().Node == w.Node
		})
		return !isMajority(e.Nodes-membersDown, e.Nodes)
	}

	if !f.StopsNodes() {
		missedWrites := count(func(a history.Anomaly) bool {
			return a.Symptom == history.Stale && (a.First().Node == w.Node || a.First().Write.Node == w.Node)
		})
		return missedWrites > 0
	}

	answers := func(node int) bool {
		return count(func(a history.Anomaly) bool { return a.Symptom == history.Unavailable && a.First().Node == node }) == 0
	}
	return !slices.ContainsFunc(f.Nodes, answers)
}

// anomaliesAround returns what nodes had wrong both before and after a write.
func (e examination) anomaliesAround(w history.Entry) (all []history.Anomaly) {
	for _, a := range e.Anomalies {
		last := a.Operations[len(a.Operations)-1]
		if isOfNode(last.Entry) && a.First().End <= w.Start && w.End <= last.Start {
			all = append(all, a)
		}
	}
	return all
}
