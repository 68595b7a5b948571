package compare

import (
	"fmt"
	"math"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// Pairs compares two servers that were tested in turns.
type Pairs struct {
	// Doubts are reasons why the figures cannot be compared.
	Doubts []string
	// Ratios begin with the one that decides.
	Ratios []Ratio
	Turns  int
}

// Ratio is the relation of a figure of the second server to that of the first one. Smaller is better.
type Ratio struct {
	Name string
	// Median is that of all turns, and lies between Low and High with a probability of 99.5 %.
	Median, Low, High float64
	Control           bool
}

// least is the smallest difference between two servers that counts: smaller ones can come from the order of their memory.
const least = 0.02

// Outcome is the result of comparing the second server with the first one.
func (r Ratio) Outcome() Outcome {
	switch {
	case r.Low > 1 && r.Median > 1+least:
		return Worse
	case r.High < 1 && r.Median < 1-least:
		return Better
	}
	return Same
}

// sensitivity is the difference that a comparison must either find or rule out.
const sensitivity = 0.05

// isClear reports whether more turns are needless: the interval shows a difference, or rules out one of sensitivity. The margin
// makes up for asking again and again during a test, which gives chance more than one try.
func (r Ratio) isClear() bool {
	const margin = 0.01
	differs := r.Outcome() != Same && (r.Low > 1+margin || r.High < 1-margin)
	return differs || r.Low > 1-sensitivity+margin && r.High < 1+sensitivity-margin
}

// InTurns compares the results of two servers, with one pair of results for each turn.
func InTurns(a, b []*result.Run) Pairs {
	p := Pairs{Turns: min(len(a), len(b)), Doubts: append(incomplete("first", a), incomplete("second", b)...)}
	for _, figure := range figures {
		var ratios []float64
		for i := range p.Turns {
			if x, y := figure.ofRun(a[i]), figure.ofRun(b[i]); x > 0 && y > 0 {
				ratios = append(ratios, y/x)
			}
		}
		if len(ratios) == 0 {
			continue
		}
		r := Ratio{Name: figure.name, Control: figure.control}
		r.Median, r.Low, r.High = center(ratios)
		p.Ratios = append(p.Ratios, r)
		if r.Control && r.Outcome() != Same {
			p.Doubts = append(p.Doubts, fmt.Sprintf("the load generator itself needed %+.1f %% CPU time for the second server: their answers differ, or other programs disturbed the test", 100*(r.Median-1)))
		}
	}
	if len(p.Ratios) == 0 || p.Ratios[0].Control {
		p.Doubts = append(p.Doubts, "too few requests succeeded")
	} else if r := p.Ratios[0]; len(p.Doubts) == 0 && r.Outcome() == Same && r.High > 1+sensitivity {
		p.Doubts = append(p.Doubts, fmt.Sprintf("the figures vary too much to rule out that the second server is %g %% worse: test for longer", 100*sensitivity))
	}
	return p
}

// Enough reports whether a test without a fixed length can end after these turns.
func Enough(a, b []*result.Run) bool {
	const fewest, step = 40, 10
	if len(a) < fewest || len(a)%step != 0 {
		return false
	}
	p := InTurns(a, b)
	return len(p.Ratios) == 0 || p.Ratios[0].isClear()
}

// incomplete returns a doubt about a server that did not do the work: errors are often cheaper than answers.
func incomplete(server string, turns []*result.Run) []string {
	var all result.Counts
	for _, r := range turns {
		all.Add(r.Total.Counts)
	}
	if missing := all.Due() - all.OK; 100*missing > all.Due() {
		return []string{fmt.Sprintf("%d of %d requests to the %s server failed or were dropped", missing, all.Due(), server)}
	}
	return nil
}

// center returns the median of the geometric means of all pairs of ratios (Hodges and Lehmann), and between which values it lies with a
// probability of 99.5 % (Wilcoxon's signed ranks). Single turns that were disturbed change it little.
func center(values []float64) (median, low, high float64) {
	const z = 2.807 // standard deviations for 99.5 %
	var means []float64
	for i, x := range values {
		for _, y := range values[i:] {
			means = append(means, math.Sqrt(x*y))
		}
	}
	slices.Sort(means)
	n := float64(len(values))
	outside := max(1, int(n*(n+1)/4-z*math.Sqrt(n*(n+1)*(2*n+1)/24)))
	median = (means[(len(means)-1)/2] + means[len(means)/2]) / 2
	if n < 9 { // so few lie on one side of the true value too often
		return median, math.Inf(-1), math.Inf(1)
	}
	return median, means[outside-1], means[len(means)-outside]
}
