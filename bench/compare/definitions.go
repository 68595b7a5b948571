package compare

import (
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/audit"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// kind selects the rule for a figure. The text names it in verdicts.
type kind string

const (
	relativeCPU     kind = "relative CPU time"
	cpu             kind = "CPU time"
	median          kind = "median latency"
	tail            kind = "tail latency"
	throughput      kind = "throughput"
	failures        kind = "failures"
	stalls          kind = "stalls"
	operationStalls kind = "stalls of an operation"
	memory          kind = "memory"
	capacity        kind = "capacity"
	work            kind = "work"
	traffic         kind = "traffic" // only shown
	control         kind = "control" // only shown
)

// allOperations stands for the requests of all operations together, in place of the name of one.
const allOperations = ""

// definition says how to get a figure from a result.
type definition struct {
	name      string
	kind      kind
	operation string
	// work is only set for the kind work.
	work result.WorkKind
	// value returns the figure in an interval, or 0 if it is not known there.
	value func(interval) float64

	// The other fields are for the kind failures.

	// countEvents returns the number of bad events in a test, and the number of occasions for one.
	countEvents func(*result.Run) (bad, total int64)
	// failsAudit reports whether so many events make a test not exercised. It is nil for events that a busy machine can cause.
	failsAudit func(result.Counts) bool
	// oneEventCounts is true if a single event keeps a server from passing, provided that the old server had none.
	oneEventCounts bool
}

// These figures are also used by the rules for other figures.
var (
	longestStall = definition{name: "Longest stall in ms", kind: stalls, value: interval.longestRequestMs}
	serverCPU    = definition{name: "CPU time of the server per request in µs", kind: cpu, value: interval.serverCPUMicros}
	generatorCPU = definition{name: "CPU time of the load generator per request in µs", kind: control, value: interval.generatorCPUMicros}
)

// relativeServerCPU depends little on the speed of the machine, because the work of the load generator is always the same.
var relativeServerCPU = definition{
	name:  "CPU time of the server relative to that of the load generator",
	kind:  relativeCPU,
	value: interval.relativeCPU,
}

// definitionsFor returns the figures of tests like the given one, in the order in which they are shown.
func definitionsFor(run *result.Run) []definition {
	all := []definition{
		relativeServerCPU,
		serverCPU,
		{name: p50Name, kind: median, value: interval.medianMs},
		{name: p99Name, kind: tail, value: interval.totalTailMs},
		{name: "Throughput" + timeBetweenAnswers, kind: throughput, value: interval.msBetweenAnswers},
		failedRequests("Failed requests in %", allOperations),
		longestStall,
		{name: "Memory of the server in MiB", kind: memory, value: interval.serverMemoryMiB},
		unansweredRequests(),
	}
	all = append(all, workDefinitions()...)
	for _, operation := range run.Operations {
		all = append(all, definitionsForOperation(operation.Name)...)
	}
	for _, writes := range run.ReadBack {
		all = append(all, lostWrites(writes.Name), lateWrites(writes.Name))
	}
	all = append(all,
		definition{name: "Bytes sent and received per request", kind: traffic, value: interval.bytesPerRequest},
		generatorCPU,
	)
	return slices.DeleteFunc(all, func(d definition) bool { return d.isMeaninglessFor(run) })
}

func definitionsForOperation(name string) []definition {
	return []definition{
		failedRequests(name+": failed requests in %", name),
		{name: name + ": median latency in ms", kind: median, operation: name, value: interval.medianMs},
		{name: name + ": tail latency in ms", kind: tail, operation: name, value: interval.operationTailMs},
		{name: name + ": throughput" + timeBetweenAnswers, kind: throughput, operation: name, value: interval.msBetweenAnswers},
		// A result does not have the longest request of each operation in each second. The tail comes closest.
		{name: name + ": longest stall in ms", kind: operationStalls, operation: name, value: interval.operationTailMs},
	}
}

func (d definition) isMeaninglessFor(run *result.Run) bool {
	switch d.kind {
	case throughput:
		// At a planned rate, throughput is only lost by requests that fail or are dropped.
		return run.Load.Rate > 0
	case relativeCPU:
		// The load generator says nothing about the speed of another machine.
		return run.Server != nil && run.Server.Remote
	default:
		return false
	}
}

// percentOfEvents returns the figure for bad events of a whole test.
func percentOfEvents(name string, countEvents func(*result.Run) (bad, total int64)) definition {
	percent := func(i interval) float64 {
		bad, total := countEvents(i.run)
		return 100 * divideOrZero(float64(bad), float64(total))
	}
	return definition{name: name, kind: failures, value: percent, countEvents: countEvents}
}

func failedRequests(name, operation string) definition {
	d := percentOfEvents(name, func(run *result.Run) (bad, total int64) {
		counts := wholeTest(run, operation).Counts
		if run.Verdict.Value == result.GeneratorLimit {
			// A load generator that cannot keep up drops requests through no fault of the server.
			counts.Dropped = 0
		}
		return counts.Failed + counts.Dropped, counts.Due()
	})
	d.operation = operation
	d.failsAudit = audit.TooManyFailed
	return d
}

func unansweredRequests() definition {
	d := percentOfEvents("Connections closed without an answer, in % of the requests", func(run *result.Run) (bad, total int64) {
		return run.Unanswered, run.Total.OK + run.Total.Failed
	})
	d.failsAudit = audit.TooManyFailed
	return d
}

// lostWrites returns the figure for acknowledged writes of one kind that no read has shown.
func lostWrites(kindOfWrite string) definition {
	d := percentOfEvents(kindOfWrite+": lost writes or stale reads in %", func(run *result.Run) (bad, total int64) {
		writes := readBackOf(run, kindOfWrite)
		return writes.Lost, writes.Checked()
	})
	d.failsAudit = audit.TooManyLost
	d.oneEventCounts = true
	return d
}

// lateWrites returns the figure for acknowledged writes of one kind that reads have shown late or never.
func lateWrites(kindOfWrite string) definition {
	name := fmt.Sprintf("%s: writes that are not visible within %g s in %%", kindOfWrite, result.LateAfter.Seconds())
	return percentOfEvents(name, func(run *result.Run) (bad, total int64) {
		writes := readBackOf(run, kindOfWrite)
		return writes.Late + writes.Lost, writes.Checked()
	})
}

// readBackOf returns counts of zero if the test has read no such write back.
func readBackOf(run *result.Run, kindOfWrite string) result.ReadBack {
	for _, writes := range run.ReadBack {
		if writes.Name == kindOfWrite {
			return writes
		}
	}
	return result.ReadBack{}
}

// Value is a figure of a whole load test. Smaller is better, except for a capacity.
type Value struct {
	Name  string
	Value float64
	// Control is true for a figure of the load generator.
	Control bool
	// Optional is true for a figure that only some results of equal tests may have.
	Optional bool
}

// OfRun returns the figures of a result that are known. Only those that count failures or work can be 0.
func OfRun(r *result.Run) []Value {
	if r.Capacity != nil {
		return []Value{{Name: capacityName, Value: float64(r.Capacity.Applications)}}
	}

	var values []Value
	for _, d := range definitionsFor(r) {
		if d.kind == operationStalls {
			continue // for a whole test, it would repeat the tail latency of the operation
		}
		value := d.value(wholeTest(r, d.operation))
		if value > 0 || d.hadOccasionForEvents(r) {
			values = append(values, Value{Name: d.name, Value: value, Control: d.kind == control, Optional: d.kind == work})
		}
	}
	return values
}

// hadOccasionForEvents reports whether a value of 0 means "no events", and not "unknown".
func (d definition) hadOccasionForEvents(run *result.Run) bool {
	if d.kind == work {
		return amountOf(run, d.work).IsKnown()
	}
	if d.kind != failures {
		return false
	}
	_, total := d.countEvents(run)
	return total > 0
}
