package report

import (
	"cmp"
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"math"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/history"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/page"
)

//go:embed history.html
var historyText string

var historyParts = page.Parse(functions, historyText)

// seriesView is a series of a history on its page.
type seriesView struct {
	history.Summary
	// ChangePoints are the findings that are better or worse: open regressions first, and then the newest ones.
	ChangePoints []changePoint
	// Changed are the charts of figures with such a finding, Others the rest.
	Changed, Others []trendChart
}

// changePoint has the findings that begin with one result.
type changePoint []history.Finding

// Outcome is the worst outcome of the findings.
func (p changePoint) Outcome() page.Outcome {
	counts := page.Counts{}
	for _, f := range p {
		switch {
		case f.Outcome == compare.Better:
			counts[page.Passed]++
		case f.Undone, f.Accepted:
			counts[page.Known]++
		case f.Outcome == compare.Unresolved:
			counts[page.Inconclusive]++
		default:
			counts[page.Failed]++
		}
	}
	return counts.WorstFirst()[0].Outcome
}

// trendChart shows a figure for each result, in the coordinates of its SVG element.
type trendChart struct {
	history.Figure
	XTicks, YTicks []tick
	Path           string
	Dots           []dot
	Marks          []changeMark
	// Levels is the path of the medians between the changes.
	Levels string
}

type dot struct {
	X, Y, Value float64
	Result      history.Point
}

// changeMark is a vertical line between two results. Its label is on the side with more room.
type changeMark struct {
	history.Finding
	X, LabelY     float64
	Label, Anchor string
}

// WriteHistory writes a page that needs no other files, with a chart for each figure of each series.
func WriteHistory(w io.Writer, all []history.Summary) error {
	var views []seriesView
	for _, s := range all {
		view := seriesView{Summary: s, ChangePoints: changePoints(s.Findings)}
		for _, f := range s.Figures {
			c := newTrendChart(s, f)
			if slices.ContainsFunc(c.Marks, func(m changeMark) bool { return m.Outcome != history.Changed }) {
				view.Changed = append(view.Changed, c)
			} else {
				view.Others = append(view.Others, c)
			}
		}
		views = append(views, view)
	}
	slices.SortStableFunc(views, func(a, b seriesView) int {
		return lists.FalseFirst(a.Outcome != compare.Worse, b.Outcome != compare.Worse)
	})

	report := page.Report{Subject: "History of load tests", List: "Figures without a clear change", Parts: historyParts, Data: views}
	report.Outcome, report.Verdict = verdictOfHistory(all)
	for _, s := range all {
		period := fmt.Sprintf("%d results from %s to %s", len(s.Results), s.Results[0], s.Results[len(s.Results)-1])
		report.Builds = append(report.Builds, page.Fact{Label: s.Scenario, Text: "Nacos " + s.Target.Version + ", " + period})
	}
	return report.Write(w)
}

func verdictOfHistory(all []history.Summary) (page.Outcome, string) {
	has := func(o compare.Outcome) bool {
		return slices.ContainsFunc(all, func(s history.Summary) bool { return s.Outcome == o })
	}

	switch {
	case has(compare.Worse):
		return page.Failed, "Failed: the server has become worse"
	case has(compare.Unresolved), len(all) == 0:
		return page.Inconclusive, "Inconclusive: a regression is neither shown nor ruled out"
	}
	return page.Passed, "Passed: no regression is open"
}

func changePoints(findings []history.Finding) (all []changePoint) {
	findings = slices.DeleteFunc(slices.Clone(findings), func(f history.Finding) bool { return f.Outcome == history.Changed })
	slices.SortStableFunc(findings, func(a, b history.Finding) int { return b.Index - a.Index })
	for i, f := range findings {
		if i == 0 || f.Index != findings[i-1].Index {
			all = append(all, nil)
		}
		all[len(all)-1] = append(all[len(all)-1], f)
	}

	slices.SortStableFunc(all, func(a, b changePoint) int { return a.Outcome().Rank() - b.Outcome().Rank() })
	return all
}

func newTrendChart(s history.Summary, f history.Figure) trendChart {
	c := trendChart{Figure: f}
	n := len(f.Values)
	x := func(index float64) float64 { return left + (right-left)*(index+0.5)/float64(n) }
	y, ticks := around(slices.Min(f.Known()), slices.Max(f.Known()))
	for _, v := range ticks {
		c.YTicks = append(c.YTicks, tick{At: y(v), Label: number(v)})
	}
	const labels = 5
	values := series{values: map[float64]float64{}}
	for i, v := range f.Values {
		if !slices.Contains(f.Missing, i) {
			values.values[float64(i)] = v
			c.Dots = append(c.Dots, dot{X: x(float64(i)), Y: y(v), Value: v, Result: s.Results[i]})
		}
		if step := (n + labels - 1) / labels; i%step == step/2 {
			c.XTicks = append(c.XTicks, tick{At: x(float64(i)), Label: shortName(s.Results[i])})
		}
	}
	c.Path = values.path(x, y)
	start := float64(left)
	if slices.Contains(f.Missing, 0) {
		start = c.Dots[0].X
	}
	c.Levels = fmt.Sprintf("M%.1f %.1f", start, y(f.First))
	for _, finding := range s.Findings {
		if finding.Figure == f.Name {
			mark := newChangeMark(finding, x(float64(finding.Index)-0.5), len(c.Marks))
			c.Marks = append(c.Marks, mark)
			c.Levels += fmt.Sprintf("H%.1fM%.1f %.1f", mark.X, mark.X, y(finding.New))
		}
	}
	c.Levels += fmt.Sprintf("H%.1f", right)
	return c
}

// newChangeMark puts the labels of successive changes below each other.
func newChangeMark(f history.Finding, x float64, earlier int) changeMark {
	const (
		lineHeight = 15
		lines      = 3
	)
	m := changeMark{
		Finding: f, X: x, LabelY: top + lineHeight*float64(1+earlier%lines), Label: shortName(f.Since) + ": " + f.Difference(), Anchor: "start",
	}
	if x > (left+right)/2 {
		m.Anchor = "end"
	}
	return m
}

// Colour returns the variable of the style sheet for the outcome.
func (m changeMark) Colour() template.CSS {
	return cmp.Or(map[compare.Outcome]template.CSS{compare.Worse: "var(--bad)", compare.Better: "var(--good)"}[m.Outcome], "var(--soft)")
}

// shortName returns the commit as git abbreviates it, or else the day.
func shortName(p history.Point) string {
	return cmp.Or(fmt.Sprintf("%.7s", p.Commit), p.Start.Format(time.DateOnly))
}

// around returns a scale for values in a range, with room for labels above them. It spans at least a fifth of the highest value, so
// that noise does not look like a change.
func around(low, high float64) (func(float64) float64, []float64) {
	span := max(high-low, high/5)
	middle := (low + high) / 2
	low = max(0, middle-0.6*span)
	high = middle + 0.8*span
	step := 2 * roundValues(high - low)[1]
	ticks := []float64{math.Floor(low/step) * step}
	for len(ticks) < 2 || ticks[len(ticks)-1] < high {
		ticks = append(ticks, ticks[0]+float64(len(ticks))*step)
	}
	first := ticks[0]
	last := ticks[len(ticks)-1]
	return func(v float64) float64 { return bottom - (bottom-top)*(v-first)/(last-first) }, ticks
}
