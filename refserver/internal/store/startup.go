package store

import (
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
)

// StartupLog collects the changes that a server makes while it starts. They take effect at once, but only Commit writes them,
// so a failed start writes nothing.
type StartupLog struct {
	store *Store

	mu      sync.Mutex
	changes []durable.Change
	// committed is set by Commit. Later changes go directly to the store.
	committed bool
}

// NewStartupLog returns a log whose changes go to a store.
func NewStartupLog(s *Store) *StartupLog { return &StartupLog{store: s} }

// Log returns the log for the changes of one domain.
func (d *StartupLog) Log(apply func(durable.Entry)) durable.Log {
	return domainLog{d, apply, d.store.Log(apply)}
}

// Commit writes all changes. Later ones are written one by one, before they take effect.
func (d *StartupLog) Commit(now time.Time) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.changes) > 0 {
		done := func(durable.Entry) {} // they were applied before
		if err := d.store.Log(done).Propose(durable.Entry{Time: now, Changes: d.changes}); err != nil {
			return err
		}
	}
	d.changes = nil
	d.committed = true
	return nil
}

type domainLog struct {
	*StartupLog
	apply func(durable.Entry)
	store durable.Log
}

// Propose implements durable.Log.
func (l domainLog) Propose(e durable.Entry) error {
	l.mu.Lock()
	if l.committed {
		l.mu.Unlock()
		return l.store.Propose(e)
	}
	defer l.mu.Unlock()
	l.apply(e)
	l.changes = append(l.changes, e.Changes...)
	return nil
}
