package decision

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
)

// This file applies the decisions that a log has stored to the results of its checks.

// applyDecisions leaves only the confirmed suspects of a run as failures of a check. The comparison of the check must be a copy.
func applyDecisions(c *reports.CheckResult, run *reports.Run, expectations []reports.Expectation) {
	suspects := lists.Filter(run.Suspects, func(s reports.Suspect) bool { return s.Check == c.ID })
	for _, s := range suspects {
		if s.Case == "" {
			decideResult(c, s, run.Selection.Defects, KnownRate(c.ID, expectations).Of > 0)
		} else if c.Baseline != nil {
			decideDifference(c.Baseline, s)
		}
	}

	// This comes last, so that a cleared failure does not excuse a case that was not repeated.
	for _, s := range suspects {
		if s.Decision == reports.DecisionUndecided && (s.Case == "" || !c.IsNewFailure()) {
			c.Verdict = reports.Inconclusive
			c.Code = string(reports.DecisionUndecided)
			c.Reason = s.String()
			c.Deviation = nil
			c.Expectation = reports.Standing{Status: reports.Unexpected}
		}
	}
}

func decideResult(c *reports.CheckResult, s reports.Suspect, wantsDefects, hasRace bool) {
	isGone := c.Expectation.Status == reports.Stale
	isCleared := s.Decision.Clears() && !(s.Decision == reports.DecisionRare && wantsDefects)

	switch {
	case !c.Verdict.IsFailure() && !isGone: // a later release has evaluated the log again
		return
	case s.Decision.Clears() && c.Expectation.Excuse == reports.ExcuseKnownFailure: // a race of the file has kept its rate
	case isCleared:
		c.Expectation = reports.Standing{Status: reports.Expected, Excuse: reports.ExcuseCleared, Reason: s.Evidence()}
	case c.Expectation.Status != reports.Expected:
	case hasRace || c.Expectation.Excuse == reports.ExcuseNoResultInBaseline:
		c.Expectation = reports.Standing{Status: reports.Unexpected}
	default: // a later release knows the failure
		return
	}
	c.Expectation.Decided = s.Evidence()
}

func decideDifference(b *reports.BaselineComparison, s reports.Suspect) {
	isSuspect := func(d reports.Difference) bool { return d.Case == s.Case && d.Cause == s.Cause }
	if !s.Decision.Fails() {
		b.Differences = slices.DeleteFunc(b.Differences, isSuspect)
		return
	}

	// A cause can change both the behaviour and a wording. The suspect then has only the value of the behaviour.
	changesBehaviour := slices.ContainsFunc(b.Differences, func(d reports.Difference) bool {
		return isSuspect(d) && d.Kind == reports.ChangedBehaviour
	})
	for i, d := range b.Differences {
		if !isSuspect(d) {
			continue
		}

		b.Differences[i].NeedsEarlierRequests = s.Replays > 0
		if s.Value != "" && (d.Kind == reports.ChangedBehaviour || !changesBehaviour) {
			b.Differences[i].Value = s.Value
			b.Differences[i].RenamedTo = s.RenamedTo
		}
	}
}

// applyToChaos is applyDecisions for a chaos run, in which the symptoms that the old build has shown are further rules.
//
// It looks at the symptoms before the stored decisions, because a later release can find further symptoms in the same log.
func applyToChaos(run *reports.Run, confirmation reports.Confirmation, expectations []reports.Expectation) {
	rules := slices.Concat(expectations, confirmation.Excuses)

	for _, s := range confirmation.Suspects {
		at := slices.IndexFunc(run.Checks, func(c reports.CheckResult) bool { return c.ID == s.Check })
		if at < 0 || !isNewViolation(run.Checks[at]) {
			continue
		}

		switch left := Unexcused(run.Checks[at], rules); {
		case len(left) == 0:
			s.Decision = reports.DecisionKnown
		case s.Decision == reports.DecisionRare && len(Unexcused(run.Checks[at], slices.Concat(rules, confirmation.RareLosses))) == 0:
		case s.Decision == reports.DecisionKnown || !IsRepeatable(s.Check, left):
			s.Decision = reports.DecisionSevere
		}
		run.Suspects = append(run.Suspects, s)
		applyDecisions(&run.Checks[at], run, expectations)
	}

	for i, c := range run.Checks {
		if isNewViolation(c) {
			run.Checks[i].UnexcusedSymptoms = Unexcused(c, rules)
		}
	}
}

func isNewViolation(c reports.CheckResult) bool { return c.Verdict == reports.Fail && c.IsNewFailure() }

// IsRepeatable reports whether further runs of a chaos scenario can clear some symptoms. A cluster that has not recovered is no delay.
func IsRepeatable(check string, symptoms []reports.Symptom) bool {
	hasLasted := slices.ContainsFunc(symptoms, func(s reports.Symptom) bool { return s.IsLasting })
	return !hasLasted && SeverityOf(check, symptoms...) == Ordinary
}
