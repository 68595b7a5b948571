package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	vegeta "github.com/tsenart/vegeta/v12/lib"

	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/bench/record"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/poll"
)

// test is one measurement.
type test struct {
	Options
	operations   []operation.Operation
	recorder     *record.Recorder
	alsoRecord   func(record.Sample) // may be nil
	start        time.Time           // by default when run is called
	earliestEnd  time.Time           // by default the test ends with its last answer
	null         *result.Null
	before       usage         // at the start
	last         usage         // the newest one
	reading      chan usage    // the next one, nil unless it is on its way
	ended        time.Duration // when the last interval ended
	machine      *machineWatch // nil in memory
	othersBefore float64       // the share of other programs before the preparation, 0 if it was not measured
	waiting      gauge
	succeeded    atomic.Bool // whether a request has in this second
}

func newTest(o Options, operations []operation.Operation) *test {
	return &test{Options: o, operations: operations, recorder: record.New(namesOf(operations)...)}
}

func namesOf(operations []operation.Operation) (names []string) {
	for _, op := range operations {
		names = append(names, op.Name)
	}
	return names
}

func (t *test) record(s record.Sample) {
	t.recorder.Add(s)
	if t.alsoRecord != nil {
		t.alsoRecord(s)
	}
}

// run sends the requests and returns the result.
func (t *test) run(ctx context.Context) (*result.Run, error) {
	shares := []int{}
	for _, op := range t.Scenario.Operations {
		shares = append(shares, op.Share)
	}
	p, err := plan.New(plan.Options{Seed: t.Seed, Duration: t.Scenario.Length, Shares: shares, Rate: t.curve(), Part: t.Part})
	if err != nil {
		return nil, err
	}
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	if !t.inMemory() {
		t.machine = watchMachine(ctx, t.Source, t.Meter)
	}
	t.before = usageNow(ctx, t.Meter, t.Timeout)
	t.start = cmp.Or(t.start, time.Now())
	t.last = t.before
	t.recorder.Start(t.start)
	ended := make(chan struct{})
	var watching sync.WaitGroup
	watching.Go(func() { t.watch(ctx, ended, stop) })
	stats := load.Run(ctx, load.Options{
		Plan: p, Start: t.start, Planned: t.isPlanned(), Duration: t.Scenario.Length, Workers: t.workers(), Timeout: t.Timeout,
		Sleep: t.sleep, Send: t.send, Record: t.record,
	})
	poll.Sleep(ctx, time.Until(t.earliestEnd))
	close(ended)
	watching.Wait()
	end := time.Since(t.start)
	if t.reading != nil {
		<-t.reading
	}
	t.recorder.EndInterval(end, t.usedWithin(end-t.ended, usageNow(ctx, t.Meter, t.Timeout)))
	return t.result(stats, context.Cause(ctx)), nil
}

// inMemory reports whether the server runs in this process, where time may be virtual.
func (t *test) inMemory() bool { return t.Source.Target().Dial != nil }

func (t *test) sleep(d time.Duration) {
	if t.inMemory() {
		time.Sleep(d)
	} else {
		load.SleepExactly(d)
	}
}

// isPlanned reports whether requests have a planned time.
func (t *test) isPlanned() bool { return t.Scenario.Workers == 0 }

// curve returns the rate over time, nil for workers that send one request after the other.
func (t *test) curve() vegeta.Pacer {
	s := t.Scenario
	start := vegeta.Rate{Freq: s.Rate, Per: time.Second}
	switch {
	case !t.isPlanned():
		return nil
	case s.RampTo > 0:
		return vegeta.LinearPacer{StartAt: start, Slope: float64(s.RampTo-s.Rate) / s.Length.Seconds()}
	}
	return start
}

func (t *test) send(ctx context.Context, worker int, a plan.Arrival) (load.Traffic, error) {
	t.waiting.add(1)
	defer t.waiting.add(-1)
	traffic, err := t.operations[a.Operation].Send(ctx, worker, a)
	if err == nil {
		t.succeeded.Store(true)
	}
	return traffic, err
}

// watch ends each interval of the recording, and the test when the server has fallen silent.
func (t *test) watch(ctx context.Context, ended <-chan struct{}, stop context.CancelCauseFunc) {
	ticker := time.NewTicker(10 * time.Millisecond)
	defer ticker.Stop()
	interval := record.IntervalLength(t.Scenario.Length)
	next := time.Second
	answered := time.Duration(0)
	for {
		select {
		case <-ended:
			return
		case <-ticker.C:
		}
		t.waiting.sample()
		now := time.Since(t.start)
		if now < next {
			continue
		}
		next = now.Truncate(time.Second) + time.Second
		if now/interval > t.ended/interval {
			if s := t.endInterval(ctx); t.Progress != nil {
				t.Progress(s)
			}
		}
		t.recorder.Flush()
		if t.succeeded.Swap(false) {
			answered = now
		}
		if silence := max(t.Timeout, DefaultTimeout); now-answered >= silence {
			stop(fmt.Errorf("%w for %v", load.ErrSilent, silence))
		}
	}
}

// endInterval ends the current interval of the recording. It does not wait for a slow meter, such as a Docker engine: that reading
// counts for a later interval.
func (t *test) endInterval(ctx context.Context) result.Second {
	const patience = 50 * time.Millisecond
	if t.reading == nil {
		t.reading = make(chan usage, 1)
		go func(to chan<- usage) { to <- usageNow(ctx, t.Meter, t.Timeout) }(t.reading)
	}
	var used record.Usage
	select {
	case now := <-t.reading:
		used = t.usedWithin(time.Since(t.start)-t.ended, now)
		t.reading = nil
	case <-time.After(patience):
	}
	t.ended = time.Since(t.start)
	return t.recorder.EndInterval(t.ended, used)
}

// usedWithin takes a new reading, and scales the CPU times since the last one to a length of time.
func (t *test) usedWithin(length time.Duration, now usage) record.Usage {
	before := t.last
	t.last = now
	server, _ := now.serverSince(before)
	scale := func(cpu time.Duration) time.Duration {
		return time.Duration(float64(cpu) * float64(length) / float64(max(1, now.at.Sub(before.at))))
	}
	return record.Usage{
		GeneratorCPU: scale(now.generator - before.generator), GeneratorMemory: int64(now.memory),
		ServerCPU: scale(server.CPU), ServerMemory: server.Memory,
	}
}

// stopped explains an early end, nil for none.
func stopped(cause error) *result.Stop {
	switch {
	case cause == nil:
		return nil
	case errors.Is(cause, load.ErrSilent):
		return &result.Stop{Cause: result.TargetLost, Message: cause.Error()}
	}
	return &result.Stop{Cause: result.Interrupted, Message: "interrupted by the user"}
}
