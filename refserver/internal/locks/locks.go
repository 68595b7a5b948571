// Package locks has the locks that clients of Nacos 3 acquire. A lock has no owner, only a time at which it expires.
//
// Source: nacos 3.0.3 lock/src/main/java/com/alibaba/nacos/lock/service/impl/LockOperationServiceImpl.java,
// lock/src/main/java/com/alibaba/nacos/lock/core/reentrant/mutex/MutexAtomicLock.java:46-68.
package locks

import (
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
)

// Acquired is the change that holds a lock until a Unix time in nanoseconds.
type Acquired struct {
	Key   string
	Until int64
}

// Released is the change that frees a lock.
type Released struct{ Key string }

// Table has the locks of a server. It implements durable.Domain.
type Table struct {
	now    func() time.Time
	writes *durable.Writer[durable.Change]

	mu    sync.Mutex
	until map[string]int64
}

// New returns a table without locks.
func New(now func() time.Time) *Table {
	t := &Table{now: now, until: map[string]int64{}}
	t.writes = durable.NewWriter(&t.mu, now, t.apply)
	return t
}

// writeKey differs from the keys of other domains.
type writeKey string

// Acquire reports whether the lock was free or had expired.
func (t *Table) Acquire(key string, expiry time.Duration) (bool, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	defer t.writes.LockKey(writeKey(key))()
	now := t.now()
	if until, held := t.until[key]; held && now.UnixNano() < until {
		return false, nil
	}
	err := t.writes.Commit(Acquired{key, now.Add(expiry).UnixNano()})
	return err == nil, err
}

// Release frees a lock. It reports whether the lock was held, even if it had expired.
func (t *Table) Release(key string) (bool, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	defer t.writes.LockKey(writeKey(key))()
	_, held := t.until[key]
	return held, t.writes.Commit(Released{key})
}

func (t *Table) apply(changes []durable.Change, _ time.Time) {
	for _, c := range changes {
		switch c := c.(type) {
		case Acquired:
			t.until[c.Key] = c.Until
		case Released:
			delete(t.until, c.Key)
		}
	}
}

// Restore implements durable.Domain.
func (t *Table) Restore(all []durable.Change) { t.Apply(durable.Entry{Changes: all}) }

// SetLog implements durable.Domain.
func (t *Table) SetLog(log durable.Log) { t.writes.SetLog(log) }

// Apply implements durable.Domain.
func (t *Table) Apply(e durable.Entry) { t.writes.Apply(e) }
