package history

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

// Names of the events about Raft snapshots.
const (
	EventSnapshot = "raft-snapshot"    // a Snapshot
	EventLoads    = "loaded-snapshots" // the Loads of one node
)

// Snapshot is the request that one node write a snapshot of each Raft group. It is no fault, and excuses nothing.
type Snapshot struct {
	Node int `json:"node"`
	// Groups are the groups for which the node has acknowledged the request. Nacos 3 also acknowledges a snapshot that fails.
	Groups []string `json:"groups,omitempty"`
	// Problem says why some or all groups have no snapshot.
	Problem string `json:"problem,omitempty"`
	// HasFailed is true if the node has the API, and has answered a permitted request with an error.
	HasFailed bool `json:"failed,omitempty"`

	Start time.Duration `json:"-"`
	End   time.Duration `json:"-"`
}

// Loads are the snapshots that a node has loaded in a scenario. A history has no Loads for a node that does not show them.
type Loads struct {
	Node      int                      `json:"node"`
	Snapshots []cluster.LoadedSnapshot `json:"snapshots,omitempty"`
}

func (h *History) addSnapshotEvent(entry Entry) error {
	if entry.Event.Name == EventLoads {
		h.Loads = append(h.Loads, Loads{})
		return json.Unmarshal(entry.Event.Data, &h.Loads[len(h.Loads)-1])
	}

	h.Snapshots = append(h.Snapshots, Snapshot{Start: entry.Start, End: entry.End})
	return json.Unmarshal(entry.Event.Data, &h.Snapshots[len(h.Snapshots)-1])
}

// Recovery is a way in which the steps of a scenario should have made a node load a snapshot.
type Recovery struct {
	Node int
	// IsFromLeader is true for catching up, and false for a start.
	IsFromLeader bool
	// IsKnown is false if the node does not show which snapshots it loads.
	IsKnown bool
	// Loaded are the snapshots that the node has loaded in this way.
	Loaded []cluster.LoadedSnapshot
}

// Recoveries returns the recoveries that the steps have aimed at, whether they have happened or not.
func (h *History) Recoveries() (all []Recovery) {
	for node := range h.Nodes {
		if slices.ContainsFunc(h.Faults, func(f Fault) bool { return h.RestartsAfterSnapshot(f, node) }) {
			all = append(all, h.recovery(node, false))
		}
		if slices.ContainsFunc(h.Faults, func(f Fault) bool { return h.MissesSnapshot(f, node) }) {
			all = append(all, h.recovery(node, true))
		}
	}
	return all
}

// RestartsAfterSnapshot reports whether a fault restarts a node that has written a snapshot before, and keeps that snapshot.
func (h *History) RestartsAfterSnapshot(f Fault, node int) bool {
	isEarlier := func(s Snapshot) bool { return s.Node == node && len(s.Groups) > 0 && s.End <= f.Start }
	return f.Kind.EndsNodes() && f.Kind != cluster.Erase && f.Has(node) && slices.ContainsFunc(h.Snapshots, isEarlier)
}

// MissesSnapshot reports whether a fault keeps a node away while another node writes a snapshot.
func (h *History) MissesSnapshot(f Fault, node int) bool {
	isMeanwhile := func(s Snapshot) bool {
		return !f.Has(s.Node) && len(s.Groups) > 0 && f.Start < s.End && s.Start < f.Start+f.Undone
	}
	isAway := f.StopsNodes() || f.Kind == cluster.Partition
	return isAway && f.Has(node) && slices.ContainsFunc(h.Snapshots, isMeanwhile)
}

// HasLoaded reports whether a node was seen to load a snapshot of a Raft group, its own or that of the leader.
func (h *History) HasLoaded(node int, group string) bool {
	isOfGroup := func(s cluster.LoadedSnapshot) bool { return s.Group == group }
	return slices.ContainsFunc(h.Loads, func(l Loads) bool { return l.Node == node && slices.ContainsFunc(l.Snapshots, isOfGroup) })
}

func (h *History) recovery(node int, isFromLeader bool) Recovery {
	r := Recovery{Node: node, IsFromLeader: isFromLeader}
	for _, loads := range h.Loads {
		if loads.Node == node {
			r.IsKnown = true
			r.Loaded = slices.DeleteFunc(slices.Clone(loads.Snapshots), func(s cluster.LoadedSnapshot) bool { return s.IsFromLeader != isFromLeader })
		}
	}
	return r
}
