package compare

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/bench/result"
)

// compare is the comparison behind all commands. The doubts keep a server from passing, but not from being worse.
func (t trial) compare(doubts []string) Comparison {
	c := Comparison{most: t.most, resolution: resolution[t.design]}
	if len(t.before) > 0 && len(t.after) > 0 {
		if doubt := t.generatorDoubt(); doubt != "" {
			t.disturbed = t.disturbed || t.design == separate
			doubts = append(doubts, doubt)
		}
		all := definitions(t.sample())
		t.figures = len(all) - len(t.after[0].Operations) // the stalls of operations have no p-value
		for _, d := range all {
			if f, known := t.figure(d); known {
				firstCPU := len(c.Figures) == 0 && (d.kind == relativeCPU || d.kind == cpu)
				f.main = firstCPU || !f.ofOperation && (d.kind == median || d.kind == throughput)
				c.Figures = append(c.Figures, f)
			}
		}
	}
	slices.SortStableFunc(c.Figures, func(a, b Figure) int { return cmp.Compare(a.rank(), b.rank()) })
	if c.Outcome() == Worse {
		return c
	}
	if !slices.ContainsFunc(c.Figures, func(f Figure) bool { return f.main }) {
		doubts = append(doubts, "too few requests succeeded: raise --rate or --duration")
	}
	for _, f := range c.Figures {
		if f.isOpen() {
			doubts = append(doubts, fmt.Sprintf("%s: %s: %s", f.Name, f.judgedDifference(), t.advice(f.judged())))
		}
	}
	c.Doubts = doubts
	return c
}

// sample returns a new test with all kinds of writes that were read back. A single turn may have none.
func (t trial) sample() *result.Run {
	sample := *t.after[0]
	for _, r := range t.after[1:] {
		sample.ReadBack = result.AddReadBack(sample.ReadBack, r.ReadBack...)
	}
	return &sample
}

// meaning is what the figure says about the whole comparison.
func (f Figure) meaning() Outcome {
	if f.Verdict == Worse || f.Verdict == Better && f.main {
		return f.Verdict
	}
	return Same
}

// rank puts the figure first that decides the comparison.
func (f Figure) rank() int { return slices.Index([]Outcome{Worse, Better, Same}, f.meaning()) }

// isOpen reports whether the figure keeps a server from passing, although it is not clearly worse.
func (f Figure) isOpen() bool { return f.Verdict == Unresolved && (f.main || f.suspect) }

// advice says what would resolve a figure.
func (t trial) advice(f Figure) string {
	length := 0.0
	for _, r := range t.after {
		length += r.Load.Duration
	}
	if t.design == paired && t.after[0].Load.Rate == 0 {
		length *= 2 // workers load one server after the other
	}
	times := 4.0
	room := math.Log1p(f.allowed) - math.Log1p(f.Change())
	switch {
	case f.kind == memory:
		return "the servers may differ in age: let nacos-tck start both, for tests of equal length"
	case t.disturbed && f.Low > f.allowed:
		return "a test was disturbed: repeat it on a quiet machine"
	case t.design == separate && f.Low > f.allowed && f.New < gross*f.Old:
		return "separate tests of equal servers can differ as much: use bench pair"
	case room > 0 && !math.IsInf(f.High, 0): // the interval shrinks with the root of the length
		times = min(max(2, math.Pow((math.Log1p(f.High)-math.Log1p(f.Change()))/room, 2)), 100)
	}
	return fmt.Sprintf("too uncertain: test both with about --duration %s, or a higher --rate",
		time.Duration(math.Ceil(length*times/10))*10*time.Second)
}

// Outcome is Unresolved if there are doubts, Worse if any figure is, and Better if a main figure is.
func (c Comparison) Outcome() Outcome {
	if len(c.Doubts) > 0 || len(c.Figures) == 0 {
		return Unresolved
	}
	return c.Figures[0].meaning()
}

// Reasons explain the outcome: the doubts, or the figures that are worse, or what is ruled out and what is not.
func (c Comparison) Reasons() (lines []string) {
	outcome := c.Outcome()
	if outcome == Unresolved {
		return c.Doubts
	}
	var ruledOut, adjusted []string
	var open []Figure // the least certain one of each kind
	for _, f := range c.Figures {
		if f.Verdict == outcome && outcome != Same {
			lines = append(lines, f.Name+": "+f.Difference())
		}
		if f.main && f.adjusted != nil {
			adjusted = append(adjusted, fmt.Sprintf("%s: %s", f.kind, f.judgedDifference()))
		}
		f = f.judged()
		switch at := slices.IndexFunc(open, func(o Figure) bool { return o.kind == f.kind }); {
		case f.main && f.High > c.most:
			ruledOut = append(ruledOut, fmt.Sprintf("%s (only above %g ms)", f.kind, c.resolution))
		case f.main:
			ruledOut = append(ruledOut, string(f.kind))
		case f.Verdict != Unresolved:
		case at < 0:
			open = append(open, f)
		case f.High > open[at].High || f.unseen > open[at].unseen:
			open[at] = f
		}
	}
	if outcome == Worse {
		return lines
	}
	lines = append(lines, fmt.Sprintf("a regression above %.4g %% is ruled out, over all requests, for: %s",
		100*c.most, strings.Join(ruledOut, ", ")))
	lines = append(lines, adjusted...)
	for _, f := range open {
		bound := "up to " + percent(f.High)
		if f.unseen > 0 {
			bound = "up to " + number(f.unseen)
		} else if math.IsInf(f.High, 0) {
			bound = "any change, with so few requests"
		}
		lines = append(lines, fmt.Sprintf("could have gone unseen: %s: %s", f.Name, bound))
	}
	if !slices.ContainsFunc(c.Figures, func(f Figure) bool { return f.ofOperation && f.kind == median }) {
		lines = append(lines, "not compared: latencies of single operations, which a result does not have")
	}
	if c.skippedTurns > 0 {
		lines = append(lines, fmt.Sprintf("not compared: the first %d turns, in which the servers were warming up", c.skippedTurns))
	}
	return lines
}

// Difference describes the change, with its confidence interval if it has one.
func (f Figure) Difference() string {
	if math.IsInf(f.High, 0) || f.Old == 0 {
		return fmt.Sprintf("from %s to %s", number(f.Old), number(f.New))
	}
	if percent(f.Low) == percent(f.High) {
		return percent(f.Change())
	}
	return fmt.Sprintf("%s (%s to %s)", percent(f.Change()), percent(f.Low), percent(f.High))
}

// judgedDifference is Difference, followed by that on an equally fast machine if it is known.
func (f Figure) judgedDifference() string {
	if f.adjusted == nil {
		return f.Difference()
	}
	return fmt.Sprintf("%s as measured, %s on an equally fast machine", percent(f.Change()), f.judged().Difference())
}

func percent(part float64) string { return fmt.Sprintf("%+.1f %%", math.Round(1000*part)/10+0) } // + 0 turns -0 into 0

func number(v float64) string {
	if v < 100 {
		return fmt.Sprintf("%.3g", v)
	}
	return fmt.Sprintf("%.0f", v)
}
