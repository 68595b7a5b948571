package bench_test

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"runtime"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/nacos-tck/nacos-tck/bench"
	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/meter"
	"github.com/nacos-tck/nacos-tck/bench/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver"
)

var (
	servePort  = flag.Int("serve", 0, "run a server on this port instead of the tests")
	serveWaste = flag.Float64("waste", 0, "CPU time that this server wastes, as a fraction of what it needs")
	serveFault = flag.String("fault", "", "name of that server in the catalogue")
	pairLength = flag.Duration("pair-duration", bench.LongestPair, "length of a comparison in BenchmarkPair")
	pairTurns  = flag.Int("pair-turns", 0, "its turns; by default it ends when the result is clear")
)

func TestMain(m *testing.M) {
	flag.Parse()
	switch {
	case *serveFault != "":
		serveSlowly(*servePort, *serveFault)
	case *servePort != 0:
		serve(*servePort, *serveWaste)
	}
	m.Run()
}

// serve runs a reference server that needs more CPU time by a known part, until the process is killed.
func serve(port int, waste float64) {
	server, err := refserver.New(refserver.WithPort(port))
	if err == nil {
		err = server.Start(context.Background())
	}
	if err != nil {
		panic(err)
	}
	var wasted time.Duration
	for range time.Tick(10 * time.Millisecond) {
		wasted += spin(time.Duration(waste*float64(meter.OwnTime()-wasted)) - wasted)
	}
}

// spin uses at least some CPU time, and returns how much.
func spin(least time.Duration) (used time.Duration) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	now := func() time.Duration {
		var t unix.Timespec
		unix.ClockGettime(unix.CLOCK_THREAD_CPUTIME_ID, &t)
		return time.Duration(t.Nano())
	}
	for start := now(); used < least; {
		used = now() - start
	}
	return used
}

// BenchmarkPair counts the outcomes of comparisons of two new server processes, of which the second is equal or 5 % slower.
func BenchmarkPair(b *testing.B) {
	for _, waste := range []float64{0, 0.05} {
		b.Run(fmt.Sprintf("slower=%g", waste), func(b *testing.B) {
			outcomes := map[string]float64{}
			for b.Loop() {
				p := comparePair(b, waste)
				b.Logf("%s after %d turns: %+v %q", p.Comparison.Outcome(), p.Turns, p.Ratios[0], p.Doubts)
				if len(p.Doubts) > 0 {
					outcomes["doubtful"]++
				} else {
					outcomes[string(p.Comparison.Outcome())]++
				}
			}
			for outcome, count := range outcomes {
				b.ReportMetric(count, outcome)
			}
		})
	}
}

func comparePair(b *testing.B, waste float64) compare.Pairs {
	s, err := scenario.Load(scenario.Default)
	if err != nil {
		b.Fatal(err)
	}
	s.Length, s.Services = *pairLength, 10
	var servers [2]fixtures.Source
	for i, waste := range []float64{0, waste} {
		command := fmt.Sprintf("exec %s -serve {port} -waste %g", plaintext.ShellWord(os.Args[0]), waste)
		started, err := target.Open(b.Context(), target.Spec{Process: command}, target.Options{Use: target.Load})
		if err != nil {
			b.Fatal(err)
		}
		defer started.Close()
		servers[i] = started.Source
	}
	p, err := bench.Pair(b.Context(), bench.Options{Scenario: s, Seed: rand.Uint64()}, servers[0], servers[1], *pairTurns)
	if err != nil {
		b.Fatal(err)
	}
	return p
}
