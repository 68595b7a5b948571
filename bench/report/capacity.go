package report

import (
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// capacityCharts draws each promise, and what the server needed, against the size of the fleet.
func capacityCharts(results []*Result) (charts []chart) {
	add := func(title string, limit float64, value func(result.FleetStep) (float64, bool)) {
		if c, isKnown := bySize(results, title, limit, value); isKnown {
			charts = append(charts, c)
		}
	}

	for _, p := range result.Promises() {
		limit := p.Limit().Seconds()
		if p == result.Calls {
			limit = 100 * result.ToleratedCalls
		}
		add(p.Title(), limit, func(s result.FleetStep) (float64, bool) {
			value, _ := p.Figure(s.Promises[p])
			return value, s.Promises[p].Total > 0
		})
	}

	add("Processor cores that the server used", 0, func(s result.FleetStep) (float64, bool) {
		return s.Server.Cores, s.Server.Cores > 0
	})
	add("Memory of the server in MiB", 0, func(s result.FleetStep) (float64, bool) {
		return float64(s.Server.Memory >> 20), s.Server.Memory > 0
	})
	return charts
}

// bySize draws the latest value for each size, and a limit unless it is 0. It reports whether any step has the value.
func bySize(results []*Result, title string, limit float64, value func(result.FleetStep) (float64, bool)) (chart, bool) {
	var all []series
	sizes := map[float64]bool{}
	for i, r := range results {
		line := series{r.Label("measured"), class(results, i, 0), map[float64]float64{}}
		for _, step := range r.Capacity.Steps {
			size := float64(step.Applications)
			sizes[size] = true
			if v, isKnown := value(step); isKnown {
				line.values[size] = v
			}
		}
		if len(line.values) > 0 {
			all = append(all, line)
		}
	}
	if len(all) == 0 {
		return chart{}, false
	}

	var rows, ticks []tick
	allowed := series{"limit", "line1", map[float64]float64{0: limit}}
	for _, size := range slices.Sorted(maps.Keys(sizes)) {
		rows = append(rows, tick{size, number(size)})
		allowed.values[size] = limit
	}
	for _, size := range roundValues(rows[len(rows)-1].At) {
		ticks = append(ticks, tick{size, number(size)})
	}
	if limit > 0 {
		all = append(all, allowed)
	}

	c := newChart(title, "applications", all, ticks, rows, false)
	for _, r := range results {
		c.mark(float64(r.Capacity.Applications), r.Label(r.Capacity.Headline()))
	}
	return c, true
}

// keepUnits prevents a line break between a number and its unit.
func keepUnits(cell string) string { return spaceAfterNumber.ReplaceAllString(cell, "$1\u00a0") }

var spaceAfterNumber = regexp.MustCompile(`([\d<]) `)

// writeCapacityPage is WriteHTML for searches for the capacity.
func (s Summary) writeCapacityPage(w io.Writer) error {
	return s.report("Capacity", pageData{
		ChartsNote: "The horizontal axis has the number of applications, and a vertical line marks the capacity. " +
			"A step ends at its first broken promise, so waits beyond a limit are cut short.",
		Charts: capacityCharts(s.Results),
	}).Write(w)
}

// SaveCapacities writes the page with the comparison of two searches for the capacity to a directory.
func (s Summary) SaveCapacities(directory string) error {
	return atomicfile.Write(filepath.Join(directory, CompareFile), 0o644, s.writeCapacityPage)
}

func markdownCapacity(b *strings.Builder, r *Result) {
	fmt.Fprintf(b, "### %s: %s\n\n**%s**\n\n", r.Label("Capacity"), conclusion(r), r.Capacity.Headline())
	for _, line := range r.Remarks() {
		fmt.Fprintf(b, "- %s\n", plaintext.Code(line))
	}

	fmt.Fprintf(b, "\n%s:\n\n", r.Capacity.Legend())
	for i, row := range r.Capacity.Table() {
		fmt.Fprintf(b, "| %s |\n", strings.Join(row, " | "))
		if i == 0 {
			fmt.Fprintf(b, "|%s---|\n", strings.Repeat("--:|", len(row)-1))
		}
	}
	markdownFacts(b, r)
}
