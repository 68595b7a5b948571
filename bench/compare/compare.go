// Package compare finds out whether a server has become slower between two load tests.
package compare

import (
	"fmt"
	"math"

	"golang.org/x/perf/benchmath"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// Comparison compares a new result with an old one.
type Comparison struct {
	// Doubts are reasons why the figures cannot be compared. Without doubts it is empty.
	Doubts []string
	// Figures begin with the one that decides.
	Figures []Figure
}

// Figure is one kind of figure. Smaller is better.
type Figure struct {
	Name string
	// Old and New are medians over parts of the tests.
	Old, New float64
	// OldRange and NewRange are their 95 % confidence intervals, as benchstat writes them: "3%" for ± 3 %.
	OldRange, NewRange string
	// P is the probability of a difference like this between equal servers.
	P float64
	// Control is true for a figure of the load generator, which tells how fast the machine was.
	Control bool
}

// Change returns the change as a part of the old value: 0.1 for 10 % more.
func (f Figure) Change() float64 { return f.New/f.Old - 1 }

// Outcome is better, worse, or same.
type Outcome string

// Outcomes of a comparison.
const (
	Better Outcome = "better"
	Worse  Outcome = "worse"
	Same   Outcome = "same"
)

// DefaultChange is the smallest change that counts, as a part of the old value, unless the user says otherwise.
const DefaultChange = 0.03

// alpha is the largest probability of a false alarm for a figure.
const alpha = 0.01

// Outcome returns whether the figure has changed by more than a part of the old value, and not by chance.
func (f Figure) Outcome(most float64) Outcome {
	switch {
	case f.P >= alpha || math.Abs(f.Change()) <= most:
		return Same
	case f.Change() > 0:
		return Worse
	}
	return Better
}

// maxMachineChange is how much faster or slower the machine may be in the new test.
const maxMachineChange = 0.15

// Results compares two results.
func Results(before, after *result.Run) Comparison {
	c := Comparison{Doubts: differences(before, after)}
	for _, figure := range figuresOf(after) {
		if figure.ofSecond == nil { // a count of the whole run
			if x, y := figure.ofRun(before), figure.ofRun(after); x > 0 && y > 0 && len(c.Figures) > 0 {
				c.Figures = append(c.Figures, Figure{Name: figure.name, Old: x, New: y})
			}
			continue
		}
		x, y := parts(before.Seconds, figure.ofSecond), parts(after.Seconds, figure.ofSecond)
		if len(x) == 0 || len(y) == 0 {
			continue
		}
		f := summarize(x, y)
		f.Name, f.Control = figure.name, figure.control
		c.Figures = append(c.Figures, f)
		if f.Control && math.Abs(f.Change()) > maxMachineChange {
			c.Doubts = append(c.Doubts, fmt.Sprintf("the load generator itself needed %+.0f %% CPU time per request: the machine was not equally fast", 100*f.Change()))
		}
	}
	if len(c.Doubts) == 0 && (len(c.Figures) == 0 || c.Figures[0].Control) {
		c.Doubts = append(c.Doubts, "the results have no figures of the server in common")
	}
	return c
}

// definition says how to get a figure, which is 0 if it is not known.
type definition struct {
	name     string
	ofSecond func(result.Second) float64
	ofRun    func(*result.Run) float64
	control  bool
}

// figuresOf leaves out the relative CPU time for a remote server: the load generator says nothing about the speed of its machine.
func figuresOf(r *result.Run) []definition {
	if r.Server != nil && r.Server.Remote {
		return figures[1:]
	}
	return figures
}

// figures are the figures to compare. The first one that is known decides.
var figures = []definition{
	{
		"CPU time of the server relative to that of the load generator", relativeCPU,
		func(r *result.Run) float64 {
			return relativeCPU(result.Second{ServerCPU: serverCPU(r), GeneratorCPU: r.Generator.CPU})
		}, false,
	},
	{"CPU time of the server per request in µs", func(s result.Second) float64 { return s.ServerCPU }, serverCPU, false},
	{
		"Latency of half of the requests in ms", func(s result.Second) float64 { return s.Service.P50 },
		func(r *result.Run) float64 { return r.Total.Service.P50 }, false,
	},
	{
		"Latency of 99 % of the requests in ms", func(s result.Second) float64 { return s.Service.P99 },
		func(r *result.Run) float64 { return r.Total.Service.P99 }, false,
	},
	{
		"Bytes sent and received per request", nil,
		func(r *result.Run) float64 { return r.Total.Sent + r.Total.Received }, false,
	},
	{
		"Pushes per request", nil,
		func(r *result.Run) float64 { return float64(r.Pushes) / float64(max(1, r.Total.OK)) }, false,
	},
	{
		"CPU time of the load generator per request in µs", func(s result.Second) float64 { return s.GeneratorCPU },
		func(r *result.Run) float64 { return r.Generator.CPU }, true,
	},
}

// Value is a figure of a whole load test. Smaller is better.
type Value struct {
	Name  string
	Value float64
	// Control is true for a figure of the load generator.
	Control bool
}

// OfRun returns the figures of a result that are known. The first one that is no control decides comparisons.
func OfRun(r *result.Run) []Value {
	var known []Value
	for _, figure := range figuresOf(r) {
		if v := figure.ofRun(r); v > 0 {
			known = append(known, Value{figure.name, v, figure.control})
		}
	}
	return known
}

func serverCPU(r *result.Run) float64 {
	if r.Server == nil {
		return 0
	}
	return r.Server.CPU
}

// relativeCPU is the CPU time of the server divided by that of the load generator, whose work is the same in both tests. So it does
// not depend on the speed of the machine.
func relativeCPU(s result.Second) float64 {
	if s.GeneratorCPU == 0 {
		return 0
	}
	return s.ServerCPU / s.GeneratorCPU
}

func summarize(before, after []float64) Figure {
	const confidence = 0.95
	x, y := benchmath.NewSample(before, &benchmath.DefaultThresholds), benchmath.NewSample(after, &benchmath.DefaultThresholds)
	a, b := benchmath.AssumeNothing.Summary(x, confidence), benchmath.AssumeNothing.Summary(y, confidence)
	return Figure{
		Old: a.Center, New: b.Center, OldRange: a.PctRangeString(), NewRange: b.PctRangeString(),
		P: benchmath.AssumeNothing.Compare(x, y).P,
	}
}

// parts returns the means of a figure over ten parts of a test, without the first second. CPU times of single seconds are not
// exact enough.
func parts(seconds []result.Second, value func(result.Second) float64) []float64 {
	const count = 10
	var known []float64
	for _, s := range seconds[min(1, len(seconds)):] {
		if v := value(s); v > 0 {
			known = append(known, v)
		}
	}
	var means []float64
	for i := range count {
		if part := known[len(known)*i/count : len(known)*(i+1)/count]; len(part) > 0 {
			sum := 0.0
			for _, v := range part {
				sum += v
			}
			means = append(means, sum/float64(len(part)))
		}
	}
	return means
}

// differences returns why two tests are not the same.
func differences(before, after *result.Run) (all []string) {
	add := func(format string, args ...any) { all = append(all, fmt.Sprintf(format, args...)) }
	x, y := before.Load, after.Load
	x.Seed, y.Seed, x.Duration, y.Duration = 0, 0, 0, 0
	switch {
	case before.Scenario.Name != after.Scenario.Name:
		add("the scenarios differ: %s and %s", before.Scenario.Name, after.Scenario.Name)
	case x != y:
		add("the loads differ: %s, and %s", before.Load, after.Load)
	}
	if before.Environment != after.Environment {
		add("the machines or their Go versions differ: figures are comparable only on equal ones")
	}
	for _, r := range []struct {
		name string
		run  *result.Run
	}{{"old", before}, {"new", after}} {
		if r.run.Stop != nil {
			add("the %s result is partial: %s", r.name, r.run.Stop.Message)
		}
		if v := r.run.Verdict.Value; v != result.Valid {
			add("the %s result is %s: %s", r.name, v, v.Meaning())
		}
	}
	const enough = 5 // parts, for a difference to be significant
	if len(before.Seconds) <= enough || len(after.Seconds) <= enough {
		add("a test was too short: expected more than %d s", enough)
	}
	return all
}
