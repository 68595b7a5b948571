package report

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/page"
)

// changeChart shows the changes of figures on one scale, the worst first.
type changeChart struct {
	Name   string
	Counts page.Counts
	// Limit is the change at both ends of the scale, in percent.
	Limit   float64
	Changes []change
}

// change is a figure with its bar. Positions are percentages of the scale, on which worse is to the right for every figure.
type change struct {
	compare.Row
	Outcome page.Outcome
	// Note explains the outcome.
	Note     string
	Estimate float64
	// From and Width are the confidence interval, if the figure has one.
	HasInterval bool
	From, Width float64
}

// changesByScenario returns a chart for each scenario of a set, or else one chart.
func changesByScenario(rows []compare.Row) (charts []changeChart, counts page.Counts) {
	counts = page.Counts{}
	for _, own := range lists.GroupBy(rows, func(r compare.Row) string { return r.Scenario }) {
		for i := range own {
			own[i].Name = nameInScenario(own[i])
			counts[outcomeOf(own[i])]++
		}
		charts = append(charts, newChangeChart(cmp.Or(own[0].Scenario, "All figures"), own))
	}

	slices.SortStableFunc(charts, func(a, b changeChart) int { return b.Counts[page.Failed] - a.Counts[page.Failed] })
	return charts, counts
}

func nameInScenario(row compare.Row) string { return strings.TrimPrefix(row.Name, row.Scenario+": ") }

func newChangeChart(name string, rows []compare.Row) changeChart {
	limit := limitOfScale(rows)
	position := func(r compare.Row, fraction float64) float64 {
		return 50 + 50*min(max(towardsWorse(r, fraction)/limit, -1), 1)
	}

	chart := changeChart{Name: name, Counts: page.Counts{}, Limit: 100 * limit}
	for _, r := range rows {
		c := change{Row: r, Outcome: outcomeOf(r), Note: noteOf(r), Estimate: position(r, relativeChange(r))}
		if !math.IsInf(r.High, 0) && r.Old != 0 {
			c.HasInterval = true
			c.From = min(position(r, r.Low), position(r, r.High))
			c.Width = math.Abs(position(r, r.High) - position(r, r.Low))
		}
		chart.Changes = append(chart.Changes, c)
		chart.Counts[c.Outcome]++
	}

	slices.SortStableFunc(chart.Changes, func(a, b change) int {
		return cmp.Or(
			cmp.Compare(a.Outcome.Rank(), b.Outcome.Rank()),
			cmp.Compare(towardsWorse(b.Row, relativeChange(b.Row)), towardsWorse(a.Row, relativeChange(a.Row))))
	})
	return chart
}

// limitOfScale returns a round fraction that has room for the changes of the main and the decided figures. Another figure can vary
// hugely, which would make all other bars too small to read.
func limitOfScale(rows []compare.Row) float64 {
	largest := 0.0
	for _, r := range rows {
		if r.Verdict != "" && (r.Verdict != compare.Unresolved || r.IsMain()) {
			largest = max(largest, math.Abs(relativeChange(r)))
		}
	}

	for _, limit := range []float64{0.1, 0.25, 0.5} {
		if largest < 0.8*limit {
			return limit
		}
	}
	return 1
}

// relativeChange is 0.1 for 10 % more, and infinite for a figure that was 0.
func relativeChange(r compare.Row) float64 {
	fraction := r.New/r.Old - 1
	if math.IsNaN(fraction) {
		return 0
	}
	return fraction
}

func towardsWorse(r compare.Row, fraction float64) float64 {
	if r.MoreIsBetter {
		return -fraction
	}
	return fraction
}

func outcomeOf(r compare.Row) page.Outcome {
	switch {
	case r.Accepted != "":
		return page.Known
	case r.Verdict == compare.Worse:
		return page.Failed
	case r.Verdict == compare.Unresolved:
		return page.Inconclusive
	case r.Verdict == "":
		return page.Skipped
	}
	return page.Passed
}

func noteOf(r compare.Row) string {
	switch {
	case r.Accepted != "":
		return "accepted: " + r.Accepted
	case r.Tolerated != "", r.Verdict == compare.Better:
		return r.Outcome()
	case r.Verdict == "":
		return "only for information"
	}
	return r.Reason
}
