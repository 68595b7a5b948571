package raftlog

import (
	"context"
	"time"

	"github.com/hashicorp/raft"

	"github.com/nacos-tck/nacos-tck/refserver/internal/durable"
)

// Status is what a member knows about the cluster.
type Status struct {
	// Leader is the address of the leader, empty for none.
	Leader  string
	Term    uint64
	Members []string
}

// former is the last leadership of a member.
type former struct {
	term uint64
	// replaced is when the member learned of the next leader, zero if it has not.
	replaced time.Time
}

// Status returns what this member shows. A former leader shows itself until it has known another one for Config.Stale.
func (n *Node) Status() Status {
	_, id := n.raft.LeaderWithID()
	s := Status{Leader: string(id), Term: n.raft.CurrentTerm(), Members: addressesOf(n.raft.GetConfiguration().Configuration())}
	n.mu.Lock()
	defer n.mu.Unlock()
	if f := n.former; f.term != 0 && s.Leader != n.self && (f.replaced.IsZero() || time.Since(f.replaced) < n.stale) {
		s.Leader = n.self
		s.Term = f.term
	}
	s.Term-- // the list of members is the first term
	return s
}

// observeLeader returns a channel that reports each leader.
func (n *Node) observeLeader() <-chan raft.Observation {
	leaders := make(chan raft.Observation, 16)
	n.raft.RegisterObserver(raft.NewObserver(leaders, false, func(o *raft.Observation) bool {
		_, ok := o.Data.(raft.LeaderObservation)
		return ok
	}))
	return leaders
}

// learn records the leader that this member has learned of.
func (n *Node) learn(o raft.Observation) {
	leader, _ := o.Data.(raft.LeaderObservation)
	if leader.LeaderID == "" {
		n.log.Info("the leader of the cluster does not answer", "member", n.self)
		return
	}
	n.log.Info("the cluster has a leader", "member", n.self, "leader", string(leader.LeaderID))
	n.mu.Lock()
	defer n.mu.Unlock()
	if string(leader.LeaderID) != n.self && n.former.replaced.IsZero() {
		n.former.replaced = time.Now()
	}
	close(n.nextLeader)
	n.nextLeader = make(chan struct{})
}

// untilNextLeader returns a context that also ends when this member learns of a leader.
func (n *Node) untilNextLeader(ctx context.Context) (context.Context, context.CancelFunc) {
	n.mu.Lock()
	next := n.nextLeader
	n.mu.Unlock()
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		select {
		case <-next:
			cancel()
		case <-ctx.Done():
		}
	}()
	return ctx, cancel
}

// CatchUp waits until this member has applied everything that was written before.
//
// It writes an empty entry, and waits for that entry. The leader's last applied index would not do: another member
// can apply and acknowledge a write before the leader has applied it.
func (n *Node) CatchUp(ctx context.Context) error {
	for {
		err := n.writeEmptyEntry(ctx)
		if err == nil || ctx.Err() != nil {
			return err
		}

		select {
		case <-time.After(retryInterval):
		case <-ctx.Done():
		case <-n.closed:
			return ErrNoLeader
		}
	}
}

// emptyEntryTimeout ends the wait for an entry that has arrived in a snapshot, and so has no outcome.
// A member that restarts waits for three seconds, which leaves time for a second entry.
const emptyEntryTimeout = 2 * time.Second

func (n *Node) writeEmptyEntry(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, emptyEntryTimeout)
	defer cancel()

	ctx, cancel = n.untilNextLeader(ctx)
	defer cancel()

	return domainLog{Node: n}.propose(ctx, durable.Entry{Time: time.Now()}, false)
}

// Applied returns the index of the last entry that this member has applied.
func (n *Node) Applied() uint64 { return n.machine.last().Index }
