package history

import (
	"fmt"
	"math"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// Trend is the history of a figure. Smaller is better, except for a capacity.
type Trend struct {
	Name string
	// Control is true for a figure of the load generator.
	Control bool
	Values  []float64
	// Missing is as in Figure.
	Missing []int
	Changes []Change
}

// Change is a lasting change of a figure.
type Change struct {
	// Before is the last result before the change, After the first one after it.
	Before, After *result.Run
	// Old and New are the medians before and after the change.
	Old, New float64
	// Doubts are other causes than the server.
	Doubts []string
	// Outcome is that of comparing the results before and after the change, empty for a figure that is only shown.
	Outcome compare.Outcome
}

// Ratio returns the change as a fraction of the old value: 0.1 for 10 % more.
func (c Change) Ratio() float64 { return c.New/c.Old - 1 }

// Trends returns the figures that all results have, and the work per request that any result has.
func (s *Series) Trends() []Trend {
	trends := s.figures()
	for i, trend := range trends {
		if len(trend.Missing) == 0 {
			trends[i].Changes = s.changesOf(trend, trends)
			continue
		}

		part := Series{Runs: without(s.Runs, trend.Missing)}
		trend.Values = without(trend.Values, trend.Missing)
		trends[i].Changes = part.changesOf(trend, part.figures())
	}
	return trends
}

// changesOf needs a trend that all results have.
func (s *Series) changesOf(trend Trend, all []Trend) (changes []Change) {
	// The change points cut the results into periods in which the figure stayed the same.
	bounds := slices.Concat([]int{0}, changePoints(trend.Values), []int{len(s.Runs)})
	for next := 2; next < len(bounds); next++ {
		around := periods{start: bounds[next-2], change: bounds[next-1], end: bounds[next]}
		changes = append(changes, s.describeChange(trend, around, all))
	}
	return changes
}

// figures returns the trends without their changes. It leaves out figures that are always 0.
func (s *Series) figures() (trends []Trend) {
	var figures []compare.Value
	values := map[string]map[int]float64{} // by the name of the figure and the index of the result
	for i, run := range s.Runs {
		for _, figure := range compare.OfRun(run) {
			if values[figure.Name] == nil {
				values[figure.Name] = map[int]float64{}
				figures = append(figures, figure)
			}
			values[figure.Name][i] = figure.Value
		}
	}

	for _, figure := range figures {
		if len(values[figure.Name]) < len(s.Runs) && !figure.Optional {
			continue
		}

		trend := Trend{Name: figure.Name, Control: figure.Control}
		for i := range s.Runs {
			value, isKnown := values[figure.Name][i]
			trend.Values = append(trend.Values, value)
			if !isKnown {
				trend.Missing = append(trend.Missing, i)
			}
		}
		if slices.Max(trend.Values) > 0 {
			trends = append(trends, trend)
		}
	}
	return trends
}

// without returns the elements whose indexes are not in a sorted list.
func without[T any](all []T, indexes []int) (kept []T) {
	for i, element := range all {
		if _, isListed := slices.BinarySearch(indexes, i); !isListed {
			kept = append(kept, element)
		}
	}
	return kept
}

// periods are the results on both sides of a change, as indexes: from start to change, and from change to end.
type periods struct{ start, change, end int }

func (p periods) medians(values []float64) (before, after float64) {
	return median(values[p.start:p.change]), median(values[p.change:p.end])
}

// describeChange compares the periods around a change of one trend. The other trends tell whether the machine has changed.
func (s *Series) describeChange(trend Trend, around periods, all []Trend) Change {
	c := Change{Before: s.Runs[around.change-1], After: s.Runs[around.change]}
	c.Old, c.New = around.medians(trend.Values)
	comparison := compare.Series(s.Runs[around.start:around.change], s.Runs[around.change:around.end])
	for _, figure := range comparison.Figures {
		if figure.Name == trend.Name {
			c.Outcome = figure.Verdict
		}
	}
	c.Doubts = append(updates(c.Before, c.After), doubtsAboutMachine(all, around)...)
	return c
}

// updates names what else was changed between two results.
func updates(before, after *result.Run) (found []string) {
	for _, u := range []struct{ name, before, after string }{
		{"the kernel", before.Environment.Kernel, after.Environment.Kernel},
		{"the Go version of the load generator", before.Environment.Go, after.Environment.Go},
		{"nacos-tck", before.Tool.Build(), after.Tool.Build()},
	} {
		if u.before != u.after {
			found = append(found, fmt.Sprintf("%s was updated at the same time, from %s to %s", u.name, u.before, u.after))
		}
	}
	if before.Commit != "" && before.Commit == after.Commit {
		found = append(found, "the results before and after the change are of the same commit")
	}
	return found
}

// doubtsAboutMachine compares the load generator before and after a change. Its work is the same, so only the machine can make it
// slower.
func doubtsAboutMachine(trends []Trend, around periods) (doubts []string) {
	const maxGeneratorChange = 0.15
	for _, trend := range trends {
		if !trend.Control {
			continue
		}
		before, after := around.medians(trend.Values)
		change := after/before - 1
		if math.Abs(change) > maxGeneratorChange {
			doubts = append(doubts,
				fmt.Sprintf("the load generator itself needed %+.0f %% CPU time per request: the machine was not equally fast", 100*change))
		}
	}
	return doubts
}
