package chaos

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/decision/suspect"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Again runs the failed scenarios on further clusters of the tested build, to see whether a failure comes by chance.
type Again struct {
	Run FurtherRun
	// Notify gets a line before each such run. It may be nil.
	Notify func(string)
	// HasExpectations is true if the user has named an expectations file.
	HasExpectations bool
}

// runAgain repeats the remaining failures with their whole scenarios. It repeats nothing if the run fails anyway: for a finding that
// its copies have confirmed, or for a severe finding that the control does not have by chance.
func (c control) runAgain(ctx context.Context) error {
	again := c.options.Again
	failures := c.remaining()
	failsAnyway := func(f reports.CheckResult) bool { return c.confirmed[f.ID] || !c.losesByChance(f) }
	if again == nil || slices.ContainsFunc(failures, failsAnyway) || c.hasSeveralLosses() {
		return nil
	}

	var suspects suspect.Slow
	for _, failure := range failures {
		symptoms := unmatched(failure, c.log)
		if decision.IsRepeatable(failure.ID, symptoms) {
			suspects.Add(*c.suspectOf(failure.ID), decision.Ordinary)
			continue
		}

		suspects.AddLossByChance(*c.suspectOf(failure.ID))
		c.outcome.RareLosses = append(c.outcome.RareLosses, decision.Expecting(failure.ID, symptoms)...)
	}
	defer func() {
		for _, s := range suspects.Decided() {
			*c.suspectOf(s.Check) = s
		}
	}()

	for number := 1; len(suspects.Open()) > 0 && !suspects.HasFailure() && ctx.Err() == nil; number++ {
		scenarios := scenariosOf(lists.Filter(failures, func(f reports.CheckResult) bool { return slices.Contains(suspects.Open(), f.ID) }))
		if again.Notify != nil {
			again.Notify(fmt.Sprintf("running %s again (run %d of at most %d)", strings.Join(scenarios, ", "), number, decision.MostSlowAttempts))
		}

		run, err := again.Run(ctx, number, c.options.onBase(scenarios))
		if err == nil {
			err = errorOfBase(run)
		}
		if err != nil {
			return fmt.Errorf("the tested build: %w", err)
		}
		suspects.Count(func(check string) (reports.Frequency, decision.Severity) { return c.attemptIn(run, check) })
	}
	return nil
}

// hasSeveralLosses reports whether several scenarios have shown the same severe finding. They count as its repetitions.
func (c control) hasSeveralLosses() bool {
	return slices.ContainsFunc(decision.Assemble(c.log).Problems(), func(finding reports.Problem) bool {
		severe := lists.Filter(finding.Sightings, isSevere)
		return len(lists.Distinct(severe, func(s reports.Sighting) string { return s.Scenario })) > 1
	})
}

// attemptIn returns what a further run of the new build says about a check. A severe failure of any check in that scenario counts
// too: a repetition that loses data must not clear a delay.
func (c control) attemptIn(run *reports.Run, check string) (reports.Frequency, decision.Severity) {
	at := slices.IndexFunc(run.Checks, func(r reports.CheckResult) bool { return r.ID == check })
	if at < 0 {
		return reports.Frequency{}, decision.Ordinary
	}
	result := run.Checks[at]

	isNewAndSevere := func(r reports.CheckResult) bool {
		return r.Area == result.Area && r.Verdict == reports.Fail && !decision.IsRepeatable(r.ID, unmatched(r, c.log))
	}
	switch {
	case slices.ContainsFunc(run.Checks, isNewAndSevere):
		return reports.Frequency{Shown: 1, Of: 1}, decision.Loss
	case !isAttempt(result, run):
		return reports.Frequency{}, decision.Ordinary
	case result.Verdict == reports.Fail && len(unmatched(result, c.log)) > 0:
		return reports.Frequency{Shown: 1, Of: 1}, decision.Ordinary
	}
	return reports.Frequency{Of: 1}, decision.Ordinary
}
