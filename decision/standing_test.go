package decision

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

func TestWhichEntriesDemandTheirVerdict(t *testing.T) {
	generated := func(v reports.Verdict) reports.Expectation {
		return reports.Expectation{Check: "a", Finding: "f", Verdict: v}
	}
	ofUser := func(v reports.Verdict) reports.Expectation { return reports.Expectation{Check: "a", Verdict: v} }
	newlyDecided := func(check, code string, v reports.Verdict) reports.Expectation {
		return reports.Expectation{Check: check, Verdict: v, Excuse: reports.ExcuseNewlyDecided, MayPass: true, Symptom: reports.KnownSymptom{Code: code}}
	}

	for name, row := range map[string]struct {
		verdict reports.Verdict
		entries []reports.Expectation
		status  reports.Status
	}{
		"a failure is gone":              {reports.Pass, []reports.Expectation{generated(reports.Fail)}, reports.Stale},
		"a doubt is gone":                {reports.Pass, []reports.Expectation{generated(reports.Inconclusive)}, reports.Expected},
		"a second generated verdict":     {reports.Untestable, []reports.Expectation{generated(reports.Fail), generated(reports.Untestable)}, reports.Expected},
		"a second verdict of the user":   {reports.Untestable, []reports.Expectation{generated(reports.Fail), ofUser(reports.Untestable)}, reports.Unexpected},
		"newly decided":                  {reports.Fail, []reports.Expectation{generated(reports.Untestable), newlyDecided("a", "", "")}, reports.Expected},
		"newly decided for another code": {reports.Fail, []reports.Expectation{newlyDecided("a", "other", "")}, reports.Unexpected},
		"a new pass":                     {reports.Pass, []reports.Expectation{generated(reports.Fail), newlyDecided("a", "", reports.Pass)}, reports.Expected},
		"a failure in place of a pass":   {reports.Fail, []reports.Expectation{newlyDecided("a", "", reports.Pass)}, reports.Unexpected},
		"another check is newly decided": {reports.Fail, []reports.Expectation{newlyDecided("b", "", "")}, reports.Unexpected},
		"a pass no longer applies":       {reports.Inapplicable, []reports.Expectation{ofUser(reports.Pass)}, reports.Unexpected},
		"a pass is now unsupported":      {reports.Unsupported, []reports.Expectation{ofUser(reports.Pass)}, reports.Unexpected},
		"a pass stays":                   {reports.Pass, []reports.Expectation{ofUser(reports.Pass)}, reports.Expected},
		"the pass of another check":      {reports.Inapplicable, []reports.Expectation{{Check: "b", Verdict: reports.Pass}, ofUser(reports.Fail)}, reports.Expected},
	} {
		checks := []reports.CheckResult{{ID: "a", Verdict: row.verdict, Code: "code"}}
		Apply(row.entries, checks)

		NewWithT(t).Expect(checks[0].Expectation.Status).To(Equal(row.status), name)
	}
}

func TestSymptomsForPeople(t *testing.T) {
	g := NewWithT(t)
	c := reports.CheckResult{Deviation: &reports.Deviation{Kind: reports.WrongContent}, Symptoms: []reports.Symptom{
		{Code: "lost", Count: 1, Total: 9}, {Code: "wrong", Property: "weight", Count: 2}, {Code: "stale", Cause: codeTooLate}, {Code: "other"},
	}}

	const first = "lost, 1 of 9; wrong (wrong-content: weight), count 2; too-late (wrong-content)"
	g.Expect(describeSymptoms(c.Observed()[:3])).To(Equal(first))
	g.Expect(describeSymptoms(c.Observed())).To(Equal(first + "; and 1 more"))
}

func TestKnownFailuresCoverAServerThatCannotReachUs(t *testing.T) {
	for name, c := range map[string]struct {
		known []reports.Expectation
		code  string
		exit  int
	}{
		"listed as untestable": {[]reports.Expectation{{Check: "a", Verdict: reports.Untestable}}, reports.CodeUnreachable, reports.ExitExpected},
		"listed as failing":    {[]reports.Expectation{{Check: "a", Verdict: reports.Fail}}, reports.CodeUnreachable, reports.ExitExpected},
		"not listed":           {nil, reports.CodeUnreachable, reports.ExitInconclusive},
		"a known defect":       {[]reports.Expectation{{Check: "a", Verdict: reports.Fail, MayPass: true}}, reports.CodeUnreachable, reports.ExitInconclusive},
		"a slow machine":       {[]reports.Expectation{{Check: "a", Verdict: reports.Fail}}, "too-late", reports.ExitInconclusive},
	} {
		run := &reports.Run{Checks: []reports.CheckResult{{ID: "a", Verdict: reports.Inconclusive, Code: c.code}}}
		run.Summary.Verdicts = map[reports.Verdict]int{reports.Pass: 1, reports.Inconclusive: 1}
		Apply(c.known, run.Checks)
		if exit := exitCode(run); exit != c.exit {
			t.Errorf("%s: expected exit code %d, found %d", name, c.exit, exit)
		}
	}
}

func TestEachKnownDefectThatACheckHasShownIsNamed(t *testing.T) {
	var defects []reports.Expectation
	for _, code := range []string{"hidden", "not-shown", "trifle"} {
		defects = append(defects, reports.Expectation{
			Check: "a", Verdict: reports.Fail, MayPass: true, Reason: "defect " + code, Symptom: reports.KnownSymptom{Code: code},
		})
	}
	reasons := func(symptoms ...reports.Symptom) []string {
		checks := []reports.CheckResult{{ID: "a", Verdict: reports.Fail, Symptoms: symptoms}}
		Apply(defects, checks)
		return ReasonsOfKnownDefects(checks[0], defects)
	}

	g := NewWithT(t)
	g.Expect(reasons(reports.Symptom{Code: "trifle"}, reports.Symptom{Code: "hidden"})).To(ConsistOf("defect trifle", "defect hidden"))
	g.Expect(reasons(reports.Symptom{Code: "trifle"}, reports.Symptom{Code: "new"})).To(BeEmpty())
}
