package timeline

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

// WithoutMajority has a line for each fault that has left no node with a majority of the members: "during the kill of node 0, only 1
// of 2 nodes could work together, and a majority is 2". It is empty for a single server.
func WithoutMajority(h *history.History) (lines []string) {
	if h.Nodes < 2 {
		return nil
	}

	for _, f := range h.Faults {
		if !hindersRaft(h, f) {
			continue
		}

		effective := slices.DeleteFunc(inPlaceWith(h, f), func(each history.Fault) bool { return !hindersRaft(h, each) })
		working, members := largestGroup(h.Nodes, effective)
		if 2*working <= members {
			lines = append(lines, describeLoss(h, effective, working, members))
		}
	}
	return slices.Compact(lines)
}

// inPlaceWith returns the faults during which a fault has begun, and then that fault.
func inPlaceWith(h *history.History, f history.Fault) (all []history.Fault) {
	for _, other := range h.Faults {
		if other.Event != f.Event && other.Start <= f.Start && f.End <= other.End && f.Start < other.End {
			all = append(all, other)
		}
	}
	return append(all, f)
}

// hindersRaft reports whether a fault has kept its nodes from taking part in Raft with the others.
func hindersRaft(h *history.History, f history.Fault) bool {
	switch {
	case h.Evidence(f) == "":
		return false
	case h.IsUpgrade && len(f.Nodes) > 1: // a user replaces nodes in an unknown order, and a restart of all nodes is planned
		return false
	case f.StopsNodes(), f.Kind == cluster.Remove:
		return true
	case f.Kind.OfNetwork() && f.Port != "" && f.Port != cluster.RaftPort:
		return false
	case f.Kind == cluster.Partition:
		return true
	case f.Kind.OfNetwork(), f.Kind == cluster.FullDisk, f.Kind == cluster.FileLimit: // Raft withstands these faults up to a point
		return haveWritesStopped(h, f)
	}
	return false
}

// haveWritesStopped reports whether registrations of persistent instances, which need Raft on every kind of storage, have failed at
// all nodes for some time during a fault.
func haveWritesStopped(h *history.History, f history.Fault) bool {
	const longerThanElection = 10 * time.Second

	isRegistration := func(w history.Entry) bool {
		return w.Kind == history.PersistentInstances && w.Value != history.Absent && f.Start <= w.Start && w.Start < f.Start+f.Undone
	}
	return history.OutageOf(h.Writes, isRegistration).Longest >= longerThanElection
}

// largestGroup returns the most members that one running member could reach, itself included, and the number of all members.
func largestGroup(size int, faults []history.Fault) (working, members int) {
	down := map[int]bool{}
	removed := map[int]bool{}
	cut := map[cluster.Link]bool{}
	for _, f := range faults {
		if f.Kind.OfNetwork() {
			for _, link := range f.Links(size) {
				cut[link] = true
			}
			continue
		}

		for _, node := range f.Nodes {
			down[node] = true
			if f.Kind == cluster.Remove {
				removed[node] = true
			}
		}
	}

	for node := range size {
		reached := 0
		for other := range size {
			// A request and its answer need both directions.
			isCut := cut[cluster.Link{From: node, To: other}] || cut[cluster.Link{From: other, To: node}]
			if !down[node] && !down[other] && !isCut {
				reached++
			}
		}
		working = max(working, reached)
	}
	return working, size - len(removed)
}

func describeLoss(h *history.History, faults []history.Fault, working, members int) string {
	var names []string
	for _, f := range faults {
		names = append(names, h.Describe(f))
	}
	during := "during the " + strings.Join(names, " and the ")

	if working == 0 {
		return during + ", no node was left"
	}
	return fmt.Sprintf("%s, only %d of %d nodes could work together, and a majority is %d", during, working, members, members/2+1)
}
