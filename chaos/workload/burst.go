package workload

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
)

// WriteBeforeFault adds a few items of each kind of durable data at the nodes of a fault, as fast as it can. It returns before the writers
// have finished, so that the fault meets writes in progress. That shows a server that acknowledges a write before it has stored
// or replicated it.
//
// Servers that stay get no such items: the commands for their faults are too slow, and their rows of history are limited.
func (w *Workload) WriteBeforeFault(ctx context.Context, f cluster.Fault) {
	const writersPerKind = 6

	if w.nodes[0].log != nil {
		w.note("Not tested: writes in progress at the %s, because nacos-tck has not started these servers.", f)
		return
	}

	writing := context.WithoutCancel(ctx) // a cancelled write could arrive after the data is removed
	b := &burst{lastItemsBegin: make(chan struct{})}
	for writer := range max(writersPerKind, len(f.Nodes)) {
		n := w.nodes[f.Nodes[writer%len(f.Nodes)]]
		for _, s := range w.sets {
			w.startWriter(b, func() bool { return w.addOneItem(writing, s, n) })
		}
		if !w.lacks(fixtures.PersistentInstances) {
			w.startWriter(b, func() bool { return w.addOneInstance(writing, n) })
		}
	}

	w.awaitWriters(ctx, &b.firstItemsAdded)
	close(b.lastItemsBegin)
	w.awaitWriters(ctx, &b.lastItemsAnswered)
}

// burst lets all writers add their first items before any writer begins its last items. Chance decides how many of the last items
// come before the fault. Without the first items, the size of a loss would differ too much between runs for the limit of a known failure.
type burst struct {
	firstItemsAdded sync.WaitGroup
	lastItemsBegin  chan struct{}
	// lastItemsAnswered is done when each writer has an answer for one of its last items.
	lastItemsAnswered sync.WaitGroup
}

// startWriter calls add a few times in the background, while it succeeds.
func (w *Workload) startWriter(b *burst, add func() bool) {
	const firstItems, lastItems = 2, 5

	b.firstItemsAdded.Add(1)
	b.lastItemsAnswered.Add(1)
	w.adding.Go(func() {
		isAdded := true
		addWhileItWorks := func(count int) {
			for i := 0; isAdded && i < count; i++ {
				isAdded = add()
			}
		}

		addWhileItWorks(firstItems)
		b.firstItemsAdded.Done()

		<-b.lastItemsBegin
		addWhileItWorks(1)
		b.lastItemsAnswered.Done()

		addWhileItWorks(lastItems - 1)
	})
}

func (w *Workload) awaitWriters(ctx context.Context, writers *sync.WaitGroup) {
	const longestWait = time.Second // a node that is cut off must not delay the fault

	waiting, stopWaiting := context.WithTimeout(ctx, longestWait)
	w.adding.Go(func() {
		writers.Wait()
		stopWaiting()
	})
	<-waiting.Done()
}

func (w *Workload) addOneItem(ctx context.Context, s *set, n *node) bool {
	if s.isFull() {
		return false
	}

	it := s.newItem(fmt.Sprintf("burst-%04d", w.burstItems.Add(1)))
	w.removeAtEnd("one of the "+s.Name, it.removalAtEnd(), stays)

	if it.prepare != nil {
		prepared := n.send(ctx, durableTime, it.prepare)
		if prepared.outcome != history.OK {
			return false
		}
	}

	outcome := w.writeItem(s, s.adder(n), it.key, it.value, n.send(ctx, durableTime, it.add))
	return outcome == history.OK
}

func (w *Workload) addOneInstance(ctx context.Context, n *node) bool {
	i := w.newPersistent(w.service("persistent"), n.index)
	w.removeAtEnd("a persistent instance", deregister(i), stays)
	return w.writeInstance(ctx, n, i, valueOf(i), register(i))
}
