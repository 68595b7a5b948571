package workload

import (
	"context"
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// startRegistrations registers an instance at each node again and again. Providers cannot show that a node refuses registrations for a
// while, because they register once, and leave a node that fails.
func (w *Workload) startRegistrations(ctx context.Context) {
	if !w.Probes {
		return
	}

	if w.has(fixtures.HTTPv1) {
		s := w.serviceOfRegistrations(history.HTTPInstances, "v1")
		for _, n := range w.nodes {
			i := w.newInstance(s, n.index+1)
			w.removeAtEnd("an ephemeral instance", deregister(i), expires)
			w.running.Go(func() { w.registerOverHTTP(ctx, n, i) })
		}
	}

	if w.has(fixtures.GRPC) {
		s := w.serviceOfRegistrations(history.GRPCInstances, "grpc")
		for _, n := range w.nodes {
			i := w.newInstance(s, n.index)
			w.running.Go(func() { w.registerOverGRPC(ctx, n, i) })
		}
	}
}

// serviceOfRegistrations returns a service that is read at the end. During a fault, its instances rightly expire with their nodes.
func (w *Workload) serviceOfRegistrations(kind history.Kind, protocol string) api.Service {
	s := w.service("registered-" + protocol)
	w.removeAtEnd("a service", deleteService(s), expires)
	w.readAtEnd = append(w.readAtEnd, item{Subject: subjectOfRegistrations(kind, protocol), read: w.listInstances(s)})
	return s
}

// readRegistrations reads the instances of the registrations at every node.
func (w *Workload) readRegistrations(ctx context.Context) {
	for _, it := range w.readAtEnd {
		for _, n := range w.nodes {
			found, a := it.read(ctx, n)
			if ctx.Err() == nil {
				w.record(reports.KindSample, history.Operation{Subject: it.Subject, Items: found}, a)
			}
		}
	}
}

func subjectOfRegistrations(kind history.Kind, protocol string) history.Subject {
	return history.Subject{Kind: kind, Name: "registrations over " + protocol}
}

func registration(kind history.Kind, protocol string, n *node, i api.Instance) history.Operation {
	return history.Operation{
		Subject: subjectOfRegistrations(kind, protocol), Client: fmt.Sprint(protocol, " registrations ", n.index), Key: i.Address(), Value: valueOf(i),
	}
}

func (w *Workload) registerOverHTTP(ctx context.Context, n *node, i api.Instance) {
	o := registration(history.HTTPInstances, "v1", n, i)
	for Sleep(ctx, beatPeriod) {
		w.write(o, n.send(context.WithoutCancel(ctx), requestTime, variants{api.V1.Register(i)}))

		// On Nacos 1.x, an instance that has become unhealthy during a fault stays so until a heartbeat, even if it registers again.
		// Source: nacos 1.4.8 naming/core/Cluster.java, updateIps
		n.send(context.WithoutCancel(ctx), requestTime, variants{api.V1.Beat(i)})
	}
}

// registrationPeriod must differ from the 5 s in which Nacos verifies the copies of a gRPC client. Each registration gives the client a new
// revision, which the other nodes get a second later. With the same period, every verification can fall into that second and fail.
// The copies then expire after three minutes, which no real client causes.
// Source: nacos 2.5.1 naming/core/v2/client/manager/impl/ConnectionBasedClientManager.java, verifyClient
const registrationPeriod = 4 * time.Second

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
			more = hasSucceeded && Sleep(ctx, registrationPeriod)
		}
		w.disconnect(c)
	}
}
