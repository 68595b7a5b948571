// Package udppush pushes services over UDP to clients that subscribe by polling an instance list, as clients of 1.x do.
// Each push is one datagram, which is sent again if the client does not acknowledge it.
package udppush

import (
	"cmp"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/clock"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Options configure a Server.
type Options struct {
	Behaviour behaviour.Datagrams
	Clock     *clock.Clock
	// Open opens the socket before the first datagram is sent. The server closes it.
	Open func() (net.PacketConn, error)
	// Encode returns the JSON of a view for a subscriber.
	Encode func(to naming.Subscription, view wire.ServiceInfo) []byte
	// Delay returns how long to delay a push; nil for no delay.
	Delay func() time.Duration
	// Sending, unless it is nil, is called before each datagram is sent. Injected is set for those of Send. If it returns false, the
	// datagram is not sent and counts as acknowledged.
	Sending func(to netip.AddrPort, payload []byte, injected bool) bool
	// Received, unless it is nil, is called for each datagram of a client.
	Received func(from string, payload []byte)
	Log      *slog.Logger
}

// Server sends datagrams and receives their acknowledgements. Its methods are safe for concurrent use.
type Server struct {
	o       Options
	started time.Time
	// stopped is closed by Close.
	stopped chan struct{}
	reading sync.WaitGroup

	mu   sync.Mutex
	conn net.PacketConn
	// last is the sequence number of the latest datagram.
	last    int64
	waiting map[ackKey]*datagram
	closed  bool
}

// ackKey identifies the datagram that an acknowledgement belongs to.
type ackKey struct {
	address  netip.AddrPort
	sequence int64
}

// datagram is a datagram that waits for its acknowledgement.
type datagram struct {
	ackKey
	payload  []byte
	injected bool
	sends    int
	overdue  *clock.Task
	done     func(error)
}

// New returns a server without a socket.
func New(o Options) *Server {
	return &Server{o: o, started: o.Clock.Now(), stopped: make(chan struct{}), waiting: map[ackKey]*datagram{}}
}

// Push implements naming.Pusher. If the subscriber has no valid address, it logs that and does not call done: the push
// counts neither as a success nor as a failure.
func (s *Server) Push(to naming.Subscription, view *naming.PushedView, done func(error)) {
	address, err := to.Subscriber.Address()
	if err != nil {
		s.o.Log.Warn("cannot push to a subscriber", "client", to.Client, "service", to.Service, "error", err)
		return
	}
	deliver := func() {
		if err := s.post(address, s.o.Encode(to, view.ServiceInfo), false, done); err != nil {
			s.o.Log.Warn("push failed", "client", to.Client, "service", to.Service, "error", err)
			done(err)
		}
	}
	if s.o.Delay != nil {
		if d := s.o.Delay(); d > 0 {
			s.o.Clock.After(d, deliver)
			return
		}
	}
	deliver()
}

// Send pushes any JSON to any address now. If it returns an error, done is not called.
func (s *Server) Send(address netip.AddrPort, data []byte, done func(error)) error {
	return s.post(address, data, true, done)
}

// post sends data as a new datagram. If it returns an error, done is not called.
func (s *Server) post(address netip.AddrPort, data []byte, injected bool, done func(error)) error {
	s.mu.Lock()
	conn, err := s.open()
	if err != nil {
		s.mu.Unlock()
		return err
	}
	s.last = max(s.last+1, s.o.Clock.Now().Sub(s.started).Nanoseconds())
	d := &datagram{ackKey: ackKey{address, s.last}, injected: injected, done: done}
	d.payload = pack(data, d.sequence, s.o.Behaviour)
	s.addPending(d)
	s.mu.Unlock()
	return s.send(conn, d)
}

// open returns the socket. The first call opens it and starts to read from it.
func (s *Server) open() (net.PacketConn, error) {
	if s.closed {
		return nil, fmt.Errorf("%w: the server was closed", naming.ErrGivenUp)
	}
	if s.conn == nil {
		conn, err := s.o.Open()
		if err != nil {
			return nil, fmt.Errorf("open the socket for pushes: %w", err)
		}
		s.conn = conn
		s.reading.Go(func() { s.read(conn) })
	}
	return s.conn, nil
}

// addPending records that a datagram is about to be sent, and starts its timeout.
func (s *Server) addPending(d *datagram) {
	d.sends++
	s.waiting[d.ackKey] = d
	d.overdue = s.o.Clock.After(s.o.Behaviour.AckTimeout, func() { s.retryOrDrop(d) })
}

// send sends a pending datagram. If that fails, the datagram is no longer pending.
func (s *Server) send(conn net.PacketConn, d *datagram) error {
	if s.o.Sending != nil && !s.o.Sending(d.address, d.payload, d.injected) {
		if s.take(d.ackKey) != nil {
			d.done(nil)
		}
		return nil
	}
	_, err := conn.WriteTo(d.payload, net.UDPAddrFromAddrPort(d.address))
	if err != nil && s.take(d.ackKey) == nil {
		return nil // another goroutine has called done
	}
	return err
}

// retryOrDrop sends a datagram again, or gives up after the last attempt.
func (s *Server) retryOrDrop(d *datagram) {
	s.mu.Lock()
	if s.waiting[d.ackKey] != d {
		s.mu.Unlock()
		return
	}
	if d.sends >= s.o.Behaviour.Sends {
		delete(s.waiting, d.ackKey)
		s.mu.Unlock()
		d.done(fmt.Errorf("%w: %s did not acknowledge %d datagrams", naming.ErrGivenUp, d.address, d.sends))
		return
	}
	s.addPending(d)
	conn := s.conn
	s.mu.Unlock()
	if err := s.send(conn, d); err != nil {
		d.done(err)
	}
}

// take removes and returns a pending datagram, or returns nil if it is not pending.
func (s *Server) take(key ackKey) *datagram {
	s.mu.Lock()
	defer s.mu.Unlock()
	d := s.waiting[key]
	if d != nil {
		delete(s.waiting, key)
		d.overdue.Stop()
	}
	return d
}

// Waiting returns the payloads that wait for their acknowledgement, oldest first.
func (s *Server) Waiting() [][]byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := slices.SortedFunc(maps.Values(s.waiting), func(a, b *datagram) int { return cmp.Compare(a.sequence, b.sequence) })
	payloads := make([][]byte, len(all))
	for i, d := range all {
		payloads[i] = d.payload
	}
	return payloads
}

// DropPending treats all pending datagrams as acknowledged.
func (s *Server) DropPending() {
	s.mu.Lock()
	dropped := s.waiting
	s.waiting = map[ackKey]*datagram{}
	s.mu.Unlock()
	for _, d := range dropped {
		d.overdue.Stop()
		d.done(nil)
	}
}

// Close closes the socket, drops all pending datagrams without calling done, and waits until reading has ended.
func (s *Server) Close() {
	s.mu.Lock()
	if s.closed {
		s.mu.Unlock()
		return
	}
	s.closed = true
	close(s.stopped)
	for _, d := range s.waiting {
		d.overdue.Stop()
	}
	clear(s.waiting)
	conn := s.conn
	s.mu.Unlock()
	if conn != nil {
		if err := conn.Close(); err != nil {
			s.o.Log.Warn("cannot close the socket for pushes", "error", err)
		}
	}
	s.reading.Wait()
}
