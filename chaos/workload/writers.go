package workload

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The durable data that changes all the time.
var (
	persistent = history.Subject{Kind: history.PersistentInstances, Name: "persistent instances"}
	changing   = history.Subject{Kind: history.Configurations, Name: "changing configuration"}
	contended  = history.Subject{Kind: history.CompareAndSet, Name: "configuration for compare-and-set"}
)

// hasCompareAndSet reports whether the server has it over HTTP. Older ones ignore the condition. Workloads that look
// for lost data go without it, because 2.3 fails it before any fault.
func (w *Workload) hasCompareAndSet() bool {
	return !w.with(AllData) && !release.MustRange("1.4..2.2").ContainsLine(w.Nodes[0].Line)
}

// startWriters starts the clients that change durable data. Each stays with its node. Their requests are not cancelled, because
// they could then arrive after the data is removed.
func (w *Workload) startWriters(ctx context.Context) {
	w.running.Go(func() {
		if w.lacks(fixtures.PersistentInstances) {
			return
		}
		if w.Leaves1x && !w.awaitSwitch(ctx) {
			return
		}
		for _, n := range w.nodes {
			w.running.Go(func() { w.writeInstances(ctx, n) })
		}
	})
	if w.lacks(fixtures.Configurations) {
		return
	}

	for _, n := range w.nodes {
		w.running.Go(func() { w.publish(ctx, n) })
	}
	if w.hasCompareAndSet() && !w.lacks(fixtures.CompareAndSet) {
		w.running.Go(func() { w.contend(ctx) })
	}
	w.listen(ctx, changing, w.config("changing"))
}

// awaitSwitch waits until all nodes have left the mode of 1.x. It returns false if ctx ends first.
func (w *Workload) awaitSwitch(ctx context.Context) bool {
	w.note("Persistent instances were only read until all nodes had left the mode of Nacos 1.x, because a write can stop Raft then. " +
		"Stop such writes of your applications too; --persistent-writes tests them.")
	for Sleep(ctx, writePeriod) {
		if upgradefacts.StageOf(ctx, fixtures.HTTPOptionsOf(w.Nodes)) == upgradefacts.Beyond1x {
			return true
		}
	}
	return false
}

// StopPersistentWrites ends the writes of persistent instances for good, and gives double write the time to copy the last one.
func (w *Workload) StopPersistentWrites(ctx context.Context) {
	w.persistentStopped.Store(true)
	Sleep(ctx, durableTime+writePeriod)
}

func (w *Workload) newPersistent(s api.Service, owner int) api.Instance {
	return w.newInstance(s, owner).With("ephemeral", "false")
}

// writeInstances registers persistent instances, and deregisters every second one again.
func (w *Workload) writeInstances(ctx context.Context, n *node) {
	var stored []api.Instance
	var removals []*undo.Entry
	for owner := n.index; w.pace(ctx); owner++ {
		if w.Leaves1x && upgradefacts.StageOf(ctx, fixtures.HTTPOptionsOf(w.Nodes)) != upgradefacts.Beyond1x { // a rollback has begun
			continue
		}
		if w.persistentStopped.Load() {
			return
		}
		if len(stored) == 2 {
			isRemoved := w.writeInstance(ctx, n, stored[0], history.Absent, deregister(stored[0]))
			if isRemoved {
				removals[0].Sent()
			}
			stored = nil
			removals = nil
			continue
		}
		i := w.newPersistent(w.service("persistent"), owner)
		removal := w.removeAtEnd("a persistent instance", deregister(i), stays)
		isStored := w.writeInstance(ctx, n, i, valueOf(i), register(i))
		if isStored {
			stored = append(stored, i)
			removals = append(removals, removal)
		}
	}
}

// writeInstance sends and records a write of a persistent instance, and reports whether it has succeeded.
func (w *Workload) writeInstance(ctx context.Context, n *node, i api.Instance, value string, request variants) bool {
	o := history.Operation{Subject: persistent, Client: fmt.Sprint("persistent writer ", n.index), Key: i.Address(), Value: value, InSet: true}
	return w.write(o, n.send(context.WithoutCancel(ctx), durableTime, request))
}

func (w *Workload) publish(ctx context.Context, n *node) {
	c := w.config("changing")
	o := history.Operation{Subject: changing, Client: fmt.Sprint("publisher ", n.index), Key: c.id}
	Sleep(ctx, writePeriod*time.Duration(n.index)/time.Duration(len(w.nodes)))
	for count := 1; w.pace(ctx); count++ {
		o.Value = fmt.Sprintf("change %d at node %d", count, n.index)
		w.write(o, n.send(context.WithoutCancel(ctx), durableTime, c.publish(o.Value, nil)))
	}
}

// contend lets three clients read a configuration at different nodes at the same time, and replace what they have read.
func (w *Workload) contend(ctx context.Context) {
	c := w.config("contended")
	read := c.reader()
	for round := 1; w.pace(ctx); round++ {
		var clients sync.WaitGroup
		for client := range 3 {
			clients.Go(func() {
				n := w.node(round + client)
				name := fmt.Sprint("compare-and-set ", client)
				found, a := read(ctx, n)
				w.record(reports.KindSample, history.Operation{Subject: contended, Client: name, Items: found}, a)
				if found[c.id] == history.Absent {
					return
				}
				o := history.Operation{Subject: contended, Client: name, Key: c.id, Old: found[c.id], Value: fmt.Sprintf("round %d of client %d", round, client)}
				w.write(o, n.send(context.WithoutCancel(ctx), durableTime, c.publish(o.Value, map[string]string{"casMd5": checksum(o.Old)})))
			})
		}
		clients.Wait()
	}
}
