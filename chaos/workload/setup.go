package workload

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// requiredTime is how long a cluster may take to store required data. One that has just started still elects its leaders.
	requiredTime = time.Minute
	// optionalTime is for other data, and for a refusal that no repetition is likely to change.
	optionalTime = 15 * time.Second
	retryDelay   = 250 * time.Millisecond
)

// writeData writes the durable data and begins to watch it.
func (w *Workload) writeData(ctx context.Context) error {
	deployment, err := w.awaitSafeWrites(ctx)
	if err != nil {
		return err
	}
	if err := w.findInstanceParts(ctx); err != nil {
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
	if w.with(Overridden) && w.has(fixtures.GRPC) && !w.lacks(fixtures.InstanceMetadata) {
		data = append(data, w.overriddenProvider(ctx))
	}

	for _, it := range data {
		if w.lacks(it.parts...) {
			continue
		}
		if err := w.writeItemOfSetUp(ctx, it); err != nil {
			return err
		}
	}
	return nil
}

// writeItemOfSetUp stores an item and begins to watch it. It returns an error only if the workload cannot go on without the item.
func (w *Workload) writeItemOfSetUp(ctx context.Context, it item) error {
	var removals []*undo.Entry
	for _, request := range it.remove {
		removals = append(removals, w.removeAtEnd("the "+it.Name, request, stays))
	}
	if err := w.journalError(); err != nil {
		return err
	}

	err := w.store(ctx, it)
	if err == nil && it.Subject == persistent {
		w.confirmPersistent(ctx, w.service("persistent"))
	}
	if err == nil && it.config != nil {
		w.configsOfSetUp = append(w.configsOfSetUp, *it.config)
	}

	switch {
	case err == nil && it.Kind != history.CompareAndSet && !w.lacks(it.parts...):
		w.watch(ctx, it.Subject, w.durablePeriod(), it.read)
	case err == nil:
	case ctx.Err() != nil || (it.required && !w.isInability(err)):
		return fmt.Errorf("expected a healthy cluster before the first fault: %s: %w", it.Name, err)
	default:
		if errors.Is(err, errRefused) && len(it.write) == 1 {
			for _, removal := range removals {
				removal.Forget()
			}
		}
		w.goOnWithout(it.Name, err, it.parts...)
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

// storeError is the error of store.
type storeError struct {
	error
	// status is that of the last answer, or 0.
	status int
	// isAccepted is true if the server has acknowledged all writes, and a read has failed.
	isAccepted bool
}

func (e *storeError) Unwrap() error { return e.error }

// store writes an item and waits until every node shows it.
func (w *Workload) store(ctx context.Context, it item) error {
	began := time.Now()
	isLate := func(a answer) bool {
		// A part that is left out changes the verdict, so a server that may only be busy gets as much time as for required data.
		isPatient := it.required || (w.MayLeaveOut && !isFinal(a.Status))
		if isPatient && !w.ShortSetUp {
			return time.Since(began) > requiredTime
		}
		return time.Since(began) > optionalTime
	}

	isAccepted := false
	retry := func(try func() (a answer, problem string)) error {
		var refusals constantRefusal
		for {
			a, problem := try()
			refusals.note(a)

			switch {
			case problem == "":
				return nil
			case a.outcome == history.Refused:
				return &storeError{w.refusal(a), a.Status, isAccepted}
			case isLate(a) || refusals.isConstant() || !Sleep(ctx, retryDelay):
				return &storeError{errors.New(history.NodeName(a.node) + " " + problem), a.Status, isAccepted}
			}
		}
	}

	written := noRequest()
	for _, request := range it.write {
		err := retry(func() (answer, string) {
			written = w.nodes[0].send(context.WithoutCancel(ctx), durableTime, request)
			if written.outcome == history.OK {
				return written, ""
			}
			return written, "does not store it; it answers: " + written.problem()
		})
		if err != nil {
			return err
		}
	}

	isAccepted = true
	for _, n := range w.nodes {
		err := retry(func() (answer, string) {
			found, a := it.read(ctx, n)
			if n.index == 0 {
				it.value = w.valueOnThisServer(it, found[it.key])
			}
			return a, it.problemIn(found, a)
		})
		if err != nil {
			return err
		}
	}

	w.write(history.Operation{Subject: it.Subject, Client: "set-up", Key: it.key, Value: it.value}, written)
	return nil
}

// refusal returns the error for an answer with the outcome history.Refused.
func (w *Workload) refusal(a answer) error {
	if !w.MayLeaveOut || a.Status == http.StatusForbidden {
		return fmt.Errorf("%w (status %d)", errRefused, a.Status)
	}

	route, _, _ := strings.Cut(a.URL, "?")
	if address, err := url.Parse(route); err == nil {
		route = address.Path
	}
	return missingRouteError(fmt.Sprintf("%s %s answers %d", a.Method, route, a.Status))
}

// missingRouteError is errRefused for a route that no login would open.
type missingRouteError string

func (e missingRouteError) Error() string { return string(e) }
func (e missingRouteError) Unwrap() error { return errRefused }

// problemIn says how a read differs from the item, or returns "". It does not quote a list, which can have the data of others.
func (it item) problemIn(found items, a answer) string {
	const start = "does not show what node 0 has accepted"

	switch value := found[it.key]; {
	case value == it.value:
		return ""
	case a.outcome != history.OK:
		return start + "; it answers: " + a.problem()
	case value == history.Absent:
		return start + "; its answer lacks it"
	default:
		return fmt.Sprintf("%s: expected %q, found %q", start, it.value, value)
	}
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
	return w.overrideItem("operator's metadata of an ephemeral instance", i).needing(fixtures.InstanceMetadata)
}
