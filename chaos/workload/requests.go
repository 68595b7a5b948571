package workload

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/session"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Names of the subjects of the kind history.Requests.
const (
	NamingRequests = "requests for instances"
	ConfigRequests = "requests for configurations"
	GRPCRequests   = "requests for instances over gRPC"
)

// watchRequests asks each node for a service and a configuration that do not exist.
func (w *Workload) watchRequests(ctx context.Context) {
	w.watch(ctx, history.Subject{Kind: history.Requests, Name: NamingRequests}, w.Period, w.listInstances(w.service("none")))
	w.watch(ctx, history.Subject{Kind: history.Requests, Name: ConfigRequests}, w.durablePeriod(), w.readMissingConfig)
	w.WatchGRPC()
}

// readMissingConfig accepts a 404 with any text, as clients do. The check client-apis reports a route that is gone.
func (w *Workload) readMissingConfig(ctx context.Context, n *node) (items, answer) {
	found, a := w.config("none").reader()(ctx, n)
	if a.Status == http.StatusNotFound {
		a.outcome = history.OK
	}
	return found, a
}

// WatchGRPC asks each node for a service over gRPC from now on, if the servers have it. That shows how long its clients are not served.
func (w *Workload) WatchGRPC() {
	if w.has(fixtures.GRPC) {
		w.watchGRPC(w.alive)
	}
}

// StartGRPC adds clients of gRPC to a workload that began on Nacos 1.x. Call it only when all nodes have left the mode of 1.x: an
// instance at a node that has switched keeps the others from switching.
func (w *Workload) StartGRPC() {
	if slices.Contains(w.Unsupported, fixtures.GRPC) || w.has(fixtures.GRPC) { // such clients run since the start
		return
	}
	ctx := w.alive
	w.watchGRPC(ctx)
	if w.ReadOnly {
		return
	}
	g := generation{name: "grpc", kind: history.GRPCInstances, provide: w.overGRPC}
	w.watchService(ctx, g)
	for node := range w.nodes {
		p := w.newProvider(g, "provider", node)
		w.running.Go(func() { g.provide(ctx, p) })
	}
	w.subscribeOverGRPC(ctx, g)
}

// watchGRPC sends queries to each node. Unlike other clients these stay with their node, and record that they cannot connect.
func (w *Workload) watchGRPC(ctx context.Context) {
	s := history.Subject{Kind: history.Requests, Name: GRPCRequests}
	query := api.GRPC.ListInstances(w.service("none")).Payload
	for _, n := range w.nodes {
		var c *connection
		w.poll(ctx, history.Operation{Subject: s}, w.durablePeriod(), func() (items, answer) {
			if c == nil {
				failed := answer{node: n.index, outcome: history.Failed, sent: time.Now()}
				var err error
				if c, err = w.connect(ctx, wire.ModuleNaming, n); err != nil {
					failed.Err = fmt.Sprintf("connect to the gRPC port %s: %v", n.grpcAddress(), err)
					failed.received = time.Now()
					return nil, failed
				}
			}
			a := c.call(ctx, query)
			if a.outcome != history.OK {
				w.disconnect(c)
				c = nil
			}
			return nil, a
		})
	}
}

// grpcAddress is also known for a node of 1.x, which opens that port after its upgrade.
func (n *node) grpcAddress() string { return session.Address(n.HTTP, n.GRPC) }
