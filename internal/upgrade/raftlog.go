package upgrade

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// JRaft keeps its log in RocksDB. Nacos 1.4.4 to 1.4.8 have a newer RocksDB than 2.0.0 to 2.2.0, and write tables that those releases
// cannot read. The first start of a new node hides that. Its second start compacts the tables, fails, and stops the Raft group.
//
// So a node that takes this step first writes a Raft snapshot, which is a zip file, and starts the new release without its Raft logs.
// Source: pom.xml has JRaft 1.3.9 since 1.4.4, but at most 1.3.8 from 2.0.0 to 2.2.0.1; measured from 1.4.8 to 2.0.4.

// RaftLogs matches the folders with the Raft logs, below the data directory of a node.
const RaftLogs = "protocol/raft/*/log"

// CannotReadRaftLog reports whether the nodes of a cluster must leave RaftLogs behind when they go from one version to the other.
// That also holds for the way back from 2.2.1 or later.
func CannotReadRaftLog(from, to string) bool {
	hasNewRocksDB := release.Compare(from, "1.4.4") >= 0 && !hasOldRocksDB(from)
	return hasNewRocksDB && hasOldRocksDB(to)
}

func hasOldRocksDB(version string) bool { return release.Between(version, "2.0.0", "2.2.1") }

// IsUnreadableRaftLog reports whether the error of a Raft group is what a node of this version shows if it has kept the Raft log of 1.4.
// The error does not have the words of RocksDB, so a failing disk looks the same.
func IsUnreadableRaftLog(version, groupError string) bool {
	return hasOldRocksDB(version) && strings.Contains(groupError, "ERROR_TYPE_LOG")
}

// The cause and the repair of an unreadable Raft log, in sentences for the user.
const (
	UnreadableRaftLogCause = "Nacos 2.0 and 2.1 cannot read the Raft log of 1.4.4 to 1.4.8, or of 2.2.1 and later, and notice that at their " +
		"second start. " +
		`The node then has "Unknown Footer version" in logs/alipay-jraft.log.`
	UnreadableRaftLogRepair = "Stop all nodes, move only the folder data/protocol/raft/naming_persistent_service away on each, and start them. " +
		"That keeps the persistent instances if all nodes have left the mode of 1.x. Never move nacos_config, which is the embedded storage."
)
