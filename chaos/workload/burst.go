package workload

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
)

// WriteBeforeFault adds an item of each kind of durable data at each node, and returns as soon as the nodes have answered. A fault right
// afterwards shows a server that acknowledges a write before it has stored or replicated it.
//
// Servers that stay get no such items: the commands for their faults are too slow, and their rows of history are limited.
func (w *Workload) WriteBeforeFault(ctx context.Context) {
	const longestWait = time.Second // a node that is cut off must not delay the fault

	if w.nodes[0].log != nil {
		return
	}

	w.faults++
	writing := context.WithoutCancel(ctx) // a cancelled write could arrive after the data is removed
	var writers sync.WaitGroup
	for _, n := range w.nodes {
		name := fmt.Sprintf("f%04d-%d", w.faults, n.index)
		for _, s := range w.sets {
			writers.Go(func() { w.addOneItem(writing, s, n, s.newItem(name)) })
		}
		writers.Go(func() { w.addOneInstance(writing, n) })
	}

	waiting, stopWaiting := context.WithTimeout(ctx, longestWait)
	w.adding.Go(func() {
		writers.Wait()
		stopWaiting()
	})
	<-waiting.Done()
}

func (w *Workload) addOneItem(ctx context.Context, s *set, n *node, it setItem) {
	w.removeAtEnd("one of the "+s.Name, it.removalAtEnd(), stays)

	if it.prepare != nil {
		prepared := n.send(ctx, durableTime, it.prepare)
		if prepared.outcome != history.OK {
			return
		}
	}
	w.writeItem(s, s.adder(n), it.key, it.value, n.send(ctx, durableTime, it.add))
}

func (w *Workload) addOneInstance(ctx context.Context, n *node) {
	i := w.newPersistent(w.service("persistent"), n.index)
	w.removeAtEnd("a persistent instance", deregister(i), stays)
	w.writeInstance(ctx, n, i, valueOf(i), register(i))
}
