package invariant

import (
	"bytes"
	"slices"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

// The reason codes of violations whose cause the history shows. An invariant has one of them only if it has no other violation, so
// that excusing the code hides nothing else.
const (
	// LoserServed means that nodes have served the content of a compare-and-set that had failed. The other writes are linearizable.
	LoserServed = "loser-served"
	// NotForwarded means that an instance has never reached a node other than the one that accepted it.
	NotForwarded = "not-forwarded"
	// HandoverGap means that an instance with beats was missing or unhealthy for a while when nodes lost or regained each other.
	HandoverGap = "handover-gap"
	// EmptyAfterStart means that a node has served an empty list while it recovered from its start.
	EmptyAfterStart = "empty-after-start"
	// BecameEphemeral means that a node has refused persistent instances after a restart, because it took their service for ephemeral.
	BecameEphemeral = "became-ephemeral"
)

// withCause returns the rule for the chosen anomalies, in which those that a cause explains come last and have its reason code.
func withCause(newRule func(filter) rule, chosen filter, code string, explains filter) rule {
	unexplained := newRule(func(e examination, a history.Anomaly) bool { return chosen(e, a) && !explains(e, a) })
	all := newRule(chosen)
	return rule{limited: all.limited, find: func(e examination) *Result {
		if result := unexplained.find(e); result != nil {
			return result
		}
		result := all.find(e)
		if result != nil {
			result.Code = code
		}
		return result
	}}
}

// isNotForwarded reports whether a node lacks an instance that it has never had, and that was only written at other nodes.
func isNotForwarded(e examination, a history.Anomaly) bool {
	read := a.First()
	wasWrittenHere := slices.ContainsFunc(e.Writes, func(w history.Entry) bool {
		return w.Name == read.Name && w.Key == a.Key && w.Node == read.Node
	})
	return a.Symptom == history.Stale && read.Items[a.Key] == history.Absent && !wasWrittenHere
}

// isHandoverGap reports whether an instance with beats was back within the limits, after a fault that changes which node checks them.
func isHandoverGap(e examination, a history.Anomaly) bool {
	read := a.First()
	if _, exceeded := e.Exceeded(e.History, a); exceeded || a.Lasting || read.Kind != history.HTTPInstances {
		return false
	}
	return slices.ContainsFunc(e.Faults, func(f history.Fault) bool {
		changesMembers := f.StopsNodes() || f.Kind == cluster.Partition || f.Kind == cluster.Remove
		return changesMembers && f.Start <= read.End && read.Start <= f.End+e.Recovery
	})
}

// hasBecomeEphemeral reports whether the request that exceeds the limits was refused for the type of its service, after a restart.
func hasBecomeEphemeral(e examination, a history.Anomaly) bool {
	request, exceeded := e.Exceeded(e.History, a)
	if !exceeded || request.Kind != history.PersistentInstances || !bytes.Contains(request.Event.Data, []byte("is ephemeral service")) {
		return false
	}
	return slices.ContainsFunc(e.Faults, func(f history.Fault) bool { return f.StopsNodes() && f.Start <= request.Start })
}
