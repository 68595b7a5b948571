package ownedlocks

import (
	"slices"
	"time"
)

// Key identifies a lock. Locks of different types are independent.
type Key struct{ Type, Name string }

// Client is who holds a lock or waits for it.
type Client struct{ Owner, Connection string }

// Waiter is a client in the queue of a lock, until a Unix time in nanoseconds.
type Waiter struct {
	Client
	Until int64
}

// Lock is the state of a lock. It is also the change that stores this state.
type Lock struct {
	Key    Key
	Holder Client
	// Count is how often the holder has acquired the lock, 0 if it is free. Until is a Unix time in nanoseconds.
	Count int
	Until int64
	Queue []Waiter
}

// Removed is the change that removes a lock without holder and queue.
type Removed struct{ Key Key }

// Request asks for a lock.
type Request struct {
	Client
	Expiry time.Duration
	// Wait is how long the client stays in the queue if it does not get the lock; 0 for not at all.
	Wait time.Duration
	// Retry is set by a client in the queue that was told to try again.
	Retry bool
	// Reentrant lets the holder acquire the lock again.
	Reentrant bool
}

// Result is the outcome of an operation.
type Result struct {
	OK bool
	// Count is that of the lock after a success.
	Count int
	// Waits is set if the client is in the queue, at Position.
	Waits    bool
	Position int
	// Refusal is the text of Nacos for any other failure.
	Refusal string
}

const heldByAnother = "Lock is held by another owner"

func (l *Lock) acquire(r Request, now time.Time) Result {
	l.expire(now)
	first := len(l.Queue) > 0 && l.Queue[0].Client == r.Client
	if r.Retry && !first {
		return Result{Refusal: "Only queue head waiter can retry"}
	}
	// Not even the holder passes the queue.
	if (r.Retry || len(l.Queue) == 0) && (l.Count == 0 || r.Reentrant && l.Holder.Owner == r.Owner) {
		l.Holder = r.Client
		l.Count++
		l.Until = now.Add(r.Expiry).UnixNano()
		l.leave(func(w Waiter) bool { return w.Client == r.Client })
		return Result{OK: true, Count: l.Count}
	}
	switch {
	case r.Wait <= 0:
		return Result{Refusal: heldByAnother}
	case r.Retry:
		return Result{Waits: true}
	}
	at := slices.IndexFunc(l.Queue, func(w Waiter) bool { return w.Client == r.Client })
	if at < 0 {
		at = len(l.Queue)
		l.Queue = append(l.Queue, Waiter{Client: r.Client})
	}
	l.Queue[at].Until = now.Add(r.Wait).UnixNano()
	return Result{Waits: true, Position: at}
}

func (l *Lock) release(owner string) Result {
	switch {
	case l.isUnused():
		return Result{Refusal: "Lock does not exist or already expired"}
	case l.Count == 0 || l.Holder.Owner != owner:
		return Result{Refusal: "Unlock failed: not held by this owner"}
	}
	if l.Count--; l.Count == 0 {
		l.free()
	}
	return Result{OK: true, Count: l.Count}
}

func (l *Lock) renew(owner string, until time.Time) Result {
	held := l.Count > 0 && l.Holder.Owner == owner
	if held {
		l.Until = until.UnixNano()
	}
	return Result{OK: held}
}

// expire ends a hold whose time is over, and removes such waiters.
func (l *Lock) expire(now time.Time) {
	if l.Count > 0 && now.UnixNano() > l.Until {
		l.free()
	}
	l.leave(func(w Waiter) bool { return now.UnixNano() > w.Until })
}

// isDue reports whether expire would change the lock.
func (l *Lock) isDue(now time.Time) bool {
	return l.Count > 0 && now.UnixNano() > l.Until || slices.ContainsFunc(l.Queue, func(w Waiter) bool { return now.UnixNano() > w.Until })
}

// leave removes the waiters that match.
func (l *Lock) leave(match func(Waiter) bool) {
	l.Queue = slices.DeleteFunc(slices.Clone(l.Queue), match)
}

func (l *Lock) free() {
	l.Holder = Client{}
	l.Count = 0
	l.Until = 0
}

func (l *Lock) isUnused() bool { return l.Count == 0 && len(l.Queue) == 0 }

// uses reports whether a connection holds the lock or waits for it.
func (l *Lock) uses(connection string) bool {
	return l.Holder.Connection == connection || slices.ContainsFunc(l.Queue, func(w Waiter) bool { return w.Connection == connection })
}

// next returns the waiter that can acquire the lock now, if there is one.
func (l *Lock) next() (Client, bool) {
	if l.Count > 0 || len(l.Queue) == 0 {
		return Client{}, false
	}
	return l.Queue[0].Client, true
}
