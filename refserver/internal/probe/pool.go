package probe

import (
	"context"
	"sync"
	"time"
)

// Limits for all probes of a server together. With 100,000 instances at the shortest interval of a second, twenty times as many
// probes are due: they start late, the next ones are skipped, and the intervals grow.
const (
	// maxRunning is the maximum number of concurrent probes, each with a goroutine and at most one connection.
	maxRunning = 512
	// minGap is the minimum time between the starts of two probes, which allows 5,000 per second.
	minGap = 200 * time.Microsecond
)

// Pool runs a limited number of probes at a time, in the order of their submission.
type Pool struct {
	prober *Prober
	ctx    context.Context
	cancel context.CancelFunc
	work   sync.WaitGroup

	mu      sync.Mutex
	waiting []job
	running int
	closed  bool
	// next is the earliest start of the next probe.
	next time.Time
}

type job struct {
	target    Target
	submitted time.Time
	done      func(Result)
}

// NewPool returns a pool. It has goroutines only while there are probes.
func NewPool(prober *Prober) *Pool {
	p := &Pool{prober: prober}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	return p
}

// Submit queues a probe. A goroutine of the pool calls done with its result. After Close it does nothing. The queue has no limit,
// so do not submit a target again before done was called.
func (p *Pool) Submit(t Target, done func(Result)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return
	}
	p.waiting = append(p.waiting, job{t, time.Now(), done})
	if p.running < maxRunning {
		p.running++
		p.work.Go(p.run)
	}
}

// run runs probes until the queue is empty.
func (p *Pool) run() {
	for {
		j, wait, ok := p.take()
		if !ok {
			return
		}
		select {
		case <-p.ctx.Done():
			continue
		case <-time.After(wait):
		}
		result := p.prober.Probe(p.ctx, j.target)
		if p.ctx.Err() != nil {
			continue
		}
		result.Took = time.Since(j.submitted)
		j.done(result)
	}
}

// take removes the next probe from the queue. It returns the time to wait before the start.
func (p *Pool) take() (j job, wait time.Duration, ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.waiting) == 0 || p.closed {
		p.running--
		return job{}, 0, false
	}
	j = p.waiting[0]
	p.waiting[0] = job{}
	p.waiting = p.waiting[1:]
	now := time.Now()
	start := p.next
	if start.Before(now) {
		start = now
	}
	p.next = start.Add(minGap)
	return j, start.Sub(now), true
}

// Close cancels all probes without calling done, and waits until none runs. It must not be called from done.
func (p *Pool) Close() {
	p.mu.Lock()
	p.closed = true
	p.waiting = nil
	p.mu.Unlock()
	p.cancel()
	p.work.Wait()
	p.prober.Close()
}
