package bench

import (
	"context"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync/atomic"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/meter"
)

// gauge counts requests that wait for an answer, and their mean number over the samples.
type gauge struct {
	now          atomic.Int64
	sum, samples int64
}

func (g *gauge) add(n int64) { g.now.Add(n) }

func (g *gauge) sample() {
	g.sum += g.now.Load()
	g.samples++
}

func (g *gauge) mean() float64 {
	if g.samples == 0 {
		return 0
	}
	return float64(g.sum) / float64(g.samples)
}

// usage is what was used until a moment. Figures that are not known are 0.
type usage struct {
	at        time.Time
	generator time.Duration
	// allocations is the number of objects that the generator has allocated, memory the bytes that it holds.
	allocations, memory uint64
	// scheduling has the times that its goroutines waited for a processor.
	scheduling *metrics.Float64Histogram
	// server is nil without a meter, and after its error.
	server *meter.Usage
	err    error
}

// usageNow waits for the meter of the server, which may be nil, at most for the timeout, also when ctx has ended.
func usageNow(ctx context.Context, server *meter.Meter, timeout time.Duration) (u usage) {
	if server != nil {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), timeout)
		defer cancel()
		var used meter.Usage
		if used, u.err = server.Read(ctx); u.err == nil {
			u.server = &used
		}
	}
	own := []metrics.Sample{
		{Name: "/gc/heap/allocs:objects"}, {Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"},
		{Name: "/sched/latencies:seconds"},
	}
	metrics.Read(own)
	u.allocations = own[0].Value.Uint64()
	u.memory = own[1].Value.Uint64() - own[2].Value.Uint64()
	u.scheduling = own[3].Value.Float64Histogram()
	u.at = time.Now()
	u.generator = meter.OwnTime()
	return u
}

// serverSince returns the CPU time of the server since an earlier moment, and its memory now. They are not known after a restart.
func (u usage) serverSince(before usage) (used meter.Usage, known bool) {
	if u.server == nil || before.server == nil || u.server.CPU < before.server.CPU {
		return used, false
	}
	return meter.Usage{CPU: u.server.CPU - before.server.CPU, Memory: u.server.Memory}, true
}

// schedulingSince returns the 99th percentile of the times that goroutines waited for a processor, in milliseconds.
func (u usage) schedulingSince(before usage) float64 {
	var all, seen uint64
	for i, count := range u.scheduling.Counts {
		all += count - before.scheduling.Counts[i]
	}
	for i, count := range u.scheduling.Counts {
		if seen += count - before.scheduling.Counts[i]; 100*seen >= 99*all {
			return max(0, 1000*u.scheduling.Buckets[i])
		}
	}
	return 0
}

// share returns the fraction of all processors that were used for a time.
func share(cpu, length time.Duration) float64 {
	return min(1, cpu.Seconds()/length.Seconds()/float64(runtime.NumCPU())) // both are not read at the same moment
}

// longestPause returns the longest pause for garbage collection since a time.
func longestPause(since time.Time) (longest time.Duration) {
	var stats debug.GCStats
	debug.ReadGCStats(&stats)
	for i, end := range stats.PauseEnd {
		if end.After(since) {
			longest = max(longest, stats.Pause[i])
		}
	}
	return longest
}
