package workload

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/session/javaclient"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	beatPeriod = javaclient.BeatInterval
	// beatExpiry is how long a server may keep an instance after its last beat.
	beatExpiry = 35 * time.Second
	// shortLife is how long the providers live that come and go.
	shortLife = 8 * time.Second
)

// errCrashed ends a provider without a deregistration.
var errCrashed = errors.New("the client has crashed")

// provider is an application with one ephemeral instance.
type provider struct {
	history.Operation // its registration
	instance          api.Instance
	node              int
	// registersTwice makes a provider over gRPC repeat its first registration on the same connection, after writePeriod.
	//
	// Each registration gives a client a new revision, and the nodes renew only a copy with the right revision. So a node that misses
	// the new revision drops that live instance when its copy expires, minutes later. Source: alibaba/nacos#10056
	registersTwice bool
}

// removal returns the write that removes the instance after a delay.
func (p provider) removal(delay time.Duration) history.Operation {
	p.Value = history.Absent
	p.Delay = delay
	return p.Operation
}

// generation is a kind of client, with a service of its own.
type generation struct {
	name string
	kind history.Kind
	// provide keeps the instance registered until ctx ends.
	provide func(ctx context.Context, p provider)
}

func (g generation) subject() history.Subject {
	return history.Subject{Kind: g.kind, Name: "instances of " + g.name + " clients"}
}

// startProviders starts the providers and subscribers of all generations that the server has.
func (w *Workload) startProviders(ctx context.Context) {
	if w.has(fixtures.HTTPv1) {
		g := generation{"v1", history.HTTPInstances, w.overHTTP(api.V1, w.withFailover)}
		w.startGeneration(ctx, g)
		w.subscribeOverUDP(ctx, g)
	}
	if w.has(fixtures.HTTPv3) {
		w.startGeneration(ctx, generation{"v3", history.HTTPInstances, w.overHTTP(api.V3, w.toAllNodes)})
	}
	if w.has(fixtures.GRPC) {
		g := generation{"grpc", history.GRPCInstances, w.overGRPC}
		w.startGeneration(ctx, g)
		w.subscribeOverGRPC(ctx, g)
		w.startSDK(ctx, g)
		if w.with(ManyProviders) {
			w.startManyProviders(ctx, g)
		}
	}
	for _, v := range []*api.Version{api.V2, api.V3} {
		if w.with(AnyNode) && w.has(v.Client) {
			w.startGeneration(ctx, generation{"single-node-" + v.Name, history.AnyNodeInstances, w.overHTTP(v, w.toOneNode)})
		}
	}
}

// startGeneration starts two providers at each node, of which one dies in the first fault, and others that come and go.
func (w *Workload) startGeneration(ctx context.Context, g generation) {
	w.watchService(ctx, g)
	for node := range w.nodes {
		lasting := w.newProvider(g, "provider", node)
		lasting.registersTwice = w.Probes
		doomed := w.newProvider(g, "leaving test provider", node)
		w.running.Go(func() { g.provide(ctx, lasting) })
		w.running.Go(func() { g.provide(w.doomed, doomed) })
	}
	w.running.Go(func() {
		for node := 0; ctx.Err() == nil; node++ {
			if w.steady.Load() {
				Sleep(ctx, writePeriod)
				continue
			}
			life, cancel := context.WithTimeout(ctx, shortLife)
			g.provide(life, w.newProvider(g, "short-lived provider", node%len(w.nodes)))
			cancel()
			w.pace(ctx)
		}
	})
}

// startManyProviders spreads the health checks of further providers over their period. After a fault, these providers then move to
// another node at different times, so some moves coincide with periodic tasks of the servers.
func (w *Workload) startManyProviders(ctx context.Context, g generation) {
	const gap = 200 * time.Millisecond

	for node := range w.nodes {
		for delay := gap; delay < healthCheckPeriod; delay += gap {
			p := w.newProvider(g, "further provider", node)
			w.running.Go(func() {
				isDue := Sleep(ctx, delay)
				if isDue {
					g.provide(ctx, p)
				}
			})
		}
	}
}

func (w *Workload) watchService(ctx context.Context, g generation) {
	s := w.service(g.name)
	w.removeAtEnd("a service", deleteService(s), expires)
	w.watch(ctx, g.subject(), w.Period, w.listInstances(s))
}

func (w *Workload) newProvider(g generation, role string, node int) provider {
	i := w.newInstance(w.service(g.name), node+1) // so that its requests must be forwarded
	client := fmt.Sprint(g.name, " ", role, " ", node)
	registration := history.Operation{Subject: g.subject(), Client: client, Key: i.Address(), Value: valueOf(i)}
	return provider{Operation: registration, instance: i, node: node}
}

func (w *Workload) overGRPC(ctx context.Context, p provider) {
	end := noRequest()
	w.stayConnected(ctx, wire.ModuleNaming, p.node, func(c *connection) {
		register := func() bool { return w.write(p.Operation, c.call(ctx, api.GRPC.Register(p.instance).Payload)) }

		isRegistered := register()
		if isRegistered && p.registersTwice && Sleep(ctx, writePeriod) {
			p.registersTwice = false
			isRegistered = register()
		}

		if isRegistered {
			c.await(ctx, "")
		}
		if end = noRequest(); ctx.Err() != nil && !errors.Is(context.Cause(ctx), errCrashed) {
			end = c.call(context.WithoutCancel(ctx), api.GRPC.Deregister(p.instance).Payload)
		}
	})
	// The end of the connection removes the instance in any case.
	end.outcome = history.OK
	end.received = time.Now()
	w.write(p.removal(0), end)
}

// routing chooses the nodes for a request of a provider.
type routing func(p *provider, send func(*node) answer) answer

func (w *Workload) toOneNode(p *provider, send func(*node) answer) answer {
	return send(w.node(p.node))
}

// withFailover moves on to the next node after a failure, as clients of Nacos 1.x do.
func (w *Workload) withFailover(p *provider, send func(*node) answer) (a answer) {
	start := time.Now()
	for range w.nodes {
		if a = send(w.node(p.node)); a.outcome == history.OK {
			break
		}
		p.node++
		a.node = history.NoNode
	}
	a.sent = start
	return a
}

// toAllNodes is for v3, whose requests Nacos does not forward to the node that owns the instance.
func (w *Workload) toAllNodes(_ *provider, send func(*node) answer) (best answer) {
	start := time.Now()
	answers := make(chan answer)
	for _, n := range w.nodes {
		go func() { answers <- send(n) }()
	}
	for i := range w.nodes {
		if a := <-answers; i == 0 || a.outcome == history.OK {
			best = a
		}
	}
	best.sent = start
	return best
}

// overHTTP returns a provider that sends beats, and registers again when a node does not know its instance.
func (w *Workload) overHTTP(v *api.Version, route routing) func(context.Context, provider) {
	return func(ctx context.Context, p provider) {
		send := func(n *node, request func(api.Instance) api.Request) answer {
			// A request that is cancelled could arrive after the deregistration.
			return n.send(context.WithoutCancel(ctx), requestTime, variants{request(p.instance)})
		}
		registered, failed := false, false
		for more := true; more; more = Sleep(ctx, beatPeriod) {
			a := route(&p, func(n *node) answer {
				if registered {
					if a := send(n, v.Beat); a.code() != v.BeatUnknown {
						return a
					}
				}
				return send(n, v.Register)
			})
			if !registered || failed || a.outcome != history.OK { // other beats add nothing to the history
				failed = !w.write(p.Operation, a)
				registered = registered || !failed
			}
		}
		if errors.Is(context.Cause(ctx), errCrashed) || !w.write(p.removal(0), route(&p, func(n *node) answer { return send(n, v.Deregister) })) {
			w.write(p.removal(beatExpiry), noRequest())
			w.removeAtEnd("an ephemeral instance", deregister(p.instance), expires)
		}
	}
}
