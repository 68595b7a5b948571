// Package audit decides whether the figures of a load test describe the server, or the load generator, or nothing.
package audit

import (
	"cmp"
	"fmt"
	"math"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// Facts are what the audit needs to know about a run.
type Facts struct {
	Total     result.Operation
	Generator result.Generator
	Server    *result.Server
	// Planned is false when workers sent one request after the other.
	Planned bool
	// Busy is the sum of the times that all requests took, Length that of the run. Waiting, in Generator, is the mean number of
	// requests that waited for an answer, as counted during the run.
	Busy, Length time.Duration
	Seconds      []result.Second
	Operations   []result.Operation
}

// Limits of a valid run.
const (
	mostFailed       = 0.01 // of the requests
	maxLateness      = 20.0 // milliseconds, at the 99th percentile
	smallLateness    = 2.0  // milliseconds, which need not be small beside the latency
	latenessPart     = 0.5  // of the latency, at the 99th percentile
	maxCPU           = 0.7  // of the machine, by the generator or by the server
	maxOthers        = 0.25 // of the machine, by other programs
	maxContradiction = 0.25 // between counted and computed requests; the count is a sample
)

// Judge returns the verdict. The first problem decides: without answers there are no figures, and a slow generator also makes the
// server look slow.
func Judge(f Facts) result.Verdict {
	for _, rule := range []struct {
		value result.Value
		find  func(Facts) []string
	}{
		{result.NotExercised, failures}, {result.GeneratorLimit, generator}, {result.TargetLimit, target}, {result.Unstable, changes},
	} {
		if reasons := rule.find(f); len(reasons) > 0 {
			return result.Verdict{Value: rule.value, Reasons: reasons}
		}
	}
	return result.Verdict{Value: result.Valid, Reasons: []string{}}
}

func failures(f Facts) (reasons []string) {
	sent := f.Total.OK + f.Total.Failed
	switch {
	case f.Total.OK == 0:
		return []string{"no request succeeded"}
	case float64(f.Total.Failed) > mostFailed*float64(sent):
		reasons = append(reasons, fmt.Sprintf("%s of the requests failed", percent(float64(f.Total.Failed)/float64(sent))))
	}
	for _, o := range f.Operations {
		if len(f.Operations) > 1 && TooManyFailed(o.Counts) {
			reasons = append(reasons, fmt.Sprintf("%s: %d of %d requests failed", o.Name, o.Failed, o.OK+o.Failed))
		}
	}
	return reasons
}

// TooManyFailed reports whether more than 1 % of the requests of an operation failed. One or two count only if none succeeded.
func TooManyFailed(c result.Counts) bool {
	return float64(c.Failed) > mostFailed*float64(c.OK+c.Failed) && (c.Failed > 2 || c.OK == 0)
}

// TooManyLost reports whether more than 1 % of the writes that were read back are lost. One counts only if no other was visible.
func TooManyLost(c result.Counts) bool {
	return float64(c.Failed) > mostFailed*float64(c.OK+c.Failed) && (c.Failed > 1 || c.OK == 0)
}

// WrongAnswers returns the reasons why a run is not exercised although its requests seem to have succeeded.
func WrongAnswers(r *result.Run) (reasons []string) {
	for _, b := range r.ReadBack {
		if TooManyLost(result.Counts{OK: b.Visible + b.Late, Failed: b.Lost}) {
			reasons = append(reasons, fmt.Sprintf("%s: %d of %d acknowledged writes were not visible after %g s: they are lost, or reads are stale",
				b.Name, b.Lost, b.Checked(), result.LostAfter.Seconds()))
		}
	}
	if sent := r.Total.OK + r.Total.Failed; TooManyFailed(result.Counts{OK: sent - r.Unanswered, Failed: r.Unanswered}) {
		reasons = append(reasons, fmt.Sprintf("the server closed the connection of %d of %d requests without an answer", r.Unanswered, sent))
	}
	return reasons
}

// isLate reports whether the load generator released requests too late.
func (f Facts) isLate() bool {
	late := f.Generator.Lateness.P99
	return late > maxLateness || late > smallLateness && late > latenessPart*f.Total.Response.P99
}

// serverTakesProcessors reports whether the server, on the same machine, left few processors to the load generator.
func (f Facts) serverTakesProcessors() bool { return f.Server != nil && f.Server.CPUShare > maxCPU }

func generator(f Facts) (reasons []string) {
	g := f.Generator
	if g.CPUShare > maxCPU {
		reasons = append(reasons, fmt.Sprintf("the load generator used %s of all processors", percent(g.CPUShare)))
	}
	if f.Server != nil && !f.Server.Remote && g.OthersShare > maxOthers {
		reasons = append(reasons, fmt.Sprintf("other programs used %s of all processors", percent(g.OthersShare)))
	}
	if f.isLate() && !f.serverTakesProcessors() {
		reasons = append(reasons, fmt.Sprintf(
			"the load generator released every hundredth request more than %s ms too late, because it got no processor",
			result.Milliseconds(g.Lateness.P99)))
	}
	if g.Scheduling > max(maxLateness, latenessPart*cmp.Or(f.Total.Response.P99, f.Total.Response.Max)) && !f.serverTakesProcessors() {
		reasons = append(reasons,
			fmt.Sprintf("every hundredth goroutine of the load generator waited more than %.0f ms for a processor", g.Scheduling))
	}
	if g.Pause > max(maxLateness, latenessPart*f.Total.Response.Max) && !f.serverTakesProcessors() {
		reasons = append(reasons, fmt.Sprintf("the load generator paused for %.0f ms to collect garbage", g.Pause))
	}
	// A disturbance that was over when the test began does not count.
	if n := g.Null; n != nil && (n.Dropped > 0 || n.Response.P50 > maxLateness) && (f.isLate() || f.Total.Dropped > 0) {
		reasons = append(reasons, "the load generator did not keep up with this rate even for a null target, which answers at once")
	}
	// Samples in step with a steady rate can be off by up to one request.
	waiting := f.Busy.Seconds() / f.Length.Seconds()
	if g.Waiting > 1 && math.Abs(waiting-g.Waiting) >= 1 && Deviation(waiting, g.Waiting) > maxContradiction {
		reasons = append(reasons, fmt.Sprintf(
			"the figures contradict each other: %.3g requests waited for an answer on average, but the latencies add up to %.3g",
			g.Waiting, waiting))
	}
	return reasons
}

// Deviation returns by how much a value differs from the expected one, as a part of it.
//
// With Little's law it finds contradictions in published results: the rate times the mean latency is the number of requests
// that wait for an answer, which a test with a fixed number of workers knows.
func Deviation(found, expected float64) float64 { return math.Abs(found-expected) / expected }

func target(f Facts) (reasons []string) {
	if !f.Planned {
		return nil
	}
	if f.isLate() && f.serverTakesProcessors() {
		reasons = append(reasons, fmt.Sprintf("the server used %s of all processors", percent(f.Server.CPUShare)))
	}
	if f.Total.Dropped > 0 {
		reasons = append(reasons, fmt.Sprintf("%s of the planned requests were not sent, because too many others were waiting for an answer",
			percent(float64(f.Total.Dropped)/float64(f.Total.Planned))))
	}
	return append(reasons, queue(f)...)
}

// queue returns a reason if requests waited longer for a free worker than for their answer.
func queue(f Facts) []string {
	// Short tests have too few requests for the higher percentiles, which are then 0. Only long waits count in such tests, because
	// isLate needs the 99th percentile to notice a late load generator.
	which := "the average"
	least := maxLateness
	figure := func(l result.Latency) float64 { return l.Mean }
	switch {
	case f.Total.Response.P99 > 0:
		which = "every hundredth"
		least = smallLateness
		figure = func(l result.Latency) float64 { return l.P99 }
	case f.Total.Response.P90 > 0:
		which = "every tenth"
		figure = func(l result.Latency) float64 { return l.P90 }
	}
	service := figure(f.Total.Service)
	if queued := figure(f.Total.Response) - service - figure(f.Generator.Lateness); queued > service && queued > least {
		return []string{fmt.Sprintf("%s request waited more than %s ms until one of the workers was free", which, result.Milliseconds(queued))}
	}
	return nil
}

// changes compares the median latency of the first half of the run with that of the second.
func changes(f Facts) []string {
	const (
		enough  = 10  // seconds
		most    = 1.5 // times
		ignored = 1.0 // milliseconds
	)
	n := len(f.Seconds)
	if n < enough {
		return nil
	}
	first := medianOf(f.Seconds[:n/2])
	second := medianOf(f.Seconds[n/2:])
	if low, high := min(first, second), max(first, second); high > most*low && high-low > ignored {
		return []string{fmt.Sprintf("half of the requests took up to %s ms in the first half of the run, and %s ms in the second",
			result.Milliseconds(first), result.Milliseconds(second))}
	}
	return nil
}

func medianOf(seconds []result.Second) float64 {
	var all []float64
	for _, s := range seconds {
		if s.Service.P50 > 0 {
			all = append(all, s.Service.P50)
		}
	}
	return median(all)
}

func percent(part float64) string { return fmt.Sprintf("%.3g %%", part*100) }
