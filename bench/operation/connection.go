package operation

import (
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/nacos-tck/nacos-tck/bench/internal/client"
	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
)

// connection is the gRPC connection of a client. When it is lost, the client opens it again, and repeats the requests whose effect
// the server forgets with a connection.
type connection struct {
	dial     func(context.Context) (*client.GRPC, error)
	reopened *atomic.Int64 // counts for all connections
	used     atomic.Bool   // whether a request was sent; see checkWhenIdle

	mu      sync.Mutex
	current *client.GRPC
	restore map[request]bool
	opened  chan struct{} // closed when the connection is open again
}

// request is one of several encoded requests.
type request struct {
	*requests
	number int
}

// open opens the connection and restores what belongs to it.
func (c *connection) open(ctx context.Context) error {
	conn, err := c.dial(ctx)
	if err != nil {
		return err
	}
	c.mu.Lock()
	restore := slices.Collect(maps.Keys(c.restore))
	c.mu.Unlock()
	for _, r := range restore {
		message, err := r.get(r.number)
		if err == nil {
			_, err = exchangeGRPC(ctx, conn, message, succeeded())
		}
		if err != nil {
			conn.Close()
			return err
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.current != nil {
		c.reopened.Add(1)
	}
	c.current = conn
	close(c.opened)
	c.opened = make(chan struct{})
	return nil
}

// keepOpen opens the connection again whenever it is lost, until ctx ends.
func (c *connection) keepOpen(ctx context.Context) {
	for open := true; open; open = session.Reconnect(ctx, 1, func() error { return c.open(ctx) }) {
		conn, _ := c.state()
		select {
		case <-conn.Lost():
		case <-ctx.Done():
		}
		conn.Close()
	}
}

// state returns the current connection, and a channel that is closed when the next one is open.
func (c *connection) state() (current *client.GRPC, opened <-chan struct{}) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.current, c.opened
}

// awaitModules waits until old servers keep what is registered. Operations that measure new connections do not call it.
func (c *connection) awaitModules(ctx context.Context) {
	conn, _ := c.state()
	conn.AwaitModules(ctx)
}

// restoreLater says whether to repeat a request whenever the connection is open again.
func (c *connection) restoreLater(r request, repeat bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if repeat {
		c.restore[r] = true
	} else {
		delete(c.restore, r)
	}
}

// establish sends a request now and whenever the connection is open again.
func (c *connection) establish(ctx context.Context, r request) error {
	message, err := r.get(r.number)
	if err != nil {
		return err
	}
	if _, err = c.send(ctx, message, succeeded()); err == nil {
		c.restoreLater(r, true)
	}
	return err
}

func (c *connection) send(ctx context.Context, message []byte, k check) (load.Traffic, error) {
	c.used.Store(true)
	conn, _ := c.state()
	return exchangeGRPC(ctx, conn, message, k)
}
