package report

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/HdrHistogram/hdrhistogram-go"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// kinds are the two ways to measure a latency, as the tags of the histograms name them.
var kinds = []struct{ tag, name string }{{"response", "from the planned time"}, {"service", "from the send"}}

// curve is a line in a chart of percentiles.
type curve struct {
	name, class string
	latencies   *hdrhistogram.Histogram
}

// percentilesOf draws the latencies of an operation, or of all for an empty name.
func percentilesOf(results []*Result, operation string) (chart, bool) {
	var curves []curve
	for i, r := range results {
		for k, kind := range kinds {
			curves = append(curves, curve{r.Label(kind.name), class(results, i, k), r.histogram(operation, kind.tag)})
		}
	}
	return percentiles(operation, curves)
}

// percentiles reports whether there are enough requests for a chart. The horizontal axis shows the slowest requests as large as the
// others: p90, p99 and p99.9 have equal distances.
func percentiles(subject string, curves []curve) (chart, bool) {
	var all []series
	most := 0.0
	for _, c := range curves {
		s := series{c.name, c.class, map[float64]float64{}}
		end := math.Log10(float64(c.latencies.TotalCount()) / 10) // ten requests must be slower, so that no single one decides
		add := func(x float64) {
			if x <= end {
				s.values[x] = float64(c.latencies.ValueAtPercentile(100*(1-math.Pow(10, -x)))) / 1e6
			}
		}

		for place := 1.0; place <= end*perDecade; place++ {
			add(place / perDecade)
		}
		for _, t := range shares {
			add(t.At)
		}
		if len(s.values) > 0 {
			all = append(all, s)
			most = max(most, end)
		}
	}
	if most < shares[0].At {
		return chart{}, false
	}

	ticks := slices.DeleteFunc(slices.Clone(shares), func(t tick) bool { return t.At > most })
	title := "Latency in ms by percentile"
	if subject != "" {
		title = subject + ": " + title
	}
	return newChart(title, "percentile", all, ticks, ticks, true), true
}

// shares are places on the horizontal axis of percentiles: the number of nines.
var shares = []tick{{math.Log10(2), "p50"}, {1, "p90"}, {2, "p99"}, {3, "p99.9"}, {4, "p99.99"}, {5, "p99.999"}}

// perDecade is the number of points of a curve between p90 and p99.
const perDecade = 20.0

// histogram returns the latencies of an operation, or of all for an empty name.
func (r *Result) histogram(operation, kind string) *hdrhistogram.Histogram {
	sum := hdrhistogram.New(1e3, 3600e9, 3)
	for tag, h := range r.Histograms {
		if name, ofKind := strings.CutSuffix(tag, "/"+kind); ofKind && (operation == "" || name == operation) {
			sum.Merge(h)
		}
	}
	return sum
}

// span is a part of the run. Long runs have spans of several seconds.
type span struct {
	second     float64 // the first one
	start, end float64
	result.Counts
	// half and longest are those of the slowest second.
	half, longest float64
	// server and generator are CPU times in microseconds.
	server, generator float64
	// serverMemory and generatorMemory are the largest ones in bytes.
	serverMemory, generatorMemory int64
}

// mostSpans is the number of points of a curve over time.
const mostSpans = 120

// spans divides runs into parts of size seconds.
func spans(seconds []result.Second, size float64) []span {
	var all []span
	for _, s := range seconds {
		const rest = 0.5 // a shorter interval at the end has no meaningful rate
		last := len(all) - 1
		if last < 0 || math.Round(s.Start)-all[last].second >= size && s.End-s.Start > rest {
			all = append(all, span{second: math.Round(s.Start), start: s.Start})
			last++
		}
		at := &all[last]
		at.end = max(at.end, s.End)
		at.Add(s.Counts)
		requests := float64(s.OK + s.Failed)
		at.server += s.ServerCPU * requests
		at.generator += s.GeneratorCPU * requests
		at.serverMemory = max(at.serverMemory, s.ServerMemory)
		at.generatorMemory = max(at.generatorMemory, s.GeneratorMemory)
		at.half = max(at.half, s.Response.P50)
		at.longest = max(at.longest, s.Response.Max)
	}
	return all
}

// overTime draws the rates, latencies, errors, CPU times and memory.
func overTime(results []*Result) []chart {
	width := 1.0
	for _, r := range results {
		if n := len(r.Seconds); n > 0 {
			width = max(width, r.Seconds[n-1].End)
		}
	}
	size := math.Ceil(width / mostSpans)
	var charts []chart
	for _, c := range []struct {
		title       string
		logarithmic bool
		lines       []string
		values      func(span) []float64
	}{
		{"Successful requests per second", false, []string{"successful"}, func(s span) []float64 { return []float64{s.rate(s.OK)} }},
		{"Latency in ms, from the planned time", true, []string{"p50", "max"}, func(s span) []float64 {
			return []float64{known(s.half), known(s.longest)}
		}},
		{"Errors per second", false, []string{"failed", "dropped"}, func(s span) []float64 {
			return []float64{s.rate(s.Failed), s.rate(s.Dropped)}
		}},
		{"CPU time per request in µs", false, []string{"server", "load generator"}, func(s span) []float64 {
			requests := max(1, float64(s.OK+s.Failed))
			return []float64{known(s.server / requests), known(s.generator / requests)}
		}},
		{"Memory in MiB", false, []string{"server", "load generator"}, func(s span) []float64 {
			return []float64{known(float64(s.serverMemory) / (1 << 20)), known(float64(s.generatorMemory) / (1 << 20))}
		}},
	} {
		var all []series
		rows := map[float64]bool{}
		for i, r := range results {
			for l, name := range c.lines {
				s := series{r.Label(name), class(results, i, l), map[float64]float64{}}
				for _, part := range spans(r.Seconds, size) {
					rows[part.second] = true
					if v := c.values(part)[l]; !math.IsNaN(v) {
						s.values[part.second] = v
					}
				}
				if len(s.values) > 0 {
					all = append(all, s)
				}
			}
		}
		if len(all) == 0 {
			continue
		}
		drawn := newChart(c.title, "from", all, ticksAt(roundValues(width)), ticksAt(slices.Sorted(maps.Keys(rows))), c.logarithmic)
		for _, r := range results {
			for _, e := range events(r.Run) {
				drawn.mark(e.at, r.Label(e.text))
			}
		}
		charts = append(charts, drawn)
	}
	return charts
}

// known returns NaN for 0, which stands for an unknown figure.
func known(v float64) float64 {
	if v == 0 {
		return math.NaN()
	}
	return v
}

func (s span) rate(count int64) float64 { return float64(count) / max(s.end-s.start, 1e-3) }

// ticksAt returns ticks for seconds.
func ticksAt(places []float64) []tick {
	var ticks []tick
	for _, place := range places {
		ticks = append(ticks, tick{At: place, Label: number(place) + " s"})
	}
	return ticks
}

// class returns the style of a line: a colour for each kind of figure, and dashes for the old result.
func class(results []*Result, run, kind int) string {
	name := fmt.Sprintf("line%d", kind)
	if run < len(results)-1 {
		name += " old"
	}
	return name
}
