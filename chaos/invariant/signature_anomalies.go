package invariant

import (
	"bytes"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file has the signatures of anomalies.

func (e examination) explainAnomaly(a history.Anomaly) explanation {
	read := a.First()
	w := wrongNode{node: read.Node, read: history.Period{From: read.Start, To: read.End}}
	if read.Write != nil {
		w.write = &history.Period{From: read.Write.Start, To: read.Write.End}
		w.writer = read.Write.Node
	}

	w.signature = reports.Signature{
		Data: dataOf(read.Kind), Read: reports.Words(requestOf(read.Entry)), Wrong: reports.Words(wayOf(a)),
		Nodes: e.countOfNodes(e.nodesSharing(a)), Lasts: lengthOf(a), Given: reports.WordsOf(e.givenOfAnomaly(a)...),
	}
	w.givenWith = func(f history.Fault) []string {
		return wordsThatHold(map[string]bool{
			"serves-earlier-writes": e.lacksOnlySomeConfigurations(f, a),
			"service-forgotten":     e.hasForgottenService(f, read.Entry),
			"had-silent-connection": e.hadSilentConnection(f, a),
		})
	}
	return explain(e.name, e.signaturesOf(w, e.Faults))
}

// dataOf begins with the kind that the read-back would name.
func dataOf(kind history.Kind) reports.Words {
	switch {
	case slices.Contains(ephemeral, kind), kind == history.AnyNodeInstances:
		return reports.WordsOf(ephemeralData, string(kind))
	case kind == history.Health:
		return reports.WordsOf(string(history.PersistentInstances), string(kind))
	}
	return reports.Words(kind)
}

func requestOf(o history.Entry) string {
	switch {
	case o.IsWrite():
		return reports.RequestWrite
	case isOfNode(o) || o.Outcome != history.OK:
		return "read"
	case o.Kind == history.Configurations:
		return reports.RequestListen
	}
	return reports.RequestSubscribe
}

func wayOf(a history.Anomaly) string {
	read := a.First()

	switch {
	case read.Outcome != history.OK:
		return reports.WrongFailure
	case a.Symptom == history.NotRemoved:
		return reports.WrongExtra
	case a.Symptom == history.NotHealthy:
		return reports.WrongHealth
	case a.Symptom == history.Changed:
		return reports.WrongForeign
	case read.Items[a.Key] == history.Absent:
		return reports.WrongMissing
	}
	return reports.WrongStale
}

func lengthOf(a history.Anomaly) string {
	switch {
	case a.Lasting:
		return reports.ToTheEnd
	case len(a.Operations) == 1:
		return reports.OneRead
	}
	return reports.AWhile
}

// nodesSharing counts the nodes that have the item of an anomaly wrong at the same time. For a lasting anomaly, that time is the end.
func (e examination) nodesSharing(a history.Anomaly) int {
	read := a.First()
	nodes := map[int]bool{}

	for _, other := range e.Anomalies {
		if other.Key != a.Key || other.First().Name != read.Name || isOfNode(other.First().Entry) != isOfNode(read.Entry) {
			continue
		}

		overlaps := other.First().Start <= a.Until && read.Start <= other.Until
		if (a.Lasting && other.Lasting) || (!a.Lasting && overlaps) {
			nodes[other.First().Node] = true
		}
	}
	return len(nodes)
}

// StillStored is the word of a signature for a configuration that the database of the wrong node has.
const StillStored = "still-stored"

func (e examination) givenOfAnomaly(a history.Anomaly) []string {
	// A node also loads the recent changes of configurations every 30 s.
	const loadTime = time.Minute

	read := a.First()
	proof, isExceeded := e.Exceeded(e.History, a)
	answer := read.Answer.Data

	var rightNodes []int
	if read.Write != nil {
		rightNodes = e.nodesShowing(*read.Write)
	}
	otherRightNodes := lists.Filter(rightNodes, func(node int) bool { return node != read.Node })

	hasWrite := func(isChosen func(history.Entry) bool) bool {
		return slices.ContainsFunc(e.Writes, func(w history.Entry) bool { return w.Key == a.Key && w.Name == read.Name && isChosen(w) })
	}

	return wordsThatHold(map[string]bool{
		"was-right":           a.Symptom == history.Missing || a.Symptom == history.NotHealthy,
		"never-repaired":      a.Lasting,
		"never-right":         a.Symptom == history.Stale || a.Symptom == history.NotRemoved,
		"within-limits":       !isExceeded,
		"some-node-right":     len(rightNodes) > 0,
		"other-nodes-right":   len(otherRightNodes) > 0 && len(otherRightNodes) == e.Nodes-1,
		"not-written-here":    !hasWrite(func(w history.Entry) bool { return w.Node == read.Node }),
		"near-change":         hasWrite(func(w history.Entry) bool { return w.Start <= read.End && read.Start <= w.End+loadTime }),
		AtCopyExpiry:          read.Write != nil && isAtCopyExpiry(read.Start-read.Write.Start, a.Length()),
		StillStored:           read.Kind == history.Configurations && !slices.Contains(e.NotStored, history.NotStored{Node: read.Node, Key: a.Key}),
		"write-failed":        read.Write != nil && read.Write.Outcome != history.OK,
		"without-checks":      read.Write != nil && read.Write.Value == history.Unchecked,
		"over-v3":             bytes.Contains(answer, []byte("/v3/client/cs/config")),
		"instance-listed":     bytes.Contains(answer, []byte("/instance/list")) && bytes.Contains(answer, []byte(a.Key)),
		"taken-for-ephemeral": isExceeded && bytes.Contains(proof.Event.Data, []byte("is ephemeral service")),

		reports.GivenNodeStaysDown: e.followsFromNodeThatStaysDown(a),
	})
}

// nodesShowing returns the nodes whose last read shows a write.
func (e examination) nodesShowing(w history.Entry) (nodes []int) {
	for node := range e.Nodes {
		last, wasRead := e.lastRead(w.Subject, node)
		if wasRead && last.Outcome == history.OK && last.Items[w.Key] == w.Value {
			nodes = append(nodes, node)
		}
	}
	return nodes
}

// lacksOnlySomeConfigurations reports whether a node has never served a configuration since its start, although it serves others
// from before that start. A node that serves none of those has not loaded its cache, which is another defect.
func (e examination) lacksOnlySomeConfigurations(f history.Fault, a history.Anomaly) bool {
	read := a.First()
	lacksConfiguration := read.Kind == history.Configurations && read.Write != nil && wayOf(a) == reports.WrongMissing
	if !lacksConfiguration || read.FromDatabase || !restarts(f, read.Node) {
		return false
	}
	if len(e.nodesShowing(*read.Write)) != e.Nodes-1 || e.showsSinceStart(f, read.Node, *read.Write) {
		return false
	}

	// A node without a snapshot replays all writes, so each configuration can be the one that it hides. After a snapshot, the others
	// prove less: a node that has not loaded its cache still serves those that it has replayed. The history of an upgrade does not
	// have its snapshots.
	replaysAll := !e.IsUpgrade && f.Kind != cluster.Erase && !e.RestartsAfterSnapshot(f, read.Node) && !e.MissesSnapshot(f, read.Node)
	return e.servesEarlierWrites(f, read.Node, func(w history.Entry) bool {
		return w.Subject == read.Subject || (replaysAll && w.Kind == history.Configurations && w.End < f.Start)
	})
}

// servesEarlierWrites reports whether a node that a fault has ended shows some of the chosen writes from before its start.
// An erased node must show a write from before the fault: a node that has only caught up with the latest writes has lost the others.
func (e examination) servesEarlierWrites(f history.Fault, node int, isChosen func(history.Entry) bool) bool {
	until := f.Start + f.Undone
	if f.Kind == cluster.Erase {
		until = f.Start
	}

	isRestart := f.Kind.EndsNodes() && f.Kind != cluster.Upgrade
	return isRestart && slices.ContainsFunc(e.Writes, func(w history.Entry) bool {
		return isChosen(w) && w.End < until && e.showsSinceStart(f, node, w)
	})
}

// showsSinceStart reports whether a node has served the value of a write from its cache after the fault that has ended the node.
func (e examination) showsSinceStart(f history.Fault, node int, w history.Entry) bool {
	return w.Value != history.Absent && slices.ContainsFunc(e.Reads, func(r history.Entry) bool {
		return r.Subject == w.Subject && r.Node == node && !r.FromDatabase && r.Start >= f.Start+f.Undone && r.Items[w.Key] == w.Value
	})
}

// hasForgottenService reports whether an erased node has shown no item of a subject since its start, while all other nodes have items.
// Such a node does not know the service, so it ignores later writes too.
func (e examination) hasForgottenService(f history.Fault, read history.Entry) bool {
	if f.Kind != cluster.Erase || !f.Has(read.Node) {
		return false
	}

	for node := range e.Nodes {
		last, wasRead := e.lastRead(read.Subject, node)
		hasItems := wasRead && hasAnyItem(last)
		if node != read.Node && !hasItems {
			return false
		}
	}

	return !slices.ContainsFunc(e.Reads, func(r history.Entry) bool {
		return r.Subject == read.Subject && r.Node == read.Node && r.Start >= f.Start+f.Undone && hasAnyItem(r)
	})
}

// hadSilentConnection reports whether a fault has made the connection of a live instance fall silent.
func (e examination) hadSilentConnection(f history.Fault, a history.Anomaly) bool {
	if f.Kind != cluster.HalfOpen || a.First().Kind != history.GRPCInstances {
		return false
	}

	wasConnected := false
	for _, w := range e.Writes {
		if w.Key == a.Key && w.Name == a.First().Name && w.Start <= f.Start+f.Injected {
			isUnderWay := w.End >= f.Start // such a deregistration may not have arrived
			wasConnected = f.Has(w.Node) && (w.Value != history.Absent || isUnderWay)
		}
	}
	return wasConnected
}

func hasAnyItem(read history.Entry) bool {
	for _, value := range read.Items {
		if value != history.Absent {
			return true
		}
	}
	return false
}
