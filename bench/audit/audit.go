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
	// Machine may be empty. The shares in Generator and Server then stand for it.
	Machine Machine
}

// Limits of a valid run.
const (
	// maxFailedFraction is the fraction of the requests that may fail.
	maxFailedFraction = 0.01

	// The load generator is late if the 99th percentile of its lateness exceeds maxLatenessMs. It is also late if that exceeds both
	// negligibleLatenessMs and maxLatenessFraction of the latency.
	maxLatenessMs        = 20.0
	negligibleLatenessMs = 2.0
	maxLatenessFraction  = 0.5

	// maxCPUShare is the fraction of all processors that the load generator or the server may use, and maxOthersShare the
	// fraction that other programs may use.
	maxCPUShare    = 0.7
	maxOthersShare = 0.25

	// maxContradiction is the fraction by which the counted and the computed number of waiting requests may differ. It is
	// generous, because the count is only a sample.
	maxContradiction = 0.25
)

// Judge returns the verdict. The first problem decides: without answers there are no figures, and a slow generator also makes the
// server look slow.
func Judge(f Facts) result.Verdict {
	if reasons := whyNotExercised(f); len(reasons) > 0 {
		return result.Verdict{Value: result.NotExercised, Reasons: reasons}
	}
	if reasons := whyGeneratorLimited(f); len(reasons) > 0 {
		return result.Verdict{Value: result.GeneratorLimit, Reasons: reasons}
	}
	if reasons := whyTargetLimited(f); len(reasons) > 0 {
		return result.Verdict{Value: result.TargetLimit, Reasons: reasons}
	}
	if reasons := whyUnstable(f); len(reasons) > 0 {
		return result.Verdict{Value: result.Unstable, Reasons: reasons}
	}
	return result.Verdict{Value: result.Valid, Reasons: []string{}}
}

func whyNotExercised(f Facts) (reasons []string) {
	if f.Total.OK == 0 {
		return []string{"no request succeeded"}
	}
	if exceedsFailedFraction(f.Total.Counts) {
		sent := f.Total.OK + f.Total.Failed
		reasons = append(reasons, fmt.Sprintf("%s of the requests failed", percent(float64(f.Total.Failed)/float64(sent))))
	}
	if len(f.Operations) == 1 {
		return reasons // the total has said all about the only operation
	}
	// A rare operation can fail completely without changing the total much.
	for _, o := range f.Operations {
		if TooManyFailed(o.Counts) {
			reasons = append(reasons, fmt.Sprintf("%s: %d of %d requests failed", o.Name, o.Failed, o.OK+o.Failed))
		}
	}
	return reasons
}

func exceedsFailedFraction(c result.Counts) bool {
	return float64(c.Failed) > maxFailedFraction*float64(c.OK+c.Failed)
}

// TooManyFailed reports whether more than 1 % of the requests of an operation failed. One or two count only if none succeeded.
func TooManyFailed(c result.Counts) bool {
	return exceedsFailedFraction(c) && (c.Failed > 2 || c.OK == 0)
}

// TooManyLost reports whether more than 1 % of the writes that were read back are lost. One counts only if no other was visible.
func TooManyLost(c result.Counts) bool {
	return exceedsFailedFraction(c) && (c.Failed > 1 || c.OK == 0)
}

// WrongAnswers returns the reasons why a run is not exercised although its requests seem to have succeeded.
func WrongAnswers(r *result.Run) (reasons []string) {
	for _, b := range r.ReadBack {
		if TooManyLost(result.Counts{OK: b.Visible + b.Late, Failed: b.Lost}) {
			reasons = append(reasons, fmt.Sprintf("%s: %d of %d acknowledged writes were not visible after %g s: %s",
				b.Name, b.Lost, b.Checked(), result.LostAfter.Seconds(), causeOfLoss(b)))
		}
	}
	sent := r.Total.OK + r.Total.Failed
	if TooManyFailed(result.Counts{OK: sent - r.Unanswered, Failed: r.Unanswered}) {
		reasons = append(reasons, fmt.Sprintf("the server closed the connection of %d of %d requests without an answer", r.Unanswered, sent))
	}
	return reasons
}

func causeOfLoss(b result.ReadBack) string {
	switch {
	case b.LostMetadata == b.Lost:
		return "the server shows the new weight of an instance, but not its new metadata"
	case b.Name == result.Heartbeats:
		return "the server acknowledges heartbeats, but their instance is unhealthy or missing"
	case b.Name == result.Subscriptions:
		return "the server acknowledges subscriptions, but does not push changes in time"
	}
	return "they are lost, or reads are stale"
}

// isLate reports whether the load generator released requests too late.
func (f Facts) isLate() bool {
	latenessMs := f.Generator.Lateness.P99
	distortsLatency := latenessMs > negligibleLatenessMs && latenessMs > maxLatenessFraction*f.Total.Response.P99
	return latenessMs > maxLatenessMs || distortsLatency
}

// serverTakesProcessors reports whether the server, on the same machine, left few processors to the load generator.
func (f Facts) serverTakesProcessors() bool {
	return f.Server != nil && f.Server.CPUShare > maxCPUShare
}

func (f Facts) machine() Machine {
	if f.Machine != (Machine{}) {
		return f.Machine
	}

	m := Machine{Generator: f.Generator.CPUShare, Others: f.Generator.OthersShare}
	if f.Server != nil && !f.Server.Remote {
		m.HasServer = true
		m.KnowsServer = true
		m.Server = f.Server.CPUShare
	}
	return m
}

func whyGeneratorLimited(f Facts) (reasons []string) {
	g := f.Generator
	if reason := f.machine().Disturbance(Latencies); reason != "" {
		reasons = append(reasons, reason)
	}
	// If the server takes the processors, the delays of the load generator are the server's fault; see whyTargetLimited.
	if !f.serverTakesProcessors() {
		reasons = append(reasons, delaysOfGenerator(f)...)
	}
	// The null target is tried before the test. A disturbance that was over when the test began does not count.
	fellBehindInTest := f.isLate() || f.Total.Dropped > 0
	if fellBehindNullTarget(g.Null) && fellBehindInTest {
		reasons = append(reasons, "the load generator did not keep up with this rate even for a null target, which answers at once")
	}
	return append(reasons, contradictions(f)...)
}

// delaysOfGenerator returns a reason for each kind of delay within the load generator that is long enough to distort latencies.
func delaysOfGenerator(f Facts) (reasons []string) {
	g := f.Generator
	if f.isLate() {
		reasons = append(reasons, fmt.Sprintf(
			"the load generator released every hundredth request more than %s ms too late, because it got no processor",
			result.Milliseconds(g.Lateness.P99)))
	}
	tailMs := cmp.Or(f.Total.Response.P99, f.Total.Response.Max)
	if g.Scheduling > max(maxLatenessMs, maxLatenessFraction*tailMs) {
		reasons = append(reasons,
			fmt.Sprintf("every hundredth goroutine of the load generator waited more than %.0f ms for a processor", g.Scheduling))
	}
	if g.Pause > max(maxLatenessMs, maxLatenessFraction*f.Total.Response.Max) {
		reasons = append(reasons, fmt.Sprintf("the load generator paused for %.0f ms to collect garbage", g.Pause))
	}
	return reasons
}

func fellBehindNullTarget(null *result.Null) bool {
	return null != nil && (null.Dropped > 0 || null.Response.P50 > maxLatenessMs)
}

// contradictions compares the counted number of waiting requests with the number that follows from the latencies (Little's law).
func contradictions(f Facts) []string {
	counted := f.Generator.Waiting
	computed := f.Busy.Seconds() / f.Length.Seconds()
	// Samples that are in step with a steady rate can be off by up to one request.
	beyondSamplingError := counted > 1 && math.Abs(computed-counted) >= 1
	if beyondSamplingError && Deviation(computed, counted) > maxContradiction {
		return []string{fmt.Sprintf(
			"the figures contradict each other: %.3g requests waited for an answer on average, but the latencies add up to %.3g",
			counted, computed)}
	}
	return nil
}

// Deviation returns by how much a value differs from the expected one, as a fraction of the latter.
//
// With Little's law it finds contradictions in published results: the rate times the mean latency is the number of requests
// that wait for an answer, which a test with a fixed number of workers knows.
func Deviation(found, expected float64) float64 { return math.Abs(found-expected) / expected }

func whyTargetLimited(f Facts) (reasons []string) {
	if !f.Planned {
		return nil // workers have no plan that a server could fall behind
	}
	if f.isLate() && f.serverTakesProcessors() {
		reasons = append(reasons, fmt.Sprintf("the server used %s of all processors", percent(f.Server.CPUShare)))
	}
	if f.Total.Dropped > 0 {
		reasons = append(reasons, fmt.Sprintf("%s of the planned requests were not sent, because too many others were waiting for an answer",
			percent(float64(f.Total.Dropped)/float64(f.Total.Planned))))
	}
	return append(reasons, waitsForWorker(f)...)
}

// waitsForWorker returns a reason if requests waited longer for a free worker than for their answer.
func waitsForWorker(f Facts) []string {
	// Short tests have too few requests for the higher percentiles, which are then 0. Only long waits count in such tests, because
	// isLate needs the 99th percentile to notice a late load generator.
	var (
		whichRequest string
		minWaitMs    float64
		statistic    func(result.Latency) float64
	)
	switch {
	case f.Total.Response.P99 > 0:
		whichRequest = "every hundredth"
		minWaitMs = negligibleLatenessMs
		statistic = func(l result.Latency) float64 { return l.P99 }
	case f.Total.Response.P90 > 0:
		whichRequest = "every tenth"
		minWaitMs = maxLatenessMs
		statistic = func(l result.Latency) float64 { return l.P90 }
	default:
		whichRequest = "the average"
		minWaitMs = maxLatenessMs
		statistic = func(l result.Latency) float64 { return l.Mean }
	}
	// The response time is the lateness of the load generator, plus the wait for a worker, plus the service time.
	serviceMs := statistic(f.Total.Service)
	waitMs := statistic(f.Total.Response) - serviceMs - statistic(f.Generator.Lateness)
	if waitMs > serviceMs && waitMs > minWaitMs {
		return []string{
			fmt.Sprintf("%s request waited more than %s ms until one of the workers was free", whichRequest, result.Milliseconds(waitMs)),
		}
	}
	return nil
}

// whyUnstable compares the median latency of the first half of the run with that of the second.
func whyUnstable(f Facts) []string {
	const (
		minSeconds         = 10
		maxFactor          = 1.5
		negligibleChangeMs = 1.0
	)
	if len(f.Seconds) < minSeconds {
		return nil
	}
	half := len(f.Seconds) / 2
	firstMs := medianLatencyMs(f.Seconds[:half])
	secondMs := medianLatencyMs(f.Seconds[half:])
	lowMs := min(firstMs, secondMs)
	highMs := max(firstMs, secondMs)
	if highMs > maxFactor*lowMs && highMs-lowMs > negligibleChangeMs {
		return []string{fmt.Sprintf("half of the requests took up to %s ms in the first half of the run, and %s ms in the second",
			result.Milliseconds(firstMs), result.Milliseconds(secondMs))}
	}
	return nil
}

func medianLatencyMs(seconds []result.Second) float64 {
	var all []float64
	for _, s := range seconds {
		if s.Service.P50 > 0 {
			all = append(all, s.Service.P50)
		}
	}
	return median(all)
}

func percent(fraction float64) string { return fmt.Sprintf("%.3g %%", fraction*100) }
