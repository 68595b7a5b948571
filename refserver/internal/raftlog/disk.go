package raftlog

import (
	"bytes"
	"fmt"
	"io"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"
)

// Disk keeps the log of a member while it is not running.
type Disk struct {
	logs      raft.LogStore
	stable    raft.StableStore
	snapshots raft.SnapshotStore
	applied   progress
	close     func() error
}

// progress keeps the index of the last applied entry. It may be too low, but never too high.
type progress interface {
	Load() uint64
	Store(index uint64)
}

// Close closes the files. A disk in memory can be used further.
func (d *Disk) Close() error { return d.close() }

var keyImported = []byte("imported")

// Imported reports whether the data of a single server in the same directory was imported.
func (d *Disk) Imported() bool {
	value, err := d.stable.Get(keyImported)
	return err == nil && len(value) > 0
}

// SetImported records that there is nothing to import any more.
func (d *Disk) SetImported() error { return d.stable.Set(keyImported, []byte{1}) }

// NewMemory returns a disk in memory.
func NewMemory() *Disk {
	memory := raft.NewInmemStore()
	return &Disk{logs: memory, stable: memory, snapshots: &memorySnapshots{}, applied: new(atomic.Uint64), close: func() error { return nil }}
}

// memorySnapshots keeps the latest complete snapshot in memory.
type memorySnapshots struct {
	mu     sync.Mutex
	latest *memorySnapshot
}

type memorySnapshot struct {
	bytes.Buffer
	store *memorySnapshots
	meta  raft.SnapshotMeta
}

// Create implements raft.SnapshotStore.
func (s *memorySnapshots) Create(version raft.SnapshotVersion, index, term uint64, members raft.Configuration, membersIndex uint64, _ raft.Transport) (raft.SnapshotSink, error) {
	return &memorySnapshot{store: s, meta: raft.SnapshotMeta{
		Version: version, ID: fmt.Sprintf("%d-%d", term, index), Index: index, Term: term, Configuration: members, ConfigurationIndex: membersIndex,
	}}, nil
}

// List implements raft.SnapshotStore.
func (s *memorySnapshots) List() ([]*raft.SnapshotMeta, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.latest == nil {
		return nil, nil
	}
	return []*raft.SnapshotMeta{&s.latest.meta}, nil
}

// Open implements raft.SnapshotStore.
func (s *memorySnapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.latest == nil || s.latest.meta.ID != id {
		return nil, nil, fmt.Errorf("there is no snapshot %s any more", id)
	}
	return &s.latest.meta, io.NopCloser(bytes.NewReader(s.latest.Bytes())), nil
}

// ID implements raft.SnapshotSink.
func (s *memorySnapshot) ID() string { return s.meta.ID }

// Cancel implements raft.SnapshotSink.
func (s *memorySnapshot) Cancel() error { return nil }

// Close implements raft.SnapshotSink.
func (s *memorySnapshot) Close() error {
	s.meta.Size = int64(s.Len())
	s.store.mu.Lock()
	defer s.store.mu.Unlock()
	s.store.latest = s
	return nil
}
