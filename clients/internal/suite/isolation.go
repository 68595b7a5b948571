package suite

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
)

// The clients of the scenario lifecycle.isolation, named after how they differ from the first one.
const (
	firstClient    = "the first client"
	otherNamespace = "the client of another namespace"
	otherServer    = "the client of another server"
	otherProcess   = "the client in another process"
)

const snapshotOfOwn = "read of the first client during an outage"

func isolationScenarios() []Scenario {
	return []Scenario{{
		ID:          "lifecycle.isolation",
		Description: "Clients of other namespaces and servers, in one process and in two, read and listen to the same names.",
		Duration:    12 * time.Second, Run: useSameNames,
		Checks: slices.Concat(
			perKind("lifecycle.clients-apart", func(kind adapter.Capability) Verify {
				return seeOnlyTheirData(kind, firstClient, otherNamespace, otherServer)
			}, toReadOrListen),
			perKind("lifecycle.processes-apart", func(kind adapter.Capability) Verify {
				return seeOnlyTheirData(kind, otherProcess)
			}, toReadOrListen),
			[]Check{{ID: "lifecycle.snapshots-apart.namespaces", Needs: needs{adapter.CanGet, adapter.Snapshot}, Verify: readsOwnSnapshot}},
		),
	}}
}

func useSameNames(e *harness.Env) {
	const stored = "stored"
	one := e.Server()
	two := e.Server()
	// All clients exist before the first one writes a file: those that load lists at their start do not tell servers apart.
	clients := []struct {
		name     string
		subjects []*subject
	}{
		{firstClient, subjectsOfEachKind(e, e.Process(), one, adapter.Command{Namespace: "team-a"})},
		{otherNamespace, subjectsOfEachKind(e, e.Process(), one, adapter.Command{Namespace: "team-b"})},
		{otherServer, subjectsOfEachKind(e, e.Process(), two, adapter.Command{Namespace: "team-a"})},
		{otherProcess, subjectsOfEachKind(e, e.NewProcess(), two, adapter.Command{Namespace: "team-c"})},
	}
	each := func(do func(s *subject, name string)) {
		for number, c := range clients {
			for _, s := range c.subjects {
				s.number = number
				do(s, ofKind(s.kind, c.name))
			}
		}
	}
	each(func(s *subject, _ string) { s.store(1, watchedName, stored) })
	each(func(s *subject, name string) {
		readOnce(e, s.client, "read of "+name, s.valueAt(1), s.read(watchedName))
		s.listen(watchedName, name)
	})
	e.Sleep(settlingTime)
	var callbacks []Verify
	each(func(s *subject, name string) {
		if s.canListen() {
			callbacks = append(callbacks, isTold(firstChange, name))
		}
		expectCallback(e, name, firstChange, s.valueAt(2))
		s.store(2, watchedName)
	})
	e.AwaitPass(deliveryTime, callbacks...)
	e.Sleep(time.Second)

	if e.Has(adapter.CanGet) && e.Has(adapter.Snapshot) {
		first := trace.Last(clients[0].subjects)
		second := trace.Last(clients[1].subjects)
		first.client.Call("read for the snapshot", first.read(stored))
		second.client.Call("read for the snapshot", second.read(stored))
		first.duringOutage(func() { readOnce(e, first.client, snapshotOfOwn, first.valueAt(1), first.read(stored)) })
	}
}

// seeOnlyTheirData returns the check of the reads and listeners of some clients.
func seeOnlyTheirData(kind adapter.Capability, clients ...string) Verify {
	var checks []Verify
	for _, name := range listenersOf(kind, clients...) {
		read := "read of " + name
		checks = append(checks, ifCalled(read, returnsAtOnce(read)), ifListening(name, allOf(hearsNoOther(name), isTold(firstChange, name))))
	}
	return allOf(checks...)
}

// hearsNoOther returns the check that a listener gets nothing but the two versions of its own data.
func hearsNoOther(listener string) Verify {
	return func(t *trace.Trace) trace.Result {
		before := t.Mark("read of " + listener)
		after := t.Mark(listenerStep(listener, firstChange))
		if before == nil || after == nil {
			return notReached(firstChange)
		}
		for _, callback := range t.Heard(listener, 0) {
			if value := shown(callback.Message); !slices.Contains([]string{before.Value, after.Value, noData}, value) {
				return trace.Fail(trace.Wrong, "the listener of %s got %s, which is not its data", listener, value).With(after, callback)
			}
		}
		return trace.Pass("the listener got only its own data")
	}
}

func readsOwnSnapshot(t *trace.Trace) trace.Result {
	call := t.Call(snapshotOfOwn)
	switch {
	case call == nil:
		return notReached(snapshotOfOwn)
	case call.Answer.Content == "":
		return trace.NotApplicable("the client used no snapshot: the call %s", outcomeOf(call))
	}
	return firstRead(t, snapshotOfOwn)
}
