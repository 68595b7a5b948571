package raftlog

import (
	"context"
	"errors"
	"reflect"

	"github.com/hashicorp/raft"
)

// leader is the leader of the cluster, as one of its members reaches it.
type leader interface {
	// lock locks a key. Its state is complete once the log is applied up to the returned position.
	lock(ctx context.Context, key string) (Granted, error)
	unlock(id uint64)
	// propose stores an entry if the locks are still held.
	propose(data []byte, locks []uint64) error
}

// Granted is a locked key.
type Granted struct {
	ID       uint64
	Complete position
}

// leadership is the leader when it is this member, for one term.
type leadership struct {
	node  *Node
	locks *locks
}

// lead accepts writes whenever this member is elected.
func (n *Node) lead(elections <-chan bool, leaders <-chan raft.Observation) {
	for {
		select {
		case o := <-leaders:
			n.learn(o)
		case <-elections: // may be out of date
			if l := n.leads(); l != nil && n.raft.State() == raft.Leader && n.raft.CurrentTerm() == l.locks.term {
				continue // a second set of locks for one term would be useless
			}
			n.setLeadership(nil)
			if n.raft.State() == raft.Leader {
				n.accept()
			}
		case <-n.closed:
			n.setLeadership(nil)
			return
		}
	}
}

// accept accepts writes once everything from earlier terms is applied.
func (n *Node) accept() {
	future := n.apply(entry{}.encode())
	if future.Error() != nil {
		return // not the leader any more
	}
	if at, ok := future.Response().(position); ok {
		n.setLeadership(&leadership{n, newLocks(at.Term)})
	}
}

func (l *leadership) lock(ctx context.Context, key string) (Granted, error) {
	id, err := l.locks.acquire(ctx, key)
	return Granted{id, position{l.node.machine.last().Index, l.locks.term}}, err
}

func (l *leadership) unlock(id uint64) { l.locks.unlock(id) }

func (l *leadership) propose(data []byte, ids []uint64) error {
	done, ok := l.locks.use(ids)
	if !ok {
		return ErrLeaderChanged
	}
	defer done()
	future := l.node.apply(data)
	switch err := future.Error(); {
	case errors.Is(err, raft.ErrNotLeader):
		return ErrLeaderChanged
	case err != nil:
		return ErrInterrupted
	}
	err, _ := future.Response().(error)
	return err
}

// apply adds an entry to the log. Its future also ends when the member closes.
func (n *Node) apply(data []byte) raft.ApplyFuture {
	future := n.raft.Apply(data, 0)
	endWith(future, n.stopped)
	return future
}

// endWith makes a future fail when a channel is closed, and reports whether it could.
//
// raft 1.8.0 never answers entries that are in one of its queues at a shutdown, so a goroutine that waits for one would stay for ever.
// Its futures have a field for that case, which it sets only for other requests, and their type is not exported. A future without
// the field has failed already, or is of another version of raft, which a program that embeds the server can choose.
func endWith(future raft.Future, stopped chan struct{}) bool {
	queued := reflect.Indirect(reflect.ValueOf(future))
	if queued.Kind() != reflect.Struct {
		return false
	}
	declared, found := queued.Type().FieldByName("ShutdownCh")
	if !found {
		return false
	}
	field, err := queued.FieldByIndexErr(declared.Index)
	if err != nil || !field.CanSet() || field.Type() != reflect.TypeOf(stopped) {
		return false
	}
	field.Set(reflect.ValueOf(stopped))
	return true
}
