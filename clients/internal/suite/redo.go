package suite

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

func redoScenarios() []Scenario {
	deregisters := needs{adapter.CanRegister, adapter.CanDeregister}
	unsubscribes := needs{adapter.GRPC, adapter.CanSubscribe, adapter.CanUnsubscribe}
	unlistens := needs{adapter.GRPC, adapter.CanListen, adapter.CanUnlisten}
	return []Scenario{
		{
			ID: "redo.cut", Description: "The connections are cut for 2 s. The data changes during the cut and after it.",
			Duration: 15 * time.Second, Run: cutOnce,
			Checks: []Check{
				{ID: "connection.reconnects.cut", Needs: holdsOverGRPC, Verify: reconnects(trace.Cut)},
				{ID: "redo.instances.cut", Needs: registers, Verify: restores(trace.Cut, trace.Instance)},
				{ID: "redo.prompt.cut", Needs: registers, Verify: restores(trace.Cut, trace.Instance)},
				{ID: "redo.subscriptions.cut", Needs: subscribes, Verify: restores(trace.Cut, trace.Subscription)},
				{ID: "redo.listeners.cut", Needs: listens, Verify: relistens(trace.Cut)},
				{ID: "redo.missed-changes.naming", Needs: subscribes, Verify: hears(changeInCut, serviceListener)},
				{ID: "redo.missed-changes.config", Needs: listens, Verify: hears(changeInCut, configListener)},
				{ID: "redo.later-changes.naming", Needs: subscribes, Verify: hearsLater(serviceListener)},
				{ID: "redo.later-changes.config", Needs: listens, Verify: hearsLater(configListener)},
			},
		},
		{
			ID: "redo.withdrawn", Description: "An application changes and withdraws items before an outage and during it.",
			Duration: 25 * time.Second, Run: withdrawAroundOutage,
			Checks: []Check{
				{
					ID: "redo.last-intent.outage", Needs: registers,
					Verify: provided(restoresAny(trace.Instance), restores(trace.Outage, trace.Instance)),
				},
				{ID: "redo.nothing-withdrawn.instance", Needs: deregisters, Verify: staysAway(withdrawnInstance)},
				{ID: "redo.nothing-withdrawn.instance-in-outage", Needs: deregisters, Verify: staysAway(withdrawnInOutage)},
				{ID: "redo.nothing-cancelled.subscription", Needs: unsubscribes, Verify: staysAway(withdrawnSubscription)},
				{ID: "redo.nothing-cancelled.listener", Needs: unlistens, Verify: staysAway(withdrawnListener)},
			},
		},
		{
			ID: "redo.stored", Description: "An application registers a persistent instance and publishes. Then the connections are cut.",
			Duration: 15 * time.Second, Run: storeAndCut,
			Checks: []Check{
				{
					ID: "redo.nothing-stored.persistent", Needs: needs{adapter.CanRegister, adapter.Persistent},
					Verify: isNotRepeated(storedInstance, trace.Add),
				},
				{ID: "redo.nothing-stored.publication", Needs: needs{adapter.CanPublish, holdsAny}, Verify: isNotRepeated(storedConfig, trace.Publish)},
			},
		},
		{
			ID: "redo.batch", Description: "An application registers two batches and deregisters one instance. Then the connection is cut.",
			Duration: 10 * time.Second, Needs: needs{adapter.GRPC, adapter.Naming, adapter.Batch}, Since: "2.5", Run: cutBatches,
			Checks: []Check{
				{ID: "redo.batch.cut", Verify: restores(trace.Cut, trace.Instance)},
				{ID: "redo.batch-member.deregistered", Needs: needs{adapter.CanDeregister}, Verify: keepsRestOfBatch},
			},
		},
		{
			ID: "redo.fuzzy-watches", Description: "An application watches patterns. Then the connections are cut.",
			Duration: 10 * time.Second,
			Needs:    needs{adapter.GRPC, adapter.FuzzyWatching, adapter.Naming + adapter.Or + adapter.Config}, Since: "3.0", Run: cutFuzzyWatches,
			Checks: []Check{{ID: "redo.fuzzy-watches.cut", Verify: restores(trace.Cut, trace.FuzzyWatch)}},
		},
		{
			ID: "redo.error-response", Description: "A server restarts, and answers the first redo with errors.",
			Duration: 15 * time.Second,
			Run:      rejectFirstRedo(refserver.Failure{}),
			Checks:   []Check{{ID: "redo.repeated.error-response", Needs: needs{holdsAny}, Verify: afterEach(trace.Refusal, repeatsRejected)}},
		},
		{
			ID:          "redo.typed-error",
			Description: "A server restarts, and answers the first redo with errors in the usual types of responses.",
			Duration:    15 * time.Second, Needs: holdsOverGRPC, Run: rejectFirstRedo(refserver.Failure{Typed: true}),
			Checks: []Check{{ID: "redo.repeated.typed-error", Verify: afterEach(trace.Refusal, repeatsRejected)}},
		},
		{
			ID: "redo.rejected", Description: "A server restarts, and rejects all registrations.",
			Duration: 22 * time.Second, Needs: registers,
			Run:    rejectForGood,
			Checks: []Check{{ID: "redo.pauses.error-response", Verify: pausesBetweenRejections}},
		},
	}
}

const laterChange = "change after the cut"

func cutOnce(e *harness.Env) {
	w := newWorkload(e, ownNamespace, e.Server()).start(adapter.Naming, adapter.Config)
	w.cutAndChange(2 * time.Second)
	if !e.Has(listensToAny) {
		w.awaitAll(trace.Cut)
		return
	}

	if w.awaitAll(trace.Cut, hearsBoth(changeInCut)) {
		w.change(laterChange)
		e.AwaitPass(25*time.Second, hearsBoth(laterChange))
	}
}

func hearsLater(listener string) Verify {
	return func(t *trace.Trace) trace.Result {
		if t.Mark(laterChange+" of the "+listener) == nil {
			return trace.NotApplicable("the client had not recovered from the cut")
		}
		return hears(laterChange, listener)(t)
	}
}

// restoresAny returns a check that the redo of a kind of items works at all after an outage.
func restoresAny(item trace.ItemKind) Verify {
	return afterEach(trace.Outage, func(t *trace.Trace, f *trace.Fault) []trace.Result {
		if trace.First(t.Regained(f), func(h *trace.Holding) bool { return h.Item.Kind == item }) == nil {
			return []trace.Result{trace.NotExercised("the client has restored no %s", item)}
		}
		return []trace.Result{trace.Pass("the redo works")}
	})
}

// The names of the calls that withdraw an item.
const (
	withdrawnInstance     = "deregister before the outage"
	withdrawnInOutage     = "deregister in the outage"
	withdrawnSubscription = "unsubscribe before the outage"
	withdrawnListener     = "unlisten before the outage"
)

// strayTime is how long a scenario waits for a redo that must not come, after the other items are back. It is longer than the
// intervals of redo tasks and heartbeats.
const strayTime = 7 * time.Second

// withdrawal is a call of an application, with the name and the operation of the call that takes it back.
type withdrawal struct {
	client  *harness.Client
	command adapter.Command
	name    string
	op      adapter.Op
}

func registration(service string, number int) adapter.Command {
	return adapter.Command{Op: adapter.OpRegister, Service: service, Instance: ephemeral(number)}
}

// changeAndWithdraw withdraws an item of each kind. Besides, one instance returns after its deregistration, and one changes its weight.
func (w *workload) changeAndWithdraw() {
	returning := registration("returns", 4)
	changing := registration("reviews", 5)
	withdrawals := []withdrawal{
		{w.naming, registration("billing", 3), withdrawnInstance, adapter.OpDeregister},
		{w.naming, returning, "deregister for a moment", adapter.OpDeregister},
	}
	if w.Has(adapter.GRPC) {
		subscribe := adapter.Command{Op: adapter.OpSubscribe, Service: "prices", Listener: "prices"}
		withdrawals = append(withdrawals, withdrawal{w.naming, subscribe, withdrawnSubscription, adapter.OpUnsubscribe})
	}
	if w.Has(adapter.GRPC) {
		listen := adapter.Command{Op: adapter.OpListen, DataID: "old.yaml", Listener: "old"}
		withdrawals = append(withdrawals, withdrawal{w.config, listen, withdrawnListener, adapter.OpUnlisten})
	}
	withdrawals = slices.DeleteFunc(withdrawals, func(each withdrawal) bool { return each.client == nil || !each.client.Can(each.command) })

	w.register(changing)
	for _, each := range withdrawals {
		each.client.Must(each.command)
		w.require(w.itemOf(each.command))
	}
	w.outwaitRedoTask()
	for _, each := range withdrawals {
		each.command.Op = each.op
		each.client.Call(each.name, each.command)
	}

	w.register(returning)
	changing.Instance = ephemeral(5)
	changing.Instance.Weight = 7
	w.register(changing)
}

// register is a step of the set-up that a library without registrations leaves out.
func (w *workload) register(command adapter.Command) {
	if w.Has(adapter.CanRegister) {
		w.naming.Must(command)
	}
}

// outwaitRedoTask separates two calls for the same item. The redo task of the Java client repeats a request that has no answer yet,
// and that copy can overtake the next call. This happens by chance, so it would make verdicts differ from run to run.
func (w *workload) outwaitRedoTask() { w.Sleep(settlingTime) }

func withdrawAroundOutage(e *harness.Env) {
	w := startWorkload(e)
	w.changeAndWithdraw()
	leaving := registration("shipping", 6)
	w.register(leaving)
	e.Sleep(settlingTime)
	w.outage(trace.Fault{Kind: trace.Outage}, func() {
		e.Sleep(time.Second) // so that the client has noticed
		if !e.Has(adapter.CanRegister) || !e.Has(adapter.CanDeregister) {
			return
		}

		leaving.Op = adapter.OpDeregister
		w.naming.Start(withdrawnInOutage, leaving, harness.CallTime)
		e.Await(15*time.Second, func(t *trace.Trace) bool {
			call := t.Call(withdrawnInOutage)
			return call != nil && call.Returned()
		})
	})
	// Not all that the server had is awaited, because a client may not have told it of a withdrawal.
	var checks []Verify
	if e.Has(adapter.CanRegister) {
		checks = append(checks, restores(trace.Outage, trace.Instance))
	}
	if w.hasListeners(adapter.Naming) {
		checks = append(checks, restoresAny(trace.Subscription))
	}
	if w.hasListeners(adapter.Config) {
		checks = append(checks, restoresAny(trace.Listener))
	}
	e.AwaitPass(recoveryTime, checks...)
	e.Sleep(strayTime)
}

// staysAway returns a check that the item of a call is not on the server at the end.
func staysAway(name string) Verify {
	return afterEach(trace.Outage, func(t *trace.Trace, f *trace.Fault) []trace.Result {
		call := t.Call(name)
		if call == nil {
			return nil
		}
		item := itemOfCommand(call.Command, "")
		if call.At < f.At && !call.Succeeded() {
			return []trace.Result{callFailed(call)}
		}
		if back := trace.Find(t.Regained(f), item); back != nil {
			return []trace.Result{trace.Fail(trace.Unexpected, "%s came back", item).With(call, f, back.First)}
		}
		pass := func(*trace.Trace) trace.Result { return trace.Pass("%s stayed away", item) }
		return []trace.Result{provided(restoresAny(item.Kind), pass)(t)}
	})
}

// The names of the calls whose data the server stores.
const (
	storedInstance = "register a persistent instance"
	storedConfig   = "publish"
)

func storeAndCut(e *harness.Env) {
	w := startWorkload(e)
	if w.naming != nil && e.Has(adapter.Persistent) {
		w.naming.Call(storedInstance, adapter.Command{Op: adapter.OpRegister, Service: "database", Instance: persistent(3)})
	}
	if w.config != nil {
		w.config.Call(storedConfig, adapter.Command{Op: adapter.OpPublish, DataID: "own.yaml", Content: "a: 1"})
	}
	e.Cut(time.Second, w.servers...)
	e.AwaitPass(recoveryTime, restores(trace.Cut))
	e.Sleep(strayTime)
}

func isNotRepeated(name string, verb trace.Verb) Verify {
	return provided(comesBack(trace.Cut), afterEach(trace.Cut, func(t *trace.Trace, f *trace.Fault) []trace.Result {
		call := t.Call(name)
		if call == nil {
			return nil
		}
		if !call.Succeeded() {
			return []trace.Result{trace.NotApplicable("the call %s %s", call.Command.Op, call.Problem())}
		}
		if again := t.Requests(f.At, verb, itemOfCommand(call.Command, "")); len(again) > 0 {
			return []trace.Result{trace.Fail(trace.Unexpected, "the client sent %s again", again[0].Operation).With(call, f, again[0])}
		}
		return []trace.Result{trace.Pass("not repeated in %s", reports.Duration(t.End-f.Until()))}
	}))
}

const (
	shrinkingBatch = "billing"
	leavingMember  = "deregister one of the batch"
)

func batchOfThree() []adapter.Instance {
	return []adapter.Instance{*ephemeral(1), *ephemeral(2), *ephemeral(3)}
}

func cutBatches(e *harness.Env) {
	w := newWorkload(e, "", e.Server())
	client := w.create(adapter.Naming)
	for _, service := range []string{ownService, shrinkingBatch} {
		client.Must(adapter.Command{Op: adapter.OpBatchRegister, Service: service, Instances: batchOfThree()})
		for _, instance := range batchOfThree() {
			w.require(w.itemOf(adapter.Command{Service: service, Instance: &instance}))
		}
	}
	w.outwaitRedoTask()
	client.Call(leavingMember, adapter.Command{Op: adapter.OpDeregister, Service: shrinkingBatch, Instance: ephemeral(2)})
	e.Sleep(settlingTime)
	e.Cut(time.Second, w.servers...)
	awaitRecovery(e, recoveryTime, restores(trace.Cut))
}

func keepsRestOfBatch(t *trace.Trace) trace.Result {
	call := t.Call(leavingMember)
	if call == nil || len(t.Faults) == 0 {
		return worst()
	}
	if !call.Succeeded() {
		return callFailed(call)
	}
	cut := t.Faults[0]
	leaving := itemOfCommand(call.Command, "")
	sent := trace.Last(trace.Filter(t.Between(call.At, cut.At), func(e *trace.Event) bool { return len(e.Actions) > 0 }))
	for _, instance := range batchOfThree() {
		item := itemOfCommand(adapter.Command{Service: shrinkingBatch, Instance: &instance}, "")
		switch isHeld := trace.Find(t.Held(cut.At), item) != nil; {
		case item == leaving && isHeld:
			return trace.Fail(trace.Wrong, "%s is still registered", item).With(call, sent)
		case item != leaving && !isHeld:
			return trace.Fail(trace.Wrong, "%s is gone too", item).With(call, sent)
		}
	}
	if back := trace.Find(t.Regained(cut), leaving); back != nil {
		return trace.Fail(trace.Unexpected, "%s came back after a cut", leaving).With(call, cut, back.First)
	}
	return trace.Pass("the other two instances stayed")
}

func cutFuzzyWatches(e *harness.Env) {
	w := newWorkload(e, "", e.Server())
	watches := 0
	for _, kind := range bothKinds {
		if e.Has(kind) {
			w.create(kind).Must(adapter.Command{Op: adapter.OpFuzzyWatch, Pattern: string(kind) + "*", Listener: string(kind)})
			watches++
		}
	}
	e.Require("the server did not have the fuzzy watches", func(t *trace.Trace) bool { return len(t.Held(t.End)) >= watches })
	e.Sleep(settlingTime)
	e.Cut(time.Second, w.servers...)
	awaitRecovery(e, recoveryTime, restores(trace.Cut))
}
