package raftlog

import (
	"context"
	"net"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// streams connects Raft to the other members. It implements raft.StreamLayer.
type streams struct {
	net.Listener
	node *Node
}

// Accept implements net.Listener.
func (s streams) Accept() (net.Conn, error) {
	conn, err := s.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return s.node.conns.add(conn), nil
}

// Addr implements net.Listener. It returns the address of the member.
func (s streams) Addr() net.Addr { return memberAddr(s.node.self) }

type memberAddr string

func (memberAddr) Network() string  { return "cluster" }
func (a memberAddr) String() string { return string(a) }

// Dial implements raft.StreamLayer.
func (s streams) Dial(to raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	conn, err := s.node.peers.Dial(ctx, string(to), purposeRaft)
	if err != nil {
		return nil, err
	}
	return s.node.conns.add(conn), nil
}

// conns are the open connections of a member.
type conns struct {
	mu     sync.Mutex
	open   map[*trackedConn]bool
	closed bool
}

type trackedConn struct {
	net.Conn
	all *conns
}

// add returns a connection that closeAll closes.
func (c *conns) add(conn net.Conn) net.Conn {
	t := &trackedConn{conn, c}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		conn.Close()
	}
	if c.open == nil {
		c.open = map[*trackedConn]bool{}
	}
	c.open[t] = true
	return t
}

func (t *trackedConn) Close() error {
	t.all.mu.Lock()
	delete(t.all.open, t)
	t.all.mu.Unlock()
	return t.Conn.Close()
}

func (c *conns) closeAll() {
	c.mu.Lock()
	open := c.open
	c.open = nil
	c.closed = true
	c.mu.Unlock()
	for t := range open {
		t.Conn.Close()
	}
}
