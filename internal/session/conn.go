package session

import (
	"context"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/session/javaclient"
	"github.com/nacos-tck/nacos-tck/wire"
)

// Conn is a gRPC connection that notices what the server says about it.
type Conn struct {
	*wire.GRPCConn
	// ID is the id that the server has given the connection. SetUp sets it.
	ID string
	// LacksAck is true if the server has announced an acknowledgement of the set-up, and sent none in time.
	LacksAck bool

	acknowledged, lost chan struct{}
	acknowledge, lose  sync.Once
	loss               wire.StreamMessage
	registered         time.Time // when SetUp ended
}

// Dial opens a connection that is not set up yet. Its error is an *Error.
func Dial(ctx context.Context, o wire.GRPCOptions) (*Conn, error) {
	c := &Conn{acknowledged: make(chan struct{}), lost: make(chan struct{})}
	received := o.Received
	o.Received = func(m wire.StreamMessage) {
		if received != nil {
			received(m)
		}
		c.notice(m)
	}
	var err error
	if c.GRPCConn, err = wire.DialGRPC(ctx, o); err != nil {
		return nil, &Error{Step: Connecting, Err: err}
	}
	return c, nil
}

// Open opens a connection and sets it up within a time limit. Its error is an *Error.
func Open(ctx context.Context, o wire.GRPCOptions, setup wire.ConnectionSetupRequest, limit time.Duration) (*Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	c, err := Dial(ctx, o)
	if err != nil {
		return nil, err
	}
	if err := c.SetUp(ctx, setup, c.Request); err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

func (c *Conn) notice(m wire.StreamMessage) {
	switch {
	case m.Type == "SetupAckRequest":
		c.acknowledge.Do(func() { close(c.acknowledged) })
	case m.Type == "ConnectResetRequest" || m.End != "":
		c.lose.Do(func() {
			c.loss = m
			close(c.lost)
		})
	}
}

// Lost is closed when the stream has ended, or when the server asks the client to open another connection.
func (c *Conn) Lost() <-chan struct{} { return c.lost }

// Loss waits for Lost, and returns the end of the stream or the ConnectResetRequest.
func (c *Conn) Loss() wire.StreamMessage {
	<-c.lost
	return c.loss
}

// Reconnect calls connect until it succeeds, and returns false if ctx ends first. Like the official clients, it waits longer
// after each round in which all servers have failed.
func Reconnect(ctx context.Context, servers int, connect func() error) bool {
	for attempt := 0; ctx.Err() == nil; attempt++ {
		if connect() == nil {
			return true
		}
		select {
		case <-time.After(javaclient.ReconnectPause(attempt / servers)):
		case <-ctx.Done():
		}
	}
	return false
}
