package compare

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/audit"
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
	ownStalls   kind = "stalls of an operation" // see trial.hiddenStalls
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
	// count is set for a figure that is a share of bad events.
	count func(*result.Run) (bad, all int64)
	// tooMany reports whether a test with such events is not exercised. It is nil for events that a busy machine can cause.
	tooMany func(result.Counts) bool
	// serious is true if one new event is enough to keep a server from passing.
	serious bool
}

// definitions returns the figures of tests like this one.
func definitions(r *result.Run) []definition {
	all := []definition{
		// The work of the load generator is always the same, so this does not depend on the speed of the machine.
		{name: "CPU time of the server relative to that of the load generator", kind: relativeCPU, value: interval.relativeCPU},
		serverCPU,
		{name: "Latency of half of the requests in ms", kind: median, value: interval.median},
		{name: "Latency of 99 % of the requests in ms", kind: tail, value: func(i interval) float64 { return i.Service.P99 }},
		{name: "Throughput, as ms between answers", kind: throughput, value: interval.pace},
		failedRequests("Failed requests in %", ""),
		longestStall,
		{name: "Memory of the server in MiB", kind: memory, value: func(i interval) float64 { return float64(i.ServerMemory) / (1 << 20) }},
		share("Connections closed without an answer, in % of the requests", func(r *result.Run) (bad, all int64) {
			return r.Unanswered, r.Total.OK + r.Total.Failed
		}),
	}
	for _, o := range r.Operations {
		all = append(all,
			failedRequests(o.Name+": failed requests in %", o.Name),
			definition{name: o.Name + ": median latency in ms", kind: median, operation: o.Name, value: interval.median},
			definition{name: o.Name + ": tail latency in ms", kind: tail, operation: o.Name, value: interval.tail},
			definition{name: o.Name + ": throughput, as ms between answers", kind: throughput, operation: o.Name, value: interval.pace},
			definition{name: o.Name + ": longest stall in ms", kind: ownStalls, operation: o.Name, value: interval.tail},
		)
	}
	for _, b := range r.ReadBack {
		all = append(all, staleReads(b.Name)...)
	}
	all = append(all,
		definition{name: "Bytes sent and received per request", kind: traffic, value: interval.bytes},
		definition{name: "Pushes per request", kind: traffic, value: interval.pushes},
		generatorCPU,
	)
	return slices.DeleteFunc(all, func(d definition) bool {
		// At a planned rate, throughput is only lost by requests that fail or are dropped.
		return d.kind == throughput && r.Load.Rate > 0 || d.kind == relativeCPU && r.Server != nil && r.Server.Remote
	})
}

var longestStall = definition{name: "Longest stall in ms", kind: stalls, value: func(i interval) float64 { return i.Service.Max }}

var serverCPU = definition{name: "CPU time of the server per request in µs", kind: cpu, value: func(i interval) float64 { return i.ServerCPU }}

var generatorCPU = definition{
	name: "CPU time of the load generator per request in µs", kind: control, value: func(i interval) float64 { return i.GeneratorCPU },
}

func (i interval) relativeCPU() float64 { return divide(i.ServerCPU, i.GeneratorCPU) }
func (i interval) median() float64      { return i.Median }
func (i interval) tail() float64        { return i.Tail }
func (i interval) pace() float64        { return 1000 * divide(i.End-i.Start, float64(i.OK)) }
func (i interval) bytes() float64       { return i.run.Total.Sent + i.run.Total.Received }
func (i interval) pushes() float64      { return divide(float64(i.run.Pushes), float64(i.run.Total.OK)) }

// share returns the figure for bad events of a whole test, in percent.
func share(name string, count func(*result.Run) (bad, all int64)) definition {
	return definition{name: name, kind: failures, count: count, tooMany: audit.TooManyFailed, value: func(i interval) float64 {
		bad, all := count(i.run)
		return 100 * divide(float64(bad), float64(all))
	}}
}

func failedRequests(name, operation string) definition {
	d := share(name, func(r *result.Run) (bad, all int64) {
		counts := whole(r, operation).Counts
		if r.Verdict.Value == result.GeneratorLimit {
			counts.Dropped = 0
		}
		return counts.Failed + counts.Dropped, counts.Due()
	})
	d.operation = operation
	return d
}

// staleReads returns the figures for the writes of one kind that were read back.
func staleReads(name string) []definition {
	of := func(r *result.Run) result.ReadBack {
		if at := slices.IndexFunc(r.ReadBack, func(b result.ReadBack) bool { return b.Name == name }); at >= 0 {
			return r.ReadBack[at]
		}
		return result.ReadBack{}
	}
	lost := share(name+": lost writes or stale reads in %", func(r *result.Run) (bad, all int64) { return of(r).Lost, of(r).Checked() })
	late := share(fmt.Sprintf("%s: writes that are not visible within %g s in %%", name, result.LateAfter.Seconds()),
		func(r *result.Run) (bad, all int64) { return of(r).Late + of(r).Lost, of(r).Checked() })
	lost.tooMany = audit.TooManyLost
	lost.serious = true
	late.tooMany = nil
	return []definition{lost, late}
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
		Second:      result.Second{Counts: o.Counts, Service: l, End: divide(float64(o.OK), o.Rate), GeneratorCPU: r.Generator.CPU},
		Percentiles: result.Percentiles{Median: cmp.Or(l.P50, l.Mean), Tail: cmp.Or(l.P99, l.Max)},
		run:         r,
	}
	if r.Server != nil {
		i.ServerCPU = r.Server.CPU
		i.ServerMemory = r.Server.Memory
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
			sum = sum + weight*v
			logs = logs + weight*math.Log(v)
			weights = weights + weight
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

// OfRun returns the figures of a result that are known. Only those that count failures can be 0.
func OfRun(r *result.Run) []Value {
	var known []Value
	for _, d := range definitions(r) {
		value := d.value(whole(r, d.operation))
		events := int64(0)
		if d.count != nil {
			_, events = d.count(r)
		}
		if d.kind != ownStalls && (value > 0 || events > 0) {
			known = append(known, Value{Name: d.name, Value: value, Control: d.kind == control})
		}
	}
	return known
}
