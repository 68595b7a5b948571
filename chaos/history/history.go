package history

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/operations/readback"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Names of the events that are not operations.
const (
	EventNodes       = "nodes"        // the first event: the number of nodes
	EventReady       = "ready"        // the data is written, and the clients start
	EventNote        = "note"         // a sentence for the report
	EventPushes      = "pushes"       // Pushes by the name of a subscriber
	EventDisconnect  = "disconnect"   // the node whose gRPC connection has ended
	EventUsage       = "usage"        // a cluster.Usage for each node
	EventFault       = "fault"        // a Fault, from its start until its nodes answer again
	EventCrash       = "crash"        // a sentence about a panic or an exception in the output of a node
	EventLateness    = "lateness"     // the Lateness of the whole scenario
	EventNotPrepared = "not-prepared" // why the data could not be written before the first fault
	EventMissingPart = "missing-part" // a MissingPart
	EventNotStored   = "not-stored"   // a NotStored
	EventReplaced    = "replaced"     // why the scenario begins again on a new cluster
	EventRepeated    = "repeated"     // what an overloaded machine has left undecided, before the scenario begins again
)

// Never is later than all times.
const Never = time.Duration(math.MaxInt64 / 2)

// History is the recording of one scenario. All lists are in the order of time.
type History struct {
	Nodes         int
	Ready, End    time.Duration
	Notes         []string
	Faults        []Fault
	Reads, Writes []Entry
	Disconnects   []Entry
	Pushes        map[string]Pushes
	// Snapshots are the requests for Raft snapshots, and Loads what the nodes have shown of loading snapshots.
	Snapshots []Snapshot
	Loads     []Loads
	// NotStored is empty for a scenario without a restart, an upgrade or a Raft snapshot.
	NotStored []NotStored
	// Usage has measurements of all nodes: before the faults, in each, and at the end.
	Usage [][]cluster.Usage
	// Crashes are sentences about the panics and exceptions that the nodes have printed.
	Crashes  []string
	Lateness Lateness
	// NotPrepared is why the clients have not started, or "".
	NotPrepared string
	// MissingParts are the parts of the workload that were left out.
	MissingParts []MissingPart
	// Anomalies are the periods in which reads were wrong or operations failed.
	Anomalies []Anomaly
	// ReadBack has the described writes and reads, or is nil.
	ReadBack *readback.Recording
	// IsUpgrade is true if the faults are the planned steps of an upgrade, with the restarts that may follow them.
	IsUpgrade bool
	// Offset is the time of the first event in the log, from which all times count.
	Offset time.Duration
	// Start is the time of day from which all times count. The events do not have it, so Decode leaves it zero.
	Start time.Time
}

// NotStored is a configuration that a node does not serve at the end of a scenario, and does not show in its database either.
type NotStored struct {
	Node int    `json:"node"`
	Key  string `json:"key"`
}

// MissingPart is a part of the workload that the server cannot do.
type MissingPart struct {
	// Part is a feature or a part of package fixtures.
	Part string `json:"part"`
	// Reason says what the server has done. It is empty for a declared part, which is not tried.
	Reason     string `json:"reason,omitempty"`
	IsDeclared bool   `json:"declared,omitempty"`
	// IsHarmful is true if the part was not tried, because it could harm the cluster. Reason then says how.
	IsHarmful bool `json:"harmful,omitempty"`
	// IsLost is true if the server of the baseline could do the part.
	IsLost bool `json:"lost,omitempty"`
	// IsTolerated is true if the part changes no verdict, because the expectations are those of a release that did not need it.
	IsTolerated bool `json:"tolerated,omitempty"`
}

// Lateness says how much later than planned the timers of nacos-tck fired.
type Lateness struct {
	// Share is the part of the time that nacos-tck has spent waiting for a processor, from 0 to 1.
	Share float64       `json:"share"`
	Worst time.Duration `json:"worst"`
	// Length is how long the measurement has lasted. Windows are its parts, without those in which no timer was late.
	Length  time.Duration    `json:"length,omitempty"`
	Windows []LatenessWindow `json:"windows,omitempty"`
	// Start is the time in the history at which the measurement began.
	Start time.Duration `json:"-"`
}

// LatenessWindow has the share of waiting in some seconds, which count from the start of the measurement.
type LatenessWindow struct {
	From  time.Duration `json:"from"`
	To    time.Duration `json:"to"`
	Share float64       `json:"share"`
}

// Pushes counts the pushes to a subscriber. Clients cope with repeated ones, and with those that are older than the one before.
type Pushes struct {
	Count      int `json:"count"`
	Repeated   int `json:"repeated"`
	OutOfOrder int `json:"outOfOrder"`
}

// series identifies the operations of one actor on one subject.
type series struct{ actor, subject string }

func (e Entry) series() series { return series{e.Actor(), e.Name} }

// OnLastCluster returns the events of a scenario since it last began again, after a failed start or an overload.
func OnLastCluster(events []reports.Event) []reports.Event {
	for i, e := range slices.Backward(events) {
		if e.Kind == reports.KindFact && (e.Name == EventReplaced || e.Name == EventRepeated) {
			return events[i+1:]
		}
	}
	return events
}

// Decode returns the history in the events of a scenario.
func Decode(events []reports.Event) (*History, error) {
	events = OnLastCluster(events)
	described, err := readback.Decode(events)
	if err != nil {
		return nil, err
	}

	h := &History{ReadBack: described}
	if len(events) > 0 {
		h.Offset = events[0].Sent
	}
	lastRead := map[series]Entry{}
	for i := range events {
		e := &events[i]
		entry := Entry{Start: e.Sent - h.Offset, End: e.Received - h.Offset, Event: e, Answer: e}
		if err := h.add(entry, lastRead); err != nil {
			return nil, fmt.Errorf("event %d of %s is damaged: %w", e.Seq, e.Timeline, err)
		}
		if e.Kind != reports.KindFact { // a fact can be recorded long after the clients have ended
			h.End = max(h.End, entry.End)
		}
	}
	byStart := func(a, b Entry) int { return cmp.Compare(a.Start, b.Start) }
	slices.SortStableFunc(h.Reads, byStart)
	slices.SortStableFunc(h.Writes, byStart)
	slices.SortStableFunc(h.Faults, func(a, b Fault) int { return cmp.Compare(a.Start, b.Start) })
	h.IsUpgrade = areStepsOfUpgrade(h.Faults)
	for i, w := range h.Writes {
		h.Writes[i].Done = h.findDone(w)
	}
	h.Anomalies = slices.Concat(h.wrongReads(), failures(h.Reads), failures(h.Writes))
	slices.SortStableFunc(h.Anomalies, func(a, b Anomaly) int {
		return cmp.Or(
			cmp.Compare(a.First().Start, b.First().Start),
			cmp.Compare(a.First().Event.Seq, b.First().Event.Seq),
			cmp.Compare(a.Key, b.Key),
		)
	})
	return h, nil
}

func (h *History) add(entry Entry, lastRead map[series]Entry) (err error) {
	switch e := entry.Event; {
	case readback.IsOwn(e):
	case e.Kind == reports.KindRequest:
		entry.Operation = &Operation{}
		err = json.Unmarshal(e.Data, entry.Operation)
		h.Writes = append(h.Writes, entry)
	case e.Kind == reports.KindSample:
		entry.Operation = &Operation{}
		err = json.Unmarshal(e.Data, entry.Operation)
		if before, found := lastRead[entry.series()]; found && entry.Same {
			entry.Operation = before.Operation
			entry.Answer = before.Answer
		}
		lastRead[entry.series()] = entry
		h.Reads = append(h.Reads, entry)
	case e.Name == EventFault:
		f := Fault{Start: entry.Start, End: entry.End, Event: e}
		err = json.Unmarshal(e.Data, &f)
		h.Faults = append(h.Faults, f)
	case e.Name == EventSnapshot, e.Name == EventLoads:
		err = h.addSnapshotEvent(entry)
	case e.Name == EventPushes:
		err = json.Unmarshal(e.Data, &h.Pushes)
	case e.Name == EventDisconnect:
		entry.Operation = &Operation{Outcome: Failed}
		err = json.Unmarshal(e.Data, &entry.Node)
		h.Disconnects = append(h.Disconnects, entry)
	case e.Name == EventUsage:
		h.Usage = append(h.Usage, nil)
		err = json.Unmarshal(e.Data, &h.Usage[len(h.Usage)-1])
	case e.Name == EventNodes:
		err = json.Unmarshal(e.Data, &h.Nodes)
	case e.Name == EventLateness:
		err = json.Unmarshal(e.Data, &h.Lateness)
		h.Lateness.Start = entry.Start - h.Lateness.Length
	case e.Name == EventNotPrepared:
		err = json.Unmarshal(e.Data, &h.NotPrepared)
	case e.Name == EventMissingPart:
		h.MissingParts = append(h.MissingParts, MissingPart{})
		err = json.Unmarshal(e.Data, &h.MissingParts[len(h.MissingParts)-1])
	case e.Name == EventNotStored:
		h.NotStored = append(h.NotStored, NotStored{})
		err = json.Unmarshal(e.Data, &h.NotStored[len(h.NotStored)-1])
	case e.Name == EventCrash:
		h.Crashes = append(h.Crashes, "")
		err = json.Unmarshal(e.Data, &h.Crashes[len(h.Crashes)-1])
	case e.Name == EventReady:
		h.Ready = entry.End
	case e.Name == EventNote:
		var note string
		err = json.Unmarshal(e.Data, &note)
		h.Notes = append(h.Notes, note)
	}
	return err
}

// findDone computes Entry.Done.
func (h *History) findDone(w Entry) time.Duration {
	if w.Outcome == OK && !h.mayBeIgnored(w) {
		return w.End
	}
	// A read that shows the value proves that a failed write has taken effect. That does not hold for a removal, because a key can
	// be absent for other reasons.
	if w.Outcome == Failed && w.Value != Absent {
		anyRead := func(Entry) bool { return true }
		if r, found := h.FirstRead(w, anyRead); found {
			return r.End
		}
	}
	return Never
}

// mayBeIgnored reports whether a write removes a persistent instance that some node within its reach does not have yet. Such a node
// acknowledges the removal, and does nothing.
func (h *History) mayBeIgnored(w Entry) bool {
	if w.Kind != PersistentInstances || w.Value != Absent {
		return false
	}

	unseen := Reachable(h.Nodes, w.Node, h.FaultsCovering(w))
	if len(unseen) == 0 {
		return true // the node was thought to be down, so the fault says nothing
	}

	// Look at the last read of each node before the write.
	for _, r := range slices.Backward(h.Reads[:h.readsBefore(w.Start)]) {
		if r.Name != w.Name || !slices.Contains(unseen, r.Node) {
			continue
		}
		if r.Items[w.Key] == Absent {
			return true
		}
		unseen = slices.DeleteFunc(unseen, func(node int) bool { return node == r.Node })
		if len(unseen) == 0 {
			return false
		}
	}
	return true // some node has not been read yet
}

// readsBefore counts the reads that began before a time.
func (h *History) readsBefore(t time.Duration) int {
	count, _ := slices.BinarySearchFunc(h.Reads, t, func(r Entry, t time.Duration) int { return cmp.Compare(r.Start, t) })
	return count
}

// FirstRead returns the first chosen read that shows the value of a write.
func (h *History) FirstRead(w Entry, chosen func(Entry) bool) (Entry, bool) {
	for _, r := range h.Reads[h.readsBefore(w.Start):] {
		if r.Name == w.Name && r.Outcome == OK && r.Items[w.Key] == w.Value && chosen(r) {
			return r, true
		}
	}
	return Entry{}, false
}
