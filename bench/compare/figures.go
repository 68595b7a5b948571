package compare

import (
	"cmp"
	"math"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// kind selects the rule for a figure. The text names it in verdicts.
type kind string

const (
	relativeCPU kind = "relative CPU time"
	cpu         kind = "CPU time"
	median      kind = "median latency"
	tail        kind = "tail latency"
	throughput  kind = "throughput"
	failures    kind = "failures"
	stalls      kind = "stalls"
	memory      kind = "memory"
	traffic     kind = "traffic" // only shown
	control     kind = "control"
)

// interval is a second of a test, or a whole test, for one operation or for all. Figures that are not known are 0.
type interval struct {
	result.Second
	result.Percentiles
	run *result.Run
}

// definition says how to get a figure. Smaller is better.
type definition struct {
	name      string
	kind      kind
	operation string // empty for all
	value     func(interval) float64
}

// definitions returns the figures of tests like this one.
func definitions(r *result.Run) []definition {
	var (
		medianOf = func(i interval) float64 { return i.Median }
		failed   = func(i interval) float64 { return 100 * divide(float64(i.Due()-i.OK), float64(i.Due())) }
		pace     = func(i interval) float64 { return 1000 * divide(i.End-i.Start, float64(i.OK)) }
	)
	all := []definition{
		// The work of the load generator is always the same, so this does not depend on the speed of the machine.
		{"CPU time of the server relative to that of the load generator", relativeCPU, "", func(i interval) float64 {
			return divide(i.ServerCPU, i.GeneratorCPU)
		}},
		{"CPU time of the server per request in µs", cpu, "", func(i interval) float64 { return i.ServerCPU }},
		{"Latency of half of the requests in ms", median, "", medianOf},
		{"Latency of 99 % of the requests in ms", tail, "", func(i interval) float64 { return i.Service.P99 }},
		{"Throughput, as ms between answers", throughput, "", pace},
		{"Failed requests in %", failures, "", failed},
		{"Longest stall in ms", stalls, "", func(i interval) float64 { return i.Service.Max }},
		{"Memory of the server in MiB", memory, "", func(i interval) float64 { return float64(i.ServerMemory) / (1 << 20) }},
	}
	for _, o := range r.Operations {
		all = append(all, []definition{
			{o.Name + ": failed requests in %", failures, o.Name, failed},
			{o.Name + ": median latency in ms", median, o.Name, medianOf},
			{o.Name + ": tail latency in ms", tail, o.Name, func(i interval) float64 { return i.Tail }},
			{o.Name + ": throughput, as ms between answers", throughput, o.Name, pace},
		}...)
	}
	all = append(all, []definition{
		{"Bytes sent and received per request", traffic, "", func(i interval) float64 { return i.run.Total.Sent + i.run.Total.Received }},
		{"Pushes per request", traffic, "", func(i interval) float64 { return divide(float64(i.run.Pushes), float64(i.run.Total.OK)) }},
		generatorCPU,
	}...)
	return slices.DeleteFunc(all, func(d definition) bool {
		// At a planned rate, throughput is only lost by requests that fail or are dropped.
		return d.kind == throughput && r.Load.Rate > 0 || d.kind == relativeCPU && r.Server != nil && r.Server.Remote
	})
}

var generatorCPU = definition{
	"CPU time of the load generator per request in µs", control, "", func(i interval) float64 { return i.GeneratorCPU },
}

func divide(a, b float64) float64 {
	if b == 0 {
		return 0
	}
	return a / b
}

// whole returns a test as one interval.
func whole(r *result.Run, operation string) interval {
	o := r.Total
	if at := indexOf(r, operation); at >= 0 {
		o = r.Operations[at]
	}
	l := o.Service
	i := interval{
		result.Second{Counts: o.Counts, Service: l, End: divide(float64(o.OK), o.Rate), GeneratorCPU: r.Generator.CPU},
		result.Percentiles{Median: cmp.Or(l.P50, l.Mean), Tail: cmp.Or(l.P99, l.Max)}, r,
	}
	if r.Server != nil {
		i.ServerCPU, i.ServerMemory = r.Server.CPU, r.Server.Memory
	}
	return i
}

// seconds returns the intervals of a test.
func seconds(r *result.Run, operation string) (all []interval) {
	at := indexOf(r, operation)
	for _, s := range r.Seconds {
		i := interval{Second: s, run: r}
		if operation == "" {
			i.Median = cmp.Or(s.Service.P50, s.Service.Mean)
		} else if at >= 0 && at < len(s.Operations) {
			if i.Counts = s.Operations[at]; at < len(s.Percentiles) {
				i.Percentiles = s.Percentiles[at]
			}
		}
		all = append(all, i)
	}
	return all
}

func indexOf(r *result.Run, operation string) int {
	return slices.IndexFunc(r.Operations, func(o result.Operation) bool { return o.Name == operation })
}

// mean weights intervals by their requests. For medians it is geometric, so that one stall changes it little.
func (d definition) mean(part []interval) float64 {
	var sum, logs, weights float64
	for _, i := range part {
		if v, weight := d.value(i), float64(max(1, i.OK)); v > 0 {
			sum, logs, weights = sum+weight*v, logs+weight*math.Log(v), weights+weight
		}
	}
	if d.kind == median && weights > 0 {
		return math.Exp(logs / weights)
	}
	return divide(sum, weights)
}

// Value is a figure of a whole load test. Smaller is better.
type Value struct {
	Name  string
	Value float64
	// Control is true for a figure of the load generator.
	Control bool
}

// OfRun returns the figures of a result that are known. Only those of failed requests can be 0.
func OfRun(r *result.Run) []Value {
	var known []Value
	for _, d := range definitions(r) {
		if i := whole(r, d.operation); d.value(i) > 0 || d.kind == failures && i.Due() > 0 {
			known = append(known, Value{d.name, d.value(i), d.kind == control})
		}
	}
	return known
}
