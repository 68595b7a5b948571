package suspect

import (
	"time"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file says when the repetitions of a suspect end, if their counts have not decided it.

const (
	// budget is the time for all rounds of a run. Each suspect still gets its fewest rounds.
	budget = 5 * time.Minute
	// budgetWithoutSighting ends the slow repetitions of a suspect that none of them has shown, if that clears it.
	budgetWithoutSighting = 30 * time.Second

	fewestRounds = 2
	// mostRounds is for the checks that a round records only once.
	mostRounds = 32
)

// clock has the time that the rounds of a run have taken.
type clock struct{ used, last time.Duration }

func (c *clock) add(took time.Duration) {
	c.used += took
	c.last = took
}

// isOver reports whether a further round would exceed a limit. That round has twice the attempts, but many of them run side by side.
func (c *clock) isOver(limit time.Duration) bool { return c.used+c.last*3/2 > limit }

// hasHadLastRound reports whether a suspect gets no further round.
func (l *List) hasHadLastRound(s *suspect) bool {
	const fewAttempts = 3
	isSlow := s.lastAttempts <= fewAttempts
	isAlways := s.New.Shown == s.New.Of

	switch {
	case s.New.Of >= decision.MostAttempts, s.rounds >= mostRounds:
		return true
	case s.kind == goneFailure:
		return !isAlways || s.New.Of == 0 || (s.rounds >= fewestRounds && s.New.Of >= fewAttempts)
	case isSlow && s.New.Of > 0 && s.New.Shown == 0 && (s.severity == decision.Ordinary || l.isHarmKnown(s)):
		return l.clock.isOver(budgetWithoutSighting)
	case s.rounds < fewestRounds:
		return false
	case s.lastAttempts == 0: // the server is too slow for the check, or does not start
		return true
	case s.New == reports.Frequency{Shown: 2, Of: 2}: // chance gives that too often
		return false
	case !l.hasBase && s.Old.Shown > 0 && s.New.Of >= 2*s.Old.Of: // only more attempts of the control would help
		return true
	}
	return l.clock.isOver(budget) || l.hasFailure()
}
