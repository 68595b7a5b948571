package upgrade

import "github.com/nacos-tck/nacos-tck/internal/release"

// MayHideUpdates reports whether a node that starts can list a persistent instance without the update of an operator. The defect
// update-hidden-after-restart was seen on 2.5.1 and 3.2.2; all releases since 2.0 keep such updates in a Raft group of their own.
func MayHideUpdates(version string) bool { return release.Compare(version, "2.0.0") >= 0 }

// RaftIdentityState is the file, below the data directory, with which a node refuses the Raft requests of older nodes from its start on.
// Source: JRaftAuthUpgradeCoordinator.loadState of 3.2.4.
const RaftIdentityState = "jraft-auth-enforced.state"

// DemandsRaftIdentity reports whether the nodes of a version write RaftIdentityState once all of them have that version.
func DemandsRaftIdentity(version string) bool { return release.Compare(version, "3.2.4") >= 0 }
