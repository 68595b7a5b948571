package upgrade

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/release"
)

// JRaft keeps its log in RocksDB, and two pairs of RocksDB versions fail on each other's tables. Both fail only at a compaction, which
// then stops the Raft group:
//
//   - RocksDB 5 cannot read the tables of any later version. A node compacts them at its second start.
//   - RocksDB 8 miscounts the keys in a table of RocksDB 5 that has a deleted range. JRaft deletes a range after a Raft snapshot, and
//     the next restart puts that range into a table.
//
// So a node that takes such a step first writes a Raft snapshot, which is a zip file, and starts the new release without its Raft logs.
// Source: the version of JRaft in pom.xml; measured on clusters from 1.4.8 to 2.0.4 and on to 2.5.1, and with RocksDBLogStorage alone.

// RaftLogs matches the folders with the Raft logs, below the data directory of a node.
const RaftLogs = "protocol/raft/*/log"

// CannotReadRaftLog reports whether a node must leave RaftLogs behind when it goes from one version to the other.
func CannotReadRaftLog(from, to string) bool {
	if hasRocksDB5(from) {
		return hasRocksDB8(to)
	}
	return release.Compare(from, "1.4.4") >= 0 && hasRocksDB5(to)
}

// HasRaftLog reports whether a node keeps a log of JRaft. A single server of 1.x keeps its data in plain files.
func HasRaftLog(version string, isCluster bool) bool {
	return isCluster || release.Compare(version, "2.0.0") >= 0
}

// hasRocksDB5 leaves out 1.4.0 to 1.4.3, whose naming data no release with RocksDB 8 reads anyway.
func hasRocksDB5(version string) bool { return release.Between(version, "2.0.0", "2.2.1") }

func hasRocksDB8(version string) bool { return release.Compare(version, "2.3.1") >= 0 }

// IsUnreadableRaftLog reports whether the error of a Raft group is what a node of this version shows if it has kept a Raft log that it
// cannot read. The error does not have the words of RocksDB, so a failing disk looks the same.
func IsUnreadableRaftLog(version, groupError string) bool {
	return (hasRocksDB5(version) || hasRocksDB8(version)) && strings.Contains(groupError, "ERROR_TYPE_LOG")
}

// ExplainUnreadableRaftLog tells the user why a node of this version fails on the Raft log of another version, and what to do.
func ExplainUnreadableRaftLog(version string) (cause, repair string) {
	if hasRocksDB8(version) {
		return compactionCause, compactionRepair
	}
	return footerCause, footerRepair
}

const (
	footerCause = "Nacos 2.0 and 2.1 cannot read the Raft log of 1.4.4–1.4.8, or of 2.2.1 and later, and notice that at their " +
		`second start. The node then has "Unknown Footer version" in logs/alipay-jraft.log.`
	footerRepair = "First make sure that all nodes have left the mode of 1.x, and close double write. " +
		"Stop all nodes, move only the folder data/protocol/raft/naming_persistent_service away on each, and start them. " +
		"That keeps the persistent instances. Never move nacos_config, which is the embedded storage."

	compactionCause = "Nacos 2.3.1 and later can fail to compact the Raft log of 2.0.0–2.2.0. " +
		`The node then has "Compaction number of input keys does not match" in logs/alipay-jraft.log.`
	compactionRepair = "Stop such a node, move only the folder data/protocol/raft/GROUP/log of each stopped group away, and start the node. " +
		"Unless that group still works on a majority of the nodes, this loses its changes since the last Raft snapshot."
)
