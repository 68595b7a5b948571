package cluster

import (
	"io"
	"net"
	"os"
	"sync"
	"time"
)

// stream is one direction of a connection between two members. Data stays in it while its route is cut.
type stream struct {
	links *links
	route route

	mu      sync.Mutex
	packets []packet
	// last is when the last packet arrives; packets keep their order.
	last time.Time
	// over is set when the reader has closed its end.
	over          bool
	readDeadline  time.Time
	writeDeadline time.Time
	// changed is closed and replaced whenever the fields above change.
	changed chan struct{}
}

// packet is what one Write has sent. One without data ends the stream.
type packet struct {
	data    []byte
	arrives time.Time
}

func newStream(l *links, r route) *stream {
	return &stream{links: l, route: r, changed: make(chan struct{})}
}

func (s *stream) change(edit func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	edit()
	close(s.changed)
	s.changed = make(chan struct{})
}

// send adds a packet.
func (s *stream) send(data []byte) {
	arrives := time.Now().Add(s.links.transit(s.route))
	s.change(func() {
		if arrives.Before(s.last) {
			arrives = s.last
		}
		s.last = arrives
		s.packets = append(s.packets, packet{data, arrives})
	})
}

func (s *stream) write(b []byte) (int, error) {
	s.mu.Lock()
	over := s.over
	deadline := s.writeDeadline
	s.mu.Unlock()
	switch {
	case over:
		return 0, io.ErrClosedPipe
	case !deadline.IsZero() && !time.Now().Before(deadline):
		return 0, os.ErrDeadlineExceeded
	case len(b) > 0:
		s.send(append([]byte(nil), b...))
	}
	return len(b), nil
}

func (s *stream) read(b []byte) (int, error) {
	for {
		link, relinked := s.links.get(s.route)
		n, wait, changed, err := s.take(b, link.cut())
		if n > 0 || err != nil || len(b) == 0 {
			return n, err
		}
		timer := time.NewTimer(wait)
		select {
		case <-relinked:
		case <-changed:
		case <-timer.C:
		}
		timer.Stop()
	}
}

// forever is longer than any test.
const forever = 1 << 62

// take reads what has arrived. If there is nothing, it returns how long to wait at most, and a channel that is closed when the
// stream changes.
func (s *stream) take(b []byte, cut bool) (n int, wait time.Duration, changed <-chan struct{}, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	wait = forever
	if !s.readDeadline.IsZero() {
		wait = s.readDeadline.Sub(now)
	}
	switch {
	case s.over:
		return 0, 0, nil, net.ErrClosed
	case wait <= 0:
		return 0, 0, nil, os.ErrDeadlineExceeded
	case cut || len(s.packets) == 0:
		return 0, wait, s.changed, nil
	}
	first := &s.packets[0]
	if late := first.arrives.Sub(now); late > 0 {
		return 0, min(wait, late), s.changed, nil
	}
	if first.data == nil {
		return 0, 0, nil, io.EOF
	}
	n = copy(b, first.data)
	if first.data = first.data[n:]; len(first.data) == 0 {
		s.packets = s.packets[1:]
	}
	return n, 0, nil, nil
}

// conn is one end of a connection between two members.
type conn struct {
	in, out       *stream
	local, remote net.Addr
	once          *sync.Once
}

// newConn returns both ends of a connection.
func newConn(l *links, from, to string) (near, far *conn) {
	there := newStream(l, route{from, to})
	back := newStream(l, route{to, from})
	return &conn{back, there, address(from), address(to), new(sync.Once)}, &conn{there, back, address(to), address(from), new(sync.Once)}
}

func (c *conn) Read(b []byte) (int, error)  { return c.in.read(b) }
func (c *conn) Write(b []byte) (int, error) { return c.out.write(b) }
func (c *conn) LocalAddr() net.Addr         { return c.local }
func (c *conn) RemoteAddr() net.Addr        { return c.remote }

func (c *conn) Close() error {
	c.once.Do(func() {
		c.out.send(nil)
		c.in.change(func() { c.in.over = true })
	})
	return nil
}

func (c *conn) SetDeadline(t time.Time) error {
	_ = c.SetReadDeadline(t)
	return c.SetWriteDeadline(t)
}

func (c *conn) SetReadDeadline(t time.Time) error {
	c.in.change(func() { c.in.readDeadline = t })
	return nil
}

func (c *conn) SetWriteDeadline(t time.Time) error {
	c.out.change(func() { c.out.writeDeadline = t })
	return nil
}

// address is the address of a member.
type address string

func (address) Network() string  { return "cluster" }
func (a address) String() string { return string(a) }
