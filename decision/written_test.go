package decision

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

func TestWhichChecksAStepHasBlocked(t *testing.T) {
	blocking := &reports.Deviation{Blocks: true}

	for name, row := range map[string]struct {
		check     reports.CheckResult
		isBlocked bool
	}{
		"a blocking step":     {reports.CheckResult{Verdict: reports.Fail, Deviation: blocking}, true},
		"the own step":        {reports.CheckResult{Verdict: reports.Fail, Deviation: &reports.Deviation{}}, false},
		"no known step":       {reports.CheckResult{Verdict: reports.Fail}, false},
		"a tolerated step":    {reports.CheckResult{Verdict: reports.Pass, Deviation: blocking}, false},
		"a case of the sweep": {reports.CheckResult{Verdict: reports.Fail, Deviation: blocking, Code: reports.CaseDiffers}, false},
	} {
		NewWithT(t).Expect(IsBlockedByStep(row.check)).To(Equal(row.isBlocked), name)
	}
}

func TestWhichChecksTheTargetHasLeftOpen(t *testing.T) {
	for _, c := range []reports.CheckResult{{Verdict: reports.Inconclusive}, {Verdict: reports.Inapplicable, Code: "setting"}} {
		NewWithT(t).Expect(IsLeftOpenByTarget(c)).To(BeTrue(), "%+v", c)
	}

	for _, c := range []reports.CheckResult{
		{Verdict: reports.Inconclusive, Obstacle: reports.ObstacleOverload}, {Verdict: reports.Inconclusive, Obstacle: reports.ObstacleDoubtfulTarget},
		{Verdict: reports.Inapplicable, Unselected: true}, {Verdict: reports.Inapplicable, Code: reports.NotExamined}, {Verdict: reports.Fail},
	} {
		NewWithT(t).Expect(IsLeftOpenByTarget(c)).To(BeFalse(), "%+v", c)
	}
}

func TestWhichSymptomsAnotherRunMayLack(t *testing.T) {
	steady := reports.Symptom{Code: "lost"}
	later := reports.Symptom{Code: "lost", Case: reports.CaseLaterAssertion}

	for name, row := range map[string]struct {
		first, symptom reports.Symptom
		isByChance     bool
		knownCase      string
	}{
		"a steady symptom":        {steady, later, false, reports.CaseLaterAssertion},
		"a race":                  {steady, reports.Symptom{Code: "lost", Case: "r after 1 ms", Race: "r"}, true, "r"},
		"a blocked race":          {steady, reports.Symptom{Code: reports.CodeBlocked, Race: "r"}, false, "r"},
		"an unproven symptom":     {steady, reports.Symptom{Code: "lost", IsUnproven: true}, true, ""},
		"an early change":         {steady, reports.Symptom{Code: codeTooEarly}, true, ""},
		"a late state":            {steady, reports.Symptom{Code: "stale", Cause: codeTooLate}, true, ""},
		"a lost write":            {steady, reports.Symptom{Code: codeLostWrite}, true, ""},
		"after a mistimed change": {reports.Symptom{Code: codeTooLate}, later, true, ""},
		"a property after it":     {reports.Symptom{Code: codeTooLate}, reports.Symptom{Code: "lost", Case: "c", Property: "p"}, true, "c: p"},
	} {
		g := NewWithT(t)
		c := reports.CheckResult{Symptoms: []reports.Symptom{row.first, row.symptom}}

		g.Expect(HasByChance(c, row.symptom)).To(Equal(row.isByChance), name)
		g.Expect(KnownAs(c, row.symptom).Case).To(Equal(row.knownCase), name)
	}
}
