package workload

import (
	"context"
	"fmt"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// startSDK starts an application with a real client library. It has one instance, and subscribes to those of another generation.
func (w *Workload) startSDK(ctx context.Context, subscribed generation) {
	if w.SDK == nil {
		return
	}
	g := generation{name: "sdk", kind: history.SDKInstances}
	w.watchService(ctx, g)
	w.running.Go(func() {
		if err := w.runSDK(ctx, w.newProvider(g, "provider", 0), subscribed); err != nil {
			w.note("Not tested: %s, because of this error: %v.", w.SDK.Version(), err)
		}
	})
}

func (w *Workload) runSDK(ctx context.Context, p provider, subscribed generation) error {
	var nodes []*fixtures.Target
	for _, n := range w.Nodes {
		local := *n // a library cannot use Dial, so it gets a proxy for each port
		for _, address := range []*string{&local.HTTP, &local.GRPC} {
			proxy, err := wire.StartProxy(*address, n.Dial)
			if err != nil {
				return err
			}
			defer proxy.Close()
			*address = proxy.Address()
		}
		local.Dial = nil
		nodes = append(nodes, &local)
	}
	client, err := w.SDK.Connect(nodes[0], nodes[1:]...)
	if err != nil {
		return err
	}
	defer client.Close()

	usual := p.Value // the library reports only addresses
	p.instance.Params = nil
	p.Value = valueOf(p.instance)
	a := noRequest()
	err = client.Register(p.instance)
	if a.received = noRequest().received; err != nil {
		a.outcome = history.Failed
		a.Err = err.Error()
	}
	w.write(p.Operation, a) // the library repeats what has failed
	learn := w.cache(ctx, history.Operation{Subject: subscribed.subject(), Client: "sdk subscriber"})
	_ = client.Subscribe(w.service(subscribed.name), func(instances []api.Instance) { // a failure shows in what the subscriber knows
		found := items{}
		for _, i := range instances {
			found[i.Address()] = usual
		}
		learn(found, fmt.Sprintf("%s reports %d instances", w.SDK.Version(), len(found)))
	})
	<-ctx.Done()
	return nil
}
