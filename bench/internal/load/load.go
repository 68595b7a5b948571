// Package load sends the requests of a plan: at their planned times, or one after the other with a fixed number of workers.
package load

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"

	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/bench/record"
)

// Options describe the load.
type Options struct {
	Plan *plan.Plan
	// Start is the time to which all times refer, by default the time of the call.
	Start time.Time
	// Planned is false for workers that send one request after the other until the duration is over.
	Planned  bool
	Duration time.Duration
	// Workers is the largest number of requests that wait for an answer. While all workers wait, requests queue up; when the
	// queue is full, they are dropped.
	Workers int
	// Timeout is how long a request may take. It also limits how long queued requests are sent after the end of the plan.
	Timeout time.Duration
	// Sleep waits for short times between requests, by default time.Sleep; see SleepExactly.
	Sleep func(time.Duration)
	// Send sends a request. Workers have numbers from 0, and each sends one request at a time.
	Send func(ctx context.Context, worker int, a plan.Arrival) (Traffic, error)
	// Record gets every request, from several workers at once.
	Record func(record.Sample)
}

// Traffic is the size of a request and of its answer in bytes.
type Traffic struct {
	Out, In int
	// Preparation is the time before the part of a request that is measured.
	Preparation time.Duration
}

// Stats describe the generator itself.
type Stats struct {
	// Lateness has the times in nanoseconds by which requests were released too late.
	Lateness *hdrhistogram.Histogram
	// Busy is the sum of the times that all requests took.
	Busy time.Duration
	// Length is the time from the start to the last answer.
	Length time.Duration
}

// maxQueue limits the requests that are due but wait for a worker. Their latencies count from the planned time.
const maxQueue = 10_000

// ErrSilent is the cause for ending a load because the server no longer answers.
var ErrSilent = errors.New("no request has succeeded")

var errUnanswered = errors.New("no answer until the end of the test")

func isInterruption(cause error) bool { return cause != nil && !errors.Is(cause, ErrSilent) }

// Run sends the requests and waits for their answers. When ctx ends, it returns at once: requests without an answer are then
// not recorded, unless the cause is ErrSilent.
func Run(ctx context.Context, o Options) Stats {
	if o.Start.IsZero() {
		o.Start = time.Now()
	}
	if o.Sleep == nil {
		o.Sleep = time.Sleep
	}
	g := &generator{Options: o, lateness: hdrhistogram.New(int64(time.Microsecond), int64(time.Hour), 3)}
	sending, abandon := context.WithCancel(ctx)
	defer abandon()
	next := g.nextOfWorker
	var releasing, workers sync.WaitGroup
	if o.Planned {
		queue := make(chan plan.Arrival, maxQueue)
		next = func(context.Context) (plan.Arrival, bool) {
			a, more := <-queue
			return a, more
		}
		releasing.Go(func() {
			g.release(ctx, queue)
			close(queue)
			defer time.AfterFunc(o.Timeout, func() { g.overdue.Store(true) }).Stop()
			defer time.AfterFunc(2*o.Timeout, abandon).Stop() // not earlier, or the last requests to a slow server would count as its errors
			<-sending.Done()
		})
	}
	for worker := range o.Workers {
		workers.Go(func() { g.work(ctx, sending, worker, next) })
	}
	workers.Wait()
	abandon()
	releasing.Wait()
	return Stats{Lateness: g.lateness, Busy: time.Duration(g.busy.Load()), Length: time.Since(g.Start)}
}

type generator struct {
	Options
	mu       sync.Mutex
	index    int64
	overdue  atomic.Bool // the rest of the queue is dropped
	busy     atomic.Int64
	lateness *hdrhistogram.Histogram
}

// release puts each request into the queue at its planned time.
func (g *generator) release(ctx context.Context, queue chan<- plan.Arrival) {
	for i := range g.Plan.Len() {
		a := g.Plan.At(i)
		if !g.waitUntil(ctx, a.At) {
			return
		}
		_ = g.lateness.RecordValue(int64(time.Since(g.Start) - a.At))
		select {
		case queue <- a:
		default:
			g.drop(a)
		}
	}
}

// waitUntil waits until a time since the start. It returns false when ctx has ended.
func (g *generator) waitUntil(ctx context.Context, at time.Duration) bool {
	const short = 2 * time.Millisecond
	for wait := at - time.Since(g.Start); wait > 0; wait = at - time.Since(g.Start) {
		if wait <= short {
			g.Sleep(wait)
			continue
		}
		select {
		case <-time.After(wait - short/2):
		case <-ctx.Done():
		}
		if ctx.Err() != nil {
			return false
		}
	}
	return ctx.Err() == nil
}

// nextOfWorker returns the next request without a plan in time.
func (g *generator) nextOfWorker(ctx context.Context) (plan.Arrival, bool) {
	g.mu.Lock() // so that the times are in the order of the indexes, as vegeta plot expects
	now := time.Since(g.Start)
	index := g.index
	g.index++
	g.mu.Unlock()
	if now >= g.Duration || ctx.Err() != nil {
		return plan.Arrival{}, false
	}
	a := g.Plan.At(index)
	a.At = now
	return a, true
}

func (g *generator) work(ctx, sending context.Context, worker int, next func(context.Context) (plan.Arrival, bool)) {
	for a, more := next(ctx); more; a, more = next(ctx) {
		ended := context.Cause(ctx)
		if isInterruption(ended) {
			return
		}
		if ended != nil || g.overdue.Load() {
			g.drop(a)
			continue
		}
		sent := time.Since(g.Start)
		traffic, err := g.Send(sending, worker, a)
		done := time.Since(g.Start)
		if ended = context.Cause(ctx); isInterruption(ended) {
			return
		} else if ended != nil && err != nil {
			err = errUnanswered
		}
		g.busy.Add(int64(done - sent))
		g.Record(record.Sample{
			Operation: a.Operation, Ordinal: a.Ordinal, Planned: a.At + traffic.Preparation, Sent: sent + traffic.Preparation, Done: done,
			BytesOut: traffic.Out, BytesIn: traffic.In, Err: err,
		})
	}
}

func (g *generator) drop(a plan.Arrival) {
	now := time.Since(g.Start)
	g.Record(record.Sample{Operation: a.Operation, Ordinal: a.Ordinal, Planned: a.At, Sent: now, Done: now, Err: record.ErrDropped})
}
