package suite

import (
	"regexp"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

func connectingScenarios() []Scenario {
	return []Scenario{
		{
			ID: "connection.idle", Description: "A client is left alone.", Duration: idleTime + 2*time.Second, Needs: holdsOverGRPC,
			Run: func(e *harness.Env) {
				startWorkload(e)
				e.Mark(idle)
				e.Sleep(idleTime)
			},
			Checks: []Check{
				{ID: "connection.health-check.grpc", Verify: checksIdleConnections},
				{ID: "connection.kept.grpc", Verify: keepsIdleConnections},
			},
		},
		{
			ID: "connection.no-abilities", Description: "A server promises its abilities, and does not send them.",
			Duration: 8 * time.Second,
			Needs:    holdsOverGRPC, Since: "2.5", Run: withholdAbilities,
			Checks: []Check{{ID: "connection.missing-abilities.grpc", Verify: leavesWithoutAbilities}},
		},
		{
			ID: "connection.lost-ability", Description: "After a cut, a server no longer announces persistent instances over gRPC.",
			Duration: 8 * time.Second, Needs: needs{adapter.GRPC, adapter.CanRegister, adapter.Persistent}, Since: "2.5", Run: loseAbility,
			Checks: []Check{{ID: "connection.abilities-renewed.grpc", Verify: renewsAbilities}},
		},
		{
			ID: "connection.persistent", Description: "Clients register persistent instances on servers of the lines 2.0 and 3.2.",
			Duration: 2 * time.Second, Needs: needs{adapter.GRPC, adapter.CanRegister, adapter.Persistent}, Run: registerOnTwoLines,
			Checks: []Check{
				{ID: "connection.persistent-by-ability.with-ability", Verify: registersPersistent(lineWithAbility)},
				{ID: "connection.persistent-by-ability.without-ability", Verify: registersPersistent(lineWithoutAbility)},
			},
		},
	}
}

// ownNamespace is that of the scenarios which do not use the default one.
const ownNamespace = "staging"

// callFailed is the failure of a call that had to succeed.
func callFailed(call *trace.Call) trace.Result {
	code := trace.Wrong
	if !call.Returned() {
		code = trace.Missing
	}
	return trace.Fail(code, "the call %s %s", call.Command.Op, call.Problem()).With(call)
}

func shakesHands(t *trace.Trace) trace.Result {
	// The stream and the requests are read by different goroutines, so their order can change on arrival.
	const overtaking = time.Second
	var results []trace.Result
	connections := t.Connections()
	isChecked := map[[2]string]bool{}
	for _, e := range trace.Filter(t.Wire, func(e *trace.Event) bool { return e.IsRequest() && e.Protocol == refserver.GRPC }) {
		key := [2]string{e.Server, e.Connection}
		if e.Operation == "ServerCheckRequest" {
			isChecked[key] = true
		}
		if len(e.Actions) == 0 { // servers take checks in any order
			continue
		}
		own := trace.First(connections, func(c *trace.Connection) bool { return c.Owns(e) })
		switch {
		case !isChecked[key]:
			return trace.Fail(trace.Unexpected, "the client sent %s on a connection without a server check", e.Operation).With(e)
		case own == nil:
			return trace.Fail(trace.Unexpected, "the client sent %s on a connection without a set-up", e.Operation).With(e)
		case own.SetUp.At > e.At+overtaking:
			return trace.Fail(trace.Unexpected, "the client sent %s before the set-up", e.Operation).With(e, own.SetUp)
		}
		results = []trace.Result{trace.Pass("the server check and the set-up came first")}
	}
	return worst(results...)
}

var uuid = regexp.MustCompile(`^[[:xdigit:]]{8}(-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}$`)

func hasNewRequestIDs(t *trace.Trace) trace.Result {
	const header = "Nacos-Request-Id"
	requests := trace.Filter(t.Wire, func(e *trace.Event) bool { return e.IsRequest() && e.Protocol == refserver.HTTP })
	if trace.First(requests, func(e *trace.Event) bool { return e.Header(header) != "" }) == nil {
		return trace.NotApplicable("the client does not send the header %s", header)
	}
	seen := map[string]*trace.Event{}
	for _, e := range requests {
		id := e.Header(header)
		switch {
		case !uuid.MatchString(id):
			return trace.Fail(trace.Wrong, "a request has %q in the header", id).With(e)
		case seen[id] != nil:
			return trace.Fail(trace.Wrong, "two requests have the id %s", id).With(seen[id], e)
		}
		seen[id] = e
	}
	return trace.Pass("%d requests had different ids", len(requests))
}

const (
	// idle marks the start of a time without calls and changes, which lasts until the first fault.
	idle     = "idle"
	idleTime = 20 * time.Second
)

// calm returns the time up to which nothing has disturbed the client.
func calm(t *trace.Trace) time.Duration {
	if len(t.Faults) > 0 {
		return t.Faults[0].At
	}
	return t.End
}

// eachIdleConnection judges the connections that were open at the mark idle. A trace without it counts from the set-up of each.
func eachIdleConnection(t *trace.Trace, judge func(c *trace.Connection, from, until time.Duration) trace.Result) trace.Result {
	var results []trace.Result
	for _, c := range t.Connections() {
		from := c.SetUp.At
		if mark := t.Mark(idle); mark != nil {
			from = mark.At
		}
		if c.IsOpenAt(from) && from < calm(t) {
			results = append(results, judge(c, from, calm(t)))
		}
	}
	return worst(results...)
}

func checksIdleConnections(t *trace.Trace) trace.Result {
	return eachIdleConnection(t, func(c *trace.Connection, from, until time.Duration) trace.Result {
		if !c.IsOpenAt(until) {
			return trace.NotApplicable("the connection has ended")
		}
		// A client takes a push for a sign of life too, but not the detection with which the server asks a silent client.
		signs := trace.Filter(t.Between(from, until), func(e *trace.Event) bool {
			return c.Owns(e) && (e.IsRequest() || e.IsPush() && !e.IsPush(detection))
		})
		return regular(t, signs, from, until, "requests of "+clientOf(c)).With(c.SetUp)
	})
}

// regular checks that no pause between events is longer than the limit. What is their name in the plural.
func regular(t *trace.Trace, events []*trace.Event, from, until time.Duration, what string) trace.Result {
	if until-from <= t.Limit {
		return trace.NotExercised("%s were observed for only %s", what, reports.Duration(until-from))
	}
	var longest time.Duration
	var before *trace.Event
	for _, e := range events {
		if pause := e.At - from; pause > t.Limit {
			return trace.Fail(trace.Missing, "a pause of %s between %s", reports.Duration(pause), what).With(before, e)
		}
		longest = max(longest, e.At-from)
		from = e.At
		before = e
	}
	if until-from > t.Limit {
		return trace.Fail(trace.Missing, "no %s for %s", what, reports.Duration(until-from)).With(before)
	}
	return trace.Pass("the longest pause between %s was %s", what, reports.Duration(longest))
}

func keepsIdleConnections(t *trace.Trace) trace.Result {
	return eachIdleConnection(t, func(c *trace.Connection, from, until time.Duration) trace.Result {
		switch {
		case c.IsOpenAt(until):
			return trace.Pass("the connections stayed open for %s", reports.Duration(until-from))
		case c.End.ByClient: // a client that was short of time for a health check may do so
			return trace.Fail(trace.Missing, "%s ended its connection after %s", clientOf(c), reports.Duration(c.End.At-from)).With(c.End)
		}
		return trace.NotApplicable("the server has ended the connection")
	})
}

func isSetUpAck(m refserver.Message) bool { return m.Operation == "SetupAckRequest" }

func withholdAbilities(e *harness.Env) {
	server := e.Server()
	server.DropPushes(1, isSetUpAck)
	w := newWorkload(e, "", server)
	settings := w.settings
	settings.Kind = anyKind(e)
	// Some clients connect only for their first call, and either step may fail for lack of a connection.
	if client, create := e.Process().TryCreate("create", settings); create.Succeeded() {
		client.Call("first call", w.commands(settings.Kind)[0])
	}
	e.Require("the client had not set up a connection", func(t *trace.Trace) bool { return len(t.Connections()) > 0 })
	e.Mark("connected")
	e.Sleep(time.Second)
	awaitVerdict(e, 20*time.Second, leavesWithoutAbilities)
}

func leavesWithoutAbilities(t *trace.Trace) trace.Result {
	dropped := trace.First(t.Wire, func(e *trace.Event) bool { return e.Kind == refserver.EventDropped })
	if dropped == nil {
		return trace.NotApplicable("the client does not negotiate abilities")
	}
	c := trace.First(t.Connections(), func(c *trace.Connection) bool { return c.Owns(dropped) })
	deadline := t.After(dropped.At, "its set-up")
	if c == nil || c.End == nil {
		return deadline.Missed("the connection was still open").With(dropped)
	}
	return deadline.Met(c.End.At, "the connection was closed").With(dropped, c.End)
}

const persistentOverGRPC = "PersistentInstanceRequest"

func loseAbility(e *harness.Env) {
	// Every real server without the ability takes persistent instances over v1.
	if lines := release.LinesWith("http.v1"); !slices.Contains(lines, e.Line) {
		e.Line = lines[len(lines)-1]
	}

	server := e.Server()
	client := e.Naming(server)
	client.Must(adapter.Command{Op: adapter.OpRegister, Service: ownService, Instance: ephemeral(1)}) // so that it needs a connection
	client.Call("with the ability", adapter.Command{Op: adapter.OpRegister, Service: "database", Instance: persistent(2)})
	server.ChangePushes(refserver.Always, isSetUpAck, func(m refserver.Message) refserver.Message {
		m.Body = `{"headers":{},"module":"internal","abilityTable":{"anotherAbility":true}}`
		return m
	})
	e.Cut(0, server)
	if awaitRecovery(e, recoveryTime, reconnects(trace.Cut)) {
		client.Call("without the ability", adapter.Command{Op: adapter.OpRegister, Service: "database", Instance: persistent(3)})
	}
}

func renewsAbilities(t *trace.Trace) trace.Result {
	uses := trace.Filter(t.Wire, func(e *trace.Event) bool { return e.IsRequest() && e.Operation == persistentOverGRPC })
	call := t.Call("without the ability")
	switch {
	case len(uses) == 0:
		return trace.NotApplicable("the client never uses the ability")
	case call == nil:
		return trace.NotApplicable("the client has not reconnected")
	case trace.Last(uses).At >= call.At:
		announced := trace.Last(trace.Filter(t.Wire, func(e *trace.Event) bool { return e.IsPush("SetupAckRequest") }))
		return trace.Fail(trace.Unexpected, "the client sent %s without the ability", persistentOverGRPC).With(announced, trace.Last(uses))
	}
	return trace.Pass("the client used the ability only on the connection that had it")
}

const (
	lineWithAbility    behaviour.Line = "3.2"
	lineWithoutAbility behaviour.Line = "2.0"
)

func registerOnTwoLines(e *harness.Env) {
	for _, line := range []behaviour.Line{lineWithAbility, lineWithoutAbility} {
		client := e.Naming(e.Server(refserver.WithBehaviour(e.Behaviour(line))))
		client.Must(adapter.Command{Op: adapter.OpRegister, Service: ownService, Instance: ephemeral(1)}) // shows that it is connected
		register := adapter.Command{Op: adapter.OpRegister, Service: "on-" + string(line), Instance: persistent(2)}
		client.Call("register on "+string(line), register)
	}
}

func registersPersistent(line behaviour.Line) Verify {
	return func(t *trace.Trace) trace.Result {
		call := t.Call("register on " + string(line))
		if call == nil {
			return worst()
		}
		requests := t.Requests(call.At, trace.Add, itemOfCommand(call.Command, ""))
		accepted := trace.First(requests, (*trace.Event).OK)
		switch {
		case !call.Succeeded():
			return callFailed(call).With(trace.Last(requests))
		case accepted == nil:
			return trace.Fail(trace.Wrong, "the call succeeded, but the server has accepted no registration").
				With(call, trace.Last(requests))
		case accepted.Actions[0].Instance.Ephemeral:
			return trace.Fail(trace.Wrong, "the instance was registered as ephemeral").With(call, accepted)
		}
		return trace.Pass("registered with %s", accepted.Operation)
	}
}
