package timeline

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/reports"
)

var words = map[history.Symptom]string{
	history.Changed: "changed", history.Missing: "missing", history.NotHealthy: "unhealthy", history.Closed: "refused",
	history.NotRemoved: "not removed", history.Stale: "outdated", history.Unavailable: "failing",
}

// order has the most harmful symptoms first.
var order = []history.Symptom{
	history.Changed, history.Missing, history.NotHealthy, history.Closed, history.NotRemoved, history.Stale, history.Unavailable,
}

// finding joins the anomalies of a subject with the same symptom that began in the same phase, or lasted to the end.
type finding struct {
	cause
	from string
	// atNodes and atClients are the lengths of their longest anomalies.
	atNodes, atClients time.Duration
	nodes              map[int]bool
	clients            map[string]bool
}

type cause struct {
	subject, phase string
	symptom        history.Symptom
	lasting        bool
	// node is history.NoNode if the finding joins several nodes.
	node int
}

// causeOf returns what an anomaly shares with the others of its finding.
func causeOf(h *history.History, a history.Anomaly) cause {
	first := a.First()
	c := cause{subject: first.Name, symptom: a.Symptom, lasting: a.Lasting, node: history.NoNode}
	if !a.Lasting {
		c.phase = h.Phase(first.End)
	}
	if first.Outcome != history.OK { // failed requests are one finding, whatever they were about
		c.subject = requestKinds[first.Event.Kind]
	}
	if h.IsUpgrade && belongsToOneNode(a) {
		c.node = first.Node
	}
	return c
}

// belongsToOneNode is true for what the replacement of a node causes there. A user can replace all nodes within one phase, one after
// the other, and a single row for them would read as an outage of all.
func belongsToOneNode(a history.Anomaly) bool {
	first := a.First()
	if first.Client != "" { // of the clients, only writers stay with a node
		return first.Event.Kind == reports.KindRequest
	}

	isGap := a.Symptom == history.Missing || a.Symptom == history.NotHealthy
	return first.Outcome != history.OK || (isGap && !a.Lasting)
}

var requestKinds = map[reports.Kind]string{reports.KindSample: "reads", reports.KindRequest: "writes"}

func newFinding(h *history.History, a history.Anomaly) *finding {
	first := a.First()
	return &finding{
		cause: causeOf(h, a), from: moment(h, first.Start) + ", " + h.Phase(first.End),
		nodes: map[int]bool{}, clients: map[string]bool{},
	}
}

func (f *finding) add(a history.Anomaly) {
	if first := a.First(); first.Client == "" {
		f.nodes[first.Node] = true
		f.atNodes = max(f.atNodes, a.Length())
	} else {
		f.clients[first.Client] = true
		f.atClients = max(f.atClients, a.Length())
	}
}

// length says how long it lasted at the places, and at the clients of these nodes if that was longer.
func (f *finding) length() string {
	switch {
	case f.lasting:
		return "to the end"
	case len(f.nodes) == 0:
		return reports.Duration(f.atClients)
	case f.atClients > f.atNodes+time.Second:
		return reports.Duration(f.atNodes) + ", clients " + reports.Duration(f.atClients)
	}
	return reports.Duration(f.atNodes)
}

// findings lists what was wrong for clients, the most harmful first.
func findings(h *history.History) reports.Table {
	var all []*finding
	byCause := map[cause]*finding{}
	for _, a := range h.Anomalies {
		if !affectsClients(a) {
			continue
		}
		f := byCause[causeOf(h, a)]
		if f == nil {
			f = newFinding(h, a)
			byCause[f.cause] = f
			all = append(all, f)
		}
		f.add(a)
	}
	slices.SortStableFunc(all, func(a, b *finding) int {
		return cmp.Compare(slices.Index(order, a.symptom), slices.Index(order, b.symptom))
	})
	t := reports.Table{Title: "What was wrong, also within the limits", Columns: []string{"what", "how", "where", "how long", "from"}}
	for _, f := range all {
		t.Rows = append(t.Rows, []string{f.subject, words[f.symptom], f.places(), f.length(), f.from})
	}
	return t
}

// places names the nodes, or else the clients, which follow their nodes.
func (f *finding) places() string {
	if f.node != history.NoNode {
		return history.NodeName(f.node)
	}
	if len(f.nodes) > 0 {
		var numbers []string
		for _, node := range slices.Sorted(maps.Keys(f.nodes)) {
			numbers = append(numbers, strconv.Itoa(node))
		}
		return "node " + strings.Join(numbers, ", ")
	}
	if len(f.clients) == 1 {
		return "1 client"
	}
	return fmt.Sprint(len(f.clients), " clients")
}

func closedAPIs(h *history.History) []string {
	closed := map[string]bool{}
	for _, a := range h.Anomalies {
		if a.First().Kind == history.APIs && a.Lasting && a.Symptom == history.Missing {
			closed[a.Key] = true
		}
	}
	if len(closed) == 0 {
		return nil
	}
	return []string{"APIs that have closed: " + strings.Join(slices.Sorted(maps.Keys(closed)), ", ") + "."}
}

func remainingCopies(h *history.History, limits invariant.Limits) []string {
	remain := false
	for _, a := range h.Anomalies {
		if !a.Lasting || a.Symptom != history.NotRemoved || a.Length() <= limits.Recovery {
			continue
		}
		if _, exceeded := limits.Exceeded(h, a); exceeded {
			return nil // a check fails for it
		}
		remain = true
	}
	if !remain {
		return nil
	}
	return []string{"Dead instances were still listed at the end. When a node was away, Nacos may keep them for " +
		reports.Duration(limits.CopyExpiry) + ", which is longer than this scenario watched."}
}
