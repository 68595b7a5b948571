package wire

import (
	"context"
	"fmt"
	"io"
	"net"
	"sync"
)

// Proxy forwards TCP connections from a port on 127.0.0.1 to a server. It can interrupt them, so that clients lose a server that
// keeps running.
type Proxy struct {
	listener net.Listener
	to       string
	dial     Dialer
	serving  sync.WaitGroup

	mu          sync.Mutex
	interrupted bool
	open        map[net.Conn]bool
}

// StartProxy starts a proxy for the server at the address. Dial is TCP if nil.
func StartProxy(address string, dial Dialer) (*Proxy, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("start a proxy for %s: %w", address, err)
	}
	return StartProxyOn(l, address, dial), nil
}

// StartProxyOn is StartProxy for the connections of a listener, which Close closes.
func StartProxyOn(l net.Listener, address string, dial Dialer) *Proxy {
	if dial == nil {
		dial = TCP
	}
	p := &Proxy{listener: l, to: address, dial: dial, open: map[net.Conn]bool{}}
	p.serving.Go(p.accept)
	return p
}

// Address is host:port of the proxy.
func (p *Proxy) Address() string { return p.listener.Addr().String() }

func (p *Proxy) accept() {
	for {
		client, err := p.listener.Accept()
		if err != nil {
			return
		}
		p.serving.Go(func() { p.forward(client) })
	}
}

// forward copies in both directions until one side ends.
func (p *Proxy) forward(client net.Conn) {
	defer client.Close()
	if !p.add(client) {
		return
	}
	defer p.remove(client)
	server, err := p.dial(context.Background(), p.to)
	if err != nil {
		return
	}
	defer server.Close()
	if !p.add(server) {
		return
	}
	defer p.remove(server)
	p.serving.Go(func() {
		_, _ = io.Copy(server, client) // ends when a side has closed
		server.Close()
	})
	_, _ = io.Copy(client, server)
}

// add reports false if the proxy is interrupted.
func (p *Proxy) add(c net.Conn) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.interrupted {
		p.open[c] = true
	}
	return !p.interrupted
}

func (p *Proxy) remove(c net.Conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.open, c)
}

// Clients returns the number of connections that are being forwarded.
func (p *Proxy) Clients() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.open) / 2
}

// Interrupt closes all connections, and new ones at once, until Resume.
func (p *Proxy) Interrupt() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.interrupted = true
	for c := range p.open {
		c.Close()
	}
}

// Resume forwards new connections again.
func (p *Proxy) Resume() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.interrupted = false
}

// Close ends the proxy and its connections.
func (p *Proxy) Close() {
	p.listener.Close()
	p.Interrupt()
	p.serving.Wait()
}
