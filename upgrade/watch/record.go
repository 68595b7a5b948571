// Package watch runs an upgrade as a chaos scenario. Besides the history of the clients, it records the versions, modes and Raft
// groups of the nodes, and what has become of the data of the user. Its checks and its summary are pure functions of that.
//
// Besides the limits in docs/upgrade.md, these bad upgrades pass:
//
//   - Betas or exports fail in a cluster of 1.x or 2.0 with embedded storage. Only the core tier of the conformance checks counts there.
//   - After an upgrade from 1.x, pushes over UDP are blocked at a further node. Before it, only the first node sends pushes to the run.
package watch

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/served"
)

// Names of the events.
const (
	EventStart   = "before the upgrade" // a Start
	EventStop    = "after the upgrade"  // a Stop for each step, and another one after its restarts
	EventCleaned = "after the clean-up" // Groups
	// EventConformance is a Conformance. It is absent if those checks did not run.
	EventConformance = "conformance after the upgrade"
	// EventInterrupted is the State of the nodes when the run was interrupted.
	EventInterrupted = "at the interruption"
	// A rehearsal has an Edit for each version, and a Repair for each start of a node that needed one.
	EventEdit   = "changes of an operator"
	EventRepair = "repair after a start"
	// eventRunbook is a sentence. Only recordings of earlier releases have it.
	eventRunbook = "step of the runbook"
)

// Start is the state before the upgrade, and what is expected of it.
type Start struct {
	State
	// To is the version that the user expects, or empty.
	To string `json:"to,omitempty"`
	// Steps is the number of steps of a rehearsal, and 0 if the user upgrades.
	Steps    int  `json:"steps,omitempty"`
	ReadOnly bool `json:"readOnly,omitempty"`
	// Mismatches describes the first items that clients did not get as they were stored.
	Mismatches []string `json:"mismatches,omitempty"`
	// Snapshot is the file with the data from before the upgrade, or empty. IsSaved is true if the run has written that file.
	Snapshot string `json:"snapshot,omitempty"`
	IsSaved  bool   `json:"saved,omitempty"`
	// WrongRead is set if the old servers of a rehearsal did not at once show the data that they had acknowledged.
	WrongRead *WrongRead `json:"wrongRead,omitempty"`
	// Unwritten counts the items of a snapshot that the old servers of a rehearsal do not have.
	Unwritten string `json:"unwritten,omitempty"`
}

// State is what the nodes say about themselves.
type State struct {
	Nodes  []Node `json:"nodes"`
	Groups Groups `json:"groups"`
}

// Node is a member of the cluster.
type Node struct {
	Name string `json:"name"`
	// Version is empty if the node does not report one.
	Version string             `json:"version,omitempty"`
	Down    bool               `json:"down,omitempty"`
	Mode    *upgradefacts.Mode `json:"mode,omitempty"`
	// HidesMode is true for a node that was asked, and does not show the mode that its release has.
	HidesMode bool `json:"hidesMode,omitempty"`
}

func (n Node) isIn1xMode() bool { return n.Mode != nil && !n.Mode.Upgraded }

// In1x reports whether a node runs Nacos 1.x, or is in its mode.
func (s State) In1x() bool {
	return slices.ContainsFunc(s.Nodes, func(n Node) bool { return release.Is1x(n.Version) || n.isIn1xMode() })
}

// Groups is the state of Raft.
type Groups struct {
	// Shown is false if no node reports a group.
	Shown bool `json:"shown"`
	// Stopped describes those that have an error or no leader, by name.
	Stopped map[string]string `json:"stopped,omitempty"`
	// AreHidden is true if the release has Raft groups, and no node lists its members.
	AreHidden bool `json:"hidden,omitempty"`
	// Unseen are the groups that a member lacks beside its others, or that fewer members show as working than before the upgrade.
	Unseen []string `json:"unseen,omitempty"`
}

// Stop is the state after a step.
type Stop struct {
	State
	// To is the version of a step in a rehearsal, if it was known beforehand.
	To       string `json:"to,omitempty"`
	Rollback bool   `json:"rollback,omitempty"`
	// Restarted is true for the state after the restarts with which a rehearsal ends a step. BeforeRestarts is then the earlier state.
	Restarted      bool  `json:"restarted,omitempty"`
	BeforeRestarts *Stop `json:"-"`
	// Data compares the data of the user with that before the first step. It may have only the first of many changes.
	Data compare.Diff `json:"data"`
	// DataSymptoms count all those changes. Logs up to release 0.6.0 lack them.
	DataSymptoms []reports.Symptom `json:"dataSymptoms,omitempty"`
	// Edited has the losses among the last changes that the operator of a rehearsal has made.
	Edited compare.Diff `json:"edited,omitzero"`
	// WrongRead is set if only the first of two comparisons has missed some of those changes.
	WrongRead *WrongRead `json:"wrongRead,omitempty"`
	// Lost, Changed, Republished and NoLongerShown count all items with that fate: "1 of 3 configurations". Kept counts the others.
	Lost          string `json:"lost,omitempty"`
	Changed       string `json:"changed,omitempty"`
	Republished   string `json:"republished,omitempty"`
	NoLongerShown string `json:"noLongerShown,omitempty"`
	Kept          string `json:"kept,omitempty"`
	// KeptItems has the numbers of Kept. HasLostEphemeral is true if Lost counts ephemeral instances.
	KeptItems        map[snapshot.Kind]int `json:"keptItems"`
	HasLostEphemeral bool                  `json:"lostEphemeral,omitempty"`
	// ManyRepublished is true for more publications than the daily work of people explains.
	ManyRepublished bool `json:"manyRepublished,omitempty"`
	// ClientAPIs are the requests of clients that worked before the upgrade, as each running node answers them now.
	ClientAPIs []seed.ClientAPI `json:"clientAPIs,omitempty"`
	// Tokens is nil if the run holds no token from before the upgrade.
	Tokens *Tokens `json:"tokens,omitempty"`
	// Endpoints are the routes for monitors that worked before the upgrade, as each running node answers them now.
	Endpoints []Endpoint `json:"endpoints,omitempty"`
	// UnreadEndpoints names those that the run can no longer read, although monitors may. UnreadRoutes lacks their nodes.
	UnreadEndpoints []string `json:"unreadEndpoints,omitempty"`
	UnreadRoutes    []string `json:"unreadRoutes,omitempty"`
	// UnknownEndpoints are UnreadEndpoints without the metrics that only Nacos 2.0 serves by default.
	UnknownEndpoints []string `json:"unknownEndpoints,omitempty"`
	// UnansweredReads are the reads without a login that were refused before the upgrade, and are neither refused nor allowed now.
	UnansweredReads []string `json:"unansweredReads,omitempty"`
	// ChangedSettings describes the properties that have other values than before the upgrade.
	ChangedSettings []string `json:"changedSettings,omitempty"`
	// Stranded are the services with persistent instances that a node has only in its model of 1.x.
	Stranded []string `json:"stranded,omitempty"`
}

func (s Stop) hasLostEdits() bool { return s.Edited.HasLoss() || len(s.Edited.DisagreedAfter) > 0 }

// closedAPIs returns the requests of clients that no longer work.
func (s Stop) closedAPIs() []seed.ClientAPI {
	return slices.DeleteFunc(slices.Clone(s.ClientAPIs), func(a seed.ClientAPI) bool { return !hasProblem(a) })
}

// noLongerServed names the requests of clients and of monitors that no longer work.
func (s Stop) noLongerServed() (names []string) {
	for _, a := range s.closedAPIs() {
		names = append(names, served.DescribeAPI(a))
	}
	for _, e := range s.brokenEndpoints() {
		names = append(names, e.Name)
	}
	return names
}

// Record is all that is known about an upgrade.
type Record struct {
	History *history.History
	Start   *Start
	// Stops has the last state of each step.
	Stops []Stop
	// Cleaned is nil if the run has not come that far.
	Cleaned *Groups
	// Conformance is nil if those checks did not run.
	Conformance *Conformance
	// Interrupted is nil unless the run was interrupted during the upgrade.
	Interrupted *State
	Edits       []Edit
	Repairs     []Repair
	Runbook     []string
}

// Decode returns the record in the events of a scenario. Its Start is nil if the scenario is no upgrade.
func Decode(h *history.History, events []reports.Event) (*Record, error) {
	r := &Record{History: h}
	for _, e := range events {
		var into any
		switch e.Name {
		case EventStart:
			into = &r.Start
		case EventStop:
			r.Stops = append(r.Stops, Stop{})
			into = &r.Stops[len(r.Stops)-1]
		case EventCleaned:
			into = &r.Cleaned
		case EventConformance:
			into = &r.Conformance
		case EventInterrupted:
			into = &r.Interrupted
		case EventEdit:
			r.Edits = append(r.Edits, Edit{})
			into = &r.Edits[len(r.Edits)-1]
		case EventRepair:
			r.Repairs = append(r.Repairs, Repair{})
			into = &r.Repairs[len(r.Repairs)-1]
		case eventRunbook:
			r.Runbook = append(r.Runbook, "")
			into = &r.Runbook[len(r.Runbook)-1]
		default:
			continue
		}
		if err := json.Unmarshal(e.Data, into); err != nil {
			return nil, fmt.Errorf("event %d of %s is damaged: %w", e.Seq, e.Timeline, err)
		}
	}

	for i := range r.Stops {
		r.Stops[i].addLaterFields()
	}

	r.Stops = joinRestarts(r.Stops)
	return r, nil
}

// joinRestarts makes one Stop of the states before and after the restarts of a step.
func joinRestarts(recorded []Stop) (steps []Stop) {
	for _, s := range recorded {
		last := len(steps) - 1
		if s.Restarted && last >= 0 {
			s.BeforeRestarts = new(steps[last])
			steps = steps[:last]
		}
		steps = append(steps, s)
	}
	return steps
}

// comparisons returns all recorded states in their order, also the states before restarts.
func (r *Record) comparisons() (all []Stop) {
	for _, s := range r.Stops {
		if s.BeforeRestarts != nil {
			all = append(all, *s.BeforeRestarts)
		}
		all = append(all, s)
	}
	return all
}
