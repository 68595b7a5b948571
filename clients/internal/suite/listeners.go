package suite

import (
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// The services or configurations of the scenario listeners.removal.
const (
	losesOneListener  = "loses-one-listener"
	losesLastListener = "loses-last-listener"
	keepsListener     = "keeps-listener"
)

// Listeners and steps of the scenarios in this file. Each kind of client has its own; see ofKind.
const (
	removedFirst    = "removed, first of two"
	remaining       = "remaining"
	removedOnly     = "removed, the only one"
	undisturbed     = "undisturbed"
	misbehaving     = "misbehaving"
	addedByListener = "added-by-listener"
	listenersGone   = "removal of the listeners"
	secondChange    = "second change"
)

// unsubscribeTime is the limit for telling the server that a client no longer listens.
const unsubscribeTime = 15 * time.Second

func listenerScenarios() []Scenario {
	return []Scenario{
		{
			ID: "listeners.removal", Description: "One of two listeners is removed, and the only listener of another service or configuration.",
			Duration: 10 * time.Second, Run: removeListeners,
			Checks: slices.Concat(
				perKind("listeners.remaining", remainingIsTold, toListen, toUnlisten),
				perKind("listeners.removed", removedAreNotTold, toListen, toUnlisten),
				perKind("listeners.unsubscribes", unsubscribes, toListen, toUnlisten),
			),
		},
		{
			ID: "listeners.calling", Description: "Listeners call their own client.", Duration: 6 * time.Second,
			Run:    func(e *harness.Env) { misbehave(e, adapter.Calls, readOwn, toRead) },
			Checks: perKind("listeners.calling", survivesCalls, toListen, toRead),
		},
		{
			ID: "listeners.adding", Description: "Listeners add listeners to their own client.", Duration: 6 * time.Second,
			Run: func(e *harness.Env) {
				subjects := misbehave(e, adapter.Calls, addAnother)
				awaitEachKind(e, subjects, deliveryTime, serverLearnsOfListener)
			},
			Checks: perKind("listeners.adding", addsListener, toListen),
		},
		{
			ID: "listeners.throwing", Description: "Listeners throw exceptions.", Duration: 6 * time.Second,
			Needs:  needs{adapter.ThrowingListener},
			Run:    func(e *harness.Env) { misbehave(e, adapter.Throws, nil) },
			Checks: perKind("listeners.throwing", carriesOn, toListen),
		},
	}
}

// listenersOf returns the names that the listeners have for a kind of client.
func listenersOf(kind adapter.Capability, listeners ...string) (names []string) {
	for _, listener := range listeners {
		names = append(names, ofKind(kind, listener))
	}
	return names
}

// changeAndAwait gives each subject a new version of some names, and waits until some of their listeners have that.
func changeAndAwait(e *harness.Env, subjects []*subject, step string, version int, names []string, listeners ...string) {
	for _, s := range subjects {
		for _, name := range names {
			s.change(step, version, name)
		}
	}
	awaitEachKind(e, subjects, deliveryTime, func(kind adapter.Capability) Verify { return isTold(step, listenersOf(kind, listeners...)...) })
}

func removeListeners(e *harness.Env) {
	names := []string{losesOneListener, losesLastListener, keepsListener}
	nameOf := map[string]string{removedFirst: losesOneListener, remaining: losesOneListener, removedOnly: losesLastListener, undisturbed: keepsListener}
	listeners := []string{removedFirst, remaining, removedOnly, undisturbed}
	subjects := subjectsOfEachKind(e, e.Process(), e.Server(), adapter.Command{}, toListen, toUnlisten)
	for _, s := range subjects {
		s.store(1, names...)
		for _, listener := range listeners {
			s.listen(nameOf[listener], ofKind(s.kind, listener))
		}
		s.requireInterest(names...)
	}
	e.Sleep(settlingTime)
	changeAndAwait(e, subjects, firstChange, 2, names, listeners...)

	for _, s := range subjects {
		for _, listener := range []string{removedFirst, removedOnly} {
			command := s.command(adapter.OpUnsubscribe, adapter.OpUnlisten, nameOf[listener])
			command.Listener = ofKind(s.kind, listener)
			s.client.Call(command.Listener, command)
		}
	}
	e.Sleep(time.Second) // a callback can be on its way
	e.Mark(listenersGone)
	changeAndAwait(e, subjects, secondChange, 3, names, remaining, undisturbed)
	e.Sleep(settlingTime)

	if e.Has(adapter.GRPC) {
		awaitEachKind(e, subjects, unsubscribeTime, unsubscribes)
		return
	}
	// Over HTTP, the polls must end. A change makes the client begin a new long poll.
	e.Sleep(unsubscribeTime)
	changeAndAwait(e, subjects, "third change", 4, []string{keepsListener}, undisturbed)
	e.Sleep(unsubscribeTime)
}

func remainingIsTold(kind adapter.Capability) Verify {
	return provided(isTold(firstChange, listenersOf(kind, removedFirst, remaining)...), isTold(secondChange, ofKind(kind, remaining)))
}

func removedAreNotTold(kind adapter.Capability) Verify {
	var checks []Verify
	for _, listener := range listenersOf(kind, removedFirst, removedOnly) {
		isRemoved := func(t *trace.Trace) trace.Result {
			if call := t.Call(listener); call != nil && !call.Succeeded() {
				return callFailed(call)
			}
			return isNotTold(listenersGone, listener, "its removal")(t)
		}
		checks = append(checks, provided(isTold(firstChange, listener), isRemoved))
	}
	return allOf(checks...)
}

// unsubscribes returns the check that a client lets the server know when the last listener is gone.
func unsubscribes(kind adapter.Capability) Verify {
	return func(t *trace.Trace) trace.Result {
		removal := t.Call(ofKind(kind, removedOnly))
		if removal == nil {
			return notReached(listenersGone)
		}
		item := itemOfCommand(removal.Command, "")
		deadline := t.After(removal.At, "the removal of the last listener")
		if withdrawals := t.Requests(removal.At, trace.Withdraw, item); len(withdrawals) > 0 {
			return deadline.Met(withdrawals[0].At, fmt.Sprintf("the client ended %s", item)).With(removal, withdrawals[0])
		}
		requests := trace.Filter(t.Wire, func(e *trace.Event) bool { return e.Does(trace.Add, item) || e.Does(trace.Read, item) })
		last := trace.Last(requests)
		if last == nil || last.Protocol == refserver.GRPC {
			return deadline.Missed(fmt.Sprintf("the client had not ended %s", item)).With(removal, last)
		}
		if last.At > removal.At+unsubscribeTime {
			return trace.Fail(trace.Unexpected, "the client still polled %s %v after its last listener was removed", item.Name,
				(last.At-removal.At).Round(time.Second)).With(removal, last)
		}
		return trace.Pass("the client stopped polling %s", item.Name)
	}
}

func readOwn(s *subject) adapter.Command { return s.read(misbehaving) }

func addAnother(s *subject) adapter.Command {
	s.store(1, addedByListener)
	return s.newListener(addedByListener, ofKind(s.kind, addedByListener))
}

// misbehave has a listener with a behaviour, and an ordinary one for another service or configuration. call returns the command for
// the behaviour adapter.Calls.
func misbehave(e *harness.Env, behaviour adapter.Behaviour, call func(*subject) adapter.Command, jobs ...byKind) []*subject {
	names := []string{misbehaving, undisturbed}
	subjects := subjectsOfEachKind(e, e.Process(), e.Server(), adapter.Command{}, append(jobs, toListen)...)
	for _, s := range subjects {
		s.store(1, names...)
		s.listen(undisturbed, ofKind(s.kind, undisturbed))
		s.requireInterest(undisturbed)
	}
	// A client can call a listener while it adds it, and then hang or crash. That is no failure of the set-up.
	e.Mark("listeners that " + string(behaviour))
	for _, s := range subjects {
		command := s.newListener(misbehaving, ofKind(s.kind, misbehaving))
		command.Behaviour = behaviour
		if call != nil {
			command.Call = new(call(s))
		}
		s.client.Start(command.Listener, command, deliveryTime)
	}
	e.Sleep(settlingTime)
	changeAndAwait(e, subjects, firstChange, 2, names, misbehaving)
	changeAndAwait(e, subjects, secondChange, 3, names, names...)
	if behaviour == adapter.Calls {
		awaitEachKind(e, subjects, deliveryTime, callsReturn)
	}
	return subjects
}

func survivesCalls(kind adapter.Capability) Verify { return allOf(callsReturn(kind), carriesOn(kind)) }

func addsListener(kind adapter.Capability) Verify {
	return allOf(survivesCalls(kind), serverLearnsOfListener(kind))
}

// serverLearnsOfListener returns the check that a listener which was added without an error exists. Without it, an adapter that
// ignores the call would pass.
func serverLearnsOfListener(kind adapter.Capability) Verify {
	return func(t *trace.Trace) trace.Result {
		returned := firstReturn(t, kind)
		if returned == nil || returned.Error != "" {
			return trace.Pass("the client did not accept the new listener")
		}
		item := itemOfCommand((&subject{kind: kind}).command(adapter.OpSubscribe, adapter.OpListen, addedByListener), "")
		deadline := t.After(returned.At, "the call returned")
		if request := firstInterest(t, kind, item); request != nil {
			return deadline.Met(max(request.At, returned.At), "the server had the new listener").With(returned, request)
		}
		return deadline.Missed(fmt.Sprintf("the server did not have %s", item)).With(returned)
	}
}

// firstReturn returns the end of the first call that the misbehaving listener has made, or nil.
func firstReturn(t *trace.Trace, kind adapter.Capability) *trace.Callback {
	listener := ofKind(kind, misbehaving)
	return trace.First(t.Callbacks, func(c *trace.Callback) bool { return c.Type == adapter.TypeReturned && c.Listener == listener })
}

// carriesOn returns the check that all listeners get a change after one of them has misbehaved.
func carriesOn(kind adapter.Capability) Verify {
	return func(t *trace.Trace) trace.Result {
		if len(t.Heard(ofKind(kind, misbehaving), 0)) == 0 {
			return trace.NotApplicable("the client did not call the listener, which therefore could not disturb it")
		}
		return isTold(secondChange, listenersOf(kind, undisturbed, misbehaving)...)(t)
	}
}

// callsReturn returns the check that the first call of a listener to its own client returns. An error is fine: a client may refuse it.
func callsReturn(kind adapter.Capability) Verify {
	return func(t *trace.Trace) trace.Result {
		heard := t.Heard(ofKind(kind, misbehaving), 0)
		if len(heard) == 0 {
			return trace.NotApplicable("the client did not call the listener")
		}
		deadline := t.After(heard[0].At, "the listener made it")
		returned := firstReturn(t, kind)
		if returned == nil {
			return deadline.Missed("the call to the client had not returned").With(heard[0])
		}
		return deadline.Met(returned.At, "the call to the client returned").With(heard[0], returned)
	}
}
