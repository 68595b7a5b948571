package suite

import (
	"fmt"
	"net/http"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/reports"
)

// state is a situation in which a client has nothing to do but wait.
type state struct {
	name, description string
	needs             needs
	// enter brings the client into the state, and calls observe while the state lasts.
	enter func(e *harness.Env, observe func())
}

// states lacks idle and closed clients, which closingScenarios measure.
var states = []state{
	{"unused", "Clients are created, and not used.", needs{makesFirstCalls}, leaveUnused},
	{"missing", "Clients listen to a service and a configuration that do not exist.", needs{listensToAny}, listenToMissing},
	{"withdrawn", "An application withdraws all its instances and listeners.", needs{holdsAny, withdrawsAny}, withdrawAll},
	{"outage", "The only server cannot be reached.", needs{holdsAny}, loseServer},
	{"reconnected", "The connections were cut a while ago.", needs{holdsAny}, recoverFromCut},
	{"errors", "A server answers all requests for data with error 500.", needs{holdsAny}, rejectAll(http.StatusInternalServerError)},
	{"forbidden", "A server answers all requests for data with error 403.", needs{holdsAny}, rejectAll(http.StatusForbidden)},
}

const withdrawsAny = adapter.CanDeregister + adapter.Or + adapter.CanUnsubscribe + adapter.Or + adapter.CanUnlisten

const (
	// inState is the mark at which the observation of a state begins, and the name of its measurements.
	inState   = "measurement of the state"
	stateTime = 10 * time.Second
)

func stateScenarios() (scenarios []Scenario) {
	for _, s := range states {
		scenarios = append(scenarios, Scenario{
			ID: "lifecycle.state-" + s.name, Description: s.description, Duration: stateTime + 8*time.Second, Needs: s.needs,
			Run: func(e *harness.Env) { s.enter(e, func() { observeState(e) }) },
			Checks: []Check{
				{ID: "lifecycle.processor-time." + s.name, Needs: needs{adapter.ProcessorTime}, Verify: usesLittleProcessorTime(inState)},
				{ID: "lifecycle.request-rate." + s.name, Verify: sendsFewRequests},
			},
		})
	}
	return scenarios
}

func observeState(e *harness.Env) {
	e.Mark(inState)
	end := e.Now() + stateTime

	e.Sleep(stateTime / 2) // by then the timers of a client have noticed the state
	measureProcessorTime(e, inState)
	e.Sleep(end - e.Now())
}

func leaveUnused(e *harness.Env, observe func()) {
	subjectsOfEachKind(e, e.Process(), e.Server(), adapter.Command{})
	observe()
}

func listenToMissing(e *harness.Env, observe func()) {
	for _, s := range subjectsOfEachKind(e, e.Process(), e.Server(), adapter.Command{}, toListen) {
		s.client.Call(staysMissing, s.newListener(staysMissing, string(s.kind))) // some clients report an empty list as an error
	}
	observe()
}

// opposites has the operation that undoes another one.
var opposites = map[adapter.Op]adapter.Op{
	adapter.OpRegister: adapter.OpDeregister, adapter.OpSubscribe: adapter.OpUnsubscribe, adapter.OpListen: adapter.OpUnlisten,
}

func withdrawAll(e *harness.Env, observe func()) {
	w := startWorkload(e)
	for _, kind := range kindsFor(e) {
		for _, command := range w.commands(kind) {
			if leavesItem(command) {
				command.Op = opposites[command.Op]
				w.client(kind).Call(string(command.Op), command)
			}
		}
	}
	observe()
}

func loseServer(e *harness.Env, observe func()) {
	e.Unreachable(trace.Fault{Kind: trace.Outage}, observe, startWorkload(e).servers...)
}

func recoverFromCut(e *harness.Env, observe func()) {
	e.Cut(time.Second, startWorkload(e).servers...)
	e.AwaitPass(stateTime, restores(trace.Cut))
	observe()
}

func rejectAll(code int) func(*harness.Env, func()) {
	return func(e *harness.Env, observe func()) {
		server := startWorkload(e).servers[0]
		e.Fault(trace.Fault{Kind: trace.Refusal}, func() {
			server.FailNext(refserver.Always, isForData, refserver.Failure{Status: code, Code: code, Message: http.StatusText(code), Typed: true})
			server.CloseConnections() // so that the client has something to ask for
			observe()
		})
	}
}

func sendsFewRequests(t *trace.Trace) trace.Result {
	// The Java client 1.4 sends about 75 requests while they fail. A busy loop stays below that limit on a slow machine.
	const allowed, shortestPause = 250, 25 * time.Millisecond

	begin := t.Mark(inState)
	if begin == nil && t.Mark(harness.Flooded) != nil {
		return busyLoop(t)
	}
	if begin == nil {
		return notReached(inState)
	}

	requests := trace.Filter(t.Between(begin.At, begin.At+stateTime), func(e *trace.Event) bool { return e.IsRequest() || e.IsRefused() })
	found := fmt.Sprintf("%d requests and attempts to connect in %s", len(requests), reports.Duration(stateTime))
	if len(requests) > allowed {
		return trace.Fail(trace.TooOften, "at least %s", found).With(begin, requests[allowed-1], requests[allowed])
	}
	if loops := trace.BusyLoops(requests, shortestPause); len(loops) > 0 {
		return trace.Fail(trace.TooOften, "the client %s", loops[0]).With(begin, loops[0].First, loops[0].Last)
	}
	return trace.Pass("%s", found)
}

// busyLoop is the failure of a client that has filled the trace.
func busyLoop(t *trace.Trace) trace.Result {
	return trace.Fail(trace.TooOften, "the client was in a busy loop of requests or callbacks").With(trace.Last(t.Wire))
}
