package compare

import (
	"cmp"
	"math"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// A test is looked at in three sizes. An interval is the shortest time for which a result has figures. An observation is what
// gives one value: a second of a separate test, a turn, or one of repeated tests. A slice joins neighbouring observations.

// interval is a second of a test, or a whole test, for one operation or for all. Figures that are not known are 0.
type interval struct {
	result.Second
	result.Percentiles
	run *result.Run
}

func (i interval) serverCPUMicros() float64    { return i.ServerCPU }
func (i interval) generatorCPUMicros() float64 { return i.GeneratorCPU }
func (i interval) relativeCPU() float64        { return divideOrZero(i.ServerCPU, i.GeneratorCPU) }
func (i interval) serverMemoryMiB() float64    { return float64(i.ServerMemory) / (1 << 20) }
func (i interval) medianMs() float64           { return i.Median }
func (i interval) operationTailMs() float64    { return i.Tail }
func (i interval) totalTailMs() float64        { return i.Service.P99 }
func (i interval) longestRequestMs() float64   { return i.Service.Max }
func (i interval) msBetweenAnswers() float64 {
	return 1000 * divideOrZero(i.End-i.Start, float64(i.OK))
}
func (i interval) bytesPerRequest() float64 { return i.run.Total.Sent + i.run.Total.Received }

// sendDelayMs is the mean time between the planned moment of a request and the moment when it was sent.
func (i interval) sendDelayMs() float64 { return i.Response.Mean - i.Service.Mean }

// wholeTest returns a test as one interval.
func wholeTest(run *result.Run, operation string) interval {
	figures := run.Total
	if index := operationIndex(run, operation); index >= 0 {
		figures = run.Operations[index]
	}
	i := interval{run: run}
	i.Counts = figures.Counts
	i.Service = figures.Service
	i.End = divideOrZero(float64(figures.OK), figures.Rate)
	i.GeneratorCPU = run.Generator.CPU
	// A test with few requests has no percentiles.
	i.Median = cmp.Or(figures.Service.P50, figures.Service.Mean)
	i.Tail = cmp.Or(figures.Service.P99, figures.Service.Max)
	if run.Server != nil {
		i.ServerCPU = run.Server.CPU
		i.ServerMemory = run.Server.Memory
	}
	return i
}

// secondsOf returns an interval for each second of a test.
func secondsOf(run *result.Run, operation string) []interval {
	index := operationIndex(run, operation)
	var intervals []interval
	for _, second := range run.Seconds {
		i := interval{Second: second, run: run}
		if operation == allOperations {
			i.Median = cmp.Or(second.Service.P50, second.Service.Mean)
		} else if 0 <= index && index < len(second.Operations) {
			i.Counts = second.Operations[index]
			if index < len(second.Percentiles) { // results of older releases have none
				i.Percentiles = second.Percentiles[index]
			}
		}
		intervals = append(intervals, i)
	}
	return intervals
}

func operationIndex(run *result.Run, operation string) int {
	return slices.IndexFunc(run.Operations, func(o result.Operation) bool { return o.Name == operation })
}

// usesWorkers reports whether workers sent one request after the other, and not at a planned rate.
func usesWorkers(run *result.Run) bool { return run.Load.Rate == 0 }

// warmUpSeconds are left out at the start of a separate test.
const warmUpSeconds = 1

// observations returns the intervals of each observation of one server.
func (t trial) observations(d definition, runs []*result.Run) [][]interval {
	var observations [][]interval
	if t.design == separate {
		seconds := secondsOf(runs[0], d.operation)
		for i := warmUpSeconds; i < len(seconds); i++ {
			observations = append(observations, []interval{seconds[i]})
		}
		return observations
	}
	for _, run := range runs {
		if t.design == paired && d.operation != allOperations && len(run.Seconds) > 0 {
			// A turn has few requests of one operation. Its seconds have percentiles even so, and its totals do not.
			observations = append(observations, secondsOf(run, d.operation))
		} else {
			observations = append(observations, []interval{wholeTest(run, d.operation)})
		}
	}
	return observations
}

// knownValues returns the figure in each observation that has it.
func (t trial) knownValues(d definition, runs []*result.Run) []float64 {
	var values []float64
	for _, observation := range t.observations(d, runs) {
		if value := d.meanOver(observation); value > 0 {
			values = append(values, value)
		}
	}
	return values
}

// logsOfSlices cuts the observations of one server into slices of equal length, and returns the logarithm of the figure in each
// slice. That is -Inf where the figure is not known.
//
// A t-test needs independent values. Neighbouring seconds are not independent, but longer slices nearly are.
func (t trial) logsOfSlices(d definition, runs []*result.Run) []float64 {
	observations := t.observations(d, runs)
	sliceCount := min(len(observations), t.maxSlices(d.kind))
	logs := make([]float64, sliceCount)
	for i := range sliceCount {
		from := len(observations) * i / sliceCount
		to := len(observations) * (i + 1) / sliceCount
		intervals := slices.Concat(observations[from:to]...)
		logs[i] = math.Log(d.meanOver(intervals))
	}
	return logs
}

func (t trial) maxSlices(k kind) int {
	isCPUTime := k == cpu || k == relativeCPU
	if t.design == paired && isCPUTime {
		return 40 // every single turn has enough requests for a CPU time
	}
	return 20
}

// meanOver returns the mean of the figure in the intervals that have it, weighted by their requests. It returns 0 if none has it.
func (d definition) meanOver(intervals []interval) float64 {
	var sum, sumOfLogs, totalWeight float64
	for _, i := range intervals {
		if value := d.value(i); value > 0 {
			weight := float64(max(1, i.OK))
			sum += weight * value
			sumOfLogs += weight * math.Log(value)
			totalWeight += weight
		}
	}
	switch {
	case totalWeight == 0:
		return 0
	case d.kind == median:
		// One second with a stall changes the geometric mean little, as it would change a true median little.
		return math.Exp(sumOfLogs / totalWeight)
	default:
		return sum / totalWeight
	}
}

func divideOrZero(dividend, divisor float64) float64 {
	if divisor == 0 {
		return 0
	}
	return dividend / divisor
}
