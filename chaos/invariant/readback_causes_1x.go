package invariant

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/readback"
)

// The reason codes of known defects that the invariant read-back shows only on Nacos 1.x.
const (
	// FailedUpdateStays means that only the node that has handled a failed request shows its change.
	FailedUpdateStays = "failed-update-stays"
	// FailureAcknowledged means that a node has answered a change of metadata during a fault as a success, and has not stored it.
	FailureAcknowledged = "failure-acknowledged"
	// OutdatedAfterStart means that a node lacks naming data that was written while it was down.
	OutdatedAfterStart = "outdated-after-start"
	// HealthOfUpdate means that an updated persistent instance has another health after a restart.
	HealthOfUpdate = "health-of-update"
	// ClusterRemoved means that some nodes lack a cluster of a service whose settings were changed soon after a registration.
	ClusterRemoved = "cluster-removed"
	// ServiceKept means that a node keeps a service that was deleted while the node was paused or cut off.
	ServiceKept = "service-kept"
)

// causesOn1x come from the way in which Nacos 1.x keeps services in memory. On later lines, the same findings have other causes,
// and must not get these names.
var causesOn1x = []knownCause{
	{FailedUpdateStays, func(_ examination, f readback.Finding) bool {
		// A write to an instance goes on to the node that is responsible for its service, which can be any node.
		isForwarded := endsWith(f, "update-partly", "update-metadata", "delete-metadata")
		isAtWriter := endsWith(f, "update-service", "update-cluster") && slices.Contains(f.Suspects, f.Writer)
		return (isForwarded || isAtWriter) && f.HasWriteFailed && differsInValues(f)
	}},
	{FailureAcknowledged, func(e examination, f readback.Finding) bool {
		isDuringFault := !e.conditions().IsUndisturbed(f.WrittenAt, f.WrittenAt)
		isOfMetadata := endsWith(f, "update-metadata", "delete-metadata") && differsInValues(f)
		return isOfMetadata && f.Item.IsPersistent && isDuringFault && slices.Contains(f.Suspects, f.Writer)
	}},
	{OutdatedAfterStart, func(e examination, f readback.Finding) bool {
		// A starting node changes from the old Raft of Nacos to JRaft only some seconds after it has begun to answer.
		const switchTime = 10 * time.Second

		isOfSwitches := readback.OperationOf(f.Read) == "get-switches"
		missesWrite := func(fault history.Fault, node int) bool {
			wasDownAt := func(at time.Duration) bool {
				return fault.Start-time.Second <= at-e.Offset && at-e.Offset <= fault.End+switchTime
			}

			// A node that has missed the creation of an item lacks that item after later writes too.
			mayKeepDeleted := endsWith(f, "delete-service", "deregister") && !f.IsRefused
			missesCreation := wasDownAt(f.CreatedAt) && !mayKeepDeleted && differsInPresence(f)
			return restarts(fault, node) && fault.Kind != cluster.Erase && (wasDownAt(f.WrittenAt) || missesCreation || f.Write == "")
		}

		isOfRaft := isOfSwitches || (f.Item.Area == operations.NamingArea && !f.Item.IsEphemeral)
		if f.Code != readback.NotShown {
			return isOfRaft && e.follows(f, missesWrite)
		}

		// The starting node can miss a write that it has acknowledged itself, because it forwards the writes of instances to the node
		// that is responsible for their service.
		forwardsWhileStarting := func(fault history.Fault, node int) bool {
			return missesWrite(fault, node) && fault.Start+fault.Undone <= f.WrittenAt-e.Offset && f.WrittenAt-e.Offset <= fault.End+switchTime
		}
		return isOfRaft && endsWith(f, "register", "register-persistent") && e.follows(f, forwardsWhileStarting)
	}},
	{HealthOfUpdate, func(e examination, f readback.Finding) bool {
		isOfHealth := differsOnlyIn(f, "healthy", "valid", "healthyInstanceCount")
		return f.Item.IsPersistent && wrote(f, "update") && isOfHealth && e.hasRestartedAny(f)
	}},
	{ClusterRemoved, func(_ examination, f readback.Finding) bool {
		lacksCluster := differsInPresence(f) || differsOnlyIn(f, "clusterCount", "ipCount", "healthyInstanceCount")
		return f.Item.IsEphemeral && wrote(f, "register") && wrote(f, "update-service") && lacksCluster
	}},
	{ServiceKept, func(e examination, f readback.Finding) bool {
		// Each node first deletes the instances of the service through Raft, which fails while the node knows no leader.
		missesWrite := func(fault history.Fault, node int) bool {
			return fallsBehind(fault, node) && fault.Start <= f.WrittenAt-e.Offset && f.WrittenAt-e.Offset <= fault.End
		}
		return endsWith(f, "delete-service") && f.Code == readback.Differs && differsInPresence(f) && e.follows(f, missesWrite)
	}},
}
