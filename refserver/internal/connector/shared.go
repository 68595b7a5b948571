package connector

import (
	"net"
	"net/netip"
	"strconv"
	"sync"
)

// Shared is a port. A nil *Shared has no address, and its Close does nothing.
type Shared struct {
	addr     net.Addr
	incoming chan acceptResult

	// port is nil while the port is closed; closed ends the pump.
	port   net.Listener
	closed chan struct{}
	pump   sync.WaitGroup
}

type acceptResult struct {
	conn net.Conn
	err  error
}

// Share accepts connections for the listeners that Open returns. It returns nil for a nil listener.
func Share(l net.Listener) *Shared {
	if l == nil {
		return nil
	}
	s := &Shared{addr: l.Addr(), incoming: make(chan acceptResult)}
	s.Reopen(l)
	return s
}

// Reopen accepts connections again after Close, from a new listener at the same address.
func (s *Shared) Reopen(l net.Listener) {
	closed := make(chan struct{})
	s.port = l
	s.closed = closed
	s.pump.Go(func() { s.accept(l, closed) })
}

// Above returns a closed port on the same host, whose number is higher by an offset.
func (s *Shared) Above(offset int) *Shared {
	at := netip.MustParseAddrPort(s.addr.String()) // it is that of a TCP listener
	addr := net.TCPAddrFromAddrPort(netip.AddrPortFrom(at.Addr(), at.Port()+uint16(offset)))
	return &Shared{addr: addr, incoming: make(chan acceptResult)}
}

// Addr returns the address that the port listens on.
func (s *Shared) Addr() net.Addr { return s.addr }

// Address returns host:port for clients on this machine: the loopback address if the port listens on all addresses.
func (s *Shared) Address() string {
	if s == nil {
		return ""
	}
	if a, ok := s.addr.(*net.TCPAddr); ok && a.IP.IsUnspecified() {
		return net.JoinHostPort("127.0.0.1", strconv.Itoa(a.Port))
	}
	return s.addr.String()
}

func (s *Shared) accept(l net.Listener, closed chan struct{}) {
	for {
		conn, err := l.Accept()
		select {
		case s.incoming <- acceptResult{conn, err}:
		case <-closed:
			if conn != nil {
				conn.Close()
			}
			return
		}
	}
}

// Close closes the port. Calls of Close and Reopen must not overlap.
func (s *Shared) Close() error {
	if s == nil || s.port == nil {
		return nil
	}
	close(s.closed)
	err := s.port.Close()
	s.pump.Wait()
	s.port = nil
	return err
}

// Open returns a listener whose Close leaves the port open.
func (s *Shared) Open() net.Listener {
	return &listenerHandle{shared: s, closed: make(chan struct{})}
}

type listenerHandle struct {
	shared *Shared
	closed chan struct{}
	once   sync.Once
}

func (h *listenerHandle) Accept() (net.Conn, error) {
	select {
	case <-h.closed:
		return nil, net.ErrClosed
	default:
	}
	select {
	case a := <-h.shared.incoming:
		return a.conn, a.err
	case <-h.closed:
		return nil, net.ErrClosed
	}
}

func (h *listenerHandle) Close() error {
	h.once.Do(func() { close(h.closed) })
	return nil
}

func (h *listenerHandle) Addr() net.Addr { return h.shared.addr }
