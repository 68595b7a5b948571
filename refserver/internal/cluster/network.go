package cluster

import (
	"context"
	"fmt"
	"net"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
)

// Network connects the servers of one process. Each route between two of them can be delayed, lossy or cut.
type Network struct {
	links *links

	mu    sync.Mutex
	nodes map[string]*Node
	// unlisted are the members that the others do not list.
	unlisted map[string]bool
}

// NewNetwork returns a network without members.
func NewNetwork() *Network {
	return &Network{links: newLinks(), nodes: map[string]*Node{}, unlisted: map[string]bool{}}
}

// Join adds a member, which runs on a clock.
func (n *Network) Join(address string, c *clock.Clock) *Node {
	node := &Node{network: n, address: address, clock: c, listeners: map[string]*listener{}, connected: map[string]bool{}}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.nodes[address] = node
	return node
}

// Leave removes a member.
func (n *Network) Leave(address string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	delete(n.nodes, address)
}

// Return adds a member again that has left, if it has.
func (n *Network) Return(member *Node) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.nodes[member.address] = member
}

// SetListed takes a member out of the lists of the others, or puts it back. It can still reach them.
func (n *Network) SetListed(address string, listed bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.unlisted[address] = !listed
}

// members returns the list of one member.
func (n *Network) members(of string) []string {
	n.mu.Lock()
	defer n.mu.Unlock()
	all := make([]string, 0, len(n.nodes))
	for address := range n.nodes {
		if !n.unlisted[address] || n.unlisted[of] {
			all = append(all, address)
		}
	}
	slices.Sort(all)
	return all
}

// Delay makes everything from one member to another take longer.
func (n *Network) Delay(from, to string, by time.Duration) {
	n.links.change(func(faults map[route]link) {
		l := faults[route{from, to}]
		l.delay = by
		faults[route{from, to}] = l
	})
}

// Drop loses a share of what one member sends to another, from 0 for nothing to 1 for everything. Connections send lost packets
// again, like those of TCP.
func (n *Network) Drop(from, to string, share float64) {
	n.links.change(func(faults map[route]link) {
		l := faults[route{from, to}]
		l.loss = share
		faults[route{from, to}] = l
	})
}

// Heal ends all delays and losses.
func (n *Network) Heal() { n.links.change(func(faults map[route]link) { clear(faults) }) }

// Node is a member of a network. It implements Peers.
type Node struct {
	network *Network
	address string
	clock   *clock.Clock

	// The network's lock protects the fields below.

	// listeners are the open ones by purpose.
	listeners map[string]*listener
	// service is nil while the member does not run.
	service *runningService
	// connected are the members to which requests were forwarded over connections that are still open.
	connected map[string]bool
}

var _ Peers = (*Node)(nil)

// Self implements Peers.
func (n *Node) Self() string { return n.address }

// Members implements Peers.
func (n *Node) Members() []string { return n.network.members(n.address) }

// SetPaused makes the member neither send nor receive, like a process that gets no processor.
func (n *Node) SetPaused(paused bool) { n.network.links.setPaused(n.address, paused) }

// Listen implements Peers.
func (n *Node) Listen(purpose string) (net.Listener, error) {
	n.network.mu.Lock()
	defer n.network.mu.Unlock()
	if n.listeners[purpose] != nil {
		return nil, fmt.Errorf("cluster: %s listens for %s already", n.address, purpose)
	}
	l := &listener{node: n, purpose: purpose, incoming: make(chan net.Conn, backlog), closed: make(chan struct{})}
	n.listeners[purpose] = l
	return l, nil
}

// Dial implements Peers. While the route is cut in either direction, it waits.
func (n *Node) Dial(ctx context.Context, to, purpose string) (net.Conn, error) {
	if err := n.reach(ctx, to); err != nil {
		return nil, fmt.Errorf("cluster: %s dials %s for %s: %w", n.address, to, purpose, err)
	}
	near, far := newConn(n.network.links, n.address, to)
	if !n.network.accept(to, purpose, far) {
		return nil, fmt.Errorf("cluster: %s dials %s for %s: %w", n.address, to, purpose, syscall.ECONNREFUSED)
	}
	return near, nil
}

// reach waits until packets can go to a member and back.
func (n *Node) reach(ctx context.Context, to string) error {
	for {
		there, changed := n.network.links.get(route{n.address, to})
		back, _ := n.network.links.get(route{to, n.address})
		if !there.cut() && !back.cut() {
			return ctx.Err()
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// accept gives a connection to the listener of a member. It returns false if there is none, or too many connections wait.
func (n *Network) accept(to, purpose string, c net.Conn) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	node := n.nodes[to]
	if node == nil || node.listeners[purpose] == nil {
		return false
	}
	select {
	case node.listeners[purpose].incoming <- c:
		return true
	default:
		return false
	}
}

// backlog is how many connections can wait for Accept.
const backlog = 128

type listener struct {
	node     *Node
	purpose  string
	incoming chan net.Conn
	once     sync.Once
	closed   chan struct{}
}

func (l *listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.incoming:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

// Close also closes the connections that wait for Accept.
func (l *listener) Close() error {
	l.once.Do(func() {
		l.node.network.mu.Lock()
		delete(l.node.listeners, l.purpose)
		l.node.network.mu.Unlock()
		close(l.closed)
		for {
			select {
			case c := <-l.incoming:
				c.Close()
			default:
				return
			}
		}
	})
	return nil
}

func (l *listener) Addr() net.Addr { return address(l.node.address) }
