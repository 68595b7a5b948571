package cost

import (
	"fmt"
	"os"
	"runtime/debug"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/bench/operation"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/internal/test/wrk"
)

// BenchmarkGenerator measures what the load generator needs for a request, and for a fleet.
func BenchmarkGenerator(b *testing.B) {
	b.Run("query", compareWithWrk)
	b.Run("fleet-1.x", func(b *testing.B) { measureFleets(b, 1) })
	b.Run("fleet-2.x", func(b *testing.B) { measureFleets(b, 0) })
}

// compareWithWrk compares a whole load test of queries over HTTP, which checks and records each answer, with wrk, which asks for
// a list of the same length and checks only the status. Both have the same number of connections.
func compareWithWrk(b *testing.B) {
	wrk.Require(b)
	s := startReference(b)
	queries, err := scenario.Parse("queries", fmt.Appendf(nil,
		"description: x\nworkers: %d\nduration: 1s\nservices: 100\ninstances: %d\noperations:\n- {send: query, over: http}\n",
		wrk.Connections, instances))
	check(b, err)

	var ours, theirs []float64
	for b.Loop() {
		run, err := bench.Run(b.Context(), bench.Options{Scenario: queries, Source: s})
		if err != nil || run.Total.Failed > 0 {
			b.Fatalf("expected that all queries succeed, found %v, %+v", err, run)
		}
		ours = append(ours, run.Generator.CPU*float64(time.Microsecond))

		turn := wrk.Run(b, s.list(b))
		theirs = append(theirs, float64(turn.CPU)/turn.Requests)
	}

	b.ReportMetric(0, "ns/op")
	b.ReportMetric(wrk.Median(ours), "ns-CPU/ours")
	b.ReportMetric(wrk.Median(theirs), "ns-CPU/wrk")
	reportAtMost(b, wrk.MedianRatio(ours, theirs), 2, "ratio/wrk")
}

// measureFleets observes typical fleets of 800 and 8,000 applications once, whatever b.N is.
func measureFleets(b *testing.B, share1x float64) {
	defer debug.SetGCPercent(debug.SetGCPercent(50)) // as in the command
	debug.FreeOSMemory()

	shape := result.TypicalShape()
	shape.Share1x = share1x
	fleet, err := operation.OpenFleet(b.Context(), startReference(b), shape, 0)
	check(b, err)
	defer fleet.Close()

	small := costOf(b, fleet, 800)
	for size := 1200; size < 8000; size += size / 2 { // as the search grows
		fleet.Resize(b.Context(), size)
	}
	large := costOf(b, fleet, 8000)

	b.ReportMetric(0, "ns/op")
	reportAtMost(b, large.Cores, 0.5, "cores")
	reportAtMost(b, float64(large.Memory>>20), 1024, "MiB")
	reportAtMost(b, large.Cores/small.Cores, 10, "cores/800")
	reportAtMost(b, float64(large.Memory)/float64(small.Memory), 10, "MiB/800")
}

func costOf(b *testing.B, fleet *operation.Fleet, size int) result.Resources {
	growth := fleet.Resize(b.Context(), size)
	_ = fleet.Settle(b.Context(), time.Minute) // lists lag behind a growth; if they keep doing so, the observation fails

	began := time.Now()
	before := meter.OwnTime()
	step := fleet.Observe(b.Context())
	length := time.Since(began).Seconds()
	used, err := meter.Process(os.Getpid()).Read(b.Context())
	check(b, err)

	cost := result.Resources{Cores: (meter.OwnTime() - before).Seconds() / length, Memory: used.Memory}
	b.Logf("%d applications: %s, %.0f calls/s", size, cost, float64(step.Promises[result.Calls].Total)/length)
	if !growth.Held() || !step.Held() {
		b.Fatalf("expected a server that keeps up, because a slow server gets fewer requests, found %+v and %+v", growth, step)
	}
	return cost
}

// reportAtMost reports a measure together with its limit, for tools/benchtable.
func reportAtMost(b *testing.B, value, limit float64, unit string) {
	b.ReportMetric(value, unit)
	b.ReportMetric(limit, "max:"+unit)
}
