package suite

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

const firstCallsID = "connection.first-calls"

const (
	// arrivalTime is the limit of the requirement. It is that long for listeners whose first poll waits for a timer, or for another poll.
	arrivalTime = 40 * time.Second
	// promptTime is the limit for all other first calls, on a machine that has started the adapter quickly.
	promptTime = 10 * time.Second
	// promptTimeOver marks the end of that time.
	promptTimeOver = "end of the time for the first calls"
)

// readService is a service that the first calls read, without a listener.
const readService = "prices"

func firstCallsScenario() Scenario {
	return Scenario{
		ID: firstCallsID, Description: "A client registers, subscribes, reads and listens in a namespace of a healthy server.",
		Duration: 2 * time.Second, Needs: needs{makesFirstCalls},
		Run: func(e *harness.Env) { firstCalls(e, arrivalTime) },
		Checks: append(arrivalChecks(),
			Check{ID: "connection.handshake.grpc", Needs: needs{adapter.GRPC}, Verify: shakesHands},
			Check{ID: "connection.request-id.http", Verify: hasNewRequestIDs},
		),
	}
}

func arrivalChecks() []Check {
	const id = "connection.calls-arrive."
	return []Check{
		{ID: id + "instance", Needs: registers, Verify: allOf(callsArrive(adapter.Naming, adapter.OpRegister), fieldsArrive)},
		{ID: id + "subscription", Needs: subscribes, Verify: callsArrive(adapter.Naming, adapter.OpSubscribe)},
		{ID: id + "listener", Needs: listens, Verify: callsArrive(adapter.Config, adapter.OpListen)},
		{ID: id + "service-read", Needs: needs{readsService}, Verify: callsArrive(adapter.Naming, adapter.OpInstances, adapter.OpSelect)},
		{ID: id + "config-read", Needs: gets, Verify: callsArrive(adapter.Config, adapter.OpGet)},
	}
}

// firstCalls makes the calls that other scenarios have in their set-up. Here their failure is a finding, and ends the scenario.
func firstCalls(e *harness.Env, limit time.Duration) *workload {
	w := newWorkload(e, ownNamespace, e.Server())
	e.Check(w.servers[0].Register(readService, "192.0.2.100", 8080, refserver.InNamespace(ownNamespace)))
	for _, kind := range kindsFor(e) {
		if !w.makeFirstCalls(kind, limit) {
			return w
		}
	}

	if !awaitArrival(e, limit) {
		e.Note(e.Now(), promptTimeOver, "")
		awaitArrival(e, arrivalTime-limit)
	}
	return w
}

// makeFirstCalls reports whether all calls that the library has have succeeded.
func (w *workload) makeFirstCalls(kind adapter.Capability, limit time.Duration) bool {
	client := w.Process().NewClient(kind)
	w.keep(kind, client)
	works := func(name string, command adapter.Command) bool {
		call := client.CallWithin(limit, name, command)
		return call.Succeeded() || call.Answer.Unsupported
	}

	create := w.settings
	create.Op = adapter.OpCreate
	create.Kind = kind
	if !works("create "+string(kind), create) {
		return false
	}

	commands := w.commands(kind)
	if kind == adapter.Naming {
		commands = append(commands, adapter.Command{Op: readOp(w.Env), Service: readService})
	}
	for _, command := range commands {
		if !works(string(command.Op), command) {
			return false
		}
	}
	return true
}

// awaitArrival waits until all calls have arrived or one has failed, and reports whether that has happened. It also notices a library
// that polls its configurations.
func awaitArrival(e *harness.Env, limit time.Duration) bool {
	awaited := allCallsArrive
	if e.IsProbing {
		awaited = basicCallsArrive
	}

	isDecided := func(t *trace.Trace) bool { return awaited(t).Code != trace.Unexercised }
	end := e.Now() + limit
	e.Await(limit, func(t *trace.Trace) bool { return isDecided(t) || pollsConfigurations(t) })

	if e.Has(adapter.Notifications) && e.Holds(pollsConfigurations) {
		e.Lack(adapter.Notifications)
		e.Note(e.Now(), trace.PollsConfigurations, "")
	}
	return e.Await(end-e.Now(), isDecided)
}

// pollsConfigurations reports whether a client keeps reading a configuration for its listener, and has sent no long poll.
func pollsConfigurations(t *trace.Trace) bool {
	item := itemOfCommand(adapter.Command{DataID: watchedConfig, Group: otherGroup}, ownNamespace)
	reads := trace.Filter(t.Requests(0, trace.Read, item), func(e *trace.Event) bool { return e.OK() && e.Protocol == refserver.HTTP })
	return len(reads) > 1 && trace.Last(reads).At-reads[0].At >= time.Second && len(t.Requests(0, trace.Add, item)) == 0
}

// basicCallsArrive judges what nearly all other scenarios rely on. Most of them can do with a wrong field, or without the further
// listeners of a client.
func basicCallsArrive(t *trace.Trace) trace.Result {
	basic := *t
	basic.Calls = trace.Filter(t.Calls, func(c *trace.Call) bool { return c.Command.Listener == "" || !c.Succeeded() || c == t.Call(c.Name) })
	return allCallsArrive(&basic)
}

func allCallsArrive(t *trace.Trace) trace.Result {
	results := []trace.Result{trace.Pass("the library has none of the calls")}
	for _, call := range t.Calls {
		if !call.Answer.Unsupported {
			results = append(results, callArrives(t, call))
		}
	}
	return worst(results...)
}

func callsArrive(kind adapter.Capability, ops ...adapter.Op) Verify {
	return func(t *trace.Trace) trace.Result {
		if create := t.Call("create " + string(kind)); create != nil && !create.Succeeded() {
			return callFailed(create)
		}

		var results []trace.Result
		for _, call := range t.Calls {
			if slices.Contains(ops, call.Command.Op) && !call.Answer.Unsupported {
				results = append(results, callArrives(t, call))
			}
		}
		return worst(results...)
	}
}

func callArrives(t *trace.Trace, call *trace.Call) trace.Result {
	switch {
	case !call.Succeeded():
		return callFailed(call)
	case call.Command.Op == adapter.OpCreate: // a client may connect only for its first call
		return trace.Pass("the client was created")
	}

	item := itemOfCommand(call.Command, ownNamespace)
	requests := trace.Filter(t.Between(call.At, t.End), func(e *trace.Event) bool { return e.IsAbout(item) })
	what := "a read of " + item.Subject()
	arrival := trace.First(requests, (*trace.Event).OK)
	if leavesItem(call.Command) {
		what = item.String()
		arrival = nil
		if held := trace.Find(t.Gained(0, t.End), item); held != nil {
			arrival = held.First
		}
	}

	deadline := t.After(call.At, "the call "+string(call.Command.Op))
	if arrival != nil {
		return deadline.Met(arrival.At, what+" arrived").With(call, arrival)
	}

	rejected := trace.First(requests, func(e *trace.Event) bool { return e.IsRejected() && !e.ReadsConfiguration() })
	mayWaitForTimer := call.Command.Listener != "" && rejected == nil
	if over := t.Mark(promptTimeOver); over != nil && !mayWaitForTimer {
		deadline.Limit = over.At - call.At
	}

	missed := deadline.Missed("the server did not have " + what)

	// A later call that has lost its group can replace the item.
	for _, other := range t.Calls[slices.Index(t.Calls, call):] {
		cause, request := misunderstanding(onlyOf(t, other), other.Command, ownNamespace)
		if other.Name == call.Name && cause != "" {
			missed.Reason += "; " + cause
			return missed.With(call, other, request)
		}
	}
	return missed.With(call, trace.Last(requests))
}

// onlyOf returns the events from a call on, without the requests that are about the items of other calls.
func onlyOf(t *trace.Trace, call *trace.Call) []*trace.Event {
	item := itemOfCommand(call.Command, ownNamespace)
	return trace.Filter(t.Between(call.At, t.End), func(e *trace.Event) bool {
		isOfOther := func(other *trace.Call) bool { return e.IsAbout(itemOfCommand(other.Command, ownNamespace)) }
		return e.IsAbout(item) || !slices.ContainsFunc(t.Calls, isOfOther)
	})
}

// leavesItem reports whether the server keeps something for a command, which it does not for a read.
func leavesItem(command adapter.Command) bool {
	return command.Instance != nil || command.Listener != ""
}

// fieldsArrive never passes, so that the check beside it reports the time.
func fieldsArrive(t *trace.Trace) trace.Result {
	for _, call := range callsOf(t, string(adapter.OpRegister)) {
		held := trace.Find(t.Gained(0, t.End), itemOfCommand(call.Command, ownNamespace))
		if held == nil {
			continue
		}
		if difference := differenceOf(call.Command.Instance, held.Instance); difference != "" {
			return trace.Fail(trace.Wrong, "after the call register, %s arrived with %s", held.Item, difference).With(call, held.First)
		}
	}
	return trace.NotApplicable("no field was changed")
}
