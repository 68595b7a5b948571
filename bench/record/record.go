// Package record keeps the latencies of a load test in histograms, for each operation and interval, and writes them to files that
// tools for HdrHistogram and vegeta read.
package record

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// Sample is a request that was answered, failed, or was dropped.
type Sample struct {
	Operation int
	Ordinal   int64
	// Planned, Sent and Done are times since the start. Without a plan, Planned is Sent.
	Planned, Sent, Done time.Duration
	BytesOut, BytesIn   int
	Err                 error
}

// ErrDropped is the error of requests that were not sent because too many were waiting for an answer.
var ErrDropped = errors.New("not sent: too many requests were waiting for an answer")

// Recorder is safe for concurrent use.
type Recorder struct {
	operations []*operation
	start      time.Time

	ending     sync.Mutex
	histograms *histogramFile // nil for none
	requests   *requestFile   // nil for none
	begin      time.Duration  // of the current interval
	all        *interval      // for sums over the operations
	seconds    []result.Second
	problems   []error
}

type operation struct {
	name string

	mu      sync.Mutex
	current *interval
	spare   *interval
	total   *interval
	errors  map[string]int64
	samples []Sample // since the last call of Flush
}

// interval holds what happened to an operation within some time.
type interval struct {
	response, service *hdrhistogram.Histogram
	counts            result.Counts
	sent, received    int64 // bytes
}

// Histograms have three significant digits. Values are nanoseconds, in steps of at most 1 µs for short ones.
const (
	lowest  = int64(time.Microsecond)
	highest = int64(time.Hour)
	digits  = 3
)

func newHistogram() *hdrhistogram.Histogram { return hdrhistogram.New(lowest, highest, digits) }

func newInterval() *interval { return &interval{response: newHistogram(), service: newHistogram()} }

func (i *interval) reset() {
	i.response.Reset()
	i.service.Reset()
	i.counts = result.Counts{}
	i.sent = 0
	i.received = 0
}

// New returns a recorder for the operations.
func New(names ...string) *Recorder {
	r := &Recorder{all: newInterval()}
	for _, name := range names {
		r.operations = append(r.operations, &operation{
			name: name, current: newInterval(), spare: newInterval(), total: newInterval(), errors: map[string]int64{},
		})
	}
	return r
}

// Start sets the time to which the times of all samples refer. Call it before the first sample.
func (r *Recorder) Start(now time.Time) { r.start = now }

// Add records a sample. Only successful requests count for the latencies.
func (r *Recorder) Add(s Sample) {
	o := r.operations[s.Operation]
	o.mu.Lock()
	defer o.mu.Unlock()
	c := o.current
	if r.requests != nil && s.Ordinal < MaxRequests {
		o.samples = append(o.samples, s)
	}
	switch {
	case s.Err == nil:
		c.counts.OK++
		c.sent += int64(s.BytesOut)
		c.received += int64(s.BytesIn)
		add(c.response, s.Done-s.Planned)
		add(c.service, s.Done-s.Sent)
		return
	case errors.Is(s.Err, ErrDropped):
		c.counts.Dropped++
	default:
		c.counts.Failed++
	}
	o.countErrors(s.Err.Error(), 1)
}

func add(h *hdrhistogram.Histogram, d time.Duration) {
	_ = h.RecordValue(min(max(int64(d), 0), highest)) // always in range
}

// maxErrors limits the number of different errors of an operation that are counted apart.
const maxErrors = 20

// OtherErrors is the text that stands for all errors beyond the limit.
const OtherErrors = "other errors"

func (o *operation) countErrors(text string, n int64) {
	if _, known := o.errors[text]; !known && len(o.errors) >= maxErrors {
		text = OtherErrors
	}
	o.errors[text] += n
}

// Usage has the CPU times within an interval, and the memory in bytes at its end. Figures that are not known are 0.
type Usage struct {
	GeneratorCPU, ServerCPU       time.Duration
	GeneratorMemory, ServerMemory int64
}

// MaxIntervals is the number of intervals into which IntervalLength divides a long test.
const MaxIntervals = 600

// IntervalLength returns the length of the intervals of a test: a second, or as many as keep the size of its result bounded.
func IntervalLength(test time.Duration) time.Duration {
	return ((test - 1) / MaxIntervals).Truncate(time.Second) + time.Second
}

// EndInterval ends the current interval at a time since the start, and returns its figures. Call it at the end of the test too.
func (r *Recorder) EndInterval(now time.Duration, used Usage) result.Second {
	r.ending.Lock()
	defer r.ending.Unlock()
	s := result.Second{Start: r.begin.Seconds(), End: now.Seconds(), GeneratorMemory: used.GeneratorMemory, ServerMemory: used.ServerMemory}
	r.begin = now
	all := r.all
	ended := make([]*interval, len(r.operations))
	for i, o := range r.operations {
		o.mu.Lock()
		ended[i] = o.current
		o.current, o.spare = o.spare, o.current
		o.mu.Unlock()
		r.merge(all, ended[i])
		r.merge(o.total, ended[i])
		s.Operations = append(s.Operations, ended[i].counts)
		s.Percentiles = append(s.Percentiles, percentilesOf(ended[i].service))
	}
	s.Counts = all.counts
	s.Response = LatencyOf(all.response)
	s.Service = LatencyOf(all.service)
	s.GeneratorCPU = PerRequest(used.GeneratorCPU, s.OK+s.Failed)
	s.ServerCPU = PerRequest(used.ServerCPU, s.OK+s.Failed)
	r.seconds = append(r.seconds, s)
	if f := r.histograms; f != nil {
		f.try(func() error { return f.write(r, &s, ended) })
	}
	for _, i := range append(ended, all) {
		i.reset()
	}
	return s
}

func (r *Recorder) merge(into, from *interval) {
	if dropped := into.response.Merge(from.response) + into.service.Merge(from.service); dropped > 0 {
		r.problems = append(r.problems, fmt.Errorf("%d latencies are missing in the totals", dropped))
	}
	into.counts.Add(from.counts)
	into.sent += from.sent
	into.received += from.received
}

// Seconds returns the intervals so far.
func (r *Recorder) Seconds() []result.Second {
	r.ending.Lock()
	defer r.ending.Unlock()
	return slices.Clone(r.seconds)
}

// Totals returns the figures of all operations together, and of each one, up to the last call of EndInterval.
func (r *Recorder) Totals() (all result.Operation, each []result.Operation) {
	r.ending.Lock()
	defer r.ending.Unlock()
	sum := newInterval()
	errorCounts := map[string]int64{}
	for _, o := range r.operations {
		r.merge(sum, o.total)
		o.mu.Lock()
		counted := maps.Clone(o.errors)
		o.mu.Unlock()
		for text, n := range counted {
			errorCounts[text] += n
		}
		each = append(each, figures(o.name, o.total, counted, r.begin))
	}
	return figures("all", sum, errorCounts, r.begin), each
}

// Percentile returns a latency from the planned time in milliseconds, for an operation of Totals.
func (r *Recorder) Percentile(operation string, percentile float64) float64 {
	r.ending.Lock()
	defer r.ending.Unlock()
	sum := newHistogram()
	for _, o := range r.operations {
		if operation == o.name || operation == "all" {
			sum.Merge(o.total.response)
		}
	}
	return milliseconds(float64(sum.ValueAtPercentile(percentile)))
}

// ServiceLatencies returns the latencies from the send of all successful requests so far, in nanoseconds.
func (r *Recorder) ServiceLatencies() *hdrhistogram.Histogram {
	r.ending.Lock()
	defer r.ending.Unlock()

	sum := newHistogram()
	for _, o := range r.operations {
		sum.Merge(o.total.service)
		o.mu.Lock()
		sum.Merge(o.current.service)
		o.mu.Unlock()
	}
	return sum
}

func percentilesOf(h *hdrhistogram.Histogram) result.Percentiles {
	if h.TotalCount() == 0 {
		return result.Percentiles{}
	}
	return result.Percentiles{Median: milliseconds(float64(h.ValueAtPercentile(50))), Tail: milliseconds(float64(h.ValueAtPercentile(99)))}
}

func figures(name string, i *interval, errorCounts map[string]int64, d time.Duration) result.Operation {
	o := result.Operation{
		Name: name, Counts: i.counts, Planned: i.counts.Due(), Errors: errorCounts,
		Response: LatencyOf(i.response), Service: LatencyOf(i.service),
	}
	if ok := float64(i.counts.OK); ok > 0 {
		o.Sent = math.Round(float64(i.sent) / ok)
		o.Received = math.Round(float64(i.received) / ok)
	}
	if d > 0 {
		o.Rate = float64(i.counts.OK) / d.Seconds()
	}
	return o
}

// LatencyOf returns the percentiles of a histogram of nanoseconds. A percentile needs ten values above it.
func LatencyOf(h *hdrhistogram.Histogram) result.Latency {
	if h.TotalCount() == 0 {
		return result.Latency{}
	}
	const needed = 10 - 1e-6 // 100 - 99.9 is a little less than 0.1
	at := func(percentile float64) float64 {
		if float64(h.TotalCount())*(100-percentile)/100 < needed {
			return 0
		}
		return milliseconds(float64(h.ValueAtPercentile(percentile)))
	}
	return result.Latency{
		Mean: milliseconds(h.Mean()), P50: at(50), P90: at(90), P99: at(99), P999: at(99.9), Max: milliseconds(float64(h.Max())),
	}
}

// PerRequest divides a CPU time by a number of requests, and returns microseconds.
func PerRequest(cpu time.Duration, requests int64) float64 {
	return math.Round(float64(cpu)/float64(max(requests, 1))/10) / 100
}

// milliseconds converts nanoseconds, without digits that the histogram does not have.
func milliseconds(ns float64) float64 { return math.Round(ns/1e3) / 1e3 }

// Close ends the files and returns what went wrong with them.
func (r *Recorder) Close() error {
	r.Flush()
	r.ending.Lock()
	defer r.ending.Unlock()
	if r.histograms != nil {
		r.problems = append(r.problems, r.histograms.close())
	}
	if r.requests != nil {
		r.problems = append(r.problems, r.requests.close())
	}
	return errors.Join(r.problems...)
}
