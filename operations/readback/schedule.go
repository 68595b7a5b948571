package readback

import (
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// This file decides when the nodes are read.

const (
	// readPeriod is the time between two reads of a node, while the run only watches it.
	readPeriod = time.Second
	// expiryPeriod is the time between two reads of data from before the faults that may expire before the end of the run.
	expiryPeriod = 4 * time.Second
)

// latestExpiry returns the time after which no read of a service that may be empty counts, or zero for never. It is no earlier than
// evaluation.endAt. The nodes drop such a service at different times, so further reads would only wait for them to agree.
func (r *Run) latestExpiry(firstWrite time.Time, lifetime time.Duration) time.Time {
	switch restarted := r.options.MostRestarted; {
	case lifetime == 0 || restarted == len(r.nodes):
		return time.Time{}
	case restarted > 0:
		return firstWrite.Add(2 * lifetime)
	}
	return firstWrite.Add(lifetime)
}

func (r *Run) allReads() (all []*read) {
	for _, c := range r.clients {
		for _, key := range slices.Sorted(maps.Keys(c.reads)) {
			all = append(all, c.reads[key])
		}
	}
	return all
}

// watch sends the reads in turn to each node until the run ends.
func (r *Run) watch() {
	all := slices.DeleteFunc(r.allReads(), func(rd *read) bool { return rd.Route.IsCostly })
	expiring := slices.DeleteFunc(slices.Clone(all), func(rd *read) bool {
		it := rd.client.item
		return !rd.expires || len(it.writes) == 0 || it.writes[0].phase != Before || it.needsHeartbeats()
	})

	for _, n := range r.nodes {
		r.running.Go(func() { readInTurn(r.alive, n, all, readPeriod) })
		r.running.Go(func() { readInTurn(r.alive, n, expiring, expiryPeriod/time.Duration(max(len(expiring), 1))) })
	}
}

func readInTurn(ctx context.Context, n *node, reads []*read, period time.Duration) {
	for poll.Sleep(ctx, period) {
		for _, rd := range reads {
			if !rd.isLive() {
				continue
			}

			// One wrong answer proves nothing, because the node may have been busy.
			if digest, _, isNew := rd.at(ctx, n); isNew && digest != "" {
				rd.confirmLater(ctx, n)
			}
			if !poll.Sleep(ctx, period) {
				return
			}
		}
	}
}

// readAll sends some reads to every node, and repeats those that may be wrong, because one wrong answer proves nothing.
// Without an expected answer, it goes on until the nodes agree, or until the time for replication has passed once more.
func (r *Run) readAll(ctx context.Context, reads []*read) {
	live := slices.DeleteFunc(reads, func(rd *read) bool { return !rd.isLive() })
	changed := r.readAtEveryNode(ctx, live)

	// All nodes can have lost the same data.
	doubtful := lists.Filter(live, func(rd *read) bool { return changed[rd] || rd.differs() || rd.differsFromKept() })

	deadline := time.Now().Add(r.options.Replication)
	for wait := time.Second; len(doubtful) > 0 && poll.Sleep(ctx, wait); wait = confirmTime {
		isLast := time.Now().After(deadline)
		changed = r.readAtEveryNode(ctx, doubtful)
		if isLast {
			return
		}

		doubtful = lists.Filter(doubtful, func(rd *read) bool { return rd.isLive() && (changed[rd] || rd.isUndecided()) })
	}
}

// readAtEveryNode returns the reads for which a node has changed its answer.
func (r *Run) readAtEveryNode(ctx context.Context, reads []*read) map[*read]bool {
	const mostFailures = 2 * mostRequests

	var mu sync.Mutex
	changed := map[*read]bool{}

	var nodes sync.WaitGroup
	for _, n := range r.nodes {
		nodes.Go(func() {
			var readers errgroup.Group
			var failuresInRow atomic.Int32
			readers.SetLimit(mostRequests)

			for _, rd := range reads {
				if failuresInRow.Load() >= mostFailures { // the node is down
					break
				}

				readers.Go(func() error {
					wasRead := rd.wasReadAt(n)
					_, answer, isNew := rd.at(ctx, n)
					if isNew && wasRead {
						mu.Lock()
						changed[rd] = true
						mu.Unlock()
					}

					if answer.IsMissing() {
						failuresInRow.Add(1)
					} else {
						failuresInRow.Store(0)
					}
					return nil
				})
			}
			_ = readers.Wait() // no reader returns an error
		})
	}
	nodes.Wait()
	return changed
}
