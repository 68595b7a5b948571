package workload

import (
	"context"
	"slices"
	"sync"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// listInstances returns a reader of a service. It uses HTTP, unless the server lists instances only over gRPC.
func (w *Workload) listInstances(s api.Service) reader {
	if !w.listsOverGRPC {
		return reading(inV1AndV3(func(v *api.Version) api.Request { return v.ListInstances(s) }), instancesIn)
	}

	return func(ctx context.Context, n *node) (items, answer) {
		a := w.query(ctx, n, api.GRPC.ListInstances(s).Payload)
		if a.outcome != history.OK {
			return nil, a
		}

		found := instancesIn(a.Body)
		if found == nil {
			a.outcome = history.Failed
		}
		return found, a
	}
}

// query sends a read over a connection that nothing else uses. It drops the connection after a failure, as an HTTP client does.
func (w *Workload) query(ctx context.Context, n *node, payload any) answer {
	c := w.idle.take(n.index)
	if c == nil {
		failure := noRequest()

		var err error
		c, err = w.connect(ctx, wire.ModuleNaming, n)
		if err != nil {
			failure.node = n.index
			failure.outcome = history.Failed
			failure.Err = err.Error()
			return failure
		}
	}

	a := c.call(ctx, payload)
	if a.outcome != history.OK {
		w.disconnect(c)
		return a
	}

	w.idle.put(c)
	return a
}

// idleConnections has the connections for queries that no reader uses at the moment.
type idleConnections struct {
	mu  sync.Mutex
	all []*connection
}

// take returns nil if there is no open connection to the node.
func (i *idleConnections) take(node int) *connection {
	i.mu.Lock()
	defer i.mu.Unlock()

	at := slices.IndexFunc(i.all, func(c *connection) bool { return c.node == node && !c.ended.Load() })
	if at < 0 {
		return nil
	}

	c := i.all[at]
	i.all = slices.Delete(i.all, at, at+1)
	return c
}

func (i *idleConnections) put(c *connection) {
	i.mu.Lock()
	defer i.mu.Unlock()

	i.all = append(i.all, c)
}
