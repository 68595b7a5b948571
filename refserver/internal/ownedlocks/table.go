// Package ownedlocks has the locks of Nacos 3.3. Unlike those of package locks, they have an owner and a queue, can be renewed, and
// end with their connection.
//
// Source: nacos 3.3.0 lock/src/main/java/com/alibaba/nacos/lock/service/impl/LockOperationServiceImpl.java,
// core/reentrant/AbstractAtomicLock.java and schedule/LockExpireScanner.java below that folder lock; measured 3.3.2.
package ownedlocks

import (
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
)

// Notification tells a waiter to ask for a lock again. A waiter whose time is over gets none.
type Notification struct {
	Key Key
	To  Client
}

// scanPeriod is how often expired locks and waiters are looked for.
const scanPeriod = time.Second

// Table has the locks of a server. It implements durable.Domain.
type Table struct {
	clock    *clock.Clock
	writes   *durable.Writer[durable.Change]
	stopScan func()
	// writing has the goroutines that write for the scan and for connections that have ended.
	writing sync.WaitGroup

	mu               sync.Mutex
	locks            map[Key]Lock
	notify           func(Notification)
	scanning, closed bool
}

// New returns a table without locks. Close ends its scans.
func New(c *clock.Clock) *Table {
	t := &Table{clock: c, locks: map[Key]Lock{}, notify: func(Notification) {}}
	t.writes = durable.NewWriter(&t.mu, c.Now, t.apply)
	t.stopScan = c.Every(scanPeriod, scanPeriod, t.scan)
	return t
}

// Close waits for the writes of the table itself.
func (t *Table) Close() {
	t.stopScan()
	t.mu.Lock()
	t.closed = true
	t.mu.Unlock()
	t.writing.Wait()
}

// SetNotifier sets the function that tells waiters, if their connection is at this server. It runs as a task of the clock.
func (t *Table) SetNotifier(notify func(Notification)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.notify = notify
}

// Acquire acquires a lock, or puts the client into its queue.
func (t *Table) Acquire(key Key, r Request) (Result, error) {
	return t.change(key, func(l *Lock) Result { return l.acquire(r, t.clock.Now()) })
}

// Release undoes one acquisition of the owner.
func (t *Table) Release(key Key, owner string) (Result, error) {
	return t.change(key, func(l *Lock) Result { return l.release(owner) })
}

// Renew lets a lock of the owner expire a time from now.
func (t *Table) Renew(key Key, owner string, expiry time.Duration) (Result, error) {
	return t.change(key, func(l *Lock) Result { return l.renew(owner, t.clock.Now().Add(expiry)) })
}

// CancelWait removes a client from the queue.
func (t *Table) CancelWait(key Key, c Client) (Result, error) {
	return t.change(key, func(l *Lock) Result {
		l.leave(func(w Waiter) bool { return w.Client == c })
		return Result{OK: true}
	})
}

// Disconnect frees the locks of a connection and removes it from all queues. It does not wait for that.
// Nacos then also notifies the first waiter of each lock that another connection holds, although that lock is not free.
func (t *Table) Disconnect(connection string) {
	t.mu.Lock()
	defer t.mu.Unlock()

	for _, l := range t.locks {
		first := slices.IndexFunc(l.Queue, func(w Waiter) bool { return w.Connection != connection })
		if l.Count > 0 && l.Holder.Connection != connection && first >= 0 {
			t.send(Notification{Key: l.Key, To: l.Queue[first].Client})
		}
	}

	t.changeAll(func(l *Lock) bool { return l.uses(connection) }, func() {}, func(l *Lock) {
		if l.Holder.Connection == connection {
			l.free()
		}
		l.leave(func(w Waiter) bool { return w.Connection == connection })
	})
}

// scan ends the holds and waits whose time is over.
func (t *Table) scan() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !t.scanning {
		t.scanning = true
		now := t.clock.Now()
		t.changeAll(func(l *Lock) bool { return l.isDue(now) }, func() { t.scanning = false }, func(l *Lock) { l.expire(now) })
	}
}

// changeAll edits the locks that match in a goroutine, because writes can wait for a cluster, and then calls done. The table is locked
// when it is called and when it calls its functions.
func (t *Table) changeAll(match func(*Lock) bool, done func(), edit func(*Lock)) {
	var keys []Key
	for key, l := range t.locks {
		if match(&l) {
			keys = append(keys, key)
		}
	}
	if len(keys) == 0 || t.closed {
		done()
		return
	}
	t.writing.Go(func() {
		for _, key := range keys {
			_, _ = t.change(key, func(l *Lock) Result { edit(l); return Result{} }) // after an error, a later scan ends the lock
		}
		t.mu.Lock()
		defer t.mu.Unlock()
		done()
	})
}

// change stores what an operation makes of a lock.
func (t *Table) change(key Key, operation func(*Lock) Result) (Result, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	defer t.writes.LockKey(key)()
	before := t.locks[key]
	before.Key = key
	after := before
	after.Queue = slices.Clone(before.Queue)
	result := operation(&after)
	if after.isUnused() {
		return result, t.writes.Commit(Removed{key})
	}
	return result, t.writes.Commit(after)
}

func (t *Table) apply(changes []durable.Change, _ time.Time) {
	for _, c := range changes {
		switch c := c.(type) {
		case Lock:
			t.notifyNext(t.locks[c.Key], c)
			t.locks[c.Key] = c
		case Removed:
			delete(t.locks, c.Key)
		}
	}
}

// notifyNext notifies the waiter whose turn has come with a change.
func (t *Table) notifyNext(before, after Lock) {
	notified, _ := before.next()
	if next, available := after.next(); available && next != notified {
		t.send(Notification{Key: after.Key, To: next})
	}
}

func (t *Table) send(n Notification) {
	notify := t.notify
	t.clock.After(0, func() { notify(n) })
}

// Restore implements durable.Domain.
func (t *Table) Restore(all []durable.Change) { t.Apply(durable.Entry{Changes: all}) }

// SetLog implements durable.Domain.
func (t *Table) SetLog(log durable.Log) { t.writes.SetLog(log) }

// Apply implements durable.Domain.
func (t *Table) Apply(e durable.Entry) { t.writes.Apply(e) }
