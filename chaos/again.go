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
	// Run and Notify are as those of Base.
	Run    func(ctx context.Context, number int, o Options) (*reports.Run, error)
	Notify func(string)
}

// runAgain repeats the remaining failures on the new build. It repeats nothing if one of them is severe, because the run fails anyway.
func (c control) runAgain(ctx context.Context) error {
	again := c.options.Again
	failures := c.remaining()
	isSevere := func(f reports.CheckResult) bool { return !decision.IsRepeatable(f.ID, unmatched(f, c.log)) }
	if again == nil || slices.ContainsFunc(failures, isSevere) {
		return nil
	}

	var suspects suspect.Slow
	for _, failure := range failures {
		suspects.Add(*c.suspectOf(failure.ID), decision.Ordinary)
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
