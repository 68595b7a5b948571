package tunnel

import (
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/gorilla/websocket"

	"github.com/nacos-tck/nacos-tck/internal/session/neterror"
)

// The channels of a port-forward. The first message of each has only the number of the port.
const (
	dataChannel  = 0
	errorChannel = 1
)

// conn is a connection to a pod.
type conn struct {
	socket *websocket.Conn
	tunnel *Tunnel
	pod    string
	closed atomic.Bool

	writing       sync.Mutex
	wroteAfterEnd bool

	reading sync.Mutex
	began   [2]bool
	unread  []byte
	failure error
}

func (c *conn) Read(p []byte) (int, error) {
	c.reading.Lock()
	defer c.reading.Unlock()
	for len(c.unread) == 0 && c.failure == nil {
		c.unread, c.failure = c.receive()
	}
	if len(c.unread) == 0 {
		return 0, c.failure
	}
	n := copy(p, c.unread)
	c.unread = c.unread[n:]
	return n, nil
}

// receive returns the data of the next message, which may have none.
func (c *conn) receive() ([]byte, error) {
	_, message, err := c.socket.ReadMessage()
	switch {
	case websocket.IsCloseError(err, websocket.CloseNormalClosure, websocket.CloseNoStatusReceived):
		return nil, io.EOF
	case err != nil && (c.closed.Load() || c.tunnel.proxy.isClosed() || isTimeout(err)):
		return nil, err
	case err != nil: // the end of a connection at the pod would have come as a message
		return nil, c.tunnel.interrupt(err)
	case len(message) == 0 || message[0] > errorChannel:
		return nil, nil
	case !c.began[message[0]]:
		c.began[message[0]] = true
		return nil, nil
	case message[0] == dataChannel:
		return message[1:], nil
	}
	cause := syscall.ECONNRESET
	if strings.Contains(strings.ToLower(string(message)), "connection refused") {
		cause = syscall.ECONNREFUSED
	}
	return nil, &net.OpError{Op: "read", Net: "tcp", Err: fmt.Errorf("pod %s: %w", c.pod, cause)}
}

// frameSize is the write buffer of a socket, and so the longest message that is sent as one frame. Kubernetes takes each frame for a
// message that begins with a channel, and would drop the further frames of a longer one.
const frameSize = 16 << 10

func (c *conn) Write(p []byte) (written int, err error) {
	c.writing.Lock()
	defer c.writing.Unlock()
	for part := range slices.Chunk(p, frameSize-1) {
		err := c.socket.WriteMessage(websocket.BinaryMessage, append([]byte{dataChannel}, part...))
		hasEnded := errors.Is(err, websocket.ErrCloseSent) || neterror.Is(err, syscall.EPIPE)
		switch {
		case hasEnded && !c.wroteAfterEnd: // as with TCP, the first write after the end succeeds, and a read then tells the cause
			c.wroteAfterEnd = true
			return len(p), nil
		case hasEnded:
			return written, &net.OpError{Op: "write", Net: "tcp", Err: syscall.EPIPE}
		case err != nil:
			return written, err
		}
		written += len(part)
	}
	return written, nil
}

func (c *conn) Close() error {
	c.closed.Store(true)
	return c.socket.Close()
}

func (c *conn) LocalAddr() net.Addr  { return address("port-forward") }
func (c *conn) RemoteAddr() net.Addr { return address(c.pod) }

func (c *conn) SetDeadline(t time.Time) error {
	return errors.Join(c.SetReadDeadline(t), c.SetWriteDeadline(t))
}

func (c *conn) SetReadDeadline(t time.Time) error { return c.socket.SetReadDeadline(t) }

// SetWriteDeadline first ends a write that is waiting. The socket applies its own deadline to each later one.
func (c *conn) SetWriteDeadline(t time.Time) error {
	if err := c.socket.NetConn().SetWriteDeadline(t); err != nil {
		return err
	}
	if !c.writing.TryLock() {
		return nil
	}
	defer c.writing.Unlock()
	return c.socket.SetWriteDeadline(t)
}

// address is an end of a connection, which has no IP address.
type address string

func (address) Network() string  { return "tcp" }
func (a address) String() string { return string(a) }
