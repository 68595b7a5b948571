package chaos

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestOnlyATrustedRunOfTheOldBuildClearsAFailure(t *testing.T) {
	failure := reports.CheckResult{
		ID: "chaos.configurations.kill", Area: "kill", Verdict: reports.Fail, Symptoms: []reports.Symptom{{Code: stale, Case: "configurations"}},
	}
	with := func(verdict reports.Verdict, code string) reports.CheckResult {
		return reports.CheckResult{ID: failure.ID, Area: failure.Area, Verdict: verdict, Code: code}
	}
	overloadIn := func(area string) reports.CheckResult {
		return reports.CheckResult{ID: "other", Area: area, Verdict: reports.Inconclusive, Obstacle: reports.ObstacleOverload}
	}

	type checks = []reports.CheckResult
	for name, row := range map[string]struct {
		onOld                   checks
		counted                 reports.Frequency
		isCleared, isUntestable bool
	}{
		"the same failure":               {onOld: checks{failure}, counted: reports.Frequency{Shown: 1, Of: 1}, isCleared: true},
		"overload in another scenario":   {onOld: checks{failure, overloadIn("pause")}, counted: reports.Frequency{Shown: 1, Of: 1}, isCleared: true},
		"overload in the same scenario":  {onOld: checks{failure, overloadIn("kill")}},
		"a pass":                         {onOld: checks{with(reports.Pass, "")}, counted: reports.Frequency{Of: 1}},
		"no verdict":                     {onOld: checks{with(reports.Inconclusive, "")}},
		"a fault that has had no effect": {onOld: checks{with(reports.Untestable, reports.NotExercised)}},
		"a check that cannot run":        {onOld: checks{with(reports.Untestable, "")}, isUntestable: true},
		"no such check":                  {isUntestable: true},
	} {
		outcome := &reports.Confirmation{Suspects: []reports.Suspect{{Check: failure.ID, Decision: reports.DecisionSevere}}}
		c := control{log: &reports.Log{End: &reports.End{Confirmation: outcome}}, outcome: outcome, untestable: map[string]bool{}}
		c.seenOnBase = new([]reports.Expectation)
		c.count(failure, &reports.Run{Checks: row.onOld})

		g := NewWithT(t)
		g.Expect(outcome.Suspects[0].Decision.Clears()).To(Equal(row.isCleared), name)
		g.Expect(len(outcome.Excuses) > 0).To(Equal(row.isCleared), name)
		g.Expect(outcome.Suspects[0].Old).To(Equal(row.counted), name)
		g.Expect(c.untestable[failure.ID]).To(Equal(row.isUntestable), name)
	}
}

func TestAnIncompleteRunOfTheOldBuildCountsForNothing(t *testing.T) {
	g := NewWithT(t)
	g.Expect(errorOfBase(&reports.Run{Stop: new(reports.RunStop)})).To(HaveOccurred())
	g.Expect(errorOfBase(&reports.Run{Exit: reports.ExitDefect})).To(MatchError(ContainSubstring("internal error")))
	g.Expect(errorOfBase(&reports.Run{})).To(Succeed())
}

func TestWhichSymptomsOfTheOldBuildClearAFailure(t *testing.T) {
	type symptoms = []reports.Symptom
	lost := func(count int) reports.Symptom {
		return reports.Symptom{Code: invariant.Lost, Case: "added items", Count: count, Total: 60, IsLasting: true}
	}
	late := reports.Symptom{Code: stale, Case: "configurations"}
	never := reports.Symptom{Code: stale, Case: "configurations", IsLasting: true}
	neverRemoved := reports.Symptom{Code: notRemoved, Case: "configurations", IsLasting: true}
	neverNotified := reports.Symptom{Code: stale, Case: "configurations", Cause: invariant.NotNotified, IsLasting: true}
	unread := reports.Symptom{Code: invariant.Unread}
	notNotified := reports.Symptom{Code: stale, Case: "configurations", Cause: invariant.NotNotified}
	readAs := func(wrong reports.Words) reports.Symptom {
		v := reports.Violation{Signature: reports.Signature{Wrong: wrong}, Items: []int{1}}
		return reports.Symptom{Code: "not-kept", Property: "get-instance", Details: &reports.SymptomDetails{Violations: []reports.Violation{v}}}
	}
	failure := func(observed symptoms) reports.CheckResult {
		return reports.CheckResult{ID: "chaos.configurations.kill", Requirement: "chaos.configurations", Verdict: reports.Fail, Symptoms: observed}
	}

	for name, c := range map[string]struct {
		onNew, onOld symptoms
		isCleared    bool
	}{
		"a few more items":               {symptoms{lost(9)}, symptoms{lost(2)}, true},
		"many more items":                {symptoms{lost(30)}, symptoms{lost(2)}, false},
		"a delay beside the same loss":   {symptoms{lost(2), late}, symptoms{lost(2)}, true},
		"a delay in place of the loss":   {symptoms{late}, symptoms{lost(2)}, false},
		"a loss beside the same delay":   {symptoms{lost(2), late}, symptoms{late}, false},
		"never in place of late":         {symptoms{never}, symptoms{late}, false},
		"never beside the same delay":    {symptoms{late, neverRemoved}, symptoms{late}, false},
		"late in place of never":         {symptoms{late}, symptoms{never}, true},
		"never in both builds":           {symptoms{never}, symptoms{never}, true},
		"late and never in both builds":  {symptoms{late, neverNotified}, symptoms{late, neverNotified}, true},
		"never beside the same loss":     {symptoms{lost(2), neverRemoved}, symptoms{lost(2)}, false},
		"unread in both builds":          {symptoms{late, unread}, symptoms{late, unread}, false},
		"without the old cause":          {symptoms{late}, symptoms{notNotified}, false},
		"with a new cause":               {symptoms{notNotified}, symptoms{late}, false},
		"a read with fewer wrong values": {symptoms{readAs("weight")}, symptoms{readAs("metadata,weight")}, true},
		"a read without the item":        {symptoms{readAs("missing")}, symptoms{readAs("weight")}, false},
		"another case":                   {symptoms{late}, symptoms{{Code: stale}}, false},
	} {
		onNew := failure(c.onNew)
		left := decision.Unexcused(onNew, excusesOfBase(onNew, failure(c.onOld), nil))

		if (len(left) == 0) != c.isCleared {
			t.Errorf("%s: expected that the failure is cleared: %t, found the new symptoms %v", name, c.isCleared, left)
		}
	}
}

func TestALastingKnownFailureDoesNotKeepTheOldBuildFromClearingADelay(t *testing.T) {
	late := reports.Symptom{Code: stale, Case: "configurations"}
	neverNotified := reports.Symptom{Code: stale, Case: "configurations", Cause: invariant.NotNotified, IsLasting: true}

	onOld := reports.CheckResult{ID: "chaos.configurations.kill", Verdict: reports.Fail, Symptoms: []reports.Symptom{late}}
	onNew := onOld
	onNew.Symptoms = []reports.Symptom{late, neverNotified}
	known := decision.Expecting(onNew.ID, []reports.Symptom{neverNotified})

	NewWithT(t).Expect(decision.Unexcused(onNew, append(excusesOfBase(onNew, onOld, known), known...))).To(BeEmpty())
}

func TestAKnownFailureExcusesWhatWasNotSeenOnlyInItsCheck(t *testing.T) {
	check := reports.CheckResult{ID: "chaos.read-back.kill", Requirement: "chaos.read-back", Area: "kill"}

	excuses := excusesFor(check, reports.Symptom{Code: invariant.Unread}, scenario.Shipped())

	NewWithT(t).Expect(excuses).To(Equal([]excuse{{[]string{check.ID}, reports.KnownSymptom{Code: invariant.Unread}}}))
}
