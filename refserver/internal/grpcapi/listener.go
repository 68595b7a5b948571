package grpcapi

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/netip"
	"strconv"
	"strings"
	"time"

	"google.golang.org/grpc/peer"
)

// listener wraps every accepted TCP connection in a connection. Calls find their connection through the peer address.
type listener struct {
	net.Listener
	server  *Server
	cluster bool // the port for servers
}

func (l *listener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return l.server.accepted(c, l.cluster), nil
}

// accepted returns the connection for a TCP connection, with the id <epoch ms>_<ip>_<port>.
func (s *Server) accepted(tcp net.Conn, cluster bool) *connection {
	remote, _ := netip.ParseAddrPort(tcp.RemoteAddr().String())
	c := &connection{
		Conn: tcp, server: s, cluster: cluster, remote: remote, localIP: hostOf(tcp.LocalAddr()),
		closed: make(chan struct{}),
	}
	c.tap = noTap{}
	if tap, ok := tcp.(Tap); ok {
		c.tap = tap
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for at := time.Now().UnixMilli(); c.id == "" || s.connections[c.id] != nil; at++ {
		c.id = fmt.Sprintf("%d_%s_%d", at, javaAddress(remote.Addr()), remote.Port())
	}
	s.connections[c.id] = c
	c.tap.Opened(c.id)
	return c
}

func hostOf(a net.Addr) string {
	host, _, _ := net.SplitHostPort(a.String())
	return host
}

// javaAddress returns an address as Java writes it: IPv6 addresses have all eight groups.
func javaAddress(a netip.Addr) string {
	a = a.Unmap()
	if !a.Is6() {
		return a.String()
	}
	b := a.As16()
	var groups []string
	for i := 0; i < len(b); i += 2 {
		groups = append(groups, strconv.FormatUint(uint64(b[i])<<8|uint64(b[i+1]), 16))
	}
	return strings.Join(groups, ":")
}

// peerAddress is the remote address of a connection, with the connection.
type peerAddress struct {
	net.Addr
	connection *connection
}

func (c *connection) RemoteAddr() net.Addr { return peerAddress{c.Conn.RemoteAddr(), c} }

// connectionOf returns the connection of a call or stream.
func connectionOf(ctx context.Context) *connection {
	p, _ := peer.FromContext(ctx)
	return p.Addr.(peerAddress).connection
}

// Read blocks until the end of the connection if it is a black hole.
func (c *connection) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if c.blackHole.Load() {
		_, _ = io.Copy(io.Discard, c.Conn) // so that the tap sees when the client closes the connection
		c.abandoned.Store(true)
		if c.ejected.Load() {
			c.Close()
		}
		<-c.closed
		return 0, net.ErrClosed
	}
	return n, err
}

// Write drops the data if the connection is a black hole.
func (c *connection) Write(b []byte) (int, error) {
	if c.blackHole.Load() {
		return len(b), nil
	}
	return c.Conn.Write(b)
}

// Close closes the TCP connection and, on lines that do so, unregisters the client.
func (c *connection) Close() error {
	err := c.Conn.Close()
	c.closing.Do(func() {
		close(c.closed)
		c.server.closed(c)
	})
	return err
}
