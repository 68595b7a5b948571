package raftlog

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
	"github.com/nacos-tck/nacos-tck/refserver/internal/store"
)

// Limits say when writes fail.
type Limits struct {
	// Write is how long a write takes at most.
	Write time.Duration
	// Waits makes writes wait for a leader. Otherwise they fail at once without one.
	Waits bool
}

// Log returns the log for a domain.
func (n *Node) Log(l Limits) durable.SharedLog { return domainLog{n, l} }

type domainLog struct {
	*Node
	limits Limits
}

// retryInterval is the time between two attempts to reach a leader.
const retryInterval = 10 * time.Millisecond

// heldLock is a locked key, or the reason why it could not be locked.
type heldLock struct {
	leader leader
	Granted
	err error
}

// Unlock implements durable.Lock.
func (h *heldLock) Unlock() {
	if h.err == nil {
		h.leader.unlock(h.ID)
	}
}

// Lock implements durable.SharedLog.
func (l domainLog) Lock(key any) durable.Lock {
	ctx, cancel := context.WithTimeout(context.Background(), l.limits.Write)
	defer cancel()
	name := fmt.Sprintf("%T%q", key, key)
	for {
		h := l.lock(ctx, name)
		if h.err == nil || errors.Is(h.err, ErrTimeout) || !l.limits.Waits {
			return h
		}
		select {
		case <-time.After(retryInterval):
		case <-ctx.Done():
			h.err = ErrTimeout
			return h
		case <-l.closed:
			return h
		}
	}
}

// lock locks a key. If a leader is elected meanwhile, it asks that one: the one before may never answer.
func (l domainLog) lock(ctx context.Context, key string) *heldLock {
	for {
		attempt, cancel := l.untilNextLeader(ctx)
		h := l.lockAtLeader(attempt, key)
		replaced := attempt.Err() != nil && ctx.Err() == nil
		cancel()
		if h.err == nil || !replaced {
			return h
		}
	}
}

func (l domainLog) lockAtLeader(ctx context.Context, key string) *heldLock {
	h := &heldLock{}
	if h.leader, h.err = l.leader(ctx); h.err != nil {
		return h
	}
	if h.Granted, h.err = h.leader.lock(ctx, key); h.err != nil {
		return h
	}
	select {
	case <-l.machine.reach(h.Complete.Index):
		return h
	case <-ctx.Done():
	case <-l.closed:
	}
	h.leader.unlock(h.ID)
	h.err = ErrTimeout
	return h
}

// Propose implements durable.Log.
func (l domainLog) Propose(e durable.Entry) error {
	ctx, cancel := context.WithTimeout(context.Background(), l.limits.Write)
	defer cancel()

	return l.propose(ctx, e, false)
}

// importTimeout is long because an import is one write.
const importTimeout = time.Minute

// Import makes the data of a single server that of the cluster, which must have none.
func (n *Node) Import(all []durable.Change) error {
	ctx, cancel := context.WithTimeout(context.Background(), importTimeout)
	defer cancel()

	return domainLog{Node: n}.propose(ctx, durable.Entry{Time: time.Now(), Changes: all}, true)
}

func (l domainLog) propose(ctx context.Context, e durable.Entry, first bool) error {
	records, err := store.Encode(e.Changes)
	if err != nil {
		return err
	}
	next := entry{From: l.self, Number: l.number.Add(1), First: first, Time: e.Time.UnixNano(), Records: records}
	leader, ids, err := l.leaderOf(ctx, e.Locks, &next.Term)
	if err != nil {
		return err
	}
	outcome := l.machine.expect(next.Number)
	answer := make(chan error, 1)
	defer l.machine.forget(next.Number)
	go func() { answer <- leader.propose(next.encode(), ids) }()
	for {
		select {
		case err := <-outcome:
			return err
		case err := <-answer:
			if err != nil {
				return err
			}
			answer = nil // stored, and soon applied here
		case <-ctx.Done():
			return ErrTimeout
		case <-l.closed:
			return ErrInterrupted
		}
	}
}

// leaderOf returns the leader that has granted the locks, and their ids. It sets the term in which that was.
func (l domainLog) leaderOf(ctx context.Context, locks []durable.Lock, term *uint64) (from leader, ids []uint64, err error) {
	for _, lock := range locks {
		h, ok := lock.(*heldLock)
		switch {
		case !ok || h.err != nil:
			return nil, nil, h.err
		case from != nil && from != h.leader:
			return nil, nil, ErrLeaderChanged
		}
		from = h.leader
		*term = h.Complete.Term
		ids = append(ids, h.ID)
	}
	if from == nil {
		from, err = l.leader(ctx)
	}
	return from, ids, err
}
