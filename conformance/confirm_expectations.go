package conformance

import (
	"context"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/engine/suspect"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/reports"
)

// hasFile reports whether the run reads an expectations file.
func (o Options) hasFile() bool { return o.Catalogue != 0 || len(o.Expectations) > 0 }

// repeatsForFile reports whether the run repeats the results that a file could not hold. A budget leaves no time for that.
func (o Options) repeatsForFile() bool {
	return (o.hasFile() || o.WritesExpectations) && o.Baseline == nil && o.Budget == 0
}

// repeatDoubtful repeats the checks whose results would change the exit code, and may be due to the timing of this one run.
func (c *confirmation) repeatDoubtful(ctx context.Context) {
	const mostRuns = 2

	for run := range mostRuns {
		var ids []string
		first := map[string]reports.CheckResult{}
		for _, check := range reports.Assemble(c.log).Checks {
			// The engine has already recorded an inconclusive check twice, so a server that is still too slow stays so.
			isSlowAgain := run > 0 && check.Verdict == reports.Inconclusive
			if c.isDoubtful(check) && !isSlowAgain {
				ids = append(ids, check.ID)
				first[check.ID] = check
			}
		}
		if len(ids) == 0 {
			return
		}

		round := suspect.WholeChecks(ids)
		c.announce(round, "because their results may be due to timing")

		repeated := c.newSide.run(ctx, round, nil)
		if repeated.log == nil {
			return
		}

		for _, again := range reports.Assemble(repeated.log).Checks {
			if earlier, isRepeated := first[again.ID]; isRepeated && c.replaces(again, earlier) {
				c.replace(earlier, repeated.log)
			}
		}
	}
}

func (c *confirmation) isDoubtful(check reports.CheckResult) bool {
	switch {
	case check.Expectation.Status == reports.Expected:
		return false
	case check.Verdict == reports.Inconclusive: // with Keep, repeatUndecided has had its turn
		return c.options.Keep == nil && needsRepetition(reports.Result{Verdict: check.Verdict, Code: check.Code})
	case check.Expectation.Status == reports.Stale:
		return check.Verdict == reports.Pass && c.isKnownWith(check, match.TimedReasons()...)
	}
	return c.options.hasFile() && c.isOnlyAboutTime(check)
}

// replaces reports whether a repetition says more than the earlier result. A worse failure does, so that no later repetition clears it.
func (c *confirmation) replaces(again, earlier reports.CheckResult) bool {
	switch {
	case again.Verdict != reports.Pass && !again.Verdict.IsFailure():
		return false
	case earlier.Verdict == reports.Inconclusive, again.Expectation.Status == reports.Expected:
		return true
	}
	return again.Verdict.IsFailure() && !c.isOnlyAboutTime(again)
}

func (c *confirmation) replace(earlier reports.CheckResult, repeated *reports.Log) {
	result := repeated.Results[slices.IndexFunc(repeated.Results, func(r reports.Result) bool { return r.Check == earlier.ID })]
	result.Evidence = nil // the log lacks the events of repetitions
	result.Allowed = nil
	c.outcome.Results = append(c.outcome.Results, result)

	if earlier.Verdict == reports.Fail {
		c.outcome.Mistimed = append(c.outcome.Mistimed, earlier.ID+": "+earlier.Reason)
	}
}

// isOnlyAboutTime reports whether all new symptoms of a failure are changes outside their windows.
func (c *confirmation) isOnlyAboutTime(check reports.CheckResult) bool {
	// A token or a permission that ends late is open access.
	if check.Verdict != reports.Fail || strings.HasPrefix(check.ID, "auth.") {
		return false
	}

	isAboutTime := func(s reports.Symptom) bool { return s.IsMistimed() || c.mayBeLate(check, s) }
	isOther := func(s reports.Symptom) bool {
		isKnownButLater := s.Case == reports.CaseLaterAssertion && c.isKnownWith(check, s.Code)
		return !isAboutTime(s) && !isKnownButLater
	}

	symptoms := reports.Unexcused(check, c.log.Expectations)
	return slices.ContainsFunc(symptoms, isAboutTime) && !slices.ContainsFunc(symptoms, isOther)
}

// mayBeLate reports whether a change that has not come may have come after the recording. That needs a sign: the server is known to be
// late there, or the change waits for a timer. Data that no read has shown is lost, and not late.
func (c *confirmation) mayBeLate(check reports.CheckResult, s reports.Symptom) bool {
	kind := reports.DeviationKind(s.Case)
	if s.Code != match.Never || kind == reports.MissingEntry || kind.IsCause() {
		return false
	}

	awaitsTimer := func(p reports.PlannedCheck) bool { return p.ID == check.ID && p.Window.After > 0 }
	return c.isKnownWith(check, match.TooLate) || slices.ContainsFunc(c.log.Plan.Checks, awaitsTimer)
}

// isKnownWith reports whether the expectations have a symptom of the check with one of the codes.
func (c *confirmation) isKnownWith(check reports.CheckResult, codes ...string) bool {
	return slices.ContainsFunc(c.log.Expectations, func(e reports.Expectation) bool {
		return slices.Contains(codes, e.Symptom.Code) && e.Covers(check.ID)
	})
}
