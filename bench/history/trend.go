package history

import (
	"fmt"
	"math"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/compare"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// Trend is the history of a figure. Smaller is better.
type Trend struct {
	Name string
	// Control is true for a figure of the load generator.
	Control bool
	Values  []float64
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

// Ratio returns the change as a part of the old value: 0.1 for 10 % more.
func (c Change) Ratio() float64 { return c.New/c.Old - 1 }

// Trends returns the figures that all results have.
func (s *Series) Trends() []Trend {
	var all []Trend
	var figures [][]compare.Value
	for _, r := range s.Runs {
		figures = append(figures, compare.OfRun(r))
	}
	for _, first := range figures[0] {
		t := Trend{Name: first.Name, Control: first.Control}
		for _, values := range figures {
			for _, v := range values {
				if v.Name == t.Name {
					t.Values = append(t.Values, v.Value)
				}
			}
		}
		if len(t.Values) == len(s.Runs) && slices.Max(t.Values) > 0 {
			all = append(all, t)
		}
	}
	for i := range all {
		places := changes(all[i].Values)
		for p, at := range places {
			start, end := 0, len(s.Runs)
			if p > 0 {
				start = places[p-1]
			}
			if p+1 < len(places) {
				end = places[p+1]
			}
			c := Change{
				Before: s.Runs[at-1], After: s.Runs[at], Old: median(all[i].Values[start:at]), New: median(all[i].Values[at:end]),
			}
			for _, f := range compare.Series(s.Runs[start:at], s.Runs[at:end]).Figures {
				if f.Name == all[i].Name {
					c.Outcome = f.Verdict
				}
			}
			c.Doubts = append(updates(c.Before, c.After), machine(all, start, at, end)...)
			all[i].Changes = append(all[i].Changes, c)
		}
	}
	return all
}

// updates names what else was changed between two results.
func updates(before, after *result.Run) (found []string) {
	for _, u := range []struct{ name, before, after string }{
		{"the kernel", before.Environment.Kernel, after.Environment.Kernel},
		{"the Go version of the load generator", before.Environment.Go, after.Environment.Go},
		{"nacos-tck", before.Tool.Version, after.Tool.Version},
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

// machine compares the load generator before and after a change. Its work is the same, so only the machine can make it slower.
func machine(all []Trend, start, at, end int) (found []string) {
	const most = 0.15
	for _, t := range all {
		if t.Control {
			if ratio := median(t.Values[at:end])/median(t.Values[start:at]) - 1; math.Abs(ratio) > most {
				found = append(found,
					fmt.Sprintf("the load generator itself needed %+.0f %% CPU time per request: the machine was not equally fast", 100*ratio))
			}
		}
	}
	return found
}
