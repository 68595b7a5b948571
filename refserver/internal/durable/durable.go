// Package durable is the interface between the domains of a server and the storage that keeps their state over
// restarts. A write is an entry with changes: a log stores it and then applies it to the domain.
//
// An operation validates its input, appends a change, and returns when the change is stored and applied. Applying a change cannot fail,
// so the same changes give the same state everywhere. Package store keeps them in a bbolt file, and package raftlog replicates them.
//
// New durable state needs a kind of change in its domain, its place in store/change.go, and a commit where it is written.
package durable

import "time"

// Change is one change of stored state, as plain data. Applying it checks nothing and cannot fail, so the same changes
// in the same order give the same state on every server. The caller checks beforehand that the change is allowed. Each
// domain has a closed set of change types. Nacos sends such changes through Raft.
type Change any

// Entry is one write: its changes take effect together or not at all. Except for seeds, they belong to one domain.
type Entry struct {
	Time    time.Time
	Changes []Change
	// Locks are the keys that the checks of the write have locked in a SharedLog. They are not stored.
	Locks []Lock
	// Remote is set if another server has written the entry to a SharedLog.
	Remote bool
}

// Log stores the entries of one domain.
type Log interface {
	// Propose stores an entry and then applies it. After an error it did neither. It blocks, so domains call it without
	// holding their lock.
	Propose(Entry) error
}

// SharedLog is the log of several servers. Checks on one of them read state that writes on another change, so each
// write locks the keys that it reads.
type SharedLog interface {
	Log
	// Lock waits until no other server has locked the key and this one has applied all their entries. If it fails,
	// Propose returns the error.
	Lock(key any) Lock
}

// Lock is a locked key.
type Lock interface{ Unlock() }

// Domain is state that changes through a log. It ignores the changes of other domains.
type Domain interface {
	// Restore applies a snapshot to the empty domain.
	Restore([]Change)
	// SetLog sends all further writes through a log. Call it before the first write. Without a log, writes take effect
	// at once.
	SetLog(Log)
	// Apply applies an entry.
	Apply(Entry)
}
