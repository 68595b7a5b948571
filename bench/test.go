package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	vegeta "github.com/tsenart/vegeta/v12/lib"

	"github.com/nacos-tck/nacos-tck/bench/load"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/bench/record"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// test is one measurement.
type test struct {
	Options
	operations []operation.Operation
	recorder   *record.Recorder
	start      time.Time // by default when run is called
	null       *result.Null
	before     usage // at the start
	last       usage // at the end of the last second
	waiting    gauge
}

func newTest(o Options, operations []operation.Operation) *test {
	var names []string
	for _, op := range operations {
		names = append(names, op.Name)
	}
	return &test{Options: o, operations: operations, recorder: record.New(names...)}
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
	t.before = usageNow(ctx, t.Meter, t.Timeout)
	t.start, t.last = cmp.Or(t.start, time.Now()), t.before
	t.recorder.Start(t.start)
	ended := make(chan struct{})
	var watching sync.WaitGroup
	watching.Go(func() { t.watch(ctx, ended, stop) })
	stats := load.Run(ctx, load.Options{
		Plan: p, Start: t.start, Planned: t.isPlanned(), Duration: t.Scenario.Length, Workers: t.workers(), Timeout: t.Timeout,
		Sleep: t.sleep, Send: t.send, Record: t.recorder.Add,
	})
	close(ended)
	watching.Wait()
	t.endSecond(ctx, t.Timeout)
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
	return t.operations[a.Operation].Send(ctx, worker, a)
}

// silence is how long a server may answer no request successfully until the test ends.
const silence = 10 * time.Second

// errSilent means that the server no longer answers.
var errSilent = fmt.Errorf("no request has succeeded for %v", silence)

// watch ends each second of the recording, and the test when the server has fallen silent.
func (t *test) watch(ctx context.Context, ended <-chan struct{}, stop context.CancelCauseFunc) {
	const interval, second = 10 * time.Millisecond, time.Second
	ticker := time.NewTicker(interval)
	defer ticker.Stop()
	next, answered := second, time.Duration(0)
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
		next = now.Truncate(second) + second
		s := t.endSecond(ctx, second/2)
		if s.OK > 0 {
			answered = now
		}
		if t.Progress != nil {
			t.Progress(s)
		}
		if now-answered >= silence {
			stop(errSilent)
		}
	}
}

// endSecond ends the current second of the recording. The timeout is for the meter of the server.
func (t *test) endSecond(ctx context.Context, timeout time.Duration) result.Second {
	now, before := usageNow(ctx, t.Meter, timeout), t.last
	t.last = now
	server, _ := now.serverSince(before)
	return t.recorder.EndSecond(time.Since(t.start), record.Usage{
		GeneratorCPU: now.generator - before.generator, GeneratorMemory: int64(now.memory), ServerCPU: server.CPU, ServerMemory: server.Memory,
	})
}

// stopped explains an early end, nil for none.
func stopped(cause error) *result.Stop {
	switch {
	case cause == nil:
		return nil
	case errors.Is(cause, errSilent):
		return &result.Stop{Cause: result.TargetLost, Message: errSilent.Error()}
	}
	return &result.Stop{Cause: result.Interrupted, Message: "interrupted by the user"}
}
