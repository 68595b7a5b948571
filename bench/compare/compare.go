package compare

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/bench/internal/identity"
	"github.com/nacos-tck/nacos-tck/bench/result"
)

// DefaultChange is the smallest change that counts in a history, as a fraction of the old value.
const DefaultChange = 0.03

// DefaultMax is the regression that a comparison must rule out, as a fraction of the old value, unless the user says otherwise.
const DefaultMax = 0.05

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

// Comparison compares a new result with an old one.
type Comparison struct {
	// Doubts are reasons why there is no verdict: the results are not comparable, or vary too much.
	Doubts []string
	// Figures begin with the one that decides: one that is worse, if there is any.
	Figures []Figure

	// Reasons names these three in its sentences.
	maxRegression       float64
	latencyResolutionMs float64
	warmUpTurns         int
	// capacityUpTo is the size at which the old search for the capacity ended without a limit, or 0.
	capacityUpTo int
	// scenarios counts the compared scenarios of a Set.
	scenarios int
	// notes are sentences about the limits of the comparison. They do not change its outcome.
	notes []string
	// losses are sentences about what the new server can no longer do.
	losses []string
	// leaks are sentences about what the new server keeps. Each of them also has a figure.
	leaks []string
	// lacksTime are the doubts about a scenario of a Set that only a longer test can resolve.
	lacksTime []string
}

// WithLosses returns the comparison with sentences about what the new server can no longer do, such as serving an API. Any loss makes
// that server worse, whatever the figures are.
func (c Comparison) WithLosses(losses ...string) Comparison {
	if len(losses) == 0 {
		return c
	}

	c.losses = slices.Concat(c.losses, losses)
	return c.withDoubtsAsNotes()
}

// Losses returns the sentences of WithLosses.
func (c Comparison) Losses() []string { return slices.Clone(c.losses) }

// WithDoubts returns the comparison with further reasons against a pass. For a server that is worse, they are only notes.
func (c Comparison) WithDoubts(doubts ...string) Comparison {
	isWorse := c.Outcome() == Worse
	c.Doubts = slices.Concat(c.Doubts, doubts)
	if isWorse {
		return c.withDoubtsAsNotes()
	}
	return c
}

// withDoubtsAsNotes is for a server that is worse, which no doubt excuses.
func (c Comparison) withDoubtsAsNotes() Comparison {
	for _, doubt := range c.Doubts {
		c = c.WithNotes("unresolved: " + doubt)
	}
	c.Doubts = nil
	return c
}

// Outcome is Worse after a loss or a leak. Otherwise it is Unresolved if there are doubts, Worse if any figure is, and Better if a main figure is.
func (c Comparison) Outcome() Outcome {
	if len(c.losses) > 0 || len(c.leaks) > 0 {
		return Worse
	}
	if len(c.Doubts) > 0 || len(c.Figures) == 0 {
		return Unresolved
	}
	return c.Figures[0].impliedOutcome()
}

// Results compares two results with DefaultMax.
func Results(before, after *result.Run) Comparison { return ResultsWithin(before, after, DefaultMax) }

// ResultsWithin compares two results. The new one may be worse by maxRegression, a fraction of the old values: 0.05 for 5 %.
func ResultsWithin(before, after *result.Run, maxRegression float64) Comparison {
	if reasons := whyNotComparable(before, after); len(reasons) > 0 {
		return Comparison{Doubts: reasons}
	}
	if areCapacities(before, after) {
		return Capacities(before, after, maxRegression)
	}
	t := trial{
		design:        separate,
		before:        []*result.Run{before},
		after:         []*result.Run{after},
		minChange:     maxRegression,
		maxRegression: maxRegression,
		disturbed:     wasDisturbed(before, after),
	}
	return t.compare(doubtsAboutResults(before, after))
}

// AcrossSettings is ResultsWithin for results of which only one may have had authentication. A gate must not use it, because
// the saved work would hide a regression.
func AcrossSettings(before, after *result.Run, maxRegression float64) Comparison {
	var note string
	switch {
	case identity.AddsAuthentication(before, after):
		note = "only the new scenario has authentication"
	case identity.AddsAuthentication(after, before):
		note = "only the old scenario has authentication"
	default:
		return ResultsWithin(before, after, maxRegression)
	}

	alike := *after
	alike.Scenario.Content = before.Scenario.Content
	return ResultsWithin(before, &alike, maxRegression).WithNotes(note)
}

// Series compares the results before and after a point of a history, with DefaultChange. They must be of equal tests.
func Series(before, after []*result.Run) Comparison {
	if areCapacities(before...) && areCapacities(after...) {
		return capacitySeries(before, after)
	}
	t := trial{
		design:        repeated,
		before:        before,
		after:         after,
		minChange:     DefaultChange,
		maxRegression: DefaultChange,
	}
	return t.compare(nil)
}
