package decision

import (
	"math"
	"slices"

	"github.com/nacos-tck/nacos-tck/reports"
)

// This file says which rules a run writes for what it has seen. They must hold for each later run of the same server, and for no
// worse server.

// Known returns the excuse for the symptom. Its limit leaves room for chance, but stays halfway below the total unless nearly all items
// were wrong. If only a few items were then right, chance decides about those, so there is no limit.
//
// The halfway limit is a percentage, because the number of items that clients write during a fault differs from run to run.
// After a loss of five items or fewer, the limit is a count, because one more item would change the percentage too much.
func Known(s reports.Symptom) reports.KnownSymptom {
	const factor, margin, nearlyAll = 3, 5, 0.8

	known := reports.KnownSymptom{Code: s.NarrowestCode(), Case: s.NarrowestCase()}
	isNearlyAll := s.Total > 0 && float64(s.Count) >= nearlyAll*float64(s.Total)
	if s.Count == 0 || (isNearlyAll && s.Total-s.Count <= margin) {
		return known
	}

	known.Limit = factor*s.Count + margin
	halfway := float64(s.Count+s.Total) / 2
	switch {
	case s.Total == 0 || isNearlyAll:
	case s.Count <= margin:
		known.Limit = min(known.Limit, int(halfway))
	default:
		known.Percent = int(math.Ceil(100 * halfway / float64(s.Total)))
	}
	return known
}

// IsBlockedByStep is Blocked without regard to the other checks of a run. It is false for the sweep, whose symptoms name the blocked cases.
func IsBlockedByStep(c reports.CheckResult) bool {
	return c.Verdict == reports.Fail && c.Deviation != nil && c.Deviation.Blocks && c.Code != reports.CaseDiffers
}

// IsLeftOpenByTarget reports whether the check is inconclusive or does not apply, and neither the flags of the run nor its machine are the cause.
func IsLeftOpenByTarget(c reports.CheckResult) bool {
	if c.Verdict == reports.Inconclusive {
		return c.Obstacle != reports.ObstacleOverload && c.Obstacle != reports.ObstacleDoubtfulTarget
	}

	isByPlan := c.Unselected || slices.Contains([]string{"line", reports.NotExamined, reports.AnswersKept}, c.Code)
	return c.Verdict == reports.Inapplicable && !isByPlan
}

// HasByChance reports whether another run of the same server may lack a symptom of the check. What follows a mistimed change can be
// its consequence.
func HasByChance(c reports.CheckResult, s reports.Symptom) bool {
	isRace := s.Race != "" && s.Code != reports.CodeBlocked
	return isRace || s.IsUnproven || IsMistimed(s) || IsLostWrite(s) || IsMistimed(c.Observed()[0])
}

// KnownAs returns what a file says about a symptom of the check.
func KnownAs(c reports.CheckResult, s reports.Symptom) reports.KnownSymptom {
	known := Known(s)

	switch {
	case s.Race != "":
		known.Case = s.Race
	case s.Case == reports.CaseLaterAssertion && IsMistimed(c.Observed()[0]): // it is the first failure if that change is in time
		known.Case = ""
	}
	return known
}
