package reports

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/lists"
)

// failedOnBase is the reason why a failure of a chaos run is cleared.
const failedOnBase = "the old build shows the same failure in this scenario"

// clearByBase clears the failures whose symptoms the old build has shown. The expectations have been applied.
//
// It decides from the symptoms, and not from the stored decisions, because a later release can find further symptoms in the same log.
func (r *Run) clearByBase(confirmation Confirmation, expectations []Expectation) {
	for _, s := range confirmation.Suspects {
		at := slices.IndexFunc(r.Checks, func(c CheckResult) bool { return c.ID == s.Check })
		if at < 0 || !r.Checks[at].hasNewFailure() {
			continue
		}

		c := &r.Checks[at]
		ofBase := lists.Filter(confirmation.Excuses, func(e Expectation) bool { return e.Covers(c.ID) })

		s.Decision = DecisionNotCleared
		if len(ofBase) > 0 && len(Unexcused(*c, slices.Concat(expectations, ofBase))) == 0 {
			s.Decision = DecisionVaries
			c.Expectation = Standing{Status: Expected, Excuse: ExcuseCleared, Reason: failedOnBase}
		}
		r.Suspects = append(r.Suspects, s)
	}
}

func (c CheckResult) hasNewFailure() bool {
	return c.Verdict == Fail && c.Expectation.Status == Unexpected
}
