//go:build !unix

package replay

import (
	"context"
	"errors"
	"net"
	"syscall"
)

// fillBacklog fails for listeners of this machine: only unix systems have a queue that can be shortened.
func fillBacklog(_ context.Context, l net.Listener) ([]net.Conn, error) {
	if _, ok := l.(syscall.Conn); ok {
		return nil, errors.New("endpoints of the kind deaf need a unix system")
	}
	return nil, nil
}
