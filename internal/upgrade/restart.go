package upgrade

import "github.com/nacos-tck/nacos-tck/internal/release"

// MayHideUpdates reports whether a node that starts can list a persistent instance without the update of an operator. The defect
// update-hidden-after-restart was seen on 2.5.1 and 3.2.2; all releases since 2.0 keep such updates in a Raft group of their own.
func MayHideUpdates(version string) bool { return release.Compare(version, "2.0.0") >= 0 }

// MayFallBackTo1x reports whether nodes that start together can return to the mode of 1.x.
//
// A starting node takes a member without a known version for 1.x, and learns only seconds later that double write is closed. Meanwhile it
// deletes the persistent services and instances that its empty model of 1.x lacks. Seen on 2.0.4; source: its UpgradeJudgement.onEvent
// and DoubleWriteEventListener.
func MayFallBackTo1x(version string) bool {
	return release.Between(version, "2.0.0", withoutDoubleWrite)
}

// JointStartWarning is for the versions of MayFallBackTo1x.
const JointStartWarning = "Never start all nodes of this version together: Nacos can then delete persistent services and instances, " +
	"also with double write closed."

// RaftIdentityState is the file, below the data directory, with which a node refuses the Raft requests of older nodes from its start on.
// Source: JRaftAuthUpgradeCoordinator.loadState of 3.2.4.
const RaftIdentityState = "jraft-auth-enforced.state"

// DemandsRaftIdentity reports whether the nodes of a version write RaftIdentityState once all of them have that version.
func DemandsRaftIdentity(version string) bool { return release.Compare(version, "3.2.4") >= 0 }
