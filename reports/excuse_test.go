package reports

import (
	"strings"
	"testing"
)

func TestAReportOfAnEarlierReleaseKeepsItsExcuses(t *testing.T) {
	stored := func(reason string) CheckResult {
		return CheckResult{Verdict: Fail, Expectation: Standing{Status: Expected, Reason: reason}}
	}
	run := Run{Checks: []CheckResult{stored("the check is newer than the expectations file"), stored("it has failed in the baseline too")}}

	run.addLaterFields()

	if len(run.NewChecks()) != 1 || run.Checks[1].Expectation.Excuse != ExcuseFailedInBaseline {
		t.Errorf("expected a new check and a failure of the baseline, found %+v", run.Checks)
	}
}

func TestANewerCheckIsNoKnownFailure(t *testing.T) {
	var run Run
	for _, v := range []Verdict{Fail, Fail, Untestable, Inconclusive} {
		run.Checks = append(run.Checks, CheckResult{ID: "a", Verdict: v})
	}
	Apply([]Expectation{{Check: "a", Excuse: ExcuseNewCheck, MayPass: true}}, run.Checks)

	const want = "3 checks fail, but are newer than your expectations file. 1 check is inconclusive, but is newer"
	if found := run.NewChecks()[0].Text; !strings.HasPrefix(found, want) {
		t.Errorf("expected %q, found %q", want, found)
	}
	if found := run.counts(); found != "0 of 4 checks passed, 3 newer than the expectations, 1 inconclusive" {
		t.Errorf("expected counts without known failures, found %q", found)
	}
}

func TestOnlyABaselineWithoutSymptomsGetsAWarning(t *testing.T) {
	for warnings, known := range [][]Symptom{{{Code: "refused"}}, nil} {
		b := &Baseline{Verdicts: map[string]Verdict{"a": Fail}, Symptoms: map[string][]Symptom{"a": known}}
		if found := b.withoutSymptoms(); len(found) != warnings {
			t.Errorf("symptoms %v: expected %d warnings, found %v", known, warnings, found)
		}
	}
}
