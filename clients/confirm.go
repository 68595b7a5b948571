package clients

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/decision/suspect"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// confirmation repeats checks after the main run.
type confirmation struct {
	options Options
	// log has the results of the main run. Its end has the outcome.
	log     *reports.Log
	outcome *reports.Confirmation
}

func newConfirmation(o Options, log *reports.Log) confirmation {
	log.End.Confirmation = &reports.Confirmation{HasBase: o.Base != nil}
	return confirmation{options: o, log: log, outcome: log.End.Confirmation}
}

// confirm repeats the results that would change the exit code, and may be due to chance. It starts nothing if there are none.
func confirm(ctx context.Context, o Options, log *reports.Log) {
	began := time.Now()
	c := newConfirmation(o, log)

	c.repeatUndecided(ctx)
	if o.Base != nil || (o.hasFile() && o.Budget == 0) {
		c.repeatSuspects(ctx)
	}
	if o.Base == nil && o.WritesExpectations && o.Budget == 0 {
		c.countRaces(ctx)
	}
	c.outcome.Lasted = time.Since(began)
}

func (o Options) hasFile() bool { return len(o.Expectations) > 0 }

// repeatUndecided records the inconclusive checks twice more. A failure replaces the first result before a pass does, so that the
// other recording cannot hide it.
func (c confirmation) repeatUndecided(ctx context.Context) {
	var ids []string
	for _, check := range decision.Assemble(c.log).Checks {
		if check.Verdict == reports.Inconclusive && check.Expectation.Status != reports.Expected {
			ids = append(ids, check.ID)
		}
	}

	again := c.recordTwice(ctx, ids, "to get missing results")
	for _, id := range ids {
		failures := lists.Filter(again[id], func(r reports.Result) bool { return r.Verdict.IsFailure() })
		slices.SortStableFunc(failures, func(a, b reports.Result) int {
			return cmp.Compare(decision.SeverityOf(id, b.Observed()...), decision.SeverityOf(id, a.Observed()...))
		})
		c.replaceByFirst(slices.Concat(failures, again[id]))
	}
}

// countRaces repeats the failures of a run that writes an expectations file, so that the file can tell steady failures from races.
// Each recording starts a process, which makes the passed checks too slow for that.
func (c confirmation) countRaces(ctx context.Context) {
	tally := suspect.NewTally(c.log, func(check reports.CheckResult) bool { return check.Verdict.IsFailure() })

	for round := tally.Next(); len(round.Cases) > 0 && ctx.Err() == nil; round = tally.Next() {
		c.announce(round, "to find races and their rates")

		began := time.Now()
		recordings, err := repeat(ctx, c.options, round)
		c.noteProblem("the tested build", err)
		tally.Count(round.Judge(c.log, recordings), time.Since(began))
	}
	c.outcome.Races = tally.Races()
}

// recordTwice returns the decided results by check. A budget leaves no time for them.
func (c confirmation) recordTwice(ctx context.Context, ids []string, purpose string) map[string][]reports.Result {
	if len(ids) == 0 || c.options.Budget > 0 {
		return nil
	}

	round := suspect.WholeChecks(ids)
	round.Times = 2
	c.announce(round, purpose)

	recordings, err := repeat(ctx, c.options, round)
	c.noteProblem("the tested build", err)

	decided := map[string][]reports.Result{}
	for _, r := range slices.Concat(recordings...) {
		if r.Verdict != reports.Inconclusive && r.Verdict != reports.NotRun {
			decided[r.Check] = append(decided[r.Check], r)
		}
	}
	return decided
}

// replaceByFirst does nothing without candidates.
func (c confirmation) replaceByFirst(candidates []reports.Result) {
	if len(candidates) == 0 {
		return
	}

	result := candidates[0]
	result.Evidence = nil // the log lacks the events of repetitions
	result.Allowed = nil
	c.outcome.Results = append(c.outcome.Results, result)
}

// repeatSuspects runs rounds until each entry that would fail the run is confirmed or has no suspects left.
func (c confirmation) repeatSuspects(ctx context.Context) {
	hasBase := c.options.Base != nil
	suspects := suspect.NewList(c.log, hasBase)

	for ctx.Err() == nil {
		round := suspects.Next(suspect.Pending(c.log))
		c.outcome.Suspects = suspects.Decided()
		if len(round.Cases) == 0 {
			break
		}

		c.announce(round, "to confirm suspected changes")
		began := time.Now()
		onNew, onOld := c.repeatOnBoth(ctx, round)
		suspects.Count(onNew, onOld, time.Since(began))
		c.outcome.Suspects = suspects.Decided()
	}

	// A race can need the load of a whole run. So the old build gets that load again before the new build is blamed for a rare loss.
	// A race that both builds have in only one of 25 runs can still be blamed on the new build.
	const mostWholeRuns = 2
	for run := 0; run < mostWholeRuns && hasBase && suspects.HasUncleared() && ctx.Err() == nil; run++ {
		round := suspect.WholeChecks(c.selectedChecks())
		c.announce(round, "on the old build, to see whether it has a rare failure too")

		recordings, err := repeat(ctx, c.options.onBase(), round)
		c.noteProblem("the old build", err)

		suspects.CountOnOld(c.judge(round, recordings))
		c.outcome.Suspects = suspects.Decided()
	}
}

// repeatOnBoth runs both builds side by side, so that they meet the same load. They share the limit of adapter processes.
// A run without an old build gets no results for it.
func (c confirmation) repeatOnBoth(ctx context.Context, round suspect.Round) (onNew, onOld []reports.CheckResult) {
	o := c.options

	var ofOld [][]reports.Result
	var oldErr error
	var running sync.WaitGroup
	if o.Base != nil {
		o.MaxLive = (o.MaxLive + 1) / 2
		running.Go(func() { ofOld, oldErr = repeat(ctx, o.onBase(), round) })
	}

	ofNew, newErr := repeat(ctx, o, round)
	running.Wait()

	c.noteProblem("the tested build", newErr)
	c.noteProblem("the old build", oldErr)
	return c.judge(round, ofNew), c.judge(round, ofOld)
}

// judge counts a check that does not apply like a pass. So the old build can be the control for a capability that only the new build has.
func (c confirmation) judge(round suspect.Round, recordings [][]reports.Result) []reports.CheckResult {
	checks := round.Judge(c.log, recordings)
	for i, check := range checks {
		if check.Verdict == reports.Inapplicable || check.Verdict == reports.Unsupported {
			checks[i].Verdict = reports.Pass
		}
	}
	return checks
}

// repeat records a round on one build, and returns the results of each recording.
func repeat(ctx context.Context, o Options, round suspect.Round) ([][]reports.Result, error) {
	o.Select = slices.Sorted(maps.Keys(round.Cases))
	o.Copies = engine.Copies{Parallel: round.Times, Sequential: round.SequentialTimes}
	o.Budget = 0
	o.Sink = nil
	o.Observer = nil

	session, probe, err := prepare(ctx, o)
	if err != nil {
		return nil, err
	}
	if probe.Problem != "" {
		return nil, errors.New("its first calls do not work: " + probe.Problem)
	}

	log, err := engine.Run(ctx, session)
	if err != nil {
		return nil, err
	}
	return session.Plan.ResultsOfCopies(log), nil
}

func (c confirmation) selectedChecks() (ids []string) {
	for _, check := range c.log.Plan.Checks {
		if check.NotRun == "" {
			ids = append(ids, check.ID)
		}
	}
	return ids
}

// noteProblem keeps the first error.
func (c confirmation) noteProblem(build string, err error) {
	if err != nil {
		c.outcome.Problem = cmp.Or(c.outcome.Problem, fmt.Sprintf("%s: %v", build, err))
	}
}

// announce calls the method Repeating of an observer that has one.
func (c confirmation) announce(round suspect.Round, purpose string) {
	if o, ok := c.options.Observer.(interface{ Repeating(int, string) }); ok {
		o.Repeating(len(round.Cases), purpose)
	}
}
