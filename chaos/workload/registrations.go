package workload

import (
	"context"
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// startRegistrations registers an instance at each node again and again. Providers cannot show that a node refuses registrations for a
// while, because they register once, and leave a node that fails.
func (w *Workload) startRegistrations(ctx context.Context) {
	if !w.Probes {
		return
	}

	s := w.service("registered")
	w.removeAtEnd("a service", deleteService(s), expires)
	for _, n := range w.nodes {
		if w.has(fixtures.HTTPv1) {
			i := w.newInstance(s, n.index+1)
			w.removeAtEnd("an ephemeral instance", deregister(i), expires)
			w.running.Go(func() { w.registerOverHTTP(ctx, n, i) })
		}
		if w.has(fixtures.GRPC) {
			i := w.newInstance(s, n.index)
			w.running.Go(func() { w.registerOverGRPC(ctx, n, i) })
		}
	}
}

func registration(kind history.Kind, protocol string, n *node, i api.Instance) history.Operation {
	return history.Operation{
		Subject: history.Subject{Kind: kind, Name: "registrations over " + protocol},
		Client:  fmt.Sprint(protocol, " registrations ", n.index), Key: i.Address(), Value: valueOf(i),
	}
}

func (w *Workload) registerOverHTTP(ctx context.Context, n *node, i api.Instance) {
	o := registration(history.HTTPInstances, "v1", n, i)
	for Sleep(ctx, beatPeriod) {
		w.write(o, n.send(context.WithoutCancel(ctx), requestTime, variants{api.V1.Register(i)}))
	}
}

func (w *Workload) registerOverGRPC(ctx context.Context, n *node, i api.Instance) {
	o := registration(history.GRPCInstances, "grpc", n, i)
	for Sleep(ctx, beatPeriod) {
		failed := answer{node: n.index, outcome: history.Failed, sent: time.Now()}
		c, err := w.connect(ctx, wire.ModuleNaming, n)
		if err != nil {
			failed.Err = fmt.Sprintf("connect to the gRPC port %s: %v", n.grpcAddress(), err)
			failed.received = time.Now()
			if ctx.Err() == nil {
				w.write(o, failed)
			}
			continue
		}

		for more := true; more; {
			hasSucceeded := w.write(o, c.call(context.WithoutCancel(ctx), api.GRPC.Register(i).Payload))
			more = hasSucceeded && Sleep(ctx, beatPeriod)
		}
		w.disconnect(c)
	}
}
