// Package memnet is a network in memory: listeners, connections and datagrams with addresses but without sockets, so
// that a server and its clients can run inside a testing/synctest bubble.
package memnet

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"syscall"
)

// Network connects dialers to listeners by address. The zero value is ready to use.
type Network struct {
	mu        sync.Mutex
	listeners map[netip.AddrPort]*listener
	packets   map[netip.AddrPort]*packetConn
	hosts     map[string]netip.Addr
	clients   map[netip.AddrPort]bool // the local addresses of open connections
	dialled   uint16                  // connections
	opened    uint16                  // ports for datagrams that the network chose
}

// networks counts the networks that have had a connection.
var networks atomic.Uint32

// Listen opens addr, which must be free on this network. The client port of an open connection is not.
func (n *Network) Listen(addr netip.AddrPort) (net.Listener, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if _, taken := n.listeners[addr]; taken || n.clients[addr] {
		return nil, fmt.Errorf("memnet: listen %s: %w", addr, syscall.EADDRINUSE)
	}
	if n.listeners == nil {
		n.listeners = map[netip.AddrPort]*listener{}
	}
	l := &listener{network: n, addr: addr, incoming: make(chan net.Conn), closed: make(chan struct{})}
	n.listeners[addr] = l
	return l, nil
}

// Dial connects to the listener at addr, given as host:port with a literal address or a name of AddHost. Each
// connection has its own client port.
func (n *Network) Dial(ctx context.Context, addr string) (net.Conn, error) {
	to, err := n.resolve(addr)
	if err != nil {
		return nil, fmt.Errorf("memnet: dial %q: expected a literal address or a known name, and a port: %w", addr, err)
	}
	n.mu.Lock()
	l := n.listeners[to]
	n.mu.Unlock()
	if l == nil {
		return nil, fmt.Errorf("memnet: dial %s: %w", addr, syscall.ECONNREFUSED)
	}
	from, release := n.clientAddress(to.Addr())
	near, far := net.Pipe()
	select {
	case l.incoming <- conn{far, to, from}:
		return &clientConn{conn{near, from, to}, release}, nil
	case <-l.closed:
		err = syscall.ECONNREFUSED
	case <-ctx.Done():
		err = ctx.Err()
	}
	release()
	return nil, fmt.Errorf("memnet: dial %s: %w", addr, err)
}

// clientAddress takes the next client port, until release is called.
func (n *Network) clientAddress(host netip.Addr) (_ netip.AddrPort, release func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.clients == nil {
		n.clients = map[netip.AddrPort]bool{}
		// Like two machines, two networks use different ports. Otherwise a relay between them would seem to keep the client's port.
		const distance = 4099
		n.dialled = uint16(networks.Add(1) * distance)
	}
	n.dialled++
	address := netip.AddrPortFrom(host, 1<<15|n.dialled)
	n.clients[address] = true
	return address, sync.OnceFunc(func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		delete(n.clients, address)
	})
}

type listener struct {
	network  *Network
	addr     netip.AddrPort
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

func (l *listener) Close() error {
	l.once.Do(func() {
		close(l.closed)
		l.network.mu.Lock()
		delete(l.network.listeners, l.addr)
		l.network.mu.Unlock()
	})
	return nil
}

func (l *listener) Addr() net.Addr { return net.TCPAddrFromAddrPort(l.addr) }

type conn struct {
	net.Conn
	local, remote netip.AddrPort
}

func (c conn) LocalAddr() net.Addr  { return net.TCPAddrFromAddrPort(c.local) }
func (c conn) RemoteAddr() net.Addr { return net.TCPAddrFromAddrPort(c.remote) }

// clientConn is the end of a connection that has dialled.
type clientConn struct {
	conn
	releasePort func()
}

func (c *clientConn) Close() error {
	c.releasePort()
	return c.conn.Close()
}
