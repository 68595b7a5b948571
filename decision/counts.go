package decision

import (
	"cmp"
	"math"

	"github.com/aclements/go-moremath/stats"

	"github.com/nacos-tck/nacos-tck/reports"
)

// This file has the statistics behind the rows of the table. TestErrorRates measures what a change of a constant costs.

// Attempts has the number of attempts in each round of repetitions. Rounds grow, because most findings are decided by the first two.
var Attempts = []int{8, 16, 32, 64, 128}

// MostAttempts is the sum of Attempts.
const MostAttempts = 248

// AttemptsOfFile is the number of attempts at each check that a written expectations file rests on.
const AttemptsOfFile = 3

// UsualRaceLimit is the highest rate of a race that a control with few attempts is taken to have missed.
const UsualRaceLimit = 1.0 / 3

const (
	// significance is the accepted probability that chance makes an unchanged build look worse, in one round and for all findings together.
	significance = 0.006
	// smallestIncrease is the growth of a rate that the repetitions must find, such as from 4 % to 20 %.
	smallestIncrease = 0.16
	// enoughAttempts without a sighting rule out a race of one attempt in five.
	enoughAttempts = 16
)

func isAlways(f reports.Frequency) bool { return f.Of > 0 && f.Shown == f.Of }

func isSeldom(f reports.Frequency) bool { return f.Share() <= 0.25 }

// isClearlyWorse reports whether chance cannot explain the counts of the tested build.
func (e Evidence) isClearlyWorse() bool {
	const fewestSteady = 3
	limit := significance / float64(max(1, e.Findings))

	isOnlyOnNew := e.Control.Shown == 0 && !e.MustBeSteady
	isSteady := isAlways(e.New) && e.New.Of >= fewestSteady
	if isOnlyOnNew && (isSteady || e.chanceOfRace() <= limit) {
		return true
	}
	return chanceOfExcess(e.New, e.Control) <= limit && e.New.Share() >= e.reachOfLoad()
}

// reachOfLoad returns the rate up to which another load of the machine can explain the counts of the tested build.
//
// The rate of a race is no constant. An unchanged gonacos loses a push in 73 % of its attempts on a busy machine, and in all of them on
// a quiet one. An old build runs under the same load as the tested build, but stored counts do not. Severe findings get no such room.
func (e Evidence) reachOfLoad() float64 {
	const factor = 2

	if !e.IsStoredRace || e.Severity != Ordinary {
		return 0
	}
	return factor * e.Control.Share()
}

// isAboutAsOften reports whether the counts rule out the smallest increase, with a confidence of 99 %.
func (e Evidence) isAboutAsOften() bool {
	variance := func(f reports.Frequency) float64 {
		p := float64(f.Shown+1) / float64(f.Of+2) // few attempts that agree are no certainty
		return p * (1 - p) / float64(f.Of+2)
	}

	highestIncrease := e.New.Share() - e.Control.Share() + 2.33*math.Sqrt(variance(e.New)+variance(e.Control))
	return isAlways(e.Control) || highestIncrease < smallestIncrease || e.reachOfLoad() > 1
}

// isProbablyWorse is for counts that further repetitions would have decided.
func (e Evidence) isProbablyWorse() bool {
	hadAllRounds := e.New.Of >= Attempts[len(Attempts)-1] || e.New.Of >= 2*e.Control.Of
	return !hadAllRounds && chanceOfExcess(e.New, e.Control) <= 0.03 && e.New.Share() >= e.reachOfLoad()
}

// isProbablyNoRace holds for two sightings in two attempts, which is all that the slowest checks get.
func (e Evidence) isProbablyNoRace() bool { return e.chanceOfRace() <= 0.125 }

// chanceOfRace is the probability that a race which the control has missed shows at least as often as on the tested build.
func (e Evidence) chanceOfRace() float64 {
	race := stats.BinomialDist{N: e.New.Of, P: cmp.Or(e.RaceLimit, UsualRaceLimit)}
	return 1 - race.CDF(float64(e.New.Shown-1))
}

// chanceOfExcess is Fisher's exact test: the probability that the first of two equal builds gets at least so many of all sightings.
func chanceOfExcess(first, second reports.Frequency) (chance float64) {
	shown := first.Shown + second.Shown
	distribution := stats.HypergeometicDist{N: first.Of + second.Of, K: first.Of, Draws: shown}

	for n := first.Shown; n <= shown; n++ {
		chance += distribution.PMF(float64(n))
	}
	return chance
}

// IsClearlyMoreOften reports whether chance cannot explain that the first count has the higher rate.
func IsClearlyMoreOften(first, second reports.Frequency) bool {
	return chanceOfExcess(first, second) <= significance
}

// RenewedRate adds new counts of a race to those of a file. If chance cannot explain their distance, the server has changed, and only
// the new counts hold.
func RenewedRate(before, now reports.Frequency) reports.Frequency {
	hasChanged := before.Of > 0 && now.Of > 0 && (IsClearlyMoreOften(now, before) || IsClearlyMoreOften(before, now))
	if hasChanged {
		return now
	}
	return before.Plus(now)
}
