package suspect

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

type raceCounts = map[string]reports.Frequency

func failedIn(cases ...string) *suspect {
	c := reports.CheckResult{ID: "check", Verdict: reports.Fail, Code: reports.CaseDiffers}
	for _, name := range cases {
		c.Symptoms = append(c.Symptoms, reports.Symptom{Code: "wrong-content", Case: name})
	}
	return ofFailure(c, nil, &reports.Baseline{Symptoms: map[string][]reports.Symptom{"check": {{Code: "wrong-content", Case: "known"}}}})
}

func TestOnlyTheNewlyFailedRacesAreRepeated(t *testing.T) {
	g := NewWithT(t)
	g.Expect(casesOf([]*suspect{failedIn("a", "known", "b")})).To(HaveKeyWithValue("check", []string{"a", "b"}))
	g.Expect(casesOf([]*suspect{failedIn("a", "")})).To(HaveKeyWithValue("check", BeEmpty()))
}

func TestEachRaceIsComparedByItself(t *testing.T) {
	results := func(counts raceCounts) []reports.CheckResult {
		return []reports.CheckResult{{ID: "check", Baseline: &reports.BaselineComparison{Races: counts}}}
	}

	for expected, onNew := range map[reports.Decision]raceCounts{
		reports.DecisionFailed:    {"a": in(20, 24), "b": in(12, 24)},
		reports.DecisionKnown:     {"a": in(21, 24), "b": in(0, 24)},
		reports.DecisionUndecided: {"a": in(20, 24)},
	} {
		s := failedIn("a", "b")
		s.rounds = 2
		s.count(results(onNew), results(raceCounts{"a": in(20, 24), "b": in(0, 24)}))
		NewWithT(t).Expect(decision.Decide(listWith(&reports.Baseline{}, true).evidenceOf(s))).To(Equal(expected))
	}
}
