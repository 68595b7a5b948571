package udppush

import (
	"errors"
	"net"
	"net/netip"
	"time"
)

const (
	// maxDatagram is the size in bytes up to which acknowledgements are read.
	maxDatagram = 1 << 16
	// readRetryDelay is the pause after a read error, so that a broken socket does not cause a busy loop.
	readRetryDelay = 100 * time.Millisecond
)

// read receives acknowledgements until the socket is closed.
func (s *Server) read(conn net.PacketConn) {
	buffer := make([]byte, maxDatagram)
	for {
		n, from, err := conn.ReadFrom(buffer)
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil {
			s.o.Log.Warn("cannot read acknowledgements of pushes", "error", err)
			select {
			case <-time.After(readRetryDelay):
				continue
			case <-s.stopped:
				return
			}
		}
		if s.o.Received != nil {
			s.o.Received(from.String(), buffer[:n])
		}
		s.receive(from, buffer[:n])
	}
}

// receive handles one datagram. It ignores all that do not acknowledge a push to their sender.
func (s *Server) receive(from net.Addr, payload []byte) {
	sequence, err := acknowledged(payload)
	if err != nil {
		s.o.Log.Debug("received a datagram that is not an acknowledgement", "from", from, "error", err)
		return
	}
	address, err := netip.ParseAddrPort(from.String())
	if err != nil {
		s.o.Log.Warn("cannot parse the address of an acknowledgement", "from", from, "error", err)
		return
	}
	d := s.take(ackKey{netip.AddrPortFrom(address.Addr().Unmap(), address.Port()), sequence})
	if d == nil {
		s.o.Log.Debug("received an acknowledgement of an unknown push", "from", from, "sequence", sequence)
		return
	}
	d.done(nil)
}
