// Package compare finds out whether a server has become slower between two load tests.
package compare

import (
	"cmp"
	"fmt"
	"math"
	"strings"

	"github.com/nacos-tck/nacos-tck/bench/internal/identity"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// Comparison compares a new result with an old one.
type Comparison struct {
	// Doubts are reasons why there is no verdict: the results are not comparable, or vary too much.
	Doubts []string
	// Figures begin with the one that decides: one that is worse, if there is any.
	Figures []Figure

	most, resolution float64
	skippedTurns     int
}

// Figure is one kind of figure. Smaller is better.
type Figure struct {
	Name string
	// Old and New are trimmed means over parts of the tests; for failures, stalls and memory, those of the whole tests.
	Old, New float64
	// OldRange and NewRange are their 95 % confidence intervals, as benchstat writes them: "3%" for ± 3 %.
	OldRange, NewRange string
	// P is the probability of a difference like this between equal servers, corrected for the number of figures.
	P float64
	// Control is true for a figure of the load generator, which tells how fast the machine was.
	Control bool
	// Low and High are the 95 % confidence interval of Change. High is infinite if there is none.
	Low, High float64
	// Verdict is the outcome within the comparison, empty for a figure that is only shown.
	Verdict Outcome

	kind        kind
	ofOperation bool
	main        bool    // whether it must be resolved for a server to pass
	suspect     bool    // whether it is probably worse
	growing     bool    // whether a longer test may show that it is worse
	allowed     float64 // the largest change that is the same
	unseen      float64 // the largest value that would pass, without a confidence interval
	// adjusted is the logarithm of the change on an equally fast machine, nil if that is not known.
	adjusted *estimate
}

// changedBy sets the new value and the confidence interval from the logarithm of a change.
func (f Figure) changedBy(change estimate) Figure {
	f.New = f.Old * math.Exp(change.mean)
	f.Low = math.Expm1(change.mean - change.margin())
	f.High = math.Expm1(change.mean + change.margin())
	return f
}

// judged returns the figure that decides between same and unresolved.
func (f Figure) judged() Figure {
	if f.adjusted == nil {
		return f
	}
	return f.changedBy(*f.adjusted)
}

// Change returns the change as a part of the old value: 0.1 for 10 % more.
func (f Figure) Change() float64 { return f.New/f.Old - 1 }

// Outcome is better, worse, same or unresolved.
type Outcome string

// Outcomes of a comparison.
const (
	Better Outcome = "better"
	Worse  Outcome = "worse"
	Same   Outcome = "same"
	// Unresolved means that a regression is neither shown nor ruled out.
	Unresolved Outcome = "unresolved"
)

// DefaultChange is the smallest change that counts in a history, as a part of the old value.
const DefaultChange = 0.03

// DefaultMax is the regression that a comparison must rule out, unless the user says otherwise.
const DefaultMax = 0.05

// Outcome returns whether the figure has changed by more than a part of the old value, and not by chance. Unlike Verdict, it is Same
// for a figure that is unresolved.
func (f Figure) Outcome(most float64) Outcome {
	switch {
	case f.P >= alpha || math.Abs(f.Change()) <= most:
		return Same
	case f.Change() > 0:
		return Worse
	}
	return Better
}

// Results compares two results with DefaultMax.
func Results(before, after *result.Run) Comparison { return ResultsWithin(before, after, DefaultMax) }

// ResultsWithin compares two results. The new one may be worse by a part of the old values: 0.05 for 5 %.
func ResultsWithin(before, after *result.Run, most float64) Comparison {
	if found := differences(before, after); len(found) > 0 {
		return Comparison{Doubts: found}
	}
	t := trial{design: separate, before: []*result.Run{before}, after: []*result.Run{after}, least: most, most: most}
	// Errors are cheaper than answers, so an old server that failed is no measure for small changes either.
	t.disturbed = before.Verdict.Value != result.Valid || after.Verdict.Value == result.GeneratorLimit ||
		after.Verdict.Value == result.Unstable
	return t.compare(flaws(before, after))
}

// Series compares the results before and after a point of a history, with DefaultChange. They must be of equal tests.
func Series(before, after []*result.Run) Comparison {
	return trial{design: repeated, before: before, after: after, least: DefaultChange, most: DefaultChange}.compare(nil)
}

var ages = [2]string{"old", "new"}

// differences returns why two tests are not comparable.
func differences(before, after *result.Run) (all []string) {
	add := func(format string, args ...any) { all = append(all, fmt.Sprintf(format, args...)) }
	x, y := before.Load, after.Load
	x.Seed = 0
	y.Seed = 0
	x.Duration = 0
	y.Duration = 0
	switch difference := identity.Difference(before, after); {
	case difference != "":
		add("the scenarios differ: %s", difference)
	case x.String() != y.String():
		add("the loads differ: %s, and %s", before.Load, after.Load)
	case x.Part != y.Part:
		add("the loads differ in --part: compare the results of bench merge")
	case x != y:
		add("the loads differ: %d and %d requests in flight, connections %d and %d, --nodes %d and %d",
			x.Workers, y.Workers, x.Connections, y.Connections, x.Nodes, y.Nodes)
	}
	if a, b := before.Target.Kind(), after.Target.Kind(); a != b {
		add("the targets differ: %s, and %s: use bench pair for servers of different kinds", a, b)
	}
	if before.Environment != after.Environment {
		add("the machines or their Go versions differ: figures are comparable only on equal ones")
	}
	for i, r := range []*result.Run{before, after} {
		// A new server that falls silent can still be shown to be worse.
		if r.Stop != nil && (r == before || r.Stop.Cause != result.TargetLost) {
			add("the %s result is partial: %s", ages[i], r.Stop.Message)
		}
	}
	return all
}

// flaws returns why comparable tests cannot show that the new server is as good as the old one.
func flaws(before, after *result.Run) (all []string) {
	const enough = fewestParts + 1
	if after.Stop != nil {
		all = append(all, "the new result is partial: "+after.Stop.Message)
	} else if len(before.Seconds) <= enough || len(after.Seconds) <= enough {
		all = append(all, fmt.Sprintf("a test was too short: expected a --duration of more than %d s", enough))
	}
	for i, v := range []result.Verdict{before.Verdict, after.Verdict} {
		if v.Value != result.Valid {
			all = append(all, fmt.Sprintf("the %s result is %s: %s", ages[i], v.Value, cmp.Or(strings.Join(v.Reasons, "; "), v.Value.Meaning())))
		}
	}
	return all
}
