package grpcapi

import (
	"errors"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/wire"
)

// outbound is a pointer to a request type.
type outbound interface{ Common() *wire.Request }

// pushTask is a request to a client that is repeated until the client acknowledges it.
type pushTask struct {
	// request returns a new request for each attempt.
	request func() outbound
	// timeout limits the time of the client to respond. After attempt n, the pause is n * backoff.
	timeout, backoff time.Duration
	// most is the number of attempts before the connection is unregistered, 0 for no limit.
	most int
	// acknowledged is called after the acknowledgement, unless it is nil.
	acknowledged func()

	mu       sync.Mutex
	attempts int
}

// pushWithRetry sends a request to a connection, if it exists, and repeats it after errors. It does not block.
// Source: nacos 2.5.1 config/src/main/java/com/alibaba/nacos/config/server/remote/RpcConfigChangeNotifier.java:131-247.
func (s *Server) pushWithRetry(client string, t *pushTask) {
	if d := s.pushDelay(); d > 0 {
		s.clock.After(d, func() { s.attempt(client, t) })
		return
	}
	s.attempt(client, t)
}

func (s *Server) attempt(client string, t *pushTask) {
	c := s.find(client)
	if c == nil || !c.isRegistered() {
		return
	}
	t.mu.Lock()
	t.attempts++
	pause := time.Duration(t.attempts) * t.backoff
	over := t.most > 0 && t.attempts >= t.most
	t.mu.Unlock()
	s.sendRequest(c, t.request(), t.timeout, func(err error) {
		switch {
		case err == nil && t.acknowledged != nil:
			t.acknowledged()
		case err == nil || errors.Is(err, ErrGone):
		case over:
			s.unregister(c, "does not acknowledge")
		default:
			s.clock.After(pause, func() { s.attempt(client, t) })
		}
	})
}

// callAfter calls a function after several others were called.
type callAfter struct {
	mu   sync.Mutex
	left int
	over func()
}

// newCallAfter calls over at once if n is 0.
func newCallAfter(n int, over func()) *callAfter {
	if n == 0 {
		over()
	}
	return &callAfter{left: n, over: over}
}

// once returns one of the others. Only its first call counts.
func (d *callAfter) once() func() {
	return sync.OnceFunc(func() {
		d.mu.Lock()
		d.left--
		over := d.left == 0
		d.mu.Unlock()
		if over {
			d.over()
		}
	})
}
