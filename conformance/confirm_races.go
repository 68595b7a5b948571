package conformance

import (
	"context"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/decision/suspect"
	"github.com/nacos-tck/nacos-tck/reports"
)

// countRaces repeats checks for a run that writes an expectations file, so that the file can tell steady failures from races.
func (c *confirmation) countRaces(ctx context.Context) {
	tally := suspect.NewTally(c.log, newSchedule(c.log).isWorthRepeating)

	for round := tally.Next(); len(round.Cases) > 0 && c.newSide.err == nil; round = tally.Next() {
		c.announce(round, "to find races and their rates")
		if round.NeedsRestart {
			c.stopServers()
		}

		began := time.Now()
		repeated := c.newSide.run(ctx, round, nil)
		tally.Count(c.judge(round, repeated), time.Since(began))
	}
	c.outcome.Races = tally.Races()
}

// isWorthRepeating leaves out the checks that would make the run many times as long: those that run alone or wait for minutes, and
// the thousands of cases of the sweep that have passed.
func (s schedule) isWorthRepeating(c reports.CheckResult) bool {
	const longest = 90 * time.Second

	if c.Area == sweep.Area {
		return c.Verdict.IsFailure() && !s.runsAlone(c.ID)
	}
	return !s.runsAlone(c.ID) && s[c.ID].ended-s[c.ID].started <= longest
}
