package compare

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/audit"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// Pairs compares two servers that were tested in turns.
type Pairs struct {
	// Doubts are reasons why the figures cannot be compared.
	Doubts []string
	// Ratios begin with the one that decides.
	Ratios []Ratio
	Turns  int
	// Comparison has the verdict. Doubts and Ratios are taken from it.
	Comparison Comparison
	// Thresholds are those of the scenario for the second server. Only bench.Pair sets them.
	Thresholds []result.Threshold
}

// Ratio is the relation of a figure of the second server to that of the first one. Smaller is better.
type Ratio struct {
	Name string
	// Median is the typical ratio of all turns. Low and High are its 95 % confidence interval.
	Median, Low, High float64
	Control           bool

	outcome Outcome
}

// least is the smallest difference between two servers that counts: smaller ones can come from the order of their memory.
const least = 0.02

// Outcome is the result of comparing the second server with the first one.
func (r Ratio) Outcome() Outcome {
	switch {
	case r.outcome != "":
		return r.outcome
	case r.Low > 1 && r.Median > 1+least:
		return Worse
	case r.High < 1 && r.Median < 1-least:
		return Better
	}
	return Same
}

// InTurns compares the results of two servers, with one pair of results for each turn.
func InTurns(a, b []*result.Run) Pairs { return InTurnsWithin(a, b, 0) }

// InTurnsWithin is InTurns for a second server that may be worse by a part of the first one's values. With 0, it is worse from 2 %,
// and DefaultMax must be ruled out.
func InTurnsWithin(a, b []*result.Run, most float64) Pairs {
	n := min(len(a), len(b))
	doubts := incomplete("first", a)
	skipped, fits := warmUp(a[:n])
	if !fits {
		doubts = append(doubts, crowdedDoubt)
	}
	t := trial{
		design: paired, before: a[skipped:n], after: b[skipped:n], least: cmp.Or(most, least), most: cmp.Or(most, DefaultMax),
		disturbed: len(doubts) > 0, compiles: skipped > 0,
	}
	c := t.compare(append(doubts, incomplete("second", b)...))
	c.skippedTurns = skipped
	p := Pairs{Turns: n, Doubts: c.Doubts, Comparison: c}
	for _, f := range c.Figures {
		p.Ratios = append(p.Ratios, Ratio{
			Name: f.Name, Median: 1 + f.Change(), Low: 1 + f.Low, High: 1 + f.High, Control: f.Control, outcome: f.Outcome(t.least),
		})
	}
	return p
}

// Enough reports whether a test without a fixed length can end after these turns.
func Enough(a, b []*result.Run) bool { return EnoughWithin(a, b, 0) }

// EnoughWithin is Enough for InTurnsWithin.
func EnoughWithin(a, b []*result.Run, most float64) bool {
	const fewest, step = 40, 20
	if len(a)%step != 0 {
		return false
	}
	if skipped, fits := warmUp(a); !fits || len(a)-skipped < fewest {
		return false
	}
	// Asking again and again gives chance more than one try, so ending early needs a margin.
	c := InTurnsWithin(a, b, most).Comparison
	if c.Outcome() == Worse {
		return slices.ContainsFunc(c.Figures, func(f Figure) bool { return f.Verdict == Worse && f.P < alpha/10 })
	}
	return !slices.ContainsFunc(c.Figures, func(f Figure) bool {
		return f.isOpen() || f.growing || f.main && f.Verdict == Same && max(f.High, -f.Low) > 0.7*f.allowed
	})
}

// incomplete returns a doubt about a server that did not do the work: errors are often cheaper than answers.
func incomplete(server string, turns []*result.Run) []string {
	if len(turns) == 0 {
		return nil
	}
	for _, o := range append([]result.Operation{{}}, turns[0].Operations...) {
		var all result.Counts
		for _, r := range turns {
			all.Add(whole(r, o.Name).Counts)
		}
		if missing := all.Due() - all.OK; audit.TooManyFailed(result.Counts{OK: all.OK, Failed: missing}) {
			return []string{fmt.Sprintf("%d of %d requests to the %s server failed or were dropped (%s)",
				missing, all.Due(), server, cmp.Or(o.Name, "all operations"))}
		}
	}
	var sum result.Run
	for _, r := range turns {
		sum.Total.Add(r.Total.Counts)
		sum.Unanswered = sum.Unanswered + r.Unanswered
		sum.ReadBack = result.AddReadBack(sum.ReadBack, r.ReadBack...)
	}
	var doubts []string
	for _, reason := range audit.WrongAnswers(&sum) {
		doubts = append(doubts, fmt.Sprintf("the %s server: %s", server, reason))
	}
	return doubts
}
