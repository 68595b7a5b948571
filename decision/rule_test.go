package decision

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

func failureWith(symptoms ...reports.Symptom) reports.CheckResult {
	return reports.CheckResult{ID: "a", Verdict: reports.Fail, Code: symptoms[0].Code, Symptoms: symptoms}
}

func TestWhichFailuresAreExcused(t *testing.T) {
	seen := func(symptoms ...reports.Symptom) []reports.Expectation { return Expecting("a", symptoms) }
	lost := func(count, total int) reports.Symptom {
		return reports.Symptom{Code: "lost", Count: count, Total: total}
	}
	absent := func(kind reports.DeviationKind) reports.CheckResult {
		return reports.CheckResult{ID: "a", Verdict: reports.Fail, Code: "absent", Deviation: &reports.Deviation{Kind: kind}}
	}
	stale := reports.Symptom{Code: "stale"}
	unproven := reports.Symptom{Code: "stale", IsUnproven: true}
	first := reports.Symptom{Code: "refused", Case: "first"}
	second := reports.Symptom{Code: "refused", Case: "second"}
	explained := reports.Symptom{Code: "stale", Cause: "not-notified"}
	byCode := []reports.Expectation{{Check: "a", MayPass: true, Code: "stale"}}

	for name, c := range map[string]struct {
		known     []reports.Expectation
		found     reports.CheckResult
		isExcused bool
	}{
		"nothing is known":               {nil, failureWith(stale), false},
		"a broad entry":                  {[]reports.Expectation{{Check: "a"}}, failureWith(lost(9, 9), stale), true},
		"another check":                  {[]reports.Expectation{{Check: "b"}}, failureWith(stale), false},
		"another verdict":                {[]reports.Expectation{{Check: "a", Verdict: reports.Untestable}}, failureWith(stale), false},
		"the same code":                  {seen(stale), failureWith(stale), true},
		"another code":                   {seen(stale), failureWith(lost(1, 9)), false},
		"a new code behind a known code": {seen(stale), failureWith(stale, lost(1, 9)), false},
		"a known code with a cause":      {seen(stale), failureWith(explained), true},
		"a known code without its cause": {seen(explained), failureWith(stale), false},
		"the same cases":                 {seen(first, second), failureWith(second, first), true},
		"fewer cases":                    {seen(first, second), failureWith(second), true},
		"more cases":                     {seen(first), failureWith(first, second), false},
		"a known case with another code": {seen(first), failureWith(reports.Symptom{Code: "lost", Case: "first"}), false},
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
		"a loss after a refusal":         {seen(absent(reports.Refused).Observed()...), absent(reports.MissingEntry), false},
		"a refusal in another selection": {seen(absent(reports.MissingRoute).Observed()...), absent(reports.Refused), true},
		"the code of the whole check":    {byCode, failureWith(stale, first), true},
		"the code of a later symptom":    {byCode, failureWith(first, stale), false},
		"two entries together":           {append(seen(first), byCode...), failureWith(first, stale), true},
	} {
		if symptoms := Unexcused(c.found, c.known); (len(symptoms) == 0) != c.isExcused {
			t.Errorf("%s: expected an excuse: %t, found the new symptoms %v", name, c.isExcused, symptoms)
		}
		if standing := standingOf(c.found, c.known); (standing.Status == reports.Expected) != c.isExcused {
			t.Errorf("%s: expected an excuse: %t, found %+v", name, c.isExcused, standing)
		}
	}
}

func TestWhichDoubtsAGeneratedEntryExplains(t *testing.T) {
	for name, row := range map[string]struct {
		edit    func(*reports.Expectation, *reports.CheckResult)
		isKnown bool
	}{
		"the same code":          {func(*reports.Expectation, *reports.CheckResult) {}, true},
		"late instead of never":  {func(_ *reports.Expectation, c *reports.CheckResult) { c.Code = codeTooLate }, true},
		"early instead of never": {func(_ *reports.Expectation, c *reports.CheckResult) { c.Code = codeTooEarly }, false},
		"late instead of early": {func(e *reports.Expectation, c *reports.CheckResult) {
			e.Symptom.Code = codeTooEarly
			c.Code = codeTooLate
		}, false},
		"an entry of the user": {func(e *reports.Expectation, _ *reports.CheckResult) { e.Finding = "" }, false},
		"no known failure":     {func(e *reports.Expectation, _ *reports.CheckResult) { e.Verdict = reports.Inapplicable }, false},
		"a doubtful target":    {func(_ *reports.Expectation, c *reports.CheckResult) { c.Obstacle = reports.ObstacleDoubtfulTarget }, false},
		"an internal error":    {func(_ *reports.Expectation, c *reports.CheckResult) { c.Verdict = reports.HarnessError }, false},
		"another check":        {func(_ *reports.Expectation, c *reports.CheckResult) { c.ID = "b" }, false},
	} {
		g := NewWithT(t)
		e := reports.Expectation{Check: "a", Finding: "it never comes", Verdict: reports.Fail, Symptom: reports.KnownSymptom{Code: codeNever}}
		c := reports.CheckResult{ID: "a", Verdict: reports.Inconclusive, Code: codeNever}
		row.edit(&e, &c)

		g.Expect(IsKnown(c, []reports.Expectation{e})).To(Equal(row.isKnown), name)
		g.Expect(standingOf(c, []reports.Expectation{e}).Excuse == reports.ExcuseKnownOutcome).To(Equal(row.isKnown), name)
	}
}

func TestALateChangeIsMilderThanNone(t *testing.T) {
	never := func(assertion string) reports.KnownSymptom {
		return reports.KnownSymptom{Code: codeNever, Case: assertion}
	}
	late := reports.Symptom{Code: codeTooLate}
	lateLater := reports.Symptom{Code: codeTooLate, Case: reports.CaseLaterAssertion}

	for name, row := range map[string]struct {
		entry     reports.Expectation
		symptom   reports.Symptom
		isAllowed bool
	}{
		"a generated entry":        {reports.Expectation{Finding: "f", Symptom: never("")}, lateLater, true},
		"an entry of the user":     {reports.Expectation{Symptom: never("")}, late, true},
		"the first assertion":      {reports.Expectation{Finding: "f", Symptom: never("refused")}, late, true},
		"a later assertion":        {reports.Expectation{Finding: "f", Symptom: never(reports.CaseLaterAssertion)}, lateLater, true},
		"only known for the first": {reports.Expectation{Finding: "f", Symptom: never("refused")}, lateLater, false},
		"an early change":          {reports.Expectation{Finding: "f", Symptom: never("")}, reports.Symptom{Code: codeTooEarly}, false},
		"known to be early":        {reports.Expectation{Finding: "f", Symptom: reports.KnownSymptom{Code: codeTooEarly}}, late, false},
	} {
		NewWithT(t).Expect(allowsMilder(row.entry, row.symptom)).To(Equal(row.isAllowed), name)
	}
}

func TestWhichSevereFailuresAnEntryWithoutSymptomsCovers(t *testing.T) {
	for _, row := range []struct {
		pattern, check string
		symptom        reports.Symptom
		isCovered      bool
	}{
		{"auth.no-token.v1", "auth.no-token.v1", reports.Symptom{Code: "wrong-status", Case: string(reports.WrongError)}, true},
		{"auth.no-token.v1", "auth.no-token.v1", reports.Symptom{Code: "wrong-status", Case: string(reports.Accepted)}, false},
		{"config.published", "config.published.v1", reports.Symptom{Code: codeNever, Case: string(reports.MissingEntry)}, false},
		{"chaos.configurations.kill", "chaos.configurations.kill", reports.Symptom{Code: "lost"}, false},
		{"client.redo.batch", "client.redo.batch.cut", reports.Symptom{Code: "missing"}, true},
		{"client.redo.batch", "client.redo.batch.cut", reports.Symptom{Code: reports.ClientCrashed}, false},
		{"client.redo", "client.redo.batch.cut", reports.Symptom{Code: "missing"}, false},
		{"client.*.*.cut", "client.redo.batch.cut", reports.Symptom{Code: "missing"}, false},
	} {
		c := reports.CheckResult{ID: row.check, Verdict: reports.Fail, Symptoms: []reports.Symptom{row.symptom}}
		entry := reports.Expectation{Check: row.pattern, IsOnlyOrdinary: true}

		NewWithT(t).Expect(IsKnown(c, []reports.Expectation{entry})).To(Equal(row.isCovered), "%+v", row)
	}
}

func TestAnEntryOutlastsANewKnownDefectForItsSymptom(t *testing.T) {
	entries := Expecting("a", []reports.Symptom{{Code: "not-shown", Case: "durable data", Property: "get-switches after set-switch"}})

	for write, isExcused := range map[reports.Words]bool{"set-switch": true, "other": false} {
		s := reports.Symptom{Code: "not-shown", Cause: "switch-not-applied", Case: "durable data", Property: "get-switches"}
		s.Details = &reports.SymptomDetails{Violations: []reports.Violation{{Signature: reports.Signature{LastWrite: write}}}}

		NewWithT(t).Expect(len(Unexcused(failureWith(s), entries)) == 0).To(Equal(isExcused), "after %s", write)
	}
}

func TestNoRepetitionClearsAValueThatNobodyHasWritten(t *testing.T) {
	for wrong, isRepeatable := range map[reports.Words]bool{"content": true, "content,foreign": false} {
		s := reports.Symptom{Code: "differs"}
		s.Details = &reports.SymptomDetails{Violations: []reports.Violation{{Signature: reports.Signature{Wrong: wrong}}}}

		NewWithT(t).Expect(IsRepeatable("chaos.read-back.kill", []reports.Symptom{s})).To(Equal(isRepeatable), string(wrong))
	}
}
