package raftlog

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"time"

	"github.com/fxamacker/cbor/v2"
	"github.com/hashicorp/raft"

	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
	"github.com/nacos-tck/nacos-tck/refserver/internal/store"
)

// entry is a write in the log of Raft.
type entry struct {
	_ struct{} `cbor:",toarray"`
	// From and Number identify the write.
	From   string
	Number uint64
	// Term is the term in which the keys were locked, 0 for none. In another term, the write has no effect.
	Term uint64
	// First is set for writes that need an empty state.
	First   bool
	Time    int64
	Records []store.Record
}

func (e entry) encode() []byte {
	data, err := cbor.Marshal(e)
	if err != nil {
		panic(err) // it has only numbers and bytes
	}
	return data
}

// decoding also accepts the many records of an import.
var decoding = func() cbor.DecMode {
	mode, err := cbor.DecOptions{MaxArrayElements: 1 << 24}.DecMode()
	if err != nil {
		panic(err) // the options are wrong
	}
	return mode
}()

// position is a place in the log of Raft.
type position struct{ Index, Term uint64 }

// machine applies the log to the state and to the domains of this member. It implements raft.FSM.
type machine struct {
	self string
	log  *slog.Logger
	// snapshots does not change once Raft runs.
	snapshots SnapshotOptions

	// mu is locked before the locks of the domains.
	mu      sync.Mutex
	state   *store.State
	applied position
	domains []durable.Domain
	// progress gets each applied index, once the log was replayed.
	progress progress
	// pending are the writes of this member that have no outcome yet.
	pending map[uint64]chan error
	waiting []waiter
	// hasOwnSnapshot is set until Raft has restored the snapshot that the disk had at the start.
	hasOwnSnapshot bool
}

// waiter waits until an index is applied.
type waiter struct {
	index   uint64
	reached chan struct{}
}

func newMachine(self string, log *slog.Logger) *machine {
	return &machine{self: self, log: log, state: &store.State{}, pending: map[uint64]chan error{}}
}

// replay applies the entries after the snapshot that were applied before the member stopped. Raft would wait until a leader
// says that they are committed, and the member would serve a state from long ago meanwhile.
func (m *machine) replay(d *Disk) error {
	for index, last := m.last().Index+1, d.applied.Load(); index <= last; index++ {
		var l raft.Log
		switch err := d.logs.GetLog(index, &l); {
		case errors.Is(err, raft.ErrLogNotFound): // a snapshot has replaced it
		case err != nil:
			return fmt.Errorf("read entry %d of the log: %w", index, err)
		case l.Type == raft.LogCommand:
			m.Apply(&l)
		}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.progress = d.applied
	m.progress.Store(m.applied.Index)
	return nil
}

// attach restores the state in empty domains, which then get all further changes.
func (m *machine) attach(domains []durable.Domain) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	all, err := m.state.Changes()
	if err != nil {
		return err
	}
	for _, d := range domains {
		d.Restore(all)
	}
	m.domains = domains
	return nil
}

// expect returns a channel that gets the outcome of a write.
func (m *machine) expect(number uint64) <-chan error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.pending[number] = make(chan error, 1)
	return m.pending[number]
}

func (m *machine) forget(number uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.pending, number)
}

// reach returns a channel that is closed when an index is applied.
func (m *machine) reach(index uint64) <-chan struct{} {
	m.mu.Lock()
	defer m.mu.Unlock()
	w := waiter{index, make(chan struct{})}
	m.waiting = append(m.waiting, w)
	m.wake()
	return w.reached
}

func (m *machine) last() position {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.applied
}

// Apply implements raft.FSM. It returns the position of the entry, or an error if it had no effect.
func (m *machine) Apply(l *raft.Log) any {
	m.mu.Lock()
	defer m.mu.Unlock()
	if l.Index <= m.applied.Index {
		return m.applied // it was replayed at the start
	}
	var e entry
	err := decoding.Unmarshal(l.Data, &e)
	switch {
	case err != nil:
	case e.Term != 0 && e.Term != l.Term:
		err = ErrLeaderChanged
	case e.First && !m.state.Empty():
		err = ErrNotEmpty
	default:
		err = m.apply(e)
	}
	if err != nil && !errors.Is(err, ErrLeaderChanged) && !errors.Is(err, ErrNotEmpty) {
		m.log.Error("a change of another server was not applied", "error", err)
	}
	m.moveTo(position{l.Index, l.Term}) // after the change, because writes wait for it
	if outcome := m.pending[e.Number]; outcome != nil && e.From == m.self {
		outcome <- err
		delete(m.pending, e.Number)
	}
	if err != nil {
		return err
	}
	return m.applied
}

func (m *machine) apply(e entry) error {
	changes, err := m.state.Apply(e.Records)
	if err != nil || len(changes) == 0 {
		return err
	}
	for _, d := range m.domains {
		d.Apply(durable.Entry{Time: time.Unix(0, e.Time), Changes: changes, Remote: e.From != m.self})
	}
	return nil
}

func (m *machine) moveTo(to position) {
	m.applied = to
	if m.progress != nil {
		m.progress.Store(to.Index)
	}
	m.wake()
}

func (m *machine) wake() {
	kept := m.waiting[:0]
	for _, w := range m.waiting {
		if w.index <= m.applied.Index {
			close(w.reached)
		} else {
			kept = append(kept, w)
		}
	}
	clear(m.waiting[len(kept):])
	m.waiting = kept
}

// Snapshot implements raft.FSM.
func (m *machine) Snapshot() (raft.FSMSnapshot, error) {
	m.mu.Lock()
	defer m.mu.Unlock()

	state := m.state.Clone()
	if bucket := m.snapshots.Omits; bucket != "" {
		state.Drop(bucket)
	}
	return snapshot{m.applied, state}, nil
}

// Restore implements raft.FSM. The domains get what differs from their state.
func (m *machine) Restore(from io.ReadCloser) error {
	defer from.Close()
	in := bufio.NewReader(from)
	var at position
	if _, err := fmt.Fscanf(in, snapshotHeader, &at.Index, &at.Term); err != nil {
		return fmt.Errorf("read a snapshot: %w", err)
	}
	next, err := store.ReadState(in)
	if err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()

	isFromLeader := !m.hasOwnSnapshot
	m.hasOwnSnapshot = false
	if at.Index < m.applied.Index {
		return nil // the replayed log has more
	}
	if bucket := m.snapshots.KeepsRemoved; bucket != "" {
		next.KeepFrom(m.state, bucket)
	}

	changes, err := m.state.ChangesTo(next)
	if err != nil {
		return err
	}
	for _, d := range m.domains {
		d.Apply(durable.Entry{Time: time.Now(), Changes: changes})
	}
	m.state = next
	m.moveTo(at)

	if m.snapshots.Loaded != nil {
		m.snapshots.Loaded(isFromLeader)
	}
	return nil
}

// snapshotHeader has the index and the term of the last applied entry.
const snapshotHeader = "%d %d\n"

type snapshot struct {
	at    position
	state *store.State
}

// Persist implements raft.FSMSnapshot.
func (s snapshot) Persist(sink raft.SnapshotSink) error {
	out := bufio.NewWriter(sink)
	_, err := fmt.Fprintf(out, snapshotHeader, s.at.Index, s.at.Term)
	if err = errors.Join(err, s.state.Write(out), out.Flush()); err != nil {
		return errors.Join(err, sink.Cancel())
	}
	return sink.Close()
}

// Release implements raft.FSMSnapshot.
func (s snapshot) Release() {}
