package report

import (
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/result"
	"github.com/nacos-tck/nacos-tck/internal/page"
)

//go:embed page.html
var pageText string

var functions = template.FuncMap{
	"number": number, "latency": latency, "headline": headline, "missesThreshold": missesThreshold, "keepUnits": keepUnits,
	"coordinate": func(v float64) string { return fmt.Sprintf("%.1f", v) },
}

var pageTemplate = template.Must(template.New("page").Funcs(functions).Parse(pageText))

// WriteHTML writes a page that needs no other files and no scripts, about one result, or about an old and a new one.
func WriteHTML(w io.Writer, results ...*Result) error {
	hasRequests := slices.ContainsFunc(results, func(r *Result) bool { return r.Capacity == nil })
	if !hasRequests {
		return writeCapacityPage(w, comparison(results), results)
	}

	last := results[len(results)-1]
	title := fmt.Sprintf("Load test %s: %s", last.Scenario.Name, conclusion(last))
	content := struct {
		Comparison         *compare.Comparison
		Results            []*Result
		Events             []string
		Charts, Operations []chart
	}{Comparison: comparison(results), Results: results}
	if content.Comparison != nil {
		title = fmt.Sprintf("Load test %s, old and new result: %s", last.Scenario.Name, content.Comparison.Outcome())
		title += thresholdRemark(last.Thresholds)
	}
	for _, r := range results {
		for _, e := range events(r.Run) {
			content.Events = append(content.Events, r.Label(e.text))
		}
	}
	if c, known := percentiles(results, ""); known {
		content.Charts = append(content.Charts, c)
	}
	content.Charts = append(content.Charts, overTime(results)...)
	for _, o := range last.Operations {
		if c, known := percentiles(results, o.Name); known && len(last.Operations) > 1 {
			content.Operations = append(content.Operations, c)
		}
	}
	return page.Page{Title: title, Content: pageTemplate, Data: content}.Write(w)
}

// conclusion is the verdict for a heading.
func conclusion(r *Result) string { return string(r.Verdict.Value) + thresholdRemark(r.Thresholds) }

// thresholdRemark ends a heading, which must not look like a success while a threshold fails the run.
func thresholdRemark(thresholds []result.Threshold) string {
	if slices.ContainsFunc(thresholds, result.Threshold.Failed) {
		return ", and a threshold failed"
	}
	return ""
}

func missesThreshold(r *Result) bool {
	return slices.ContainsFunc(r.Thresholds, result.Threshold.Failed)
}

// comparison compares two results, and returns nil for a single one.
func comparison(results []*Result) *compare.Comparison {
	if len(results) < 2 {
		return nil
	}
	c := compare.AcrossSettings(results[0].Run, results[1].Run, compare.DefaultMax)
	return &c
}

// Rows returns the operations, and the total if there are several.
func (r *Result) Rows() []result.Operation {
	if len(r.Operations) == 1 {
		return r.Operations
	}
	return append(slices.Clone(r.Operations), r.Total)
}

// Fact is a property of the test or its environment.
type Fact struct {
	Label  string
	Values []string
}

// Facts returns what a reader must know to judge the figures or to repeat the test.
func (r *Result) Facts() []Fact {
	e := r.Environment
	var facts []Fact
	if r.Command != "" {
		facts = append(facts, Fact{"To repeat it", []string{r.Command}})
	}
	facts = append(facts, []Fact{
		{"Server", []string{fmt.Sprintf("%s (Nacos %s)", r.Target.Name, r.Target.Version)}},
		{"Load", []string{r.Load.String()}},
		{"Start", []string{r.Start.UTC().Format(time.DateTime) + " UTC"}},
		{"Machine", []string{fmt.Sprintf("%d × %s, %s/%s %s", e.CPUs, e.CPU, e.OS, e.Arch, e.Kernel)}},
		{"Load generator", append([]string{r.Tool.Title() + ", " + e.Go}, r.GeneratorCost()...)},
	}...)
	if cost := r.ServerCost(); len(cost) > 0 {
		facts = append(facts, Fact{"Cost of the server", cost})
	}
	if len(r.Scenario.Published) > 0 {
		facts = append(facts, Fact{"Published figures", r.Scenario.Published})
	}
	return facts
}

// latency writes milliseconds, "–" for a percentile that is not known.
func latency(ms float64) string {
	if ms == 0 {
		return "–"
	}
	return number(ms)
}
