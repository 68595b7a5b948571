package load_test

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	vegeta "github.com/tsenart/vegeta/v12/lib"

	"github.com/nacos-tck/nacos-tck/bench/internal/load"
	"github.com/nacos-tck/nacos-tck/bench/plan"
	"github.com/nacos-tck/nacos-tck/bench/record"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

const second = time.Second

// run sends 100 requests per second in virtual time, and returns the figures.
func run(ctx context.Context, t *testing.T, o load.Options) (result.Operation, load.Stats) {
	t.Helper()
	options := plan.Options{Duration: o.Duration, Shares: []int{1}}
	if o.Planned {
		options.Rate = vegeta.Rate{Freq: 100, Per: second}
	}
	p, err := plan.New(options)
	if err != nil {
		t.Fatal(err)
	}
	r := record.New("x")
	o.Plan, o.Record = p, r.Add
	stats := load.Run(ctx, o)
	r.EndInterval(stats.Length, record.Usage{})
	all, _ := r.Totals()
	return all, stats
}

func takes(d time.Duration) func(context.Context, int, plan.Arrival) (load.Traffic, error) {
	return func(ctx context.Context, _ int, _ plan.Arrival) (load.Traffic, error) {
		select {
		case <-time.After(d):
			return load.Traffic{}, nil
		case <-ctx.Done():
			return load.Traffic{}, ctx.Err()
		}
	}
}

func near(got float64, want time.Duration) bool {
	w := float64(want) / float64(time.Millisecond)
	return got > w*0.99 && got < w*1.01
}

// TestPausesCountForAllRequests: while the server pauses for two seconds, 200 requests are due. A client that sends them later
// and measures from the send reports a single slow one (coordinated omission).
func TestPausesCountForAllRequests(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var server sync.Mutex
		started := time.Now()
		all, _ := run(t.Context(), t, load.Options{
			Planned: true, Duration: 10 * second, Workers: 1, Timeout: second * 10,
			Send: func(context.Context, int, plan.Arrival) (load.Traffic, error) {
				server.Lock()
				defer server.Unlock()
				if at := time.Since(started); at >= 4*second && at < 6*second {
					time.Sleep(6*second - at)
				}
				time.Sleep(time.Millisecond)
				return load.Traffic{}, nil
			},
		})
		if all.OK != 1000 {
			t.Errorf("expected 1000 answers, found %+v", all.Counts)
		}
		if !near(all.Service.Max, 2001*time.Millisecond) || all.Service.P99 > 2 {
			t.Errorf("expected one slow request from the send, found %+v", all.Service)
		}
		if all.Response.P90 < 1000 || !near(all.Response.Max, 2001*time.Millisecond) {
			t.Errorf("expected every tenth request to wait for more than a second from its planned time, found %+v", all.Response)
		}
	})
}

func TestWorkersWithoutPlan(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all, stats := run(t.Context(), t, load.Options{Duration: 10 * second, Workers: 4, Timeout: second, Send: takes(100 * time.Millisecond)})
		if all.OK != 400 || !near(all.Response.P50, 100*time.Millisecond) || stats.Busy != 40*second {
			t.Errorf("expected 400 answers of 100 ms, found %+v, busy for %v", all, stats.Busy)
		}
	})
}

// TestHangingServer: the run ends two timeouts after its plan, and requests without a worker are dropped.
func TestHangingServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all, stats := run(t.Context(), t, load.Options{
			Planned: true, Duration: 10 * second, Workers: 4, Timeout: 5 * second, Send: takes(time.Hour),
		})
		if all.OK != 0 || all.Failed != 4 || all.Dropped != 996 || stats.Length > 20*second {
			t.Errorf("expected 4 failed and 996 dropped requests within 20 s, found %+v in %v", all.Counts, stats.Length)
		}
	})
}

// TestInterrupted: what was answered is kept, and nothing is left running.
func TestInterrupted(t *testing.T) {
	for _, planned := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			time.AfterFunc(2*second+time.Millisecond, cancel)
			all, stats := run(ctx, t, load.Options{
				Planned: planned, Duration: time.Hour, Workers: 1, Timeout: second, Send: takes(10 * time.Millisecond),
			})
			if all.OK < 199 || all.OK > 201 || all.Failed+all.Dropped > 0 || stats.Length > 2*second+time.Millisecond {
				t.Errorf("expected 200 answers in 2 s, found %+v in %v", all.Counts, stats.Length)
			}
		})
	}
}

func TestErrorsAreCounted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all, _ := run(t.Context(), t, load.Options{
			Planned: true, Duration: second, Workers: 1, Timeout: second,
			Send: func(_ context.Context, _ int, a plan.Arrival) (load.Traffic, error) {
				if a.Index%4 == 0 {
					return load.Traffic{}, errors.New("refused")
				}
				return load.Traffic{}, nil
			},
		})
		if all.OK != 75 || all.Failed != 25 || all.Errors["refused"] != 25 {
			t.Errorf("expected 25 of 100 requests to fail, found %+v", all)
		}
	})
}

// TestSlowServer: requests that the server answers in time are no errors, also at the end.
func TestSlowServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		all, _ := run(t.Context(), t, load.Options{
			Planned: true, Duration: 10 * second, Workers: 4, Timeout: 5 * second, Send: takes(4 * second),
		})
		if all.OK != 16 || all.Failed != 0 || all.Dropped != 984 {
			t.Errorf("expected 16 answers and 984 dropped requests, found %+v", all.Counts)
		}
	})
}

// TestSilentServer: when the test gives up, all requests that were due count.
func TestSilentServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeoutCause(t.Context(), 995*time.Millisecond, load.ErrSilent)
		defer cancel()
		all, _ := run(ctx, t, load.Options{Planned: true, Duration: time.Minute, Workers: 4, Timeout: second, Send: takes(time.Hour)})
		if all.Failed != 4 || all.Dropped != 96 {
			t.Errorf("expected 4 failed and 96 dropped requests, found %+v", all.Counts)
		}
	})
}
