package invariant

import (
	"cmp"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/readback"
)

// The reason codes of known defects that only the invariant read-back shows.
const (
	// SwitchesNotLoaded means that a node lacks a changed switch after it has loaded a Raft snapshot.
	SwitchesNotLoaded = "switches-not-loaded"
	// ExpiredEarly means that a node has dropped an empty service too soon after its start from a Raft snapshot.
	ExpiredEarly = "expired-early"
	// BatchNotCopied means that the nodes differ in a batch of instances that has replaced a single instance.
	BatchNotCopied = "batch-not-copied"
	// ClusterMetadataNotCopied means that the nodes differ in the metadata of a cluster of a service.
	ClusterMetadataNotCopied = "cluster-metadata-not-copied"
	// LostAfterReconnection means that an instance of a gRPC client has lost an operator's update after it has registered again.
	LostAfterReconnection = "lost-after-reconnection"
	// QuotaNotCopied means that the nodes differ in a quota.
	QuotaNotCopied = "quota-not-copied"
	// HistoryIDDiffers means that a node does not find a row of history by the id that another node has listed.
	HistoryIDDiffers = "history-id-differs"
	// TypeNotCached means that a node serves an imported or cloned configuration with another type.
	TypeNotCached = "type-not-cached"
	// TagReturns means that the nodes differ in a release for a tag, after its configuration was deleted.
	TagReturns = "tag-returns"
	// LostInReplay means that a node which has restarted or caught up lacks a persistent service that was deleted and then created again.
	LostInReplay = "lost-in-replay"
	// UndoneByLoad means that a change of an ephemeral instance was lost soon after all nodes had started.
	UndoneByLoad = "undone-by-load"
	// KeptAfterSnapshot means that a node keeps a service that was deleted while the node was away, after it has caught up by a Raft snapshot.
	KeptAfterSnapshot = "kept-after-snapshot"
)

// knownCause is a reason code with the findings that it explains.
type knownCause struct {
	code     string
	explains func(examination, readback.Finding) bool
}

// knownCauses is in the order of precedence.
var knownCauses = []knownCause{
	{SwitchesNotLoaded, func(e examination, f readback.Finding) bool {
		return readback.OperationOf(f.Read) == "get-switches" && e.hasLoadedSnapshot(f)
	}},
	{ExpiredEarly, func(e examination, f readback.Finding) bool {
		return f.Code == readback.NotKept && f.MayExpire && differsInPresence(f) && e.follows(f, e.RestartsAfterSnapshot)
	}},
	{BatchNotCopied, func(_ examination, f readback.Finding) bool {
		single := slices.Index(f.Item.Writes, "register")
		return single >= 0 && slices.Contains(f.Item.Writes[single:], "register-batch")
	}},
	{LostAfterReconnection, func(_ examination, f readback.Finding) bool {
		return f.Item.HasNewConnection && wrote(f, "update") && differsOnlyIn(f, "weight", "enabled", "metadata")
	}},
	{ClusterMetadataNotCopied, func(_ examination, f readback.Finding) bool {
		isOfService := func(d compare.Difference) bool { return d.Path == "metadata" || d.Path == "service.metadata" }
		showsClusters := slices.Contains([]string{"get-service", "describe-service"}, readback.OperationOf(f.Read))
		return showsClusters && wrote(f, "update-cluster") && differsOnlyIn(f, "metadata") && !slices.ContainsFunc(f.Differences, isOfService)
	}},
	{QuotaNotCopied, func(e examination, f readback.Finding) bool {
		isOfQuota := slices.Contains([]string{"get-capacity", "get-group-capacity"}, readback.OperationOf(f.Read))
		return isOfQuota && !e.isLostByWriter(f)
	}},
	{HistoryIDDiffers, func(e examination, f readback.Finding) bool {
		return readback.OperationOf(f.Read) == "get-history" && !e.isLostByWriter(f)
	}},
	{TypeNotCached, func(_ examination, f readback.Finding) bool {
		isOfType := differsOnlyIn(f, "contentType", "header Config-Type", "header Content-Type")
		return isOfType && isServedFromCache(f) && wrote(f, "import-config", "clone-config")
	}},
	{TagReturns, func(_ examination, f readback.Finding) bool {
		isDeleted := wrote(f, "publish-tagged") && wrote(f, "delete-config", "delete-config-by-id")
		// A node without the release answers "not found". On older lines, it serves the configuration itself if that exists again.
		isOnlyAtSomeNodes := len(f.Differences) == 0 || !endsWith(f, "publish-tagged", "delete-config", "delete-config-by-id")
		return readback.OperationOf(f.Read) == "get-tagged" && isDeleted && isOnlyAtSomeNodes
	}},
	{LostInReplay, func(e examination, f readback.Finding) bool {
		isCreatedAgain := f.MayBeCreatedAgain || wrote(f, "delete-service")
		isRegistration := endsWith(f, "register", "register-persistent")
		replaysWrite := func(fault history.Fault, node int) bool {
			return f.WrittenAt-e.Offset <= fault.End && e.replaysLogs(f, fault, node)
		}
		hasTwoLogs := !e.is1x() // for services and for instances
		return hasTwoLogs && f.Item.IsPersistent && isCreatedAgain && isRegistration && differsInPresence(f) && e.follows(f, replaysWrite)
	}},
	{UndoneByLoad, func(e examination, f readback.Finding) bool {
		// A node loads the data once, and that undoes only the writes of about one second.
		isAtOtherMoment := func(other readback.Finding) bool {
			isOfSameStart := other.Writer == f.Writer && (other.WrittenAt-f.WrittenAt).Abs() <= loadTime
			return isOfSameStart && e.isLostChangeOfClient(other) && (other.WrittenAt-f.WrittenAt).Abs() > 2*time.Second
		}
		return e.isLostChangeOfClient(f) && e.isSoonAfterStartOfAll(f.WrittenAt-e.Offset) && !slices.ContainsFunc(e.findings, isAtOtherMoment)
	}},
	{RemovalNotLoaded, func(e examination, f readback.Finding) bool {
		isDeletion := endsWith(f, "deregister", "deregister-persistent")
		return isDeletion && f.Code == readback.Differs && f.Item.IsPersistent && e.follows(f, e.MissesSnapshot)
	}},
	{KeptAfterSnapshot, func(e examination, f readback.Finding) bool {
		// A snapshot replaces the settings of all services, and adds its own services, but removes none.
		loadsDeletion := func(fault history.Fault, node int) bool { return e.getsBySnapshot(fault, node, f.WrittenAt-e.Offset) }
		isKept := f.Code == readback.Differs && differsInPresence(f) && !f.IsRefused
		return endsWith(f, "delete-service") && isKept && e.follows(f, loadsDeletion)
	}},
	{HiddenAfterSnapshot, func(e examination, f readback.Finding) bool {
		isUpdated := wrote(f, "update", "update-partly", "update-metadata")
		loadsUpdate := func(fault history.Fault, node int) bool {
			return f.WrittenAt-e.Offset <= fault.End && (e.RestartsAfterSnapshot(fault, node) || e.MissesSnapshot(fault, node))
		}
		return isUpdated && differsOnlyIn(f, "weight", "enabled", "metadata") && e.follows(f, loadsUpdate)
	}},
	{UnhealthyAfterStart, func(e examination, f readback.Finding) bool {
		return wrote(f, "set-health") && differsOnlyIn(f, "healthy", "valid", "healthyInstanceCount") && e.hasRestartedAny(f)
	}},
	{BecameEphemeral, func(e examination, f readback.Finding) bool {
		replaysItem := func(fault history.Fault, node int) bool { return e.replaysLogs(f, fault, node) }
		return f.Item.IsPersistent && differsOnlyIn(f, "ephemeral") && e.follows(f, replaysItem)
	}},
	{HiddenAfterErase, func(e examination, f readback.Finding) bool {
		erases := func(fault history.Fault, node int) bool { return fault.Kind == cluster.Erase && fault.Has(node) }
		isOfNaming := f.Item.Area == operations.NamingArea || readback.OperationOf(f.Read) == "get-switches"
		return isOfNaming && !f.Item.IsEphemeral && e.follows(f, erases)
	}},
	{NotNotified, func(e examination, f readback.Finding) bool {
		return isServedFromCache(f) && f.Code == readback.Differs && f.Node != f.Writer && e.writerEndsSoon(f)
	}},
	{HiddenAfterStart, func(e examination, f readback.Finding) bool {
		startsAfterWrite := func(fault history.Fault, node int) bool {
			mayHide := len(fault.Nodes) == e.Nodes || e.hidesOtherConfigurations(node)
			return restarts(fault, node) && mayHide && f.WrittenAt-e.Offset <= fault.End
		}
		return isServedFromCache(f) && f.IsRefused && f.IsOnlyNode && e.follows(f, startsAfterWrite)
	}},
}

// causeOfFinding returns the first reason code of causesOfFinding, or "".
func (e examination) causeOfFinding(f readback.Finding) string {
	return cmp.Or(e.causesOfFinding(f)...)
}

// causesOfFinding returns the reason codes of all known defects that explain a finding. A release may have only one of them.
func (e examination) causesOfFinding(f readback.Finding) (codes []string) {
	causes := knownCauses
	if e.is1x() {
		causes = slices.Concat(causesOn1x, causes)
	}

	for _, c := range causes {
		if c.explains(e, f) {
			codes = append(codes, c.code)
		}
	}
	return codes
}

// wrote reports whether the item of a finding has got one of some operations.
func wrote(f readback.Finding, operations ...string) bool {
	return slices.ContainsFunc(f.Item.Writes, func(name string) bool { return slices.Contains(operations, name) })
}

// endsWith reports whether the last write before a finding is one of some operations.
func endsWith(f readback.Finding, operations ...string) bool {
	return slices.Contains(operations, readback.OperationOf(f.Write))
}

// differsOnlyIn reports whether a wrong answer has all entries of the expected answer, and other values in only some properties.
func differsOnlyIn(f readback.Finding, properties ...string) bool {
	isOther := func(d compare.Difference) bool {
		return d.Kind == compare.OtherEntries || !slices.Contains(properties, compare.PropertyOf(d.Path))
	}
	return len(f.Differences) > 0 && !slices.ContainsFunc(f.Differences, isOther)
}

// differsInPresence reports whether one of the two answers lacks the data, or some entries of a list.
func differsInPresence(f readback.Finding) bool {
	hasOtherEntries := slices.ContainsFunc(f.Differences, func(d compare.Difference) bool { return d.Kind == compare.OtherEntries })
	return f.Code != readback.NotShown && (len(f.Differences) == 0 || hasOtherEntries)
}

// differsInValues reports whether both answers have the data, with all entries of their lists.
func differsInValues(f readback.Finding) bool { return !f.IsRefused && !differsInPresence(f) }

func isServedFromCache(f readback.Finding) bool {
	return slices.Contains([]string{"get-config", "get-tagged", "poll"}, readback.OperationOf(f.Read))
}

func restarts(f history.Fault, node int) bool { return f.Kind.EndsNodes() && f.Has(node) }

func fallsBehind(f history.Fault, node int) bool {
	return (f.Kind == cluster.Pause || f.Kind.OfNetwork()) && f.Has(node)
}

// replaysLogs reports whether a node may get several writes of an item at once, because of a fault.
//
// Nacos has separate Raft logs for services, for persistent instances and for the metadata of instances. A node applies those logs side
// by side, so it can apply the writes in another order than they were made. After a restart, that holds for all earlier writes.
// A node that was paused or cut off only catches up on the writes that it has missed.
func (e examination) replaysLogs(f readback.Finding, fault history.Fault, node int) bool {
	return restarts(fault, node) || (fallsBehind(fault, node) && fault.Start <= f.WrittenAt-e.Offset)
}

// follows reports whether the wrong answers have begun after a fault that has affected their node in some way. No fault explains
// a write that has come after the time for recovery.
func (e examination) follows(f readback.Finding, affects func(history.Fault, int) bool) bool {
	return slices.ContainsFunc(e.Faults, func(fault history.Fault) bool {
		isInTime := fault.Start <= f.From-e.Offset && f.WrittenAt-e.Offset <= fault.End+e.Recovery
		return isInTime && slices.ContainsFunc(f.Suspects, func(node int) bool { return affects(fault, node) })
	})
}

func (e examination) hasLoadedSnapshot(f readback.Finding) bool {
	return e.follows(f, e.RestartsAfterSnapshot) || e.follows(f, e.MissesSnapshot)
}

// getsBySnapshot reports whether a node has missed a write because of a fault, and gets it in a snapshot of the leader.
// A node that does not show which snapshots it loads is taken to have loaded one.
func (e examination) getsBySnapshot(fault history.Fault, node int, written time.Duration) bool {
	hasWrite := func(s history.Snapshot) bool {
		return len(s.Groups) > 0 && written < s.End && s.Start < fault.Start+fault.Undone
	}
	usesOnlyLog := func(r history.Recovery) bool {
		return r.Node == node && r.IsFromLeader && r.IsKnown && len(r.Loaded) == 0
	}

	isInSnapshot := fault.Start <= written && slices.ContainsFunc(e.Snapshots, hasWrite)
	return isInSnapshot && e.MissesSnapshot(fault, node) && !slices.ContainsFunc(e.Recoveries(), usesOnlyLog)
}

// isLostByWriter reports whether the node of a write lacks the written data, although that node has kept its database.
// With embedded storage, a node rebuilds its database at each start, and replaces it when it gets a snapshot.
func (e examination) isLostByWriter(f readback.Finding) bool {
	if f.Code == readback.Disagree || f.Node != f.Writer {
		return false
	}

	replacesDatabase := func(fault history.Fault, node int) bool {
		return node == f.Writer && (restarts(fault, node) || e.MissesSnapshot(fault, node))
	}
	return !e.follows(f, replacesDatabase)
}

// hidesOtherConfigurations reports whether the invariant configurations sees the same defect at a node. Its frequent writes
// tell that defect from a node that has not caught up, which the few writes of the read-back cannot do.
func (e examination) hidesOtherConfigurations(node int) bool {
	return slices.ContainsFunc(e.Anomalies, func(a history.Anomaly) bool {
		read := a.First()
		return read.Kind == history.Configurations && read.Node == node && isHiddenAfterStart(e, a)
	})
}

// hasRestartedAny is for the results of health checks, which one node sends to all nodes.
func (e examination) hasRestartedAny(f readback.Finding) bool {
	return e.follows(f, func(fault history.Fault, _ int) bool { return fault.Kind.EndsNodes() })
}

// writerEndsSoon is isNotNotified for a finding.
func (e examination) writerEndsSoon(f readback.Finding) bool {
	const retryTime = 2 * time.Minute

	written := f.WrittenAt - e.Offset
	return slices.ContainsFunc(e.Faults, func(fault history.Fault) bool {
		return restarts(fault, f.Writer) && written <= fault.Start+fault.Injected && fault.Start <= written+retryTime
	})
}

// isLostChangeOfClient reports whether a node has not shown a write to the data that Distro copies.
// On 1.x, that data includes the updates of an operator.
func (e examination) isLostChangeOfClient(f readback.Finding) bool {
	isOfClient := endsWith(f, "register", "register-batch", "deregister", "deregister-own")
	isUpdateOn1x := e.is1x() && endsWith(f, "update", "update-partly", "update-metadata", "delete-metadata")

	return f.Code == readback.NotShown && f.Item.IsEphemeral && (isOfClient || isUpdateOn1x)
}

// loadTime is how long after its start a node may load the ephemeral data of another node. A node that finds no other node tries
// again after 30 s, and serves meanwhile. Source: nacos 2.5.1 core/distributed/distro/task/load/DistroLoadDataTask.java
const loadTime = 35 * time.Second

func (e examination) isSoonAfterStartOfAll(at time.Duration) bool {
	return slices.ContainsFunc(e.Faults, func(f history.Fault) bool {
		return f.Kind.EndsNodes() && len(f.Nodes) == e.Nodes && f.Start <= at && at <= f.End+loadTime
	})
}
