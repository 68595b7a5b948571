package suite

import (
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
)

func outageScenarios() []Scenario {
	naming := needs{adapter.Naming}
	config := needs{adapter.Config}
	return []Scenario{
		{
			ID: "connection.outage", Description: "The only server is down for 20 s, and loses the data of its clients.",
			Duration: 30 * time.Second, Run: outageOf(20 * time.Second),
			Checks: []Check{
				{ID: "connection.pauses-between-attempts.outage", Verify: pausesBetweenAttempts},
				{ID: "connection.never-gives-up.outage", Verify: comesBack(trace.Outage)},
				{ID: "redo.instances.outage", Needs: naming, Verify: restores(trace.Outage, trace.Instance)},
				{ID: "redo.subscriptions.outage", Needs: naming, Verify: restores(trace.Outage, trace.Subscription)},
				{ID: "redo.listeners.outage", Needs: config, Verify: relistens(trace.Outage)},
			},
		},
		{
			ID: "connection.long-outage", Description: "The only server is down for four minutes.", Duration: 250 * time.Second, IsSlow: true,
			Run:    outageOf(4 * time.Minute),
			Checks: []Check{{ID: "connection.never-gives-up.long-outage", Verify: comesBack(trace.Outage)}},
		},
		{
			ID: "connection.failover", Description: "Each of two servers stops in turn.", Duration: 30 * time.Second, Run: stopInTurn,
			Checks: []Check{
				{ID: "connection.fails-over.naming", Needs: naming, Verify: comesBack(trace.Stop, trace.Instance, trace.Subscription)},
				{ID: "connection.fails-over.config", Needs: config, Verify: comesBack(trace.Stop, trace.Listener)},
				{ID: "redo.instances.failover", Needs: naming, Verify: restores(trace.Stop, trace.Instance)},
				{ID: "redo.subscriptions.failover", Needs: naming, Verify: restores(trace.Stop, trace.Subscription)},
				{ID: "redo.listeners.failover", Needs: config, Verify: relistens(trace.Stop)},
			},
		},
		{
			ID: "connection.address-server", Description: "An address server replaces the only server of its list.", Duration: 35 * time.Second,
			Needs: needs{adapter.AddressServer}, Run: replaceListedServer,
			Checks: []Check{
				{ID: "connection.follows-address-server.naming", Needs: naming, Verify: namingMoves},
				// A client over HTTP moves only between two long polls, which would take another 30 s.
				{ID: "connection.follows-address-server.config", Needs: needs{adapter.Config, adapter.GRPC}, Verify: configMoves},
			},
		},
		{
			ID: "connection.calls-in-outage", Description: "An application makes calls while the only server is down.",
			Duration: 10 * time.Second, Run: callInOutage,
			Checks: []Check{
				{ID: "connection.calls-fail-in-outage.register", Needs: naming, Verify: returnsInOutage(adapter.OpRegister)},
				{ID: "connection.calls-fail-in-outage.instances", Needs: naming, Verify: returnsInOutage(adapter.OpInstances)},
				{ID: "connection.calls-fail-in-outage.publish", Needs: config, Verify: returnsInOutage(adapter.OpPublish)},
				{ID: "connection.calls-fail-in-outage.get", Needs: config, Verify: returnsInOutage(adapter.OpGet)},
			},
		},
		{
			ID: "connection.late-server", Description: "Clients are created before their server answers.", Duration: 15 * time.Second,
			Run: createInOutage,
			Checks: []Check{
				{ID: "connection.late-server.naming", Needs: naming, Verify: worksAfterOutage(adapter.Naming)},
				{ID: "connection.late-server.config", Needs: config, Verify: worksAfterOutage(adapter.Config)},
			},
		},
	}
}

// awaitAll waits until the client has restored all items after a fault, and read the configurations that have changed.
func (w *workload) awaitAll(kind trace.FaultKind, more ...Verify) bool {
	more = append(more, restores(kind))
	if w.config != nil {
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

// stopInTurn stops both servers, because each client chooses one at random.
func stopInTurn(e *harness.Env) {
	w := newWorkload(e, "", e.Server(), e.Server()).start(adapter.Naming, adapter.Config)
	for _, server := range w.servers {
		e.Stop(server)
		isRestored := func(t *trace.Trace) bool {
			stop := trace.Last(t.Faults)
			lost := t.Lost(stop)
			return len(lost) == 0 || worst(restoration(t, stop, lost)...).Passed()
		}
		if !e.Await(recoveryTime, isRestored) {
			return
		}
		e.Sleep(settlingTime)
		server.ClearFaults()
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
		return (w.naming == nil || namingMoves(t).Passed()) && (w.config == nil || configMoves(t).Passed())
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
			if client != nil {
				client.Start(inOutage(command.Op), command, limit)
				checks = append(checks, func(t *trace.Trace) trace.Result { return returned(t, command.Op) })
			}
		}
		start(w.naming, adapter.Command{Op: adapter.OpRegister, Service: "billing", Instance: ephemeral(3)})
		start(w.naming, adapter.Command{Op: adapter.OpInstances, Service: "prices"})
		start(w.config, adapter.Command{Op: adapter.OpPublish, DataID: "new.yaml", Content: "a: 1"})
		start(w.config, adapter.Command{Op: adapter.OpGet, DataID: "other.yaml"})
		e.AwaitPass(limit, checks...)
	}, w.servers...)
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
			return trace.Fail(trace.Wrong, "the call %s succeeded, although no server could be reached", op).With(trace.Last(t.Faults), call)
		}
		return returned(t, op)
	}
}

// writes are calls that succeed only if a server accepts them.
var writes = map[adapter.Capability]adapter.Command{
	adapter.Naming: {Op: adapter.OpRegister, Service: ownService, Instance: ephemeral(1)},
	adapter.Config: {Op: adapter.OpPublish, DataID: watchedConfig, Content: "a: 1"},
}

func createInOutage(e *harness.Env) {
	server := e.Server()
	process := e.Process()
	created := map[adapter.Capability]*harness.Client{}
	kinds := []adapter.Capability{adapter.Naming, adapter.Config}
	e.Unreachable(trace.Fault{Kind: trace.Outage}, func() {
		for _, kind := range kinds {
			if !e.Has(kind) {
				continue
			}
			client, call := process.TryCreate("create "+string(kind), adapter.Command{Kind: kind, Servers: harness.Addresses(server)})
			if call.Succeeded() {
				created[kind] = client
				client.Start(inOutage(writes[kind].Op), writes[kind], harness.CallTime) // some clients connect only for a call
			}
		}
		e.Sleep(5 * time.Second)
	}, server)
	for end := e.Now() + recoveryTime; len(created) > 0 && e.Now() <= end; e.Sleep(time.Second) {
		for _, kind := range kinds {
			if client := created[kind]; client != nil && client.Call("write of "+string(kind), writes[kind]).Succeeded() {
				delete(created, kind)
			}
		}
	}
}

func worksAfterOutage(kind adapter.Capability) Verify {
	return afterEach(trace.Outage, func(t *trace.Trace, f *trace.Fault) []trace.Result {
		if create := t.Call("create " + string(kind)); create != nil && !create.Succeeded() {
			return []trace.Result{trace.NotApplicable("the client needs a server to be created: the call %s", create.Problem())}
		}
		calls := trace.Filter(t.Calls, func(c *trace.Call) bool { return c.Name == "write of "+string(kind) })
		last := trace.Last(calls)
		if last == nil {
			return nil
		}
		accepted := trace.First(t.Between(f.At, t.End), func(e *trace.Event) bool { return e.OK() && e.IsAbout(itemOfCommand(last.Command, "")) })
		if !last.Succeeded() || accepted == nil {
			return []trace.Result{t.AfterFault(f).Missed("no write had succeeded").With(f, last)}
		}
		return []trace.Result{t.AfterFault(f).Met(last.At, "a write succeeded").With(f, last)}
	})
}
