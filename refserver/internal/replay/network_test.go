package replay

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"sync/atomic"
)

// Network is where a scenario and its server meet: Machine, or a memnet.Network.
type Network interface {
	Dial(ctx context.Context, address string) (net.Conn, error)
	Listen(netip.AddrPort) (net.Listener, error)
	ListenPacket(netip.AddrPort) (net.PacketConn, error)
}

// Machine is the network of this machine.
type Machine struct{}

// Dial implements Network.
func (Machine) Dial(ctx context.Context, address string) (net.Conn, error) {
	return new(net.Dialer).DialContext(ctx, "tcp", address)
}

// Listen implements Network.
func (Machine) Listen(address netip.AddrPort) (net.Listener, error) {
	return net.ListenTCP("tcp", net.TCPAddrFromAddrPort(address))
}

// ListenPacket implements Network.
func (Machine) ListenPacket(address netip.AddrPort) (net.PacketConn, error) {
	return net.ListenUDP("udp", net.UDPAddrFromAddrPort(address))
}

// Ports of the endpoints that scenarios open for the server. They lie below those that systems give to clients.
const firstPort, lastPort = 20000, 29999

// ports are those that were tried. No two endpoints share one, so that a port that a scenario wants closed stays closed.
type ports struct{ tried atomic.Uint32 }

// openPort calls open with ports of 127.0.0.1 until one is free.
func openPort[T any](p *ports, open func(netip.AddrPort) (T, error)) (opened T, port uint16, err error) {
	for range lastPort - firstPort {
		port = uint16(firstPort + p.tried.Add(1)%(lastPort-firstPort+1))
		if opened, err = open(netip.AddrPortFrom(loopback, port)); err == nil {
			return opened, port, nil
		}
	}
	return opened, 0, fmt.Errorf("found no free port from %d to %d: %w", firstPort, lastPort, err)
}

var loopback = netip.MustParseAddr("127.0.0.1")
