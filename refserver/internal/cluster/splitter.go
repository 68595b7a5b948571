package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"time"
)

// greeting starts the connections of members. Others start with the preface of HTTP/2 or with TLS.
const greeting = "NACOS-TCK "

// splitter separates the connections of members, by their purpose, from all others, for which it is the listener.
type splitter struct {
	net.Listener
	others  chan net.Conn
	running sync.WaitGroup
	closed  chan struct{}

	mu        sync.Mutex
	listeners map[string]*purposeListener
	reading   map[net.Conn]bool
}

func split(l net.Listener) *splitter {
	s := &splitter{
		Listener: l, others: make(chan net.Conn), closed: make(chan struct{}), listeners: map[string]*purposeListener{}, reading: map[net.Conn]bool{},
	}
	s.running.Go(func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			s.running.Go(func() { s.sort(conn) })
		}
	})
	return s
}

// Accept returns a connection that no member has opened.
func (s *splitter) Accept() (net.Conn, error) {
	select {
	case c := <-s.others:
		return c, nil
	case <-s.closed:
		return nil, net.ErrClosed
	}
}

// Close closes the port, and the listeners for all purposes.
func (s *splitter) Close() error {
	s.mu.Lock()
	close(s.closed)
	for _, l := range s.listeners {
		l.end()
	}
	for conn := range s.reading {
		conn.Close()
	}
	s.mu.Unlock()
	err := s.Listener.Close()
	s.running.Wait()
	return err
}

// greetingTimeout limits how long a connection may take to say what it is for.
const greetingTimeout = 10 * time.Second

// sort reads the start of a connection and passes it on.
func (s *splitter) sort(conn net.Conn) {
	s.track(conn, true)
	_ = conn.SetReadDeadline(time.Now().Add(greetingTimeout)) // a closed connection fails below
	start := make([]byte, len(greeting))
	n, err := io.ReadFull(conn, start)
	purpose := ""
	if err == nil && string(start) == greeting {
		purpose, err = readLine(conn)
	}
	s.track(conn, false)
	_ = conn.SetReadDeadline(time.Time{})
	if purpose == "" {
		whole := &startedConn{conn, io.MultiReader(bytes.NewReader(start[:n]), conn)}
		select {
		case s.others <- whole:
		case <-s.closed:
			conn.Close()
		}
		return
	}
	s.mu.Lock()
	l := s.listeners[purpose]
	s.mu.Unlock()
	if err != nil || l == nil || !l.offer(conn) {
		conn.Close()
	}
}

// track keeps the connections that Close must end.
func (s *splitter) track(conn net.Conn, reading bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !reading {
		delete(s.reading, conn)
		return
	}
	s.reading[conn] = true
	select {
	case <-s.closed:
		conn.Close()
	default:
	}
}

// maxPurpose is the greatest length of a purpose.
const maxPurpose = 64

// readLine reads up to the end of the line and not further.
func readLine(r io.Reader) (string, error) {
	var line strings.Builder
	for b := make([]byte, 1); line.Len() < maxPurpose; line.WriteByte(b[0]) {
		if _, err := io.ReadFull(r, b); err != nil {
			return "", err
		}
		if b[0] == '\n' {
			return line.String(), nil
		}
	}
	return "", errors.New("the purpose is too long")
}

// startedConn is a connection whose first bytes were read already.
type startedConn struct {
	net.Conn
	all io.Reader
}

func (c *startedConn) Read(b []byte) (int, error) { return c.all.Read(b) }

func (s *splitter) listen(purpose string) (net.Listener, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.listeners[purpose] != nil {
		return nil, fmt.Errorf("cluster: %s listens for %s already", s.Addr(), purpose)
	}
	l := &purposeListener{splitter: s, purpose: purpose, incoming: make(chan net.Conn), closed: make(chan struct{})}
	s.listeners[purpose] = l
	return l, nil
}

// purposeListener has the connections for one purpose.
type purposeListener struct {
	*splitter
	purpose  string
	incoming chan net.Conn
	once     sync.Once
	closed   chan struct{}
}

func (l *purposeListener) offer(c net.Conn) bool {
	select {
	case l.incoming <- c:
		return true
	case <-l.closed:
		return false
	}
}

func (l *purposeListener) Accept() (net.Conn, error) {
	select {
	case c := <-l.incoming:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *purposeListener) end() { l.once.Do(func() { close(l.closed) }) }

func (l *purposeListener) Close() error {
	l.end()
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.listeners, l.purpose)
	return nil
}
