package suite

import (
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

// This file has the faults during which the client knows no healthy server.

// Steps of the scenarios in this file; see ofKind.
const (
	refusalsBegin     = "begin of the errors"
	readOfLastValue   = "read before the errors"
	readInRefusals    = "read during the errors"
	readAfterRefusals = "read during an outage after the errors"
	readOfUntouched   = "read of a configuration that has met no error"
)

// refusingServer starts a server, and returns it with the settings of its clients and the function that begins the fault.
type refusingServer func(*harness.Env) (server *refserver.Server, settings adapter.Command, inject func())

func answerUnavailable(e *harness.Env) (*refserver.Server, adapter.Command, func()) {
	failure := unavailable
	failure.Typed = true

	server := e.Server()
	return server, adapter.Command{}, func() { server.FailNext(refserver.Always, isForData, failure) }
}

func refuseLogins(e *harness.Env) (*refserver.Server, adapter.Command, func()) {
	var isRefusing atomic.Bool
	server := guardedServer(e, 0, func() *refserver.Failure {
		if isRefusing.Load() {
			return &refserver.Failure{Status: http.StatusForbidden, Message: "unknown user!"}
		}
		return nil
	})

	return server, account, func() {
		isRefusing.Store(true)
		server.RevokeTokens()
	}
}

// refusalScenario returns the scenario of a fault. During names the fault in the reasons of checks.
func refusalScenario(name, description, during string, n needs, start refusingServer) Scenario {
	scenario := Scenario{
		ID: "connection." + name, Description: description + " Clients make all their calls, and read what their listeners had got.",
		Duration: 28 * time.Second, Needs: n, Run: func(e *harness.Env) { callWithoutHealthyServer(e, start) },
	}

	for _, kind := range bothKinds {
		variant := "." + name + "-" + string(kind)
		scenario.Checks = append(scenario.Checks,
			Check{ID: "connection.survives-refusals" + variant, Needs: needsOf(kind, toAsk), Verify: everyCallReturns(kind, during)},
			Check{ID: "cache.last-value" + variant, Needs: needsOf(kind, toRead), Verify: keepsLastValue(kind)},
		)
	}
	return scenario
}

func callWithoutHealthyServer(e *harness.Env, start refusingServer) {
	const noticed = 11 * time.Second // by then a poll over HTTP has failed

	server, settings, inject := start(e)
	subjects := subjectsOfEachKind(e, e.Process(), server, settings, toAsk)
	for _, s := range subjects {
		s.prepareRefusals()
	}

	e.Mark(refusalsBegin)
	inject()
	for _, s := range subjects {
		s.store(2, wakesPolls)
	}
	e.Sleep(noticed)

	for _, s := range subjects {
		readOnce(e, s.client, ofKind(s.kind, readInRefusals), s.valueAt(2), s.read(watchedName))
		s.callEachOnce()
	}
	settings.Servers = harness.Addresses(server)
	startNewClients(e, settings)

	for _, s := range subjects {
		if s.kind == adapter.Config && e.Has(adapter.Snapshot) {
			s.duringOutage(func() {
				readOnce(e, s.client, ofKind(s.kind, readAfterRefusals), s.valueAt(2), s.read(watchedName))
				readOnce(e, s.client, readOfUntouched, s.valueAt(1), s.read(ordinary))
			})
		}
	}
}

// wakesPolls changes during the fault, so that a client with an open long poll meets the fault too.
const wakesPolls = "wakes-polls"

// prepareRefusals makes the calls that callEachOnce undoes, and lets the client read version 1 and then learn of version 2.
func (s *subject) prepareRefusals() {
	s.store(1, watchedName, wakesPolls, ordinary)
	s.newRounds(2)
	s.client.Call("first read", s.read(watchedName))
	s.client.Call("first read", s.read(ordinary))

	listener := ofKind(s.kind, watchedName)
	s.client.Call("listen", s.newListener(watchedName, listener))
	s.client.Call("listen", s.newListener(wakesPolls, ofKind(s.kind, wakesPolls)))
	for _, o := range s.operations() {
		if slices.ContainsFunc(operations, func(other operation) bool { return other.undoes == o.op }) {
			s.client.Call("call before the errors", s.commandOf(o, 1))
		}
	}
	if s.canListen() {
		item := itemOfCommand(s.read(watchedName), s.namespace)
		s.Await(harness.SetUpTime, func(t *trace.Trace) bool { return firstInterest(t, s.kind, item) != nil })
	}

	s.change(firstChange, 2, watchedName)
	s.awaitCallbacks(firstChange, listener)

	// Reads of a service can have a subscription of their own. A read of a configuration would renew its snapshot.
	if s.kind == adapter.Naming || !s.canListen() {
		keepTrying(s.Env, deliveryTime, reading(s.Env, s.client, ofKind(s.kind, readOfLastValue), s.valueAt(2), s.read(watchedName)))
	}
	s.Sleep(time.Second) // some clients write their files in the background
}

func (s *subject) callEachOnce() {
	for _, o := range s.operations() {
		round := 2
		if o.undoes != "" {
			round = 1
		}

		if call := s.client.Call(ofKind(s.kind, callsInFault), s.commandOf(o, round)); !call.Returned() {
			return
		}
	}
}

func everyCallReturns(kind adapter.Capability, during string) Verify {
	return func(t *trace.Trace) trace.Result {
		calls := callsOf(t, ofKind(kind, callsInFault))
		if len(calls) == 0 {
			return notReached(callsInFault)
		}

		namespace := t.Call("create").Command.Namespace
		if namespace == "public" {
			namespace = ""
		}
		for _, call := range calls {
			switch op := call.Command.Op; {
			case !call.Returned():
				return trace.Fail(trace.Missing, "%s, the call %s %s", during, op, call.Problem()).With(call)
			case roleOf(op) == roleWrite && call.Succeeded() && !isAccepted(t, call, namespace):
				return trace.Fail(trace.Wrong, "%s, the call %s succeeded, although no server has accepted it", during, op).With(call)
			}
		}
		return trace.Pass("%s, all %d calls returned, and each write reported its failure", during, len(calls))
	}
}

// keepsLastValue returns the check of what a client shows during and after the errors, if it had got version 2 before.
func keepsLastValue(kind adapter.Capability) Verify {
	listener := ofKind(kind, watchedName)
	knows := func(t *trace.Trace) trace.Result {
		if t.Mark(ofKind(kind, readOfLastValue)) != nil {
			return returnsInTime(ofKind(kind, readOfLastValue), "the change")(t)
		}
		return isTold(firstChange, listener)(t)
	}

	return provided(knows, func(t *trace.Trace) trace.Result {
		step := ofKind(kind, readInRefusals)
		call := t.Call(step)
		if call == nil {
			return notReached(step)
		}

		last := t.Mark(step).Value
		begin := t.Mark(refusalsBegin)
		if other := trace.First(t.Heard(listener, begin.At), func(c *trace.Callback) bool { return shown(c.Message) != last }); other != nil {
			return trace.Fail(trace.Wrong, "during the errors, the listener got %s in place of %s", shown(other.Message), last).With(begin, other)
		}

		results := []trace.Result{trace.Pass("the %s reported the error", step)}
		if call.Answer.Error == "" {
			results[0] = firstRead(t, step)
		}
		// Another check is about a client whose snapshots never work.
		if after := ofKind(kind, readAfterRefusals); t.Mark(after) != nil && firstRead(t, readOfUntouched).Passed() {
			results = append(results, firstRead(t, after))
		}
		return worst(results...)
	})
}
