package workload

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures/undo"
	"github.com/nacos-tck/nacos-tck/reports"
)

// MostAdditions is the number of items that the client at one node adds to one set, on servers that nacos-tck has not started.
const MostAdditions = 60

// HistoryRows returns the most rows of configuration history that the clients of a cluster cause in a minute. The set-up of a scenario
// causes fewer.
func HistoryRows(nodes int) int {
	const perNode, contenders = 3, 3 // a change, an addition and its deletion; compare-and-set
	return (perNode*nodes + contenders) * int(time.Minute/writePeriod)
}

// set is durable data to which clients add items that nobody overwrites, so that no write can hide the loss of another write.
type set struct {
	history.Subject
	// every is the number of write periods between two additions.
	every int
	// most, if not 0, is the number of items after which no client adds another.
	most int
	// parts are as for an item.
	parts []string
	// needs are stored before the first item.
	needs   []item
	newItem func(name string) setItem
	// read returns the items with some keys, or more.
	read func(ctx context.Context, n *node, expected items) (items, answer)

	mu sync.Mutex
	// expected has the value that each key should have. A write that has failed may still take effect.
	expected items
	// changed has the time of the last write of each key, if that write has succeeded. A refused write changes nothing.
	changed map[string]time.Time
	// lastRead has the items that each node has shown in the last read of the whole set.
	lastRead []items
}

// setItem is an item of a set.
type setItem struct {
	key, value string
	// prepare, if not nil, is sent one round before add. It is no part of the history.
	prepare, add, remove variants
	// cleanUp is sent at the end of the run, and is remove if it is nil.
	cleanUp variants
}

// prepareSets stores one item of each set, and leaves out the sets that the server does not have.
func (w *Workload) prepareSets(ctx context.Context) error {
	if !w.Sets {
		return nil
	}

	for _, s := range w.newSets() {
		if w.lacks(s.parts...) {
			continue
		}
		if err := w.prepareSet(ctx, s); err != nil {
			w.goOnWithout(s.Name, err, s.parts...)
			continue
		}
		w.sets = append(w.sets, s)
	}
	return errors.Join(ctx.Err(), w.journalError())
}

func (w *Workload) prepareSet(ctx context.Context, s *set) error {
	first := s.newItem("first")
	s.expected = items{first.key: first.value}
	s.changed = map[string]time.Time{first.key: {}}

	stored := item{
		Subject: s.Subject, key: first.key, value: first.value, write: []variants{first.add}, remove: []variants{first.removalAtEnd()},
		read: func(ctx context.Context, n *node) (items, answer) { return s.read(ctx, n, s.expected) },
	}
	if first.prepare != nil {
		stored.write = []variants{first.prepare, first.add}
	}

	for _, it := range append(s.needs, stored) {
		if err := w.storeUntilEnd(ctx, it); err != nil {
			return err
		}
	}
	return nil
}

// storeUntilEnd is store with the removal at the end of the run.
func (w *Workload) storeUntilEnd(ctx context.Context, it item) error {
	var removals []*undo.Entry
	for _, request := range it.remove {
		removals = append(removals, w.removeAtEnd("one of the "+it.Name, request, stays))
	}

	err := w.store(ctx, it)
	if errors.Is(err, errRefused) && len(it.write) == 1 {
		for _, removal := range removals {
			removal.Forget()
		}
	}
	return err
}

func (it setItem) removalAtEnd() variants {
	if it.cleanUp != nil {
		return it.cleanUp
	}
	return it.remove
}

// startSets starts a writer for each set at each node.
func (w *Workload) startSets(ctx context.Context) {
	ctx, w.stopAdding = context.WithCancel(ctx)
	for _, s := range w.sets {
		for _, n := range w.nodes {
			w.adding.Go(func() { w.addItems(ctx, s, n) })
		}
	}
}

// periodsBetweenItems slows the additions down in a run as long as a rehearsal. Each item adds to the load until the run ends:
// Nacos checks the health of each persistent instance, and sends one query to its database for each namespace of a list.
func (s *set) periodsBetweenItems(elapsed time.Duration) int {
	const fullSpeedTime, slowdown = 5 * time.Minute, 5
	if elapsed < fullSpeedTime {
		return s.every
	}
	return slowdown * s.every
}

func (s *set) isFull() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.most > 0 && len(s.expected) >= s.most
}

// adder names the client that adds items at a node. Only people read this name: no verdict and no expectation depends on it.
func (s *set) adder(n *node) string { return fmt.Sprint("writer of ", s.Kind, " ", n.index) }

// addedItem is an item with the entry that removes it at the end.
type addedItem struct {
	setItem
	removal *undo.Entry
}

// addItems adds an item in each round. Every second round, it also deletes an item that is some rounds old.
func (w *Workload) addItems(ctx context.Context, s *set, n *node) {
	writing := context.WithoutCancel(ctx) // a cancelled write could arrive after the data is removed
	adder := s.adder(n)
	remover := fmt.Sprint("remover of ", s.Kind, " ", n.index)

	began := time.Now()
	var toDelete []addedItem
	for round := 1; n.log == nil || round <= MostAdditions; round++ {
		if s.isFull() {
			w.note("The %s has stopped, because one read cannot show more items.", adder)
			return
		}

		next := s.newItem(fmt.Sprintf("%d-%04d", n.index, round))
		var removal *undo.Entry
		isPrepared := true
		if next.prepare != nil {
			removal = w.removeAtEnd("one of the "+s.Name, next.removalAtEnd(), stays)
			isPrepared = n.send(writing, durableTime, next.prepare).outcome == history.OK
		}

		for range s.periodsBetweenItems(time.Since(began)) {
			if !w.pace(ctx) {
				return
			}
		}

		if round%2 == 0 && len(toDelete) > 0 {
			old := toDelete[0]
			toDelete = toDelete[1:]
			outcome := w.writeItem(s, remover, old.key, history.Absent, n.send(writing, durableTime, old.remove))
			if outcome == history.OK && old.cleanUp == nil {
				old.removal.Sent()
			}
		}
		if !isPrepared {
			continue
		}

		if removal == nil {
			removal = w.removeAtEnd("one of the "+s.Name, next.removalAtEnd(), stays)
		}
		outcome := w.writeItem(s, adder, next.key, next.value, n.send(writing, durableTime, next.add))
		switch {
		case outcome == history.Refused:
			removal.Refused()
		case outcome == history.OK && (round+n.index)%2 == 0: // the nodes take turns, so that each round has an item that stays
			toDelete = append(toDelete, addedItem{setItem: next, removal: removal})
		}
	}
	w.note("The %s has stopped after %d items, to limit what stays on the server.", adder, MostAdditions)
}

func (w *Workload) writeItem(s *set, client, key, value string, a answer) history.Outcome {
	w.write(history.Operation{Subject: s.Subject, Client: client, Key: key, Value: value, InSet: true}, a)

	s.mu.Lock()
	defer s.mu.Unlock()
	if a.outcome != history.Refused {
		delete(s.changed, key)
	}
	if a.outcome == history.OK {
		s.changed[key] = a.received
		s.expected[key] = value
	} else if _, known := s.expected[key]; !known {
		s.expected[key] = history.Absent
	}
	return a.outcome
}

// ReadSets ends the additions, and reads all items at every node. If a node differs from what is expected, it reads them once more after
// the time for replication, which tells a late item from a lost item. The described reads go to every node at the same time.
func (w *Workload) ReadSets(ctx context.Context, replication time.Duration) {
	var readers sync.WaitGroup
	defer readers.Wait()

	readers.Go(func() { w.readRegistrations(ctx) })
	if w.readBack != nil {
		readers.Go(func() { w.readBack.ReadAfterFaults(ctx) })
	}
	if len(w.sets) == 0 {
		return
	}

	w.stopAdding()
	w.adding.Wait()

	for _, s := range w.sets {
		readers.Go(func() {
			isSettled := w.readSet(ctx, s)
			if !isSettled && Sleep(ctx, replication+time.Second) {
				w.readSet(ctx, s)
			}
		})
	}
}

// readSet reports whether all nodes have answered, and agree with the writes and with each other.
func (w *Workload) readSet(ctx context.Context, s *set) bool {
	found := make([]items, len(w.nodes))
	answers := make([]answer, len(w.nodes))
	var readers sync.WaitGroup
	for i, n := range w.nodes {
		readers.Go(func() { found[i], answers[i] = s.read(ctx, n.forLargeReads(), s.expected) })
	}
	readers.Wait()
	if ctx.Err() != nil {
		return true
	}

	isSettled := true
	for i, a := range answers {
		maps.DeleteFunc(found[i], func(key, value string) bool {
			_, isOwn := s.expected[key]
			return !isOwn || value == history.Absent
		})
		w.record(reports.KindSample, history.Operation{Subject: s.Subject, Items: found[i]}, a)

		differs := func(key string) bool {
			at, isCertain := s.changed[key]
			if !isCertain {
				return found[i][key] != found[0][key]
			}
			return found[i][key] != s.expected[key] && a.sent.Sub(at) > writePeriod
		}
		if a.outcome != history.OK || slices.ContainsFunc(slices.Collect(maps.Keys(s.expected)), differs) {
			isSettled = false
		}
	}

	s.lastRead = found
	return isSettled
}
