package operation

import (
	"context"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// readPauses are the pauses before each read of a write, until one shows it. They begin with the previous answer, so a server that
// stalls uses up only one of them.
//
// Nacos 2 and 3 renew a list about 0.6 s after a write, and another node of a cluster gets the write up to a second later.
var readPauses = []time.Duration{time.Second, 1500 * time.Millisecond, 1250 * time.Millisecond, 1250 * time.Millisecond}

// promptReads is the number of reads within result.LateAfter. All of them take result.LostAfter.
const promptReads = 2

// ReadBack changes instances and configurations beside the load, and reads each change back. The requests of the load cannot show
// whether a server stores anything, because most of them write what is there already.
type ReadBack struct {
	ending  chan struct{}
	markers sync.WaitGroup
	cancel  context.CancelFunc

	mu     sync.Mutex
	counts []result.ReadBack
}

// StartReadBack begins to write and read. It ends with Finish, with the context, or when the session is closed.
func (s *Session) StartReadBack(ctx context.Context) *ReadBack {
	r := &ReadBack{ending: make(chan struct{})}
	ctx, r.cancel = context.WithCancel(ctx)
	context.AfterFunc(s.open, r.cancel)
	for i, m := range s.markers {
		offset := readPauses[0] * time.Duration(i) / time.Duration(len(s.markers))
		r.markers.Go(func() { r.keepChecking(ctx, m, offset) })
	}
	s.connections.Go(r.markers.Wait)
	return r
}

// Take returns the counts since its last call.
func (r *ReadBack) Take() []result.ReadBack {
	r.mu.Lock()
	defer r.mu.Unlock()
	counts := r.counts
	r.counts = nil
	return counts
}

// Finish waits for the writes that are being read back, and returns the same as Take.
func (r *ReadBack) Finish() []result.ReadBack {
	close(r.ending)
	r.markers.Wait()
	r.cancel()
	return r.Take()
}

// keepChecking creates, changes and removes a marker, again and again.
//
// It goes on after a short load until the result is clear: each kind of write is checked once, and once more after a first loss,
// because a single loss does not count.
func (r *ReadBack) keepChecking(ctx context.Context, m marker, offset time.Duration) {
	if m.close != nil {
		defer m.close()
	}
	poll.Sleep(ctx, offset)

	exists := false
	var lost int64
	neededSteps := int64(cycle)
	for step := int64(1); ctx.Err() == nil && (step <= neededSteps || !r.isEnding()); step++ {
		version := 1 + step%mostVersions
		// Deregistering a persistent instance that is not there can stop Raft on Nacos 2.0.
		if m.removable && exists && step%cycle == 0 {
			version = removed
		}

		counts := m.check(ctx, version)
		if ctx.Err() != nil {
			return
		}
		r.add(counts)

		exists = version != removed && counts.Visible+counts.Late > 0
		lost += counts.Lost
		switch {
		case counts.Unknown > 0 || lost > 1:
			neededSteps = 0
		case counts.Lost > 0:
			neededSteps = step + cycle
		}
	}
}

func (r *ReadBack) add(counts result.ReadBack) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.counts = result.AddReadBack(r.counts, counts)
}

func (r *ReadBack) isEnding() bool {
	select {
	case <-r.ending:
		return true
	default:
		return false
	}
}

// check writes a version and reads it back.
func (m marker) check(ctx context.Context, version int64) result.ReadBack {
	err := m.write(ctx, version)
	if err != nil {
		poll.Sleep(ctx, readPauses[0])
		return result.ReadBack{Name: m.name, Unknown: 1, Error: err.Error()}
	}
	late := false
	var found int64
	for i, pause := range readPauses {
		poll.Sleep(ctx, pause)
		switch found, err = m.read(ctx); {
		case err != nil:
		case found != version:
			late = i+1 >= promptReads
		case late:
			return result.ReadBack{Name: m.name, Late: 1}
		default:
			return result.ReadBack{Name: m.name, Visible: 1}
		}
	}
	if err != nil {
		return result.ReadBack{Name: m.name, Unknown: 1, Error: err.Error()}
	}
	if found == staleMetadata {
		return result.ReadBack{Name: m.name, Lost: 1, LostMetadata: 1}
	}
	return result.ReadBack{Name: m.name, Lost: 1}
}
