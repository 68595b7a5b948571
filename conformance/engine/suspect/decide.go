// Package suspect chooses what a run with a baseline repeats, and decides from the repetitions whether the build has changed. It sends
// nothing. docs/reference/baseline.md has the rules, and the probabilities of wrong decisions.
package suspect

import (
	"github.com/aclements/go-moremath/stats"

	"github.com/nacos-tck/nacos-tck/reports"
)

// Evidence is what the repetitions of a suspect have shown. The main run does not count, because it has chosen the suspect.
type Evidence struct {
	New, Old reports.Frequency
	// AllNew and AllOld add up the cases of the check that have the same cause.
	AllNew, AllOld reports.Frequency
	// IsOldStored is true if Old has the attempts of the baseline, because the old build cannot be run.
	IsOldStored bool
	// MayVary and IsRandom have the meaning that they have in reports.Attempts.
	MayVary, IsRandom bool
	// IsOpenAccess is true for a forbidden request that was carried out.
	IsOpenAccess bool
	// HasUnmatchedLoss is true if the new build has lost data or crashed, and the old build has not done the same.
	HasUnmatchedLoss bool
	// IsLast is true if no further repetition can follow.
	IsLast bool
	// Suspects is the number of suspects of the run.
	Suspects int
}

// Open is the decision that asks for further repetitions.
const Open reports.Decision = ""

const (
	// significance is the highest accepted probability that chance alone makes the two builds look different for any suspect of a run.
	// Each suspect gets an equal share of that probability.
	significance = 0.01
	// fewestRepetitions are needed for a confirmation before the last round.
	fewestRepetitions = 3
	// usualShare is the share of the repetitions that must show a suspect which the old build has never shown.
	usualShare = 0.75
	// jointShare is the share of the repetitions that must show a cause if all its cases are counted together. Those cases can share
	// their data, so one accident can show in each of them, and a low share would prove nothing.
	jointShare = 0.2
	// similarShares is the largest distance between two shares that needs no further round.
	similarShares = 0.25
)

// Decide returns what the evidence proves. It returns Open only before the last round.
func Decide(e Evidence) reports.Decision {
	decision, isClear := weigh(e)

	// A race that loses data once in a hundred runs is a regression too, so a repetition without the loss proves nothing.
	if decision.Clears() && e.HasUnmatchedLoss {
		decision = reports.DecisionNotCleared
		isClear = false
	}

	if isClear || e.IsLast {
		return decision
	}
	return Open
}

// weigh returns the most probable decision, and whether further repetitions are needless.
func weigh(e Evidence) (_ reports.Decision, isClear bool) {
	isAlways := e.New.Shown == e.New.Of
	limit := significance / float64(max(1, e.Suspects))

	switch {
	case e.New.Of == 0:
		return reports.DecisionNotRepeated, false

	// Clearing a suspect needs no old build. A rare open access gets all rounds, so that the old build can show it too.
	case e.New.Shown == 0 && e.Old.Shown == 0:
		return reports.DecisionNotReproduced, !e.IsOpenAccess
	case e.Old.Of == 0:
		return reports.DecisionNotRepeated, false

	// Without the old build, the only control is the two attempts in the baseline. On a route whose answers vary, those attempts may
	// agree by chance. So the suspect counts as a change only if the new build gives the same new answer in all attempts.
	case e.IsOldStored && e.MayVary && (!isAlways || e.IsRandom):
		return reports.DecisionVaries, true
	case e.IsOldStored && e.MayVary:
		return reports.DecisionChanged, false

	case e.Old.Shown == 0 && share(e.New) >= usualShare:
		hasEnough := e.New.Of >= fewestRepetitions && (e.IsOldStored || e.Old.Of >= fewestRepetitions)
		return reports.DecisionChanged, isAlways && hasEnough
	case chanceOfExcess(e.New, e.Old) <= limit:
		return reports.DecisionChanged, false
	case !e.IsOldStored && e.AllOld.Shown == 0 && share(e.AllNew) >= jointShare && chanceOfExcess(e.AllNew, e.AllOld) <= limit:
		return reports.DecisionChanged, false
	case e.Old.Shown > 0:
		return reports.DecisionVaries, share(e.New)-share(e.Old) <= similarShares
	}
	return reports.DecisionNotReproduced, false
}

func share(f reports.Frequency) float64 { return float64(f.Shown) / float64(max(1, f.Of)) }

// chanceOfExcess is Fisher's exact test: the probability that the first of two equal builds gets at least so many of all occurrences.
func chanceOfExcess(first, second reports.Frequency) (chance float64) {
	shown := first.Shown + second.Shown
	distribution := stats.HypergeometicDist{N: first.Of + second.Of, K: first.Of, Draws: shown}

	for n := first.Shown; n <= shown; n++ {
		chance += distribution.PMF(float64(n))
	}
	return chance
}
