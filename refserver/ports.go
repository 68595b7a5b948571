package refserver

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"strconv"

	"github.com/nacos-tck/nacos-tck/refserver/internal/probe"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/freeport"
)

// defaultPort is the default HTTP port of Nacos.
const defaultPort = 8848

// MaxPort is the highest HTTP port that leaves room for the other ports.
const MaxPort = 65535 - wire.ClusterOffset

// ports are the listeners of a server. All but http can be nil.
type ports struct {
	http, grpc, cluster, console net.Listener
	// reservation is nil unless the server has chosen its ports itself.
	reservation *freeport.Reservation
}

func (p ports) close() error {
	defer p.reservation.Release()

	var problems []error
	for _, l := range []net.Listener{p.http, p.grpc, p.cluster, p.console} {
		if l != nil {
			problems = append(problems, l.Close())
		}
	}
	return errors.Join(problems...)
}

// ConsoleError is the error for a console port that cannot be opened.
type ConsoleError struct {
	Port int
	Err  error
}

func (e *ConsoleError) Error() string { return fmt.Sprintf("console port %d: %v", e.Port, e.Err) }
func (e *ConsoleError) Unwrap() error { return e.Err }

// PortError is the error for any other port that cannot be opened.
type PortError struct {
	// What is HTTP port, gRPC port or cluster port.
	What string
	Port int
	Err  error
}

func (e *PortError) Error() string { return fmt.Sprintf("%s %d: %v", e.What, e.Port, e.Err) }
func (e *PortError) Unwrap() error { return e.Err }

// listen opens the ports, those for gRPC only if grpc is set.
func (o options) listen(ctx context.Context, grpc bool) (ports, error) {
	p, err := o.listenServer(ctx, grpc)
	if err == nil && p.cluster == nil && o.members != nil {
		port := p.http.Addr().(*net.TCPAddr).Port + wire.ClusterOffset
		if p.cluster, err = o.listenOn(ctx, net.JoinHostPort(o.host, strconv.Itoa(port))); err != nil {
			return ports{}, errors.Join(&PortError{"cluster port", port, err}, p.close())
		}
	}
	if err != nil || o.console == nil {
		return p, err
	}
	p.console, err = o.listenOn(ctx, net.JoinHostPort(o.host, strconv.Itoa(*o.console)))
	if err != nil {
		return ports{}, errors.Join(&ConsoleError{*o.console, err}, p.close())
	}
	return p, nil
}

// listenServer opens all ports except the console.
func (o options) listenServer(ctx context.Context, grpc bool) (ports, error) {
	if given := o.listeners; given != (ports{}) {
		if given.http == nil || given.grpc == nil {
			return ports{}, errors.New("WithListeners: expected listeners for HTTP and gRPC, found only one of them")
		}
		if !grpc {
			return ports{http: given.http}, ports{grpc: given.grpc, cluster: given.cluster}.close()
		}
		return given, nil
	}
	if o.port != 0 {
		return o.listenFrom(ctx, o.port, grpc)
	}
	if o.memory != nil {
		return o.listenFrom(ctx, defaultPort, grpc)
	}

	var p ports
	reservation, err := freeport.Reserve(func(port int) (err error) {
		p, err = o.listenFrom(ctx, port, grpc)
		return err
	})
	p.reservation = reservation
	return p, err
}

// openPackets returns the function that opens the UDP socket for pushes, nil for no pushes.
func (o options) openPackets() func() (net.PacketConn, error) {
	switch {
	case o.packets != nil || o.listeners.http != nil:
		return o.packets
	case o.memory != nil:
		return func() (net.PacketConn, error) {
			at, err := netip.ParseAddrPort(net.JoinHostPort(o.host, strconv.Itoa(cmp.Or(o.port, defaultPort))))
			if err != nil {
				return nil, err
			}
			return o.memory.ListenPacket(at)
		}
	}
	return func() (net.PacketConn, error) {
		var lc net.ListenConfig
		// Not on the host of the other ports, because clients can be on any network.
		return lc.ListenPacket(context.Background(), "udp", ":0")
	}
}

// dialer returns the function that connects to persistent instances, nil for no health checks.
func (o options) dialer() probe.Dial {
	if o.dial != nil || o.listeners.http != nil {
		return o.dial
	}
	return o.network()
}

// network returns the function that connects to addresses on the network of the server's ports.
func (o options) network() func(ctx context.Context, network, address string) (net.Conn, error) {
	if o.memory != nil {
		return func(ctx context.Context, _, address string) (net.Conn, error) { return o.memory.Dial(ctx, address) }
	}
	return new(net.Dialer).DialContext
}

// listenOn opens a port.
func (o options) listenOn(ctx context.Context, address string) (net.Listener, error) {
	if o.memory == nil {
		return new(net.ListenConfig).Listen(ctx, "tcp", address)
	}
	at, err := netip.ParseAddrPort(address)
	if err != nil {
		return nil, err
	}
	return o.memory.Listen(at)
}

// listenFrom opens the HTTP port, a free one if it is 0, and the gRPC ports above it.
func (o options) listenFrom(ctx context.Context, port int, grpc bool) (ports, error) {
	var p ports
	for _, wanted := range []struct {
		what   string
		offset int
		opened *net.Listener
	}{{"HTTP port", 0, &p.http}, {"gRPC port", wire.GRPCOffset, &p.grpc}, {"cluster port", wire.ClusterOffset, &p.cluster}} {
		if wanted.offset > 0 && !grpc {
			break
		}
		l, err := o.listenOn(ctx, net.JoinHostPort(o.host, strconv.Itoa(port+wanted.offset)))
		if err != nil {
			return ports{}, errors.Join(&PortError{wanted.what, port + wanted.offset, err}, p.close())
		}
		port = l.Addr().(*net.TCPAddr).Port - wanted.offset
		*wanted.opened = l
	}
	return p, nil
}
