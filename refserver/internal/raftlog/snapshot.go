package raftlog

import (
	"errors"
	"time"

	"github.com/hashicorp/raft"
)

// trailingLogs is the number of entries that the log keeps after a periodic snapshot.
const trailingLogs = 1024

// SnapshotOptions observe the snapshots of a member, and give it the defects of mutants.
type SnapshotOptions struct {
	// Loaded, if not nil, is called when a snapshot has replaced the state.
	Loaded func(isFromLeader bool)
	// Omits is the bucket that snapshots lack, or "".
	Omits string
	// KeepsRemoved is the bucket from which the snapshot of a leader removes nothing, or "".
	KeepsRemoved string
}

// Snapshot stores the state, so that the next start does not have to apply the log up to now. As JRaft does, it truncates the log
// up to the snapshot before. A member that lags further behind then catches up by the snapshot.
func (n *Node) Snapshot() (problem error) {
	// The library names a snapshot by its index and its millisecond, and fails if the snapshot before has the same name.
	time.Sleep(time.Millisecond)

	n.snapshotting <- struct{}{}
	defer func() { <-n.snapshotting }()

	previous, hasPrevious := n.disk.lastSnapshot()
	if hasPrevious && previous >= n.raft.AppliedIndex() {
		return nil
	}

	if hasPrevious { // at least one entry stays, without which the library cannot open a log in memory again
		usual := n.raft.ReloadableConfig()
		shorter := usual
		shorter.TrailingLogs = min(n.raft.LastIndex()-previous, trailingLogs)
		if err := n.raft.ReloadConfig(shorter); err != nil {
			return err
		}
		defer func() { problem = errors.Join(problem, n.raft.ReloadConfig(usual)) }()
	}

	if err := n.raft.Snapshot().Error(); !errors.Is(err, raft.ErrNothingNewToSnapshot) {
		return err
	}
	return nil
}

// lastSnapshot returns the last index in the newest snapshot.
func (d *Disk) lastSnapshot() (index uint64, exists bool) {
	all, err := d.snapshots.List()
	if err != nil || len(all) == 0 { // Raft reports the error when it reads the snapshots
		return 0, false
	}
	return all[0].Index, true
}
