package suite

import (
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/adapter"
	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
)

// Steps of the scenarios about caches and failover files.
const (
	outageBegins      = "begin of the outage"
	readInOutage      = "read during the outage"
	readAfterRestart  = "read of a new process during the outage"
	createAfterStop   = "creation of a client during the outage"
	readOfDeleted     = "read of a deleted configuration"
	deletedInOutage   = "read of a deleted configuration during the outage"
	readOfNotified    = "read during the outage of a configuration whose listener got a change"
	failoverWritten   = "failover file"
	readOfFailover    = "read with a failover file"
	readAfterFailover = "read after the end of the failover"
)

// readsOfLists are the operations that return instances, with the capability of each.
var readsOfLists = []struct {
	op   adapter.Op
	need adapter.Capability
}{{adapter.OpInstances, adapter.CanList}, {adapter.OpSelect, adapter.Selection}, {adapter.OpPick, adapter.Picking}}

func cacheScenarios() []Scenario {
	disk := []Check{{ID: "cache.disk-list-used.outage", Needs: needs{readsService}, Verify: returnsAtOnce(readAfterRestart)}}
	for _, read := range readsOfLists {
		replaced := returnsInTime(string(read.op)+" after the restart", "the start of the new process")
		disk = append(disk, Check{ID: "cache.disk-list-replaced." + string(read.op), Needs: needs{read.need}, Verify: replaced})
	}
	failoverRead := returnsInTime(readOfFailover, "the file was written")
	failoverEnds := allOf(provided(failoverRead, returnsInTime(readAfterFailover, "the failover was ended")), writesNothing)
	return []Scenario{
		{
			ID: "cache.outage", Description: "The server of a subscribed service cannot be reached for a while.",
			Duration: 16 * time.Second, Needs: needs{adapter.Naming}, Run: readServiceInOutage,
			Checks: []Check{
				{ID: "cache.view-kept.read", Needs: needs{adapter.CanSubscribe, readsService}, Verify: returnsAtOnce(readInOutage)},
				{ID: "cache.view-kept.listener", Needs: subscribes, Verify: getsNoEmptyList},
			},
		},
		{
			ID: "cache.disk", Description: "A new process starts with lists on disk that have changed on the server.",
			Duration: 22 * time.Second, Needs: needs{adapter.Naming, adapter.DiskCache}, Run: restartWithLists, Checks: disk,
		},
		{
			ID: "cache.snapshot", Description: "Configurations are read, change or are deleted, and are read during an outage, also by a new process.",
			Duration: 16 * time.Second, Needs: needs{adapter.CanGet, adapter.Snapshot}, Run: readSnapshots,
			Checks: []Check{
				{ID: "cache.snapshot-read.same-process", Verify: returnsAtOnce(readInOutage)},
				{ID: "cache.snapshot-read.new-process", Verify: startsFromSnapshot},
				{
					ID: "cache.snapshot-read.after-change", Needs: listens,
					Verify: provided(allOf(returnsAtOnce(readInOutage), isTold(firstChange, watchedName)), returnsAtOnce(readOfNotified)),
				},
				{ID: "cache.snapshot-dropped.deleted", Verify: provided(returnsAtOnce(readInOutage), staysDeleted)},
			},
		},
		{
			ID: "cache.naming-failover", Description: "A subscribed service gets a failover file, whose switch is turned on and off.",
			Duration: 38 * time.Second, Needs: needs{readsService, adapter.NamingFailover},
			Run: func(e *harness.Env) { useFailoverFile(namingSubject(e)) },
			Checks: []Check{
				{ID: "cache.failover-list.read", Verify: failoverRead},
				{ID: "cache.failover-list.stays", Verify: provided(failoverRead, valuesStay)},
				{ID: "cache.failover-ends.naming", Verify: failoverEnds},
			},
		},
		{
			ID: "cache.config-failover", Description: "A configuration with a listener gets a failover file, which is then deleted.",
			Duration: 32 * time.Second, Needs: needs{adapter.Config, adapter.ConfigFailover},
			Run: func(e *harness.Env) { useFailoverFile(configSubject(e)) },
			Checks: []Check{
				{ID: "cache.failover-content.read", Needs: gets, Verify: failoverRead},
				{ID: "cache.failover-listener.config", Needs: listens, Verify: isTold(failoverWritten, watchedName)},
				{ID: "cache.failover-ends.config", Needs: gets, Verify: failoverEnds},
			},
		},
	}
}

// watchedName is the service or configuration of a scenario that has only one, and its listener.
const watchedName = "watched"

func readServiceInOutage(e *harness.Env) {
	// By then a poll over HTTP has failed, and so has a health check over gRPC.
	const noticed = 11 * time.Second
	s := namingSubject(e)
	s.store(2, watchedName)
	s.listenTo(watchedName)
	s.client.Must(s.read(watchedName))
	e.Mark(outageBegins)
	s.duringOutage(func() {
		e.Sleep(noticed)
		readOnce(e, s.client, readInOutage, s.valueAt(2), s.read(watchedName))
	})
}

func getsNoEmptyList(t *trace.Trace) trace.Result {
	begin := t.Mark(outageBegins)
	heard := t.Heard(watchedName, 0)
	if begin == nil || len(heard) == 0 {
		return trace.NotApplicable("the listener had got no list before the outage")
	}
	if empty := trace.First(heard, func(c *trace.Callback) bool { return c.At >= begin.At && len(c.Instances) == 0 }); empty != nil {
		return trace.Fail(trace.Unexpected, "the listener got an empty list during the outage").With(begin, empty)
	}
	return trace.Pass("the listener got no empty list during the outage")
}

// restartWithLists has a service for each kind of read, because any read can make a client ask the server.
func restartWithLists(e *harness.Env) {
	const untouched = "untouched"
	settings := adapter.Command{Kind: adapter.Naming, LoadCacheAtStart: new(true)}
	old := newSubject(e, e.Server(), settings)
	services := []string{untouched}
	for _, read := range readsOfLists {
		services = append(services, string(read.op))
	}
	old.store(1, services...)
	old.listenTo(services...)
	if !old.canListen() {
		old.client.Must(old.read(untouched))
		for _, read := range readsOfLists {
			old.client.Must(adapter.Command{Op: read.op, Service: string(read.op), Count: 1})
		}
	}
	e.Sleep(settlingTime) // some clients write their files in the background
	e.Process().Stop()

	for _, read := range readsOfLists {
		old.putInstances(string(read.op), *ephemeral(2))
		old.removeInstance(string(read.op), *ephemeral(1))
	}
	e.Sleep(settlingTime) // until the server lists the change
	s := newSubjectIn(e, e.NewProcess(), old.server, settings)
	var attempts []attempt
	for _, read := range readsOfLists {
		if e.Has(read.need) {
			command := adapter.Command{Op: read.op, Service: string(read.op), Count: 20}
			attempts = append(attempts, reading(e, s.client, string(read.op)+" after the restart", shownList(*ephemeral(2)), command))
		}
	}
	keepReading(e, attempts...)
	s.duringOutage(func() { readOnce(e, s.client, readAfterRestart, s.valueAt(1), s.read(untouched)) })
}

func readSnapshots(e *harness.Env) {
	const kept, deleted = "kept", "deleted"
	s := configSubject(e)
	s.store(1, kept, deleted, watchedName)
	s.client.Must(s.read(watchedName))
	s.listenTo(watchedName)
	s.change(firstChange, 2, watchedName)
	s.awaitCallbacks(firstChange, watchedName)

	s.client.Must(s.read(kept))
	s.client.Must(s.read(deleted))
	e.Sleep(time.Second)
	s.store(2, kept) // a snapshot must be that of the last read
	e.Check(s.server.RemoveConfig(s.configKey(deleted)))
	s.client.Must(s.read(kept))
	s.client.Call(readOfDeleted, s.read(deleted))
	e.Sleep(time.Second) // some clients write their files in the background

	s.duringOutage(func() {
		readOnce(e, s.client, readInOutage, s.valueAt(2), s.read(kept))
		s.client.Call(deletedInOutage, s.read(deleted))
		readOnce(e, s.client, readOfNotified, s.valueAt(2), s.read(watchedName))
		e.Process().Stop()
		client, creation := e.NewProcess().TryCreate(createAfterStop, adapter.Command{Kind: adapter.Config, Servers: harness.Addresses(s.server)})
		if creation.Succeeded() {
			readOnce(e, client, readAfterRestart, s.valueAt(2), s.read(kept))
		}
	})
}

func startsFromSnapshot(t *trace.Trace) trace.Result {
	if creation := t.Call(createAfterStop); creation != nil && !creation.Succeeded() {
		return callFailed(creation)
	}
	return firstRead(t, readAfterRestart)
}

// staysDeleted accepts an error as well as no content.
func staysDeleted(t *trace.Trace) trace.Result {
	before := t.Call(readOfDeleted)
	call := t.Call(deletedInOutage)
	switch {
	case before == nil || call == nil:
		return notReached(deletedInOutage)
	case !call.Returned():
		return callFailed(call)
	case call.Answer.Content != "":
		return trace.Fail(trace.Unexpected, "during the outage, the deleted configuration came back as %s", shown(call.Answer)).With(before, call)
	}
	return trace.Pass("during the outage, the read of the deleted configuration %s", outcomeOf(call))
}

// failoverDeliveryTime is longer than a long poll, because a client over HTTP looks for failover files only between two of them.
const failoverDeliveryTime = 45 * time.Second

func useFailoverFile(s *subject) {
	e := s.Env
	s.store(1, watchedName)
	s.client.Must(s.read(watchedName))
	s.listenTo(watchedName)

	const local = 2 // the version in the file
	end := s.command(adapter.OpNamingFailover, adapter.OpConfigFailover, watchedName)
	begin := end
	if s.kind == adapter.Naming {
		begin.Instances = s.instancesAt(local)
	} else {
		begin.Content = s.contentAt(local)
	}
	expectCallback(e, watchedName, failoverWritten, s.valueAt(local))
	s.client.Must(begin)
	keepReading(e, reading(e, s.client, readOfFailover, s.valueAt(local), s.read(watchedName)))
	if s.kind == adapter.Config && s.canListen() {
		e.AwaitPass(failoverDeliveryTime, isTold(failoverWritten, watchedName))
	}

	e.Sleep(time.Second) // clients see a change of the switch by the time of its file
	s.client.Must(end)
	keepReading(e, reading(e, s.client, readAfterFailover, s.valueAt(1), s.read(watchedName)))
}

// writesNothing judges a scenario whose application only reads. It never passes, so that the check beside it has the last word.
func writesNothing(t *trace.Trace) trace.Result {
	isWrite := func(a trace.Action) bool {
		return a.Item.Kind == trace.Instance || a.Verb == trace.Publish || a.Verb == trace.Remove
	}
	if write := trace.First(t.Wire, func(e *trace.Event) bool { return slices.ContainsFunc(e.Actions, isWrite) }); write != nil {
		return trace.Fail(trace.Unexpected, "the client sent %s, although the application wrote nothing", write.Operation).With(write)
	}
	return trace.NotApplicable("the client did not use the failover file")
}
