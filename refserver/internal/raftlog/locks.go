package raftlog

import (
	"context"
	"sync"
)

// locks are the keys that writes have locked at the leader, for one term.
type locks struct {
	term uint64
	// over is closed when the term ends for this leader.
	over chan struct{}

	mu   sync.Mutex
	held map[string]*lock
	byID map[uint64]*lock
	last uint64
}

type lock struct {
	id  uint64
	key string
	// writing counts the proposals that rely on the lock. It is released when they have ended.
	writing  int
	unlocked bool
	released chan struct{}
}

func newLocks(term uint64) *locks {
	return &locks{term: term, over: make(chan struct{}), held: map[string]*lock{}, byID: map[uint64]*lock{}}
}

// acquire waits until a key is free and locks it.
func (l *locks) acquire(ctx context.Context, key string) (id uint64, err error) {
	for {
		l.mu.Lock()
		other := l.held[key]
		if other == nil {
			l.last++
			next := &lock{id: l.last, key: key, released: make(chan struct{})}
			l.held[key] = next
			l.byID[next.id] = next
			l.mu.Unlock()
			return next.id, nil
		}
		l.mu.Unlock()
		select {
		case <-other.released:
		case <-l.over:
			return 0, ErrLeaderChanged
		case <-ctx.Done():
			return 0, ErrTimeout
		}
	}
}

func (l *locks) unlock(id uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if held := l.byID[id]; held != nil {
		held.unlocked = true
		l.releaseIdle(held)
	}
}

// use keeps locks from being released until done is called. It returns false if one of them is not held any more.
func (l *locks) use(ids []uint64) (done func(), ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, id := range ids {
		if held := l.byID[id]; held == nil || held.unlocked {
			return nil, false
		}
	}
	for _, id := range ids {
		l.byID[id].writing++
	}
	return func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		for _, id := range ids {
			held := l.byID[id]
			held.writing--
			l.releaseIdle(held)
		}
	}, true
}

func (l *locks) releaseIdle(held *lock) {
	if held.unlocked && held.writing == 0 {
		delete(l.byID, held.id)
		delete(l.held, held.key)
		close(held.released)
	}
}
