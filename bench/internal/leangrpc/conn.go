// Package leangrpc is a gRPC client for thousands of connections that are mostly idle. A connection of grpc-go has many goroutines and
// buffers, which take several times the memory.
//
// A connection has one stream in both directions, and one call at a time.
package leangrpc

import (
	"bufio"
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"
)

// Errors of a call.
var (
	ErrLost    = errors.New("the gRPC connection is lost")
	ErrTimeout = errors.New("no answer in time")
)

const (
	// window is the number of bytes that the server may send without waiting.
	window = 1 << 30
	// maxFrame is the largest frame that every server accepts.
	maxFrame = 16 << 10
	// prefixLength is the length of the flag for compression and of the size, which precede each message.
	prefixLength = 5
)

// Options describe a connection.
type Options struct {
	Scheme, Authority string
	// Timeout limits each call.
	Timeout time.Duration
	// Received gets each message of the stream, and returns a reply or nil. An error closes the connection.
	Received func(message []byte) (reply []byte, err error)
}

// Conn is a connection.
type Conn struct {
	options Options
	conn    net.Conn
	frames  *http2.Framer
	lost    chan struct{}

	stream  atomic.Uint32 // its id, 0 before OpenStream
	call    atomic.Pointer[call]
	nextID  uint32
	timeout *time.Timer

	writing sync.Mutex
	out     bytes.Buffer // the frames for the next write
	block   bytes.Buffer // the output of encoder
	encoder *hpack.Encoder
	sender  sender
}

// call belongs to the reader until it is done.
type call struct {
	id     uint32
	answer []byte
	done   chan error
}

// New begins HTTP/2 on a connection. After a failure, all calls return ErrLost.
func New(conn net.Conn, o Options) *Conn {
	c := &Conn{options: o, conn: conn, lost: make(chan struct{}), nextID: 1, timeout: time.NewTimer(o.Timeout)}
	c.sender = sender{window: defaultWindow, initialWindow: defaultWindow}
	c.encoder = hpack.NewEncoder(&c.block)
	c.frames = http2.NewFramer(&c.out, bufio.NewReaderSize(conn, 512))
	c.frames.SetMaxReadFrameSize(maxFrame)
	c.frames.SetReuseFrames()

	c.write(func() error {
		go c.read() // its first reply waits for this write
		c.out.WriteString(http2.ClientPreface)
		return errors.Join(
			c.frames.WriteSettings(http2.Setting{ID: http2.SettingEnablePush}, http2.Setting{ID: http2.SettingInitialWindowSize, Val: window}),
			c.frames.WriteWindowUpdate(0, window),
		)
	})
	return c
}

// Lost is closed when the connection or its stream has ended.
func (c *Conn) Lost() <-chan struct{} { return c.lost }

// Close closes the connection, and waits for the last call of Options.Received.
func (c *Conn) Close() {
	c.conn.Close()
	<-c.lost
}

// OpenStream opens the stream with its first message.
func (c *Conn) OpenStream(method string, message []byte) {
	id := c.newID()
	c.stream.Store(id)
	c.write(func() error {
		c.sender.stream = outbox{id: id}
		return errors.Join(c.addHeaders(id, method), c.addMessage(&c.sender.stream, message))
	})
}

// Call sends a message and returns the answer.
func (c *Conn) Call(ctx context.Context, method string, message []byte) ([]byte, error) {
	current := &call{id: c.newID(), done: make(chan error, 1)}
	c.call.Store(current)
	defer c.call.Store(nil)

	c.timeout.Reset(c.options.Timeout)
	c.write(func() error {
		c.sender.call = outbox{id: current.id, endsStream: true}
		return errors.Join(c.addHeaders(current.id, method), c.addMessage(&c.sender.call, message))
	})

	select {
	case err := <-current.done:
		return current.result(err)
	case <-c.timeout.C:
		c.write(func() error {
			c.sender.call = outbox{}
			return c.frames.WriteRSTStream(current.id, http2.ErrCodeCancel)
		})
		return nil, ErrTimeout
	case <-c.lost:
		if len(current.done) > 0 { // the answer came right before the end
			return current.result(<-current.done)
		}
		return nil, ErrLost
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (c *call) result(outcome error) ([]byte, error) {
	if outcome != nil {
		return nil, outcome
	}

	answer, _, isWhole := cutMessage(c.answer)
	if !isWhole {
		return nil, errors.New("the server ended a call without an answer")
	}
	return answer, nil
}

func (c *Conn) newID() uint32 {
	id := c.nextID
	c.nextID += 2
	return id
}

// write sends the frames of add with one system call. A failure ends the connection.
func (c *Conn) write(add func() error) {
	c.writing.Lock()
	defer c.writing.Unlock()

	err := errors.Join(add(), c.conn.SetWriteDeadline(time.Now().Add(time.Minute)))
	if err == nil && c.out.Len() > 0 {
		_, err = c.out.WriteTo(c.conn)
	}
	if err != nil {
		c.conn.Close()
	}
}

func (c *Conn) addHeaders(id uint32, method string) error {
	c.block.Reset()
	for _, field := range []hpack.HeaderField{
		{Name: ":method", Value: "POST"}, {Name: ":scheme", Value: c.options.Scheme},
		{Name: ":path", Value: method}, {Name: ":authority", Value: c.options.Authority},
		{Name: "content-type", Value: "application/grpc"}, {Name: "te", Value: "trailers"}, {Name: "user-agent", Value: "nacos-tck-bench"},
	} {
		if err := c.encoder.WriteField(field); err != nil {
			return err
		}
	}

	priority := http2.PriorityParam{Weight: 15} // the default, which grpc-java sends too
	return c.frames.WriteHeaders(http2.HeadersFrameParam{StreamID: id, BlockFragment: c.block.Bytes(), EndHeaders: true, Priority: priority})
}

// cutMessage returns the first message in the data of a stream, if all of it has arrived.
func cutMessage(data []byte) (message, rest []byte, isWhole bool) {
	if len(data) < prefixLength {
		return nil, data, false
	}

	end := prefixLength + int64(binary.BigEndian.Uint32(data[1:]))
	if int64(len(data)) < end {
		return nil, data, false
	}
	return data[prefixLength:end], data[end:], true
}
