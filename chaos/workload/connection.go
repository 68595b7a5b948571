package workload

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	healthCheckPeriod = javaclient.HealthCheckInterval
	reconnectDelay    = 500 * time.Millisecond
)

// connection is a gRPC connection that is set up.
type connection struct {
	*session.Conn
	node int
	// pushes is closed when the stream has ended.
	pushes chan wire.StreamMessage
	ended  atomic.Bool
}

// stayConnected calls use with a connection to a node, and again at the next node whenever it returns, until ctx ends. So
// the official clients restore what they have registered and subscribed.
func (w *Workload) stayConnected(ctx context.Context, module string, node int, use func(*connection)) {
	var c *connection
	connect := func() (err error) {
		c, err = w.connect(ctx, module, w.node(node))
		node++
		return err
	}
	for session.Reconnect(ctx, len(w.nodes), connect) {
		use(c)
		if c.ended.Load() {
			w.rec.Fact(history.EventDisconnect, c.node)
		}
		w.disconnect(c)
		Sleep(ctx, reconnectDelay)
	}
}

// connect opens a connection that faults can break.
func (w *Workload) connect(ctx context.Context, module string, n *node) (c *connection, err error) {
	c = &connection{node: n.index, pushes: make(chan wire.StreamMessage, 16)}
	o := n.GRPCOptions()
	o.Address = n.grpcAddress()
	o.Received = c.receive
	if c.Conn, err = session.Open(ctx, o, session.Setup("nacos-tck", module), requestTime); err != nil {
		return nil, err
	}
	c.AwaitModules(ctx)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.connections[c] = true
	return c, nil
}

// receive queues a push. If the queue is full it drops the oldest one, which the newer ones replace.
func (c *connection) receive(m wire.StreamMessage) {
	if m.End != "" {
		c.ended.Store(true)
		close(c.pushes)
		return
	}
	if len(c.pushes) == cap(c.pushes) {
		select {
		case <-c.pushes:
		default:
		}
	}
	c.pushes <- m
}

// disconnect closes a connection unless it is half-open: then the server must not learn that its client has gone.
func (w *Workload) disconnect(c *connection) {
	w.mu.Lock()
	open := w.connections[c]
	if open {
		delete(w.connections, c)
	}
	w.mu.Unlock()
	if open {
		c.Close()
	}
}

func (c *connection) call(ctx context.Context, payload any) answer {
	ctx, cancel := context.WithTimeout(ctx, requestTime)
	defer cancel()
	x := c.Request(ctx, payload)
	a := answer{node: c.node, sent: x.Sent, received: x.Received}
	a.exchange = exchange{Type: x.Type, RequestBody: x.RequestBody, Body: x.Body, Err: x.Err}
	if !api.GRPCAnswer(x).Acknowledged() {
		a.outcome = history.Failed
	}
	return a
}

func (c *connection) isHealthy(ctx context.Context) bool {
	return c.call(ctx, wire.HealthCheckRequest{Request: wire.NewRequest(wire.ModuleInternal)}).outcome == history.OK
}

// await returns the body of the next push of a type. It returns false when the connection is lost, the server asks the client to
// move, or ctx ends.
func (c *connection) await(ctx context.Context, pushType string) (string, bool) {
	for {
		select {
		case m, open := <-c.pushes:
			if !open || m.Type == "ConnectResetRequest" {
				return "", false
			}
			if m.Type == pushType {
				return m.Body, true
			}
		case <-time.After(healthCheckPeriod):
			if !c.isHealthy(ctx) {
				return "", false
			}
		case <-ctx.Done():
			return "", false
		}
	}
}

// Inject causes a fault of the gRPC connections. There is nothing to undo, because the clients open new ones.
func (w *Workload) Inject(_ context.Context, f cluster.Fault) (cluster.Undo, error) {
	var broken []*connection
	w.mu.Lock()
	for c, open := range w.connections {
		if open && slices.Contains(f.Nodes, c.node) {
			broken = append(broken, c)
			w.connections[c] = f.Kind != cluster.HalfOpen
		}
	}
	w.mu.Unlock()
	var effect cluster.Effect
	for _, c := range broken {
		effect = cluster.Effect(fmt.Sprintf("%d connections broke", len(broken)))
		if f.Kind == cluster.HalfOpen {
			c.FallSilent()
		} else {
			c.Close()
		}
	}
	return func(context.Context) (cluster.Effect, error) { return effect, nil }, nil
}
