package raftlog

import (
	"context"
	"net"
	"net/rpc"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// A member sends its writes to the leader over one connection. If nothing arrives for sessionTimeout, the leader closes
// it and releases the locks of the member.
const (
	sessionPing    = time.Second
	sessionTimeout = 4 * sessionPing
)

// session is the connection of another member. Its exported methods are called over net/rpc.
type session struct {
	node *Node

	mu sync.Mutex
	// held are the locks of the member by id, each with the leadership in which it was granted.
	held map[uint64]*leadership
	// told has the last index that the member knows to be committed. Who takes it out may change it.
	told chan uint64
}

const service = "Member"

// serveSessions answers the other members.
func (n *Node) serveSessions(on net.Listener) {
	for {
		conn, err := on.Accept()
		if err != nil {
			return
		}
		n.running.Go(func() { n.serveSession(conn) })
	}
}

func (n *Node) serveSession(conn net.Conn) {
	s := &session{node: n, held: map[uint64]*leadership{}, told: make(chan uint64, 1)}
	server := rpc.NewServer()
	s.told <- 0
	if err := server.RegisterName(service, s); err != nil {
		panic(err) // the methods have the wrong types
	}
	server.ServeConn(watched{n.conns.add(conn)}) // returns after the last call
	for id, l := range s.held {
		l.unlock(id)
	}
}

// watched is a connection that fails if nothing arrives for sessionTimeout.
type watched struct{ net.Conn }

func (w watched) Read(b []byte) (int, error) {
	if err := w.SetReadDeadline(time.Now().Add(sessionTimeout)); err != nil {
		return 0, err
	}
	return w.Conn.Read(b)
}

// Greet returns the state of this member.
func (s *session) Greet(_ struct{}, reply *Greeting) error {
	*reply = s.node.greeting()
	return nil
}

// Ping keeps the connection open.
func (s *session) Ping(struct{}, *struct{}) error { return nil }

// LockRequest locks a key for a member, which waits for Patience.
type LockRequest struct {
	Member, Key string
	Patience    time.Duration
}

// Lock locks a key.
func (s *session) Lock(r LockRequest, reply *Granted) error {
	l := s.node.leads()
	if l == nil {
		return ErrNoLeader
	}
	ctx, cancel := context.WithTimeout(context.Background(), r.Patience)
	defer cancel()
	g, err := l.lock(ctx, r.Key)
	if err != nil {
		return err
	}
	s.mu.Lock()
	s.held[g.ID] = l
	s.mu.Unlock()
	s.tell(r.Member, l, g.Complete.Index)
	*reply = g
	return nil
}

// Unlock unlocks a key.
func (s *session) Unlock(id uint64, _ *struct{}) error {
	s.mu.Lock()
	l := s.held[id]
	delete(s.held, id)
	s.mu.Unlock()
	if l != nil {
		l.unlock(id)
	}
	return nil
}

// Proposal is a write of a member with the locks that it relies on.
type Proposal struct {
	Member string
	Entry  []byte
	Locks  []uint64
}

// Propose stores a write.
func (s *session) Propose(p Proposal, _ *struct{}) error {
	l := s.node.leads()
	if l == nil {
		return ErrLeaderChanged
	}
	if err := l.propose(p.Entry, p.Locks); err != nil {
		return err
	}
	s.tell(p.Member, l, l.node.machine.last().Index)
	return nil
}

// A member may still be getting the entries themselves from Raft. So tell waits between its attempts.
const (
	firstTellWait = 250 * time.Microsecond
	lastTellWait  = 8 * time.Millisecond
)

// tell lets a member apply the log up to an index at once. It would otherwise learn with the next heartbeat that these
// entries are committed.
func (s *session) tell(member string, l *leadership, index uint64) {
	told := <-s.told
	defer func() { s.told <- told }()
	if index <= told {
		return
	}
	n := s.node
	at := s.node.machine.last()
	to := server(member)
	request := raft.AppendEntriesRequest{
		RPCHeader: n.header(), Term: l.locks.term, PrevLogEntry: at.Index, PrevLogTerm: at.Term, LeaderCommitIndex: at.Index,
	}
	for wait := firstTellWait; wait <= lastTellWait; wait *= 2 {
		var reply raft.AppendEntriesResponse
		if err := n.transport.AppendEntries(to.ID, to.Address, &request, &reply); err != nil {
			return
		}
		if reply.Success {
			told = at.Index
			return
		}
		time.Sleep(wait)
	}
}
