package reports

import (
	"strings"
	"testing"
)

func failureWith(symptoms ...Symptom) CheckResult {
	return CheckResult{ID: "a", Verdict: Fail, Code: symptoms[0].Code, Symptoms: symptoms}
}

func TestWhichFailuresAreExcused(t *testing.T) {
	seen := func(symptoms ...Symptom) []Expectation { return Expecting("a", symptoms) }
	lost := func(count, total int) Symptom { return Symptom{Code: "lost", Count: count, Total: total} }
	absent := func(kind DeviationKind) CheckResult {
		return CheckResult{ID: "a", Verdict: Fail, Code: "absent", Deviation: &Deviation{Kind: kind}}
	}
	stale := Symptom{Code: "stale"}
	unproven := Symptom{Code: "stale", IsUnproven: true}
	first := Symptom{Code: "refused", Case: "first"}
	second := Symptom{Code: "refused", Case: "second"}
	explained := Symptom{Code: "stale", Cause: "not-notified"}
	byCode := []Expectation{{Check: "a", MayPass: true, Code: "stale"}}

	for name, c := range map[string]struct {
		known     []Expectation
		found     CheckResult
		isExcused bool
	}{
		"nothing is known":               {nil, failureWith(stale), false},
		"a broad entry":                  {[]Expectation{{Check: "a"}}, failureWith(lost(9, 9), stale), true},
		"another check":                  {[]Expectation{{Check: "b"}}, failureWith(stale), false},
		"another verdict":                {[]Expectation{{Check: "a", Verdict: Untestable}}, failureWith(stale), false},
		"the same code":                  {seen(stale), failureWith(stale), true},
		"another code":                   {seen(stale), failureWith(lost(1, 9)), false},
		"a new code behind a known code": {seen(stale), failureWith(stale, lost(1, 9)), false},
		"a known code with a cause":      {seen(stale), failureWith(explained), true},
		"a known code without its cause": {seen(explained), failureWith(stale), false},
		"the same cases":                 {seen(first, second), failureWith(second, first), true},
		"fewer cases":                    {seen(first, second), failureWith(second), true},
		"more cases":                     {seen(first), failureWith(first, second), false},
		"a known case with another code": {seen(first), failureWith(Symptom{Code: "lost", Case: "first"}), false},
		"a loss at the limit":            {seen(lost(2, 100)), failureWith(lost(11, 100)), true},
		"a loss above the limit":         {seen(lost(2, 100)), failureWith(lost(12, 100)), false},
		"nearly all after a half":        {seen(lost(50, 100)), failureWith(lost(90, 100)), false},
		"halfway to all after a half":    {seen(lost(50, 100)), failureWith(lost(75, 100)), true},
		"more than halfway":              {seen(lost(50, 100)), failureWith(lost(76, 100)), false},
		"a similar part of a larger set": {seen(lost(15, 22)), failureWith(lost(30, 37)), true},
		"nearly all of a smaller set":    {seen(lost(30, 50)), failureWith(lost(29, 30)), false},
		"the same part of a huge set":    {seen(lost(15, 22)), failureWith(lost(150, 220)), false},
		"a few of a tiny set":            {seen(lost(1, 10)), failureWith(lost(2, 3)), true},
		"most after a few":               {seen(lost(1, 10)), failureWith(lost(6, 10)), false},
		"all of a smaller set":           {seen(lost(2, 100)), failureWith(lost(8, 8)), false},
		"all after most":                 {seen(lost(80, 100)), failureWith(lost(100, 100)), false},
		"most of a larger set":           {seen(lost(80, 100)), failureWith(lost(110, 120)), true},
		"all after all but two":          {seen(lost(98, 100)), failureWith(lost(100, 100)), true},
		"a new symptom without a proof":  {seen(first), failureWith(first, unproven), true},
		"the proof of a known symptom":   {seen(first, unproven), failureWith(first, stale), true},
		"all after all":                  {seen(lost(8, 8)), failureWith(lost(100, 100)), true},
		"a loss after a refusal":         {seen(absent(Refused).Observed()...), absent(MissingEntry), false},
		"a refusal in another selection": {seen(absent(MissingRoute).Observed()...), absent(Refused), true},
		"the code of the whole check":    {byCode, failureWith(stale, first), true},
		"the code of a later symptom":    {byCode, failureWith(first, stale), false},
		"two entries together":           {append(seen(first), byCode...), failureWith(first, stale), true},
	} {
		if symptoms := Unexcused(c.found, c.known); (len(symptoms) == 0) != c.isExcused {
			t.Errorf("%s: expected an excuse: %t, found the new symptoms %v", name, c.isExcused, symptoms)
		}
		if standing := standingOf(c.found, c.known); (standing.Status == Expected) != c.isExcused {
			t.Errorf("%s: expected an excuse: %t, found %+v", name, c.isExcused, standing)
		}
	}
}

func TestWhatAFailureInTheBaselineExcuses(t *testing.T) {
	refused := []Symptom{{Code: "refused"}}
	for name, c := range map[string]struct {
		known   []Symptom
		verdict Verdict
		code    string
		status  Status
	}{
		"the same failure":                   {refused, Fail, "refused", Expected},
		"another failure":                    {refused, Fail, "lost", Unexpected},
		"the same failure on a slow machine": {refused, Inconclusive, "refused", Expected},
		"another failure on a slow machine":  {refused, Inconclusive, "lost", Unexpected},
		"a baseline of 0.6.0":                {nil, Fail, "lost", Expected},
	} {
		b := &Baseline{Verdicts: map[string]Verdict{"a": Fail}, Symptoms: map[string][]Symptom{"a": c.known}}
		found := b.standingAgainstOld(CheckResult{ID: "a", Verdict: c.verdict, Code: c.code, Expectation: Standing{Status: Unexpected}})
		if found.Status != c.status {
			t.Errorf("%s: expected the status %s, found %+v", name, c.status, found)
		}
		if warnings := b.withoutSymptoms(); (len(warnings) > 0) != (c.known == nil) {
			t.Errorf("%s: expected a warning only without symptoms, found %v", name, warnings)
		}
	}
}

func TestAReportOfAnEarlierReleaseKeepsItsExcuses(t *testing.T) {
	stored := func(reason string) CheckResult {
		return CheckResult{Verdict: Fail, Expectation: Standing{Status: Expected, Reason: reason}}
	}
	run := Run{Checks: []CheckResult{stored("the check is newer than the expectations file"), stored("it has failed in the baseline too")}}

	run.addLaterFields()

	if len(run.NewChecks()) != 1 || !run.Checks[1].isExcusedByBaseline() {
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
