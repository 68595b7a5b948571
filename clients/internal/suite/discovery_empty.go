package suite

import (
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
)

const protectedService, unprotectedService = "protected", "unprotected"

// emptyServices uses two services, because the clients share their cache folder.
func emptyServices(e *harness.Env) {
	server := e.Server()
	subscribe := func(protection *bool, service, listener string) *subject {
		s := newSubject(e, server, adapter.Command{Kind: adapter.Naming, EmptyProtection: protection})
		s.store(1, service)
		s.listen(service, listener)
		s.requireInterest(service)
		return s
	}
	var unprotected, protected *subject
	if e.Has(adapter.EmptyProtection) {
		unprotected = subscribe(new(false), unprotectedService, unprotectedListener)
		protected = subscribe(new(true), protectedService, protectedListener)
	} else {
		unprotected = subscribe(nil, unprotectedService, unprotectedListener)
	}
	e.Sleep(settlingTime)

	expectCallback(e, unprotectedListener, lastRemoval, noData)
	unprotected.removeInstance(unprotectedService, *ephemeral(1))
	if protected != nil {
		e.Mark(lastRemoval)
		protected.removeInstance(protectedService, *ephemeral(1))
		e.Await(deliveryTime, func(t *trace.Trace) bool { return emptyListFor(t, protectedService) != nil })
		e.Sleep(settlingTime)
		readOnce(e, protected.client, readOfProtected, protected.valueAt(1), protected.read(protectedService))
	}
	e.AwaitPass(deliveryTime, isTold(lastRemoval, unprotectedListener))
}

// emptyListFor returns the first push or answer that has given the client an empty list of a service, or nil.
func emptyListFor(t *trace.Trace, service string) *trace.Event {
	item := itemOfCommand(adapter.Command{Service: service}, "")
	return trace.First(t.Wire, func(e *trace.Event) bool {
		if e.IsPush() {
			list := listIn(e)
			return strings.TrimPrefix(list.Name, trace.DefaultGroup+"@@") == service && len(list.Hosts) == 0
		}
		return e.Does(trace.Read, item) && strings.Contains(e.Body, `"hosts":[]`)
	})
}

func ignoresEmptyList(t *trace.Trace) trace.Result {
	if t.Mark(readOfProtected) == nil || emptyListFor(t, protectedService) == nil {
		return trace.NotExercised("the client with protection got no empty list")
	}
	return allOf(isNotTold(lastRemoval, protectedListener, "the "+lastRemoval), ifCalled(readOfProtected, returnsAtOnce(readOfProtected)))(t)
}

// neverFilled is a service without instances.
const neverFilled = "never-filled"

func subscribeToNothing(e *harness.Env) {
	s := newSubject(e, e.Server(), adapter.Command{Kind: adapter.Naming, EmptyProtection: new(true)})
	s.client.Call(neverFilled, s.newListener(neverFilled, neverFilled)) // some clients report the empty list as an error
	s.requireInterest(neverFilled)
	s.Started()
	e.Sleep(readRateTime + time.Second)
}

// pausesAfterEmptyList looks at a client that has no list in its cache, because it has ignored all that it got.
func pausesAfterEmptyList(t *trace.Trace) trace.Result {
	// Servers ask for a poll every 3 s at most, and the subscription itself can take two queries.
	const allowed = 6
	first := emptyListFor(t, neverFilled)
	if first == nil {
		return trace.NotExercised("the client got no empty list")
	}
	item := itemOfCommand(adapter.Command{Service: neverFilled}, "")
	queries := trace.Filter(t.Between(first.At, first.At+readRateTime), func(e *trace.Event) bool {
		return e.Does(trace.Read, item) || e.Does(trace.Add, item)
	})
	if len(queries) > allowed {
		return trace.Fail(trace.TooOften, "the client asked for %s at least %d times in %v", item.Name, len(queries), readRateTime).
			With(queries[1], queries[2])
	}
	return trace.Pass("the client asked for %s %d times in %v", item.Name, len(queries), readRateTime)
}
