package conformance

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/decision/suspect"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/reports"
)

// confirmation repeats parts of a run with a control, after all its scenarios have ended.
type confirmation struct {
	options Options
	// log has the results of the main run. Its end has the outcome.
	log      *reports.Log
	outcome  *reports.Confirmation
	suspects *suspect.List
	// oldSide is nil if the old build cannot be run.
	newSide, oldSide *side
	// newErrors and oldErrors are the errors and wrong answers in the repetitions.
	newErrors, oldErrors []baseline.Error
}

// confirm repeats what the main run has left in doubt, and writes the outcome to the log. It starts and sends nothing if the run has
// found nothing.
func confirm(ctx context.Context, o Options, log *reports.Log) {
	if log.Header.Target.Doubt != "" || log.End.Doubt != "" { // a repetition would prove nothing either
		return
	}

	c := newConfirmation(o, log)
	defer c.finish(time.Now())

	if o.Baseline != nil {
		c.askMainServer(ctx)
	}

	// Missing evidence comes next, because it can show further suspects.
	c.repeatUndecided(ctx, c.completeBaseline(ctx))

	// The old build is a fair control only if both servers have had the same requests. The steps above have sent them different
	// requests, so both start again.
	if c.oldSide != nil {
		c.stopServers()
	}

	// A replay of earlier requests can confirm a suspect that a fresh server has cleared. That changes the list of entries, which can
	// then have further suspects, so both steps run until a replay brings nothing new.
	for hasNews := o.hasControl(); hasNews; {
		c.repeatSuspects(ctx)
		hasNews = c.replayEarlierRequests(ctx)
	}

	switch {
	case o.Baseline != nil: // errors and wrong data can depend on load, so they count even if their suspects were cleared
		log.End.Errors = c.compareErrors(ctx)
		log.End.Errors.Differences = append(log.End.Errors.Differences, c.lostWays(ctx)...)
	case o.WritesExpectations && o.repeatsForFile():
		c.countRaces(ctx)
	}
}

// hasFile reports whether the run reads an expectations file.
func (o Options) hasFile() bool { return o.Catalogue != 0 || len(o.Expectations) > 0 }

// rulesOfFile leaves out which checks have passed, if a baseline says that more exactly.
func (o Options) rulesOfFile() []reports.Expectation {
	return lists.Filter(o.Expectations, func(e reports.Expectation) bool { return o.Baseline == nil || e.Verdict != reports.Pass })
}

// repeatsForFile reports whether the run repeats checks because it reads or writes a file. A budget leaves no time for that.
func (o Options) repeatsForFile() bool {
	return (o.hasFile() || o.WritesExpectations) && o.Baseline == nil && o.Budget == 0
}

// hasControl reports whether the run repeats its findings. Otherwise their first results stand.
func (o Options) hasControl() bool {
	return o.Baseline != nil || (o.hasFile() && o.repeatsForFile()) || o.isAgainstCatalogue()
}

// isAgainstCatalogue reports whether the catalogue is the control. It knows nothing about the races of a release that no run has examined.
func (o Options) isAgainstCatalogue() bool {
	hasOtherControl := o.Baseline != nil || o.hasFile() || o.WritesExpectations
	if !o.MayUseCatalogue || hasOtherControl || o.Defects || o.Budget > 0 {
		return false
	}

	target := o.Source.Target()
	nearest, _ := release.Find(target.Version)
	return target.IsRelease && nearest.Recorded && nearest.Is(target.Version)
}

func newConfirmation(o Options, log *reports.Log) *confirmation {
	if o.Baseline != nil {
		o.Baseline = new(*o.Baseline) // completeBaseline must not change the baseline of the caller
	}

	c := &confirmation{options: o, log: log, outcome: &reports.Confirmation{HasBase: o.Base != nil}}
	log.End.Confirmation = c.outcome

	c.newSide = &side{name: "the tested build", options: o, start: o.Fresh, testedAs: *o.Source.Target(), cleanup: log.End.Cleanup}
	if o.Base != nil && o.Baseline != nil {
		c.oldSide = newOldSide(o)
	}

	c.suspects = suspect.NewList(log, c.oldSide != nil)
	c.suspects.IsAgainstCatalogue = o.isAgainstCatalogue()
	c.suspects.RunsAlone = newSchedule(log).runsAlone
	return c
}

// stopServers makes the next round start each build again.
func (c *confirmation) stopServers() {
	c.newSide.close()
	if c.oldSide != nil {
		c.oldSide.close()
	}
}

// finish stops the servers, and adds their problems and their remaining data to the log.
func (c *confirmation) finish(began time.Time) {
	var err error
	var cleanup *reports.Cleanup
	for _, s := range []*side{c.newSide, c.oldSide} {
		if s != nil {
			s.close()
			err = errors.Join(err, s.err)
			cleanup = cleanup.Join(s.cleanup)
		}
	}

	c.log.End.Cleanup = cleanup
	c.outcome.Lasted = time.Since(began)
	if err != nil {
		c.outcome.Problem = err.Error()
	}
}

// announce calls the method Repeating of an observer that has one.
func (c *confirmation) announce(round suspect.Round, purpose string) {
	if o, ok := c.options.Observer.(interface{ Repeating(int, string) }); ok {
		o.Repeating(len(round.Cases), purpose)
	}
}

// completeBaseline gets the answers that the baseline lacks from the old build. It returns the checks of those cases.
func (c *confirmation) completeBaseline(ctx context.Context) (checks []string) {
	for _, r := range c.log.Results {
		if r.Baseline != nil && r.Baseline.Lacking > 0 {
			checks = append(checks, r.Check)
		}
	}
	if len(checks) == 0 || c.oldSide == nil {
		return nil
	}

	round := suspect.WholeChecks(checks)
	c.announce(round, "on the old build, because the baseline lacks answers")

	kept := NewBaseline()
	onOld := c.oldSide.run(ctx, round, kept)
	if onOld.log == nil {
		return nil
	}

	// A case can still lack an answer, for two reasons: it does not apply to the old build, or this run could not send it. The first
	// is certain only if the old build was offered the same cases as the new build, and was fast enough. Only such checks are marked
	// as complete.
	hasSameCases := onOld.isDisposable || !c.options.Source.IsDisposable()
	var whole []string
	for _, r := range onOld.log.Results {
		if hasSameCases && r.Verdict != reports.NotRun && r.Verdict != reports.Untestable && !needsRepetition(r) {
			whole = append(whole, r.Check)
		}
	}

	c.options.Baseline.file = c.options.Baseline.file.Completed(kept.file, whole)
	return checks
}

// needsRepetition reports whether a check may get a verdict, or more answers for a baseline, on a server with less load.
func needsRepetition(r reports.Result) bool {
	switch {
	case r.Baseline != nil && r.Baseline.Undecided+r.Baseline.NotKept > 0:
		return true
	case r.Code == reports.CodeUnreachable || r.Code == reports.LacksBaseline:
		return false
	}
	return r.Verdict == reports.Inconclusive
}

// repeatUndecided runs the given checks again, and also each check for which the server or the machine was too slow. The new results
// replace those of the main run.
func (c *confirmation) repeatUndecided(ctx context.Context, checks []string) {
	mostRuns := 2
	// A server that was too slow twice, and cannot start again, stays slow. Only a baseline is worth a further wait.
	if c.options.Fresh == nil || (c.options.Keep == nil && c.options.Baseline == nil) {
		mostRuns = 1
	}

	for range mostRuns {
		checks = append(checks, c.undecidedChecks()...)
		if len(checks) == 0 {
			return
		}

		round := suspect.WholeChecks(checks)
		c.announce(round, "to get missing results")

		repeated := c.newSide.run(ctx, round, c.options.Keep)
		if repeated.log == nil {
			return
		}

		c.newErrors = append(c.newErrors, errorsOf(repeated.log)...)
		for _, r := range repeated.log.Results {
			if slices.Contains(checks, r.Check) && r.Verdict != reports.NotRun {
				r.Evidence = nil // the log lacks the events of repetitions
				r.Allowed = nil
				c.outcome.Results = append(c.outcome.Results, c.withEarlierSuspects(r))
			}
		}
		checks = nil
	}
}

// withEarlierSuspects adds the differences and the failure that a check has shown so far to its repeated result.
//
// The check was repeated only to get missing results. A change that shows now and then may be absent from that one repetition, and
// would be lost if the new result simply replaced the old result. Only the rounds for suspects may clear it.
func (c *confirmation) withEarlierSuspects(repeated reports.Result) reports.Result {
	results := c.log.FinalResults()
	earlier := results[slices.IndexFunc(results, func(r reports.Result) bool { return r.Check == repeated.Check })]
	if c.options.Baseline == nil || earlier.Baseline == nil {
		return repeated
	}
	if repeated.Baseline == nil {
		return earlier
	}

	for _, d := range earlier.Baseline.Differences {
		// An earlier value stays beside another new value, because the expectations may accept only the new value.
		isSame := func(other reports.Difference) bool {
			return other.Case == d.Case && other.Cause == d.Cause && other.Value == d.Value
		}
		if !slices.ContainsFunc(repeated.Baseline.Differences, isSame) {
			repeated.Baseline.Differences = append(repeated.Baseline.Differences, d)
		}
	}

	isOwnFailure := func(r reports.Result) bool { return r.Verdict.IsFailure() && r.Code != reports.DiffersFromNacos }
	if isOwnFailure(earlier) && !isOwnFailure(repeated) {
		earlier.Baseline = repeated.Baseline
		return earlier
	}
	return repeated
}

// undecidedChecks returns the checks that may get a result in a further run. They include the checks of the sweep that have had no
// server, and so have sent no case. A check that was undecided in the baseline or the expectations too is left out.
func (c *confirmation) undecidedChecks() (ids []string) {
	run := decision.Assemble(c.log)
	wasNotSent := map[string]bool{} // by scenario
	for _, t := range run.Timelines {
		wasNotSent[t.ID] = t.Area == sweep.Area && t.Outcome == reports.OutcomeUntestable
	}

	for _, check := range run.Checks {
		lacksServer := check.Verdict == reports.Untestable && wasNotSent[check.Timelines[0]]
		isAsInBaseline := check.Verdict != reports.Fail && check.Expectation.Excuse == reports.ExcuseFailedInBaseline
		isAsInFile := c.options.Keep == nil && c.options.Baseline == nil && check.Expectation.Status == reports.Expected
		if !isAsInBaseline && !isAsInFile && (lacksServer || needsRepetition(reports.Result{Verdict: check.Verdict, Code: check.Code, Baseline: check.Baseline})) {
			ids = append(ids, check.ID)
		}
	}
	return ids
}

// repeatSuspects runs rounds until each entry that would fail the run is confirmed, or has no suspects left.
func (c *confirmation) repeatSuspects(ctx context.Context) {
	for {
		round := c.suspects.Next(suspect.Pending(c.log))
		c.outcome.Suspects = c.suspects.Decided()
		if len(round.Cases) == 0 {
			return
		}

		if c.newSide.err == nil {
			c.announce(round, "to confirm suspected changes")
		}
		if round.NeedsRestart {
			c.stopServers()
		}

		began := time.Now()
		onNew, onOld := onBoth(ctx, c.newSide, c.oldSide, func(s *side) repetition { return s.run(ctx, round, nil) })

		c.suspects.Count(c.judge(round, onNew), c.judge(round, onOld), time.Since(began))
		c.outcome.Suspects = c.suspects.Decided()

		c.newErrors = append(c.newErrors, errorsOf(onNew.log)...)
		c.oldErrors = append(c.oldErrors, errorsOf(onOld.log)...)
	}
}

func (c *confirmation) judge(round suspect.Round, r repetition) []reports.CheckResult {
	return round.Judge(c.log, r.results)
}
