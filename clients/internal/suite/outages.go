package suite

import (
	"fmt"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver"
)

func outageScenarios() []Scenario {
	return []Scenario{
		{
			ID: "connection.outage", Description: "The only server is down for 35 s, and loses the data of its clients.",
			// That is longer than the slowest known redo task sleeps, so each wakes at least once without a connection.
			Duration: 45 * time.Second, Needs: needs{holdsAny}, Run: outageOf(35 * time.Second),
			Checks: []Check{
				{ID: "connection.pauses-between-attempts.outage", Verify: pausesBetweenAttempts},
				{ID: "connection.never-gives-up.outage", Verify: comesBack(trace.Outage)},
				{ID: "redo.instances.outage", Needs: registers, Verify: restores(trace.Outage, trace.Instance)},
				{ID: "redo.subscriptions.outage", Needs: subscribes, Verify: restores(trace.Outage, trace.Subscription)},
				{ID: "redo.listeners.outage", Needs: listens, Verify: relistens(trace.Outage)},
			},
		},
		{
			ID: "connection.long-outage", Description: "The only server is down for four minutes.",
			Duration: 250 * time.Second, IsSlow: true, Needs: needs{holdsAny},
			Run:    outageOf(4 * time.Minute),
			Checks: []Check{{ID: "connection.never-gives-up.long-outage", Verify: comesBack(trace.Outage)}},
		},
		{
			ID: "connection.failover", Description: "The servers that a client uses stop, and others go on.",
			Duration: 30 * time.Second, Needs: needs{adapter.SeveralServers}, Run: stopInTurn,
			Checks: []Check{
				{ID: "connection.fails-over.naming", Needs: needs{holdsService}, Verify: comesBack(trace.Stop, trace.Instance, trace.Subscription)},
				{ID: "connection.fails-over.config", Needs: listens, Verify: comesBack(trace.Stop, trace.Listener)},
				{ID: "redo.instances.failover", Needs: registers, Verify: restores(trace.Stop, trace.Instance)},
				{ID: "redo.subscriptions.failover", Needs: subscribes, Verify: restores(trace.Stop, trace.Subscription)},
				{ID: "redo.listeners.failover", Needs: listens, Verify: relistens(trace.Stop)},
			},
		},
		{
			ID: "connection.address-server", Description: "An address server replaces the only server of its list.",
			Duration: 35 * time.Second,
			Needs:    needs{adapter.AddressServer}, Run: replaceListedServer,
			Checks: []Check{
				{ID: "connection.follows-address-server.naming", Needs: needs{holdsService}, Verify: namingMoves},
				// A client over HTTP moves only between two long polls, which would take another 30 s.
				{ID: "connection.follows-address-server.config", Needs: needs{adapter.CanListen, adapter.GRPC}, Verify: configMoves},
			},
		},
		{
			ID: "connection.calls-in-outage", Description: "An application makes calls while the only server is down.",
			Duration: 10 * time.Second, Run: callInOutage,
			Checks: []Check{
				{ID: "connection.calls-fail-in-outage.register", Needs: registers, Verify: returnsInOutage(adapter.OpRegister)},
				{ID: "connection.calls-fail-in-outage.instances", Needs: needs{adapter.CanList}, Verify: returnsInOutage(adapter.OpInstances)},
				{ID: "connection.calls-fail-in-outage.publish", Needs: needs{adapter.CanPublish}, Verify: returnsInOutage(adapter.OpPublish)},
				{ID: "connection.calls-fail-in-outage.get", Needs: gets, Verify: returnsInOutage(adapter.OpGet)},
				{ID: "redo.listeners.added-in-outage", Needs: listens, Verify: afterEach(trace.Outage, listensAfterOutage)},
			},
		},
		{
			ID: "connection.late-server", Description: "Clients are created before their server answers.", Duration: 15 * time.Second,
			Run: createInOutage,
			Checks: []Check{
				{ID: "connection.late-server.naming", Needs: needs{asksNaming}, Verify: worksAfterOutage(adapter.Naming)},
				{ID: "connection.late-server.config", Needs: needs{asksConfig}, Verify: worksAfterOutage(adapter.Config)},
			},
		},
	}
}

// awaitAll waits until the client has restored all items after a fault, and read the configurations that have changed.
func (w *workload) awaitAll(kind trace.FaultKind, more ...Verify) bool {
	more = append(more, restores(kind))
	if w.hasListeners(adapter.Config) {
		more = append(more, relistens(kind))
	}
	return awaitRecovery(w.Env, recoveryTime, more...)
}

func outageOf(length time.Duration) func(*harness.Env) {
	return func(e *harness.Env) {
		w := startWorkload(e)
		w.outage(trace.Fault{Kind: trace.Outage, Changed: w.configurations()}, func() {
			w.change("change during the outage")
			e.Sleep(length)
		})
		w.awaitAll(trace.Outage)
	}
}

// serverThatStops starts a server for a scenario that closes its ports. Its address is one that other scenarios do not use, so
// that none of their servers can take the ports over.
func serverThatStops(e *harness.Env, number int) *refserver.Server {
	return e.Server(refserver.WithHost(fmt.Sprintf("127.0.0.%d", 100+number)))
}

// stopInTurn stops servers until each kind of item has lost one, because clients choose their servers at random. The ports really
// close: some clients fail over after a refused connection, but not after one that is reset.
func stopInTurn(e *harness.Env) {
	kinds := []trace.ItemKind{trace.Listener, trace.Instance, trace.Subscription}
	running := map[string]*refserver.Server{}
	var servers []*refserver.Server
	for i := range len(kinds) + 1 {
		servers = append(servers, serverThatStops(e, i))
		running[servers[i].Addr()] = servers[i]
	}
	newWorkload(e, "", servers...).start(adapter.Naming, adapter.Config)
	for _, kind := range kinds {
		var chosen *trace.Holding
		isNeeded := e.Holds(func(t *trace.Trace) bool {
			chosen = trace.First(t.Held(t.End), func(h *trace.Holding) bool { return h.Item.Kind == kind && running[h.Last.Server] != nil })
			return chosen != nil && trace.First(t.Faults, func(f *trace.Fault) bool { return len(t.Lost(f, kind)) > 0 }) == nil
		})
		if !isNeeded {
			continue
		}
		address := chosen.Last.Server
		e.Fault(trace.Fault{Kind: trace.Stop, Server: address}, func() { e.Check(running[address].Close()) })
		delete(running, address)
		awaitRecovery(e, recoveryTime, restores(trace.Stop))
	}
}

func namingMoves(t *trace.Trace) trace.Result {
	return comesBack(trace.Unlisted, trace.Instance, trace.Subscription)(t)
}

func configMoves(t *trace.Trace) trace.Result { return comesBack(trace.Unlisted, trace.Listener)(t) }

func replaceListedServer(e *harness.Env) {
	old := e.Server()
	next := e.Server()
	list := e.AddressServer(old)
	w := newWorkload(e, "", old, next)
	w.settings = adapter.Command{AddressServer: list.Addr()}
	if e.Has(adapter.GRPC) {
		w.start(adapter.Naming, adapter.Config)
	} else {
		w.start(adapter.Naming)
	}
	e.Fault(trace.Fault{Kind: trace.Unlisted, Server: old.Addr(), Target: next.Addr()}, func() { list.SetServers(next.Addr()) })
	e.Await(recoveryTime, func(t *trace.Trace) bool {
		return (!e.Has(holdsService) || namingMoves(t).Passed()) && (!w.hasListeners(adapter.Config) || configMoves(t).Passed())
	})
}

func inOutage(op adapter.Op) string { return string(op) + " in the outage" }

func callInOutage(e *harness.Env) {
	const limit = 26 * time.Second
	w := startWorkload(e)
	w.Unreachable(trace.Fault{Kind: trace.Outage}, func() {
		e.Sleep(time.Second) // so that the client has noticed
		var checks []Verify
		start := func(client *harness.Client, command adapter.Command) {
			if client != nil && client.Can(command) {
				client.Start(inOutage(command.Op), command, limit)
				checks = append(checks, func(t *trace.Trace) trace.Result { return returned(t, command.Op) })
			}
		}
		start(w.naming, adapter.Command{Op: adapter.OpRegister, Service: "billing", Instance: ephemeral(3)})
		start(w.naming, adapter.Command{Op: adapter.OpInstances, Service: "prices"})
		start(w.config, adapter.Command{Op: adapter.OpPublish, DataID: "new.yaml", Content: "a: 1"})
		start(w.config, adapter.Command{Op: adapter.OpGet, DataID: "other.yaml"})
		start(w.config, adapter.Command{Op: adapter.OpListen, DataID: "added.yaml", Listener: "added"})
		e.AwaitPass(limit, checks...)
	}, w.servers...)
	if w.hasListeners(adapter.Config) {
		awaitVerdict(e, recoveryTime, afterEach(trace.Outage, listensAfterOutage))
	}
}

func listensAfterOutage(t *trace.Trace, f *trace.Fault) []trace.Result {
	call := t.Call(inOutage(adapter.OpListen))
	if call == nil || !call.Succeeded() {
		return []trace.Result{trace.NotApplicable("the client does not accept a listener during an outage")}
	}
	item := itemOfCommand(call.Command, "")
	if listening := trace.Find(t.Regained(f), item); listening != nil {
		return []trace.Result{t.AfterFault(f).Met(listening.First.At, fmt.Sprintf("%s arrived", item)).With(call, listening.First)}
	}
	return []trace.Result{t.AfterFault(f).Missed(fmt.Sprintf("the server did not have %s", item)).With(f, call)}
}

func returned(t *trace.Trace, op adapter.Op) trace.Result {
	call := t.Call(inOutage(op))
	if call == nil {
		return worst()
	}
	deadline := t.After(call.At, "it was made")
	if !call.Returned() {
		return deadline.Missed("the call "+string(op)+" had not returned").With(trace.Last(t.Faults), call)
	}
	return deadline.Met(call.At+call.Took, "the call "+string(op)+" returned").With(trace.Last(t.Faults), call)
}

func returnsInOutage(op adapter.Op) Verify {
	return func(t *trace.Trace) trace.Result {
		isWrite := op == adapter.OpRegister || op == adapter.OpPublish
		if call := t.Call(inOutage(op)); isWrite && call != nil && call.Succeeded() {
			return trace.Fail(trace.Wrong, "the call %s succeeded, although no server could be reached", op).
				With(trace.Last(t.Faults), call)
		}
		return returned(t, op)
	}
}

// tryCreateAll creates a client of each kind, for servers that each get the data of the clients. It leaves out the clients whose
// creation has failed.
func tryCreateAll(e *harness.Env, settings adapter.Command, servers ...*refserver.Server) (subjects []*subject) {
	for _, kind := range kindsFor(e, toAsk) {
		settings.Kind = kind
		if s := tryCreate(e, "create "+string(kind), settings, servers...); s != nil {
			subjects = append(subjects, s)
		}
	}
	return subjects
}

// tryCreate returns nil if the creation fails.
func tryCreate(e *harness.Env, step string, settings adapter.Command, servers ...*refserver.Server) *subject {
	client, creation := e.Process().TryCreate(step, settings)
	if !creation.Succeeded() {
		return nil
	}
	return &subject{Env: e, kind: settings.Kind, server: servers[0], peers: servers[1:], namespace: settings.Namespace, settings: settings, client: client}
}

// firstWrites returns a call for each client, which an application would repeat until a server accepts it.
func firstWrites(subjects []*subject) (attempts []attempt) {
	for _, s := range subjects {
		isAccepted := func(t *trace.Trace) trace.Result { return writeAccepted(t, s.kind, trace.Deadline{}) }
		attempts = append(attempts, attempt{step: "write of " + string(s.kind), client: s.client, command: s.ask(ownService), until: isAccepted})
	}
	return attempts
}

// writeAccepted judges the calls of firstWrites.
func writeAccepted(t *trace.Trace, kind adapter.Capability, deadline trace.Deadline) trace.Result {
	last := trace.Last(trace.Filter(t.Calls, func(c *trace.Call) bool { return c.Name == "write of "+string(kind) }))
	if last == nil {
		return worst()
	}
	item := itemOfCommand(last.Command, namespaceOf(t, last))
	accepted := trace.First(t.Wire, func(e *trace.Event) bool { return e.OK() && e.IsAbout(item) })
	if !last.Succeeded() || accepted == nil {
		return deadline.Missed("no " + writeOrRead(last) + " had succeeded").With(last)
	}
	return deadline.Met(last.At, "a "+writeOrRead(last)+" succeeded").With(last)
}

func createInOutage(e *harness.Env) {
	server := e.Server()
	e.Process()
	var attempts []attempt
	e.Unreachable(trace.Fault{Kind: trace.Outage}, func() {
		attempts = firstWrites(tryCreateAll(e, adapter.Command{Servers: harness.Addresses(server)}, server))
		for _, a := range attempts {
			a.client.Start(inOutage(a.command.Op), a.command, harness.CallTime) // some clients connect only for a call
		}
		e.Sleep(5 * time.Second)
	}, server)
	keepTrying(e, recoveryTime, attempts...)
}

func worksAfterOutage(kind adapter.Capability) Verify {
	return afterEach(trace.Outage, func(t *trace.Trace, f *trace.Fault) []trace.Result {
		if create := t.Call("create " + string(kind)); create != nil && !create.Succeeded() {
			return []trace.Result{trace.NotApplicable("the client needs a server to be created: the call %s", create.Problem())}
		}
		return []trace.Result{writeAccepted(t, kind, t.AfterFault(f))}
	})
}
