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
	"number": number, "latency": latency, "keepUnits": keepUnits,
	"coordinate": func(v float64) string { return fmt.Sprintf("%.1f", v) },
}

var pageParts = page.Parse(functions, pageText)

// pageData is what the template shows of a load test, a search for the capacity, or a comparison.
type pageData struct {
	Findings []finding
	// Reasons say what a comparison that has passed has shown.
	Reasons []string
	// Main has the main figures of a comparison, and Groups all figures.
	Main   *changeChart
	Groups []changeChart

	Results []*Result
	Events  []string
	// ChartsNote stands above the charts. FoldedCharts are the latencies of single operations or scenarios.
	ChartsNote           string
	Charts, FoldedCharts []chart
}

// WriteHTML writes a page that needs no other files, about one result, or about an old and a new one.
func WriteHTML(w io.Writer, results ...*Result) error {
	s := Summary{Comparison: comparison(results), Results: results}
	hasRequests := slices.ContainsFunc(results, func(r *Result) bool { return r.Capacity == nil })
	if !hasRequests {
		return s.writeCapacityPage(w)
	}

	var data pageData
	for _, r := range results {
		for _, e := range events(r.Run) {
			data.Events = append(data.Events, r.Label(e.text))
		}
	}

	if c, known := percentilesOf(results, ""); known {
		data.Charts = append(data.Charts, c)
	}
	data.Charts = append(data.Charts, overTime(results)...)

	last := results[len(results)-1]
	for _, o := range last.Operations {
		if c, known := percentilesOf(results, o.Name); known && len(last.Operations) > 1 {
			data.FoldedCharts = append(data.FoldedCharts, c)
		}
	}
	return s.report("Load test "+last.Scenario.Name, data).Write(w)
}

// report completes the data of a page with the findings, the figures of the comparison, and the results.
func (s Summary) report(subject string, data pageData) page.Report {
	data.Findings = s.findings()
	data.Results = s.Results

	report := page.Report{Subject: subject, Parts: pageParts}
	report.Outcome, report.Verdict = s.verdict(data.Findings)

	for _, r := range s.Results {
		label := "Server"
		if r.Name != "" {
			label = capitalize(r.Name) + " server"
		}
		server := Server{Name: r.Target.Name, Version: r.Target.Version}
		report.Builds = append(report.Builds, page.Fact{Label: label, Text: server.title() + ", " + r.Start.UTC().Format("2006-01-02 15:04") + " UTC"})

		for _, f := range r.Facts() {
			label := r.Label(f.Label)
			for _, value := range f.Values {
				report.Facts = append(report.Facts, page.Fact{Label: label, Text: value})
				label = ""
			}
		}
	}

	if c := s.Comparison; c != nil {
		if c.Outcome() == compare.Same || c.Outcome() == compare.Better {
			data.Reasons = c.Reasons()
		}
		if rows := c.MainRows(); len(rows) > 0 {
			data.Main = new(newChangeChart("", rows))
		}
		data.Groups, report.Counts = changesByScenario(c.Rows())
	}
	if len(data.Groups) > 0 {
		report.List = "Figures"
	}

	report.Data = data
	return report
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
		{"Machine", []string{machine(e)}},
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

func machine(e result.Environment) string {
	return fmt.Sprintf("%d × %s, %s/%s %s", e.CPUs, e.CPU, e.OS, e.Arch, e.Kernel)
}

// latency writes milliseconds, "–" for a percentile that is not known.
func latency(ms float64) string {
	if ms == 0 {
		return "–"
	}
	return number(ms)
}
