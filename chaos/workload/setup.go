package workload

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/harm"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// requiredTime is how long a cluster may take to store required data. One that has just started still elects its leaders.
	requiredTime = time.Minute
	optionalTime = 15 * time.Second
	retryDelay   = 250 * time.Millisecond
)

// writeData writes the durable data and begins to watch it.
func (w *Workload) writeData(ctx context.Context) error {
	deployment, err := w.awaitSafeWrites(ctx)
	if err != nil {
		return err
	}
	data := w.data()
	// An upgrade may bring a release that the beta harms.
	switch risk := deployment.WithAnyRelease().RiskOf(harm.GrayRelease); {
	case w.with(Beta) || w.with(AllData) && risk == nil:
		data = append(data, w.betaConfig())
	case w.with(AllData):
		w.note("The data has no beta configuration: %s.", risk.Effect)
	}
	if w.with(Overridden) && w.has(fixtures.GRPC) {
		data = append(data, w.overriddenProvider(ctx))
	}
	for _, it := range data {
		var removals []*undo.Entry
		for _, request := range it.remove {
			removals = append(removals, w.removeAtEnd("the "+it.Name, request, stays))
		}
		if err := w.journalError(); err != nil {
			return err
		}
		switch err := w.store(ctx, it); {
		case err == nil && it.Kind != history.CompareAndSet:
			w.watch(ctx, it.Subject, w.durablePeriod(), it.read)
		case err == nil:
		case it.required || ctx.Err() != nil:
			return fmt.Errorf("expected a healthy cluster before the first fault: %s: %w", it.Name, err)
		default:
			if errors.Is(err, errRefused) && len(it.write) == 1 {
				for _, removal := range removals {
					removal.Forget()
				}
			}
			w.note("Not tested: %s, because %v.", it.Name, err)
		}
	}
	return nil
}

// awaitSafeWrites returns an error if instances would harm the cluster. One that has just had faults gets time to recover.
func (w *Workload) awaitSafeWrites(ctx context.Context) (deployment harm.Deployment, err error) {
	var risk *harm.Risk
	isSafe := poll.Until(ctx, requiredTime, time.Second, func() bool {
		deployment = harm.Examine(ctx, fixtures.HTTPOptionsOf(w.Nodes))
		risk = deployment.RiskOf(harm.PersistentNaming, harm.EphemeralNaming)
		return risk == nil || w.PersistentWrites
	})
	if !isSafe && risk != nil {
		return deployment, risk
	}
	return deployment, ctx.Err()
}

var errRefused = errors.New("the server does not have this API, or does not allow it without another --user")

// store writes an item and waits until every node shows it.
func (w *Workload) store(ctx context.Context, it item) error {
	deadline := time.Now().Add(optionalTime)
	if it.required && !w.ShortSetUp {
		deadline = time.Now().Add(requiredTime)
	}
	retry := func(problem string, try func() (answer, bool)) error {
		for {
			switch a, done := try(); {
			case done:
				return nil
			case a.outcome == history.Refused:
				return fmt.Errorf("%w (status %d)", errRefused, a.Status)
			case time.Now().After(deadline) || !Sleep(ctx, retryDelay):
				return fmt.Errorf("%s %s; it answers: %s", history.NodeName(a.node), problem, a.problem())
			}
		}
	}
	written := noRequest()
	for _, request := range it.write {
		if err := retry("does not store it", func() (answer, bool) {
			written = w.nodes[0].send(context.WithoutCancel(ctx), durableTime, request)
			return written, written.outcome == history.OK
		}); err != nil {
			return err
		}
	}
	for _, n := range w.nodes {
		if err := retry("does not show what node 0 has stored", func() (answer, bool) {
			found, a := it.read(ctx, n)
			if a.outcome == history.OK {
				a.Body = "without it" // lists can have data of others
			}
			return a, found[it.key] == it.value
		}); err != nil {
			return err
		}
	}
	w.write(history.Operation{Subject: it.Subject, Client: "set-up", Key: it.key, Value: it.value}, written)
	return nil
}

// overriddenProvider starts a gRPC client, and returns the change that an operator makes to its instance.
func (w *Workload) overriddenProvider(ctx context.Context) item {
	i := w.newInstance(w.service("overridden"), 0)
	w.removeAtEnd("a service", deleteService(i.Service), expires)
	w.running.Go(func() {
		w.stayConnected(ctx, wire.ModuleNaming, 0, func(c *connection) {
			if c.call(ctx, api.GRPC.Register(i).Payload).outcome == history.OK {
				c.await(ctx, "")
			}
		})
	})
	return overrideItem("operator's metadata of an ephemeral instance", i)
}
