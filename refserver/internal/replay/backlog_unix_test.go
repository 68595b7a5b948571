//go:build unix

package replay

import (
	"context"
	"errors"
	"net"
	"syscall"
	"time"
)

// fillBacklog makes a listener that accepts nothing look like a machine that does not answer: its queue holds one
// connection, and what it returns fills the queue. A listener in memory has no queue.
func fillBacklog(ctx context.Context, l net.Listener) ([]net.Conn, error) {
	socket, ok := l.(syscall.Conn)
	if !ok {
		return nil, nil
	}
	raw, err := socket.SyscallConn()
	if err != nil {
		return nil, err
	}
	var failed error
	if err := raw.Control(func(fd uintptr) { failed = syscall.Listen(int(fd), 0) }); err != nil || failed != nil {
		return nil, errors.Join(err, failed)
	}
	var fill []net.Conn
	for {
		c, err := (&net.Dialer{Timeout: 300 * time.Millisecond}).DialContext(ctx, "tcp", l.Addr().String())
		if err != nil {
			return fill, nil // the queue is full
		}
		fill = append(fill, c)
	}
}
