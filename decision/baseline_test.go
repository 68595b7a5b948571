package decision

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

func TestWhatAFailureInTheBaselineExcuses(t *testing.T) {
	refused := []reports.Symptom{{Code: "refused"}}
	for name, c := range map[string]struct {
		known   []reports.Symptom
		verdict reports.Verdict
		code    string
		status  reports.Status
	}{
		"the same failure":                   {refused, reports.Fail, "refused", reports.Expected},
		"another failure":                    {refused, reports.Fail, "lost", reports.Unexpected},
		"the same failure on a slow machine": {refused, reports.Inconclusive, "refused", reports.Expected},
		"another failure on a slow machine":  {refused, reports.Inconclusive, "lost", reports.Unexpected},
		"a baseline of 0.6.0":                {nil, reports.Fail, "lost", reports.Expected},
	} {
		b := &reports.Baseline{Verdicts: map[string]reports.Verdict{"a": reports.Fail}, Symptoms: map[string][]reports.Symptom{"a": c.known}}
		found := standingAgainstOld(b, reports.CheckResult{ID: "a", Verdict: c.verdict, Code: c.code, Expectation: reports.Standing{Status: reports.Unexpected}})
		if found.Status != c.status {
			t.Errorf("%s: expected the status %s, found %+v", name, c.status, found)
		}
	}
}

func TestCheckThatNoLongerAppliesIsAChangeUnlessARequestWasLate(t *testing.T) {
	for code, expected := range map[string]int{"setting": 1, reports.NoRequest: 0} {
		var c reports.CheckResult
		c.Verdict = reports.Inapplicable
		c.Code = code
		if found := differenceOfVerdict(&c, reports.Pass, nil); len(found) != expected {
			t.Errorf("%s: expected %d differences, found %v", code, expected, found)
		}
	}
}

func TestTheRepetitionsCorrectTheValueOfAChange(t *testing.T) {
	confirmed := reports.Suspect{Case: "a", Cause: "text", Decision: reports.DecisionFailed, Value: "repeated"}
	wording := reports.Difference{Case: "a", Cause: "text", Kind: reports.NewWording, Value: "first"}
	behaviour := reports.Difference{Case: "a", Cause: "text", Kind: reports.ChangedBehaviour, Value: "first"}
	g := NewWithT(t)

	alone := reports.BaselineComparison{Differences: []reports.Difference{wording}}
	decideDifference(&alone, confirmed)
	g.Expect(alone.Differences).To(HaveExactElements(HaveField("Value", "repeated")))

	both := reports.BaselineComparison{Differences: []reports.Difference{wording, behaviour}}
	decideDifference(&both, confirmed)
	g.Expect(both.Differences).To(HaveExactElements(HaveField("Value", "first"), HaveField("Value", "repeated")))
}
