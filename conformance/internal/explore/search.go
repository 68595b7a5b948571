package explore

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/sequence"
	"github.com/nacos-tck/nacos-tck/conformance/internal/explore/view"
)

// tally counts what the search has exercised.
type tally struct {
	// sequences were compared, and suspicious of them have shown a difference. undecided ones could not be compared.
	sequences, suspicious, undecided int
	// useful are the sequences in which both servers have accepted a write, and have then shown its data.
	useful int
	// steps counts the comparisons by the id of the check.
	steps map[string]int
	// pairs has the operations that were compared after a write, by the names of both.
	pairs map[[2]string]bool
	// excused has the reasons of the differences of Options.Known that have shown, and expected the ids of those of the expectations.
	excused, expected map[string]bool
}

// search tries generated sequences until the deadline. The numbers of sequences go on from one call to the next.
func (e *explorer) search(ctx context.Context, g *sequence.Generator, number *atomic.Uint64, deadline time.Time) {
	var lanes sync.WaitGroup
	defer lanes.Wait()
	for lane := range cap(e.lanes) {
		lanes.Go(func() {
			time.Sleep(shortestPause * time.Duration(lane) / time.Duration(cap(e.lanes))) // the requests of all lanes come evenly
			for skipped := 0; skipped < mostSkipped && ctx.Err() == nil && !(e.FailFast && e.hasSuspects()); skipped++ {
				q := g.Sequence(number.Add(1))
				if time.Until(deadline) > q.TotalDelay()+time.Duration(q.Writes())*e.pause() && e.reserveHistory(q, 1, searchShare) {
					e.note(e.try(ctx, q, e.brisk))
					skipped = 0
				}
			}
		})
	}
}

// mostSkipped is the number of sequences in a row that do not fit into the remaining time or rows, after which a lane ends.
const mostSkipped = 20

// shortestPause is enough for an idle server to show a write and to push it.
const shortestPause = time.Second

// pause returns how long the search waits after a write. A difference may only mean that a server is late, so the pause grows
// with the share of sequences that have one.
func (e *explorer) pause() time.Duration {
	e.mu.Lock()
	defer e.mu.Unlock()
	return shortestPause + (client.VisibleWithin()-shortestPause)*time.Duration(e.suspicious)/time.Duration(e.sequences+1)
}

func (e *explorer) brisk(s *client.Session) { s.Sleep(e.pause()) }

func (e *explorer) hasSuspects() bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	return len(e.suspects) > 0
}

// mostSuspects is how many sequences are repeated for one difference before it counts as chance.
const mostSuspects = 3

// note counts an attempt of the search, and keeps its sequence for each of its differences.
func (e *explorer) note(a *attempt) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if a == nil {
		e.undecided++
		return
	}
	e.count(a)
	for id := range a.differences {
		shortest := append(slices.Clone(e.suspects[id]), suspect{id, a})
		slices.SortStableFunc(shortest, inOrderOfRepetition)
		e.suspects[id] = shortest[:min(len(shortest), mostSuspects)]
	}
}

func (t *tally) count(a *attempt) {
	t.sequences++
	if len(a.differences) > 0 {
		t.suspicious++
	}
	var writes []string
	hasWritten, hasRead := false, false
	for i, step := range a.steps[:a.compared] {
		found, expected := a.target.views[i], a.other.views[i]
		if found.Has(view.Unanswered) && expected.Has(view.Unanswered) || found.Has(view.NotSent) {
			continue
		}
		t.steps[checkID(step)]++
		for _, write := range writes {
			t.pairs[[2]string{write, step.Do}] = true
		}
		isAccepted := found.Has(view.Accepted) && expected.Has(view.Accepted)
		if step.Operation().IsWrite {
			writes = append(writes, step.Do)
			hasWritten = hasWritten || isAccepted
		}
		hasRead = hasRead || hasWritten && isAccepted && found.HasData()
	}
	if hasRead {
		t.useful++
	}
}
