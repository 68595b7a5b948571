// Package wrk runs the HTTP benchmarking tool wrk for benchmarks: as a load that shares no code with ours, and as the cheapest
// client to compare with.
package wrk

import (
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
)

// Connections is the number of requests that wait for an answer.
const Connections = 64

// Result describes one run of a second.
type Result struct {
	Requests float64
	// Rate is in requests per second.
	Rate float64
	// CPU is the CPU time of wrk itself.
	CPU time.Duration
}

// Require skips a benchmark if wrk is not installed.
func Require(b *testing.B) {
	b.Helper()
	testenv.Program(b, "wrk")
}

var (
	summary  = regexp.MustCompile(`(?s)(\d+) requests in .*Requests/sec: +([\d.]+)`)
	failures = regexp.MustCompile(`Non-2xx|Socket errors`)
)

// Run sends requests to a URL for a second, from one thread. The benchmark fails if a request does.
func Run(b *testing.B, url string) Result {
	b.Helper()
	command := exec.CommandContext(b.Context(), "wrk", "--threads=1", "--connections="+strconv.Itoa(Connections), "--duration=1s", url)
	output, err := command.CombinedOutput()
	figures := summary.FindSubmatch(output)
	if err != nil || figures == nil || failures.Match(output) {
		b.Fatalf("expected that wrk gets an answer to each request, found %v:\n%s", err, output)
	}
	return Result{
		Requests: number(b, figures[1]),
		Rate:     number(b, figures[2]),
		CPU:      command.ProcessState.UserTime() + command.ProcessState.SystemTime(),
	}
}

func number(b *testing.B, text []byte) float64 {
	b.Helper()
	n, err := strconv.ParseFloat(string(text), 64)
	if err != nil {
		b.Fatal(err)
	}
	return n
}

// Median returns the middle value of several runs. A busy machine changes it less than their mean.
func Median(values []float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}

// MedianRatio returns the median of the ratios of values from the same turn.
func MedianRatio(dividends, divisors []float64) float64 {
	var ratios []float64
	for turn, dividend := range dividends {
		ratios = append(ratios, dividend/divisors[turn])
	}
	return Median(ratios)
}
