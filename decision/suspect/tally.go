package suspect

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Tally finds the races of a server, and their rates, for an expectations file.
//
// One result does not show whether a check always fails, or always passes. So each check gets decision.AttemptsOfFile attempts, and
// the checks whose attempts disagree get as many as a suspect.
type Tally struct {
	checks map[string]*tallied
	rounds int
	clock  clock
}

// tallied has the attempts at a check. The main run is the first.
type tallied struct {
	attempts int
	failures []reports.CheckResult
	// shown counts the failures by their symptoms.
	shown          map[outcome]int
	hasFailedFirst bool
	// knownRaces are the rules with a rate that the renewed file has for the check.
	knownRaces []reports.Expectation
	// isSlow is true if a round gives the check only one attempt.
	isSlow bool
}

// NewTally returns a tally of the decided checks in a log that are worth the time. A known race always is.
func NewTally(log *reports.Log, isWorthTime func(reports.CheckResult) bool) *Tally {
	t := &Tally{checks: map[string]*tallied{}}
	for _, c := range decision.Assemble(log).Checks {
		known := lists.Filter(log.Expectations, func(e reports.Expectation) bool { return e.Rate.Of > 0 && e.Covers(c.ID) })
		if isAttempt(c) && (len(known) > 0 || isWorthTime(c)) {
			t.checks[c.ID] = &tallied{shown: map[outcome]int{}, hasFailedFirst: c.Verdict != reports.Pass, knownRaces: known}
			t.checks[c.ID].add(c)
		}
	}
	return t
}

func isAttempt(c reports.CheckResult) bool {
	return c.Verdict == reports.Pass || c.Verdict == reports.Fail || c.Verdict == reports.Untestable
}

// Next returns the next round. It has no cases if the tally is complete.
func (t *Tally) Next() Round {
	cases := map[string][]string{}
	for id, c := range t.checks {
		if t.rounds == 0 || t.needsMore(c) {
			cases[id] = nil
		}
	}

	if t.rounds == 0 {
		return Round{Cases: cases, Times: decision.AttemptsOfFile - 1, SequentialTimes: 1}
	}
	return roundFor(cases, t.rounds-1)
}

func (t *Tally) needsMore(c *tallied) bool {
	switch {
	case t.rounds > mostRounds, c.attempts > decision.MostAttempts, t.clock.isOver(budget):
		return false
	case c.isSlow: // there is no time for a rate
		return false
	}

	rate := c.rate()
	return len(c.knownRaces) > 0 || (rate.Shown > 0 && (rate.Shown < rate.Of || rate.Of <= decision.AttemptsOfFile))
}

// Count gets the results of the last round, once for each recording, and the time that it has taken.
func (t *Tally) Count(results []reports.CheckResult, took time.Duration) {
	if t.rounds > 0 { // the first round is a run of nearly all checks, whose time says nothing about the others
		t.clock.add(took)
	}
	t.rounds++

	added := map[string]int{}
	for i := range results {
		if c := t.checks[results[i].ID]; c != nil && isAttempt(results[i]) {
			c.add(results[i])
			added[results[i].ID]++
		}
	}
	for id, c := range t.checks {
		c.isSlow = added[id] == 0 || (added[id] == 1 && t.rounds > 1)
	}
}

func (c *tallied) add(result reports.CheckResult) {
	c.attempts++
	if result.Verdict == reports.Pass {
		return
	}

	c.failures = append(c.failures, result)
	var own []outcome
	for _, s := range result.Observed() {
		own = append(own, outcomeOf(&result, s))
	}
	for _, o := range lists.Unique(own) {
		c.shown[o]++
	}
}

// outcome is one symptom of a failure, without its counts.
type outcome struct {
	verdict        reports.Verdict
	code, caseName string
}

func outcomeOf(c *reports.CheckResult, s reports.Symptom) outcome {
	known := decision.KnownAs(*c, s)
	return outcome{c.Verdict, known.Code, known.Case}
}

// byChance returns the symptoms of each failure that some other attempt lacks, or that the file has as a race.
func (c *tallied) byChance() (all [][]reports.Symptom) {
	for i := range c.failures {
		failure := &c.failures[i]
		all = append(all, lists.Filter(failure.Observed(), func(s reports.Symptom) bool {
			return c.shown[outcomeOf(failure, s)] < c.attempts || len(decision.RacesLike(s, c.knownRaces)) > 0
		}))
	}
	return all
}

// rate counts the attempts with any symptom by chance. If some are severe, it counts only those: a check that is often late must
// not be allowed to lose data as often.
func (c *tallied) rate() reports.Frequency {
	var shown, severe int
	for i, symptoms := range c.byChance() {
		if len(symptoms) > 0 {
			shown++
		}
		if decision.SeverityOf(c.failures[i].ID, symptoms...) != decision.Ordinary {
			severe++
		}
	}
	return reports.Frequency{Shown: cmp.Or(severe, shown), Of: c.attempts}
}

// Races returns what the tally has found. A known race that no attempt has shown has no symptoms.
func (t *Tally) Races() (all []reports.Race) {
	for _, id := range slices.Sorted(maps.Keys(t.checks)) {
		c := t.checks[id]
		races := c.races()
		if len(races) == 0 && len(c.knownRaces) > 0 {
			races = []reports.Race{{Check: id, Rate: c.rate()}}
		}
		all = append(all, races...)
	}
	return all
}

// races returns one race for each verdict. Many copies make a server late now and then, which is left out: it would be flaky anyway.
func (c *tallied) races() (races []reports.Race) {
	rate := c.rate()
	byChance := c.byChance()
	isOnlyLate := !slices.ContainsFunc(slices.Concat(byChance...), isNotMistimed)
	isOfMainRun := c.hasFailedFirst && len(byChance[0]) > 0
	if isOnlyLate && !isOfMainRun && rate.Share() <= decision.UsualRaceLimit {
		return nil
	}

	for i, r := range c.failures {
		for _, s := range byChance[i] {
			at := slices.IndexFunc(races, func(race reports.Race) bool { return race.Verdict == r.Verdict })
			if at < 0 {
				at = len(races)
				races = append(races, reports.Race{Check: r.ID, Verdict: r.Verdict, Detail: r.Cause(), Rate: rate})
			}
			races[at].Symptoms = lists.Unique(append(races[at].Symptoms, decision.KnownAs(r, s)))
		}
	}
	return races
}
