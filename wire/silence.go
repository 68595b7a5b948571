package wire

import (
	"net"
	"sync"
	"sync/atomic"
)

// silenceable is a connection that can fall silent but stay open. Reads and writes then wait until it resumes or is closed.
type silenceable struct {
	net.Conn
	silence atomic.Pointer[chan struct{}] // closed when the connection resumes, nil while it is not silent
	once    sync.Once
	closed  chan struct{}
}

func newSilenceable(c net.Conn) *silenceable {
	return &silenceable{Conn: c, closed: make(chan struct{})}
}

func (s *silenceable) fallSilent() {
	s.silence.CompareAndSwap(nil, new(make(chan struct{})))
}

func (s *silenceable) resume() {
	if over := s.silence.Swap(nil); over != nil {
		close(*over)
	}
}

// wait returns when the connection is not silent, or with an error when it is closed.
func (s *silenceable) wait() error {
	over := s.silence.Load()
	if over == nil {
		return nil
	}
	select {
	case <-*over:
		return nil
	case <-s.closed:
		return net.ErrClosed
	}
}

func (s *silenceable) Read(b []byte) (int, error) {
	n, err := s.Conn.Read(b)
	if waitErr := s.wait(); waitErr != nil {
		return 0, waitErr
	}
	return n, err
}

func (s *silenceable) Write(b []byte) (int, error) {
	if err := s.wait(); err != nil {
		return 0, err
	}
	return s.Conn.Write(b)
}

func (s *silenceable) Close() error {
	s.once.Do(func() { close(s.closed) })
	return s.Conn.Close()
}
