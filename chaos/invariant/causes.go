package invariant

import (
	"bytes"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/reports"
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
	// CopyNotRepaired means that some nodes have given up an instance with beats while they were separated from its owner, and have not
	// got it back afterwards.
	CopyNotRepaired = "copy-not-repaired"
	// EmptyAfterStart means that a node has served an empty list while it recovered from its start.
	EmptyAfterStart = "empty-after-start"
	// BecameEphemeral means that a node which has restarted or caught up takes a persistent service for ephemeral.
	BecameEphemeral = "became-ephemeral"
	// UnhealthyAfterStart means that an instance without health checks has turned unhealthy after a node had started.
	UnhealthyAfterStart = "unhealthy-after-start"
	// NotNotified means that a node has missed a change of a configuration which other nodes serve, because the node that made the
	// change ended soon afterwards.
	NotNotified = "not-notified"
	// HiddenAfterStart means that one node does not serve a configuration which the others serve, after its start.
	HiddenAfterStart = "hidden-after-start"
	// HiddenAfterErase means that a node which has started without its data lacks earlier writes or a whole service, which the others serve.
	HiddenAfterErase = "hidden-after-erase"
	// HiddenAfterSnapshot means that a node which has started from a Raft snapshot has listed an instance without the update of an
	// operator, and has shown that update again later.
	HiddenAfterSnapshot = "hidden-after-snapshot"
	// RemovalNotLoaded means that a node keeps a persistent instance that was deregistered while the node was away, after
	// it has caught up by a Raft snapshot.
	RemovalNotLoaded = "removal-not-loaded"
	// MissingDuringChange means that a single read over v3 has not found a configuration that was changed shortly before.
	MissingDuringChange = "missing-during-change"
	// DeadlockInStart means that a thread dump has shown the known deadlock of a starting node, and that its second start has worked.
	DeadlockInStart = "deadlock-in-start"
)

// Causes returns these reason codes.
func Causes() []string {
	return []string{
		LoserServed, NotForwarded, HandoverGap, CopyNotRepaired, EmptyAfterStart, BecameEphemeral, UnhealthyAfterStart, NotNotified,
		HiddenAfterStart, HiddenAfterErase, HiddenAfterSnapshot, MissingDuringChange, DeadlockInStart,
		SwitchesNotLoaded, ExpiredEarly, BatchNotCopied, ClusterMetadataNotCopied, QuotaNotCopied, TypeNotCached, RemovalNotLoaded,
		TagReturns, LostInReplay, UndoneByLoad, LostAfterReconnection, HistoryIDDiffers, KeptAfterSnapshot,
		FailedUpdateStays, FailureAcknowledged, OutdatedAfterStart, HealthOfUpdate, ClusterRemoved, ServiceKept,
	}
}

// cause is a reason code with the anomalies that it explains.
type cause struct {
	code     string
	explains filter
}

// explaining returns the rule in which the anomalies that a cause explains come last, and have its reason code.
func (r rule) explaining(code string, explains filter) rule {
	r.causes = append(slices.Clone(r.causes), cause{code, explains})

	find := r.find
	r.find = func(e examination) *Result {
		result := find(e)
		if result == nil {
			return nil
		}

		without := *e.History
		without.Anomalies = slices.DeleteFunc(slices.Clone(e.Anomalies), func(a history.Anomaly) bool { return explains(e, a) })
		e.History = &without
		if unexplained := find(e); unexplained != nil {
			return unexplained
		}

		result.Code = code
		return result
	}
	return r
}

// withoutDeadlocks returns the rule that also forbids a deadlock in the start of a node. The other violations come first.
func (r rule) withoutDeadlocks() rule {
	find := r.find
	r.find = func(e examination) *Result {
		result := find(e)

		at := slices.IndexFunc(e.Faults, func(f history.Fault) bool { return len(f.Deadlocked) > 0 })
		if at < 0 {
			return result
		}

		if result == nil {
			f := e.Faults[at]
			result = violation(DeadlockInStart, []*reports.Event{f.Event},
				"%s had a deadlock in its start after the %s, and answered only after a second start", history.NodeName(f.Deadlocked[0]), f)
			result.isTimeless = true
		}
		result.Symptoms = append(result.Symptoms, reports.Symptom{Code: DeadlockInStart})
		return result
	}
	return r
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

// isCopyNotRepaired reports whether a node has had an instance with beats wrong since running nodes were separated, while another node
// has it right.
func isCopyNotRepaired(e examination, a history.Anomaly) bool {
	read := a.First()
	wasGivenUp := a.Symptom == history.Missing || a.Symptom == history.NotHealthy
	if !wasGivenUp || !a.Lasting || read.Kind != history.HTTPInstances || e.nodesShowing(*read.Write) == 0 {
		return false
	}
	return slices.ContainsFunc(e.Faults, func(f history.Fault) bool {
		separates := f.Kind == cluster.Partition || f.Kind == cluster.Pause || f.Kind == cluster.Remove
		return separates && f.Start <= read.End && read.Start <= f.End+e.Recovery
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

func isUnhealthyAfterStart(e examination, a history.Anomaly) bool {
	read := a.First()
	if !isUncheckedButUnhealthy(a) || read.Start > e.stableSince(e.History, read.Entry)+e.Recovery {
		return false
	}
	return slices.ContainsFunc(e.Faults, func(f history.Fault) bool { return f.Kind.EndsNodes() && f.Start+f.Undone <= read.End })
}

// isNotNotified looks at the node of the write, which keeps its notifications in memory and retries them up to 50 s apart.
func isNotNotified(e examination, a history.Anomaly) bool {
	const retryTime = 2 * time.Minute

	read := a.First()
	w := read.Write
	if w == nil || w.Node == read.Node || a.Symptom == history.Missing || e.nodesShowing(*w) == 0 {
		return false
	}
	return slices.ContainsFunc(e.Faults, func(f history.Fault) bool {
		return f.Kind.EndsNodes() && f.Has(w.Node) && w.Start <= f.Start+f.Injected && f.Start <= w.End+retryTime
	})
}

// isHiddenAfterStart is for a node that clears the files of its cache while it applies its Raft log. It does not write those files again,
// because it still knows their checksums. Source: nacos 2.5.1 config/server/service/dump/DumpService.java, dumpAllConfigInfoOnStartup
func isHiddenAfterStart(e examination, a history.Anomaly) bool {
	read := a.First()
	w := read.Write
	if w == nil || read.Items[a.Key] != history.Absent || e.Nodes == 1 || e.nodesShowing(*w) != e.Nodes-1 {
		return false
	}
	return slices.ContainsFunc(e.Faults, func(f history.Fault) bool {
		if !restarts(f, read.Node) || read.Start < f.Start {
			return false
		}
		if len(f.Nodes) == e.Nodes {
			return w.Start <= f.Start+f.Injected
		}
		return w.Start <= f.End && !e.showsSinceStart(f, read.Node, *w) && e.hasCaughtUpAlone(f, read.Entry)
	})
}

// hasCaughtUpAlone reports whether the node of a read serves other data that it has missed. A node that serves none has another defect.
func (e examination) hasCaughtUpAlone(f history.Fault, read history.Entry) bool {
	showsAny := func(isInTime func(history.Entry) bool) bool {
		return slices.ContainsFunc(e.Writes, func(w history.Entry) bool {
			return w.Subject == read.Subject && isInTime(w) && e.showsSinceStart(f, read.Node, w)
		})
	}
	isBeforeFault := func(w history.Entry) bool { return w.End < f.Start }

	switch {
	case e.line != "2.5": // no other line was seen to hide configurations after one node had restarted alone
		return false
	case f.Kind == cluster.Erase:
		return showsAny(f.Covers) && showsAny(isBeforeFault)
	}
	return (f.Kind == cluster.Kill || f.Kind == cluster.Stop) && showsAny(f.Covers)
}

// showsSinceStart reports whether a node has shown the value of a write after the fault that has ended the node.
func (e examination) showsSinceStart(f history.Fault, node int, w history.Entry) bool {
	return w.Value != history.Absent && slices.ContainsFunc(e.Reads, func(r history.Entry) bool {
		return r.Subject == w.Subject && r.Node == node && r.Start >= f.Start+f.Undone && r.Items[w.Key] == w.Value
	})
}

// hasForgottenService reports whether an erased node has shown no item of a subject since its start, while all other nodes have items.
// Such a node does not know the service, so it ignores later writes too.
func (e examination) hasForgottenService(read history.Entry) bool {
	for node := range e.Nodes {
		last, wasRead := e.lastRead(read.Subject, node)
		hasItems := wasRead && hasAnyItem(last)
		if node != read.Node && !hasItems {
			return false
		}
	}

	return slices.ContainsFunc(e.Faults, func(f history.Fault) bool {
		showsItemAfterStart := func(r history.Entry) bool {
			return r.Subject == read.Subject && r.Node == read.Node && r.Start >= f.Start+f.Undone && hasAnyItem(r)
		}
		return f.Kind == cluster.Erase && f.Has(read.Node) && f.Start <= read.Start && !slices.ContainsFunc(e.Reads, showsItemAfterStart)
	})
}

func hasAnyItem(read history.Entry) bool {
	for _, value := range read.Items {
		if value != history.Absent {
			return true
		}
	}
	return false
}

func isHiddenAfterErase(e examination, a history.Anomaly) bool {
	read := a.First()
	if e.hasForgottenService(read.Entry) {
		return true
	}

	w := read.Write
	if w == nil || read.Items[a.Key] != history.Absent || e.nodesShowing(*w) != e.Nodes-1 {
		return false
	}
	return slices.ContainsFunc(e.Faults, func(f history.Fault) bool {
		isSinceStart := f.Start <= read.Start && read.Start <= f.End+e.Recovery
		return f.Kind == cluster.Erase && f.Has(read.Node) && w.Start <= f.Start && isSinceStart
	})
}

// isHiddenAfterSnapshot does not explain an update that stays away, because the snapshot may really lack it.
func isHiddenAfterSnapshot(e examination, a history.Anomaly) bool {
	read := a.First()
	listsInstance := bytes.Contains(read.Answer.Data, []byte("/instance/list")) && bytes.Contains(read.Answer.Data, []byte(a.Key))
	if a.Symptom != history.Missing || a.Lasting || read.Write == nil || !listsInstance {
		return false
	}
	return slices.ContainsFunc(e.Faults, func(f history.Fault) bool {
		isSinceStart := f.Start <= read.End && read.Start <= f.End+e.Recovery
		return e.RestartsAfterSnapshot(f, read.Node) && read.Write.Start <= f.Start && isSinceStart
	})
}

// isRemovalNotLoaded allows for a write just before the fault, which the node may not have applied yet.
func isRemovalNotLoaded(e examination, a history.Anomaly) bool {
	read := a.First()
	if a.Symptom != history.NotRemoved || e.nodesShowing(*read.Write) != e.Nodes-1 {
		return false
	}
	return slices.ContainsFunc(e.Faults, func(f history.Fault) bool {
		return e.MissesSnapshot(f, read.Node) && f.Start <= read.Write.End+e.Replication && read.Write.Start <= f.End
	})
}

// isMissingDuringChange allows for a late change of a node's cache: a node also loads the recent changes every 30 s.
func isMissingDuringChange(e examination, a history.Anomaly) bool {
	const loadTime = time.Minute

	read := a.First()
	isSingleMiss := len(a.Operations) == 1 && !a.Lasting && read.Outcome == history.OK && read.Items[a.Key] == history.Absent
	if !isSingleMiss || !bytes.Contains(read.Answer.Data, []byte("/v3/client/cs/config")) {
		return false
	}
	return slices.ContainsFunc(e.Writes, func(w history.Entry) bool {
		return w.Name == read.Name && w.Key == a.Key && w.Start <= read.End && read.Start <= w.End+loadTime
	})
}

// nodesShowing counts the nodes whose last read shows a write.
func (e examination) nodesShowing(w history.Entry) (count int) {
	for node := range e.Nodes {
		last, wasRead := e.lastRead(w.Subject, node)
		if wasRead && last.Outcome == history.OK && last.Items[w.Key] == w.Value {
			count++
		}
	}
	return count
}
