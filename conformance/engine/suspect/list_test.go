package suspect

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

func failureOf(check, code string) reports.CheckResult {
	return reports.CheckResult{ID: check, Verdict: reports.Fail, Code: code, Expectation: reports.Standing{Status: reports.Unexpected}}
}

func passed(check string) reports.CheckResult {
	return reports.CheckResult{ID: check, Verdict: reports.Pass}
}

func runOf(checks ...reports.CheckResult) *reports.Run {
	return &reports.Run{Baseline: &reports.BaselineRun{}, Checks: checks}
}

func TestOnlyAFailureInBothRepetitionsGetsAThirdRound(t *testing.T) {
	lost := failureOf("a", "lost")

	for name, row := range map[string]struct {
		onNew    []reports.CheckResult
		decision reports.Decision
	}{
		"always":       {[]reports.CheckResult{lost, lost, lost}, reports.DecisionChanged},
		"twice":        {[]reports.CheckResult{lost, lost, passed("a")}, reports.DecisionNotReproduced},
		"only at once": {[]reports.CheckResult{lost, passed("a")}, reports.DecisionNotReproduced},
		"never":        {[]reports.CheckResult{passed("a")}, reports.DecisionNotReproduced},
	} {
		g := NewWithT(t)
		l := NewList(&reports.Baseline{}, true)

		for i, result := range row.onNew {
			g.Expect(l.Next(runOf(lost))).To(HaveField("Times", rounds[i].Times), name)
			l.Count([]reports.CheckResult{result}, []reports.CheckResult{passed("a")})
		}

		g.Expect(l.Next(runOf(lost))).To(BeZero(), name)
		g.Expect(l.Decided()).To(ConsistOf(HaveField("Decision", row.decision)), name)
	}
}

func TestOnlyTheSameFailureOfTheOldBuildClearsALoss(t *testing.T) {
	lost := failureOf("a", "lost")
	undecided := reports.CheckResult{ID: "a", Verdict: reports.Inconclusive, Code: "lost"}

	for name, row := range map[string]struct {
		onOld       reports.CheckResult
		isUncleared bool
	}{
		"the same loss":           {lost, false},
		"a pass":                  {passed("a"), true},
		"another failure":         {failureOf("a", "late"), true},
		"a loss in another check": {failureOf("b", "lost"), true},
		"no verdict":              {undecided, true},
	} {
		g := NewWithT(t)
		l := NewList(&reports.Baseline{}, true)
		l.LossCodes = []string{"lost"}

		for range 2 {
			l.Next(runOf(lost))
			l.Count([]reports.CheckResult{passed("a")}, []reports.CheckResult{passed("a")})
		}
		g.Expect(l.HasUncleared()).To(BeTrue(), name)

		l.CountOnOld([]reports.CheckResult{row.onOld})
		g.Expect(l.HasUncleared()).To(Equal(row.isUncleared), name)
	}
}

func TestASlowBaselineExcusesNoFailure(t *testing.T) {
	for name, row := range map[string]struct {
		before, now reports.Verdict
		excuse      reports.Excuse
		repeated    int
	}{
		"an inconclusive baseline":     {reports.Inconclusive, reports.Fail, reports.ExcuseNoResultInBaseline, 1},
		"a check that is newer":        {"", reports.Fail, reports.ExcuseNoResultInBaseline, 0},
		"another excuse":               {reports.Inconclusive, reports.Fail, reports.ExcuseFailedInBaseline, 0},
		"inconclusive on either build": {reports.Inconclusive, reports.Inconclusive, reports.ExcuseNoResultInBaseline, 0},
	} {
		l := NewList(&reports.Baseline{Verdicts: map[string]reports.Verdict{"a": row.before}}, true)
		c := reports.CheckResult{ID: "a", Verdict: row.now, Expectation: reports.Standing{Status: reports.Expected, Excuse: row.excuse}}

		NewWithT(t).Expect(l.Next(runOf(c)).Cases).To(HaveLen(row.repeated), name)
	}
}

func TestTheAttemptsOfAStoredBaseline(t *testing.T) {
	g := NewWithT(t)
	l := NewList(&reports.Baseline{Verdicts: map[string]reports.Verdict{"slow": reports.Inconclusive, "a": reports.Pass}}, false)
	oldData := &suspect{Suspect: reports.Suspect{Check: "slow", Case: "edited"}, kind: changedAging}

	g.Expect(l.stored(ofDifference(answer("1", "status", "500", in(2, 2))))).To(Equal(in(0, 2)))
	g.Expect(l.stored(ofFailure(failureOf("a", "lost"), l.baseline))).To(Equal(in(0, 1)))
	g.Expect(l.stored(ofFailure(failureOf("slow", "lost"), l.baseline))).To(BeZero())
	g.Expect(l.stored(oldData)).To(Equal(in(0, 1)))
}

func TestOnlyTheCasesOfACheckWithOneCauseAreTestedTogether(t *testing.T) {
	of := func(k kind, check, cause string, shown int) *suspect {
		return &suspect{Suspect: reports.Suspect{Check: check, Cause: cause, New: in(shown, 20), Old: in(0, 10)}, kind: k}
	}

	l := NewList(&reports.Baseline{}, true)
	l.repeated = []*suspect{
		of(changedAnswer, "a", "x", 1), of(changedAnswer, "a", "x", 2),
		of(changedAnswer, "a", "y", 4), of(changedAnswer, "b", "x", 8), of(changedAging, "a", "x", 16),
	}

	expected := Evidence{New: in(1, 20), Old: in(0, 10), AllNew: in(3, 40), AllOld: in(0, 20), Suspects: 5}
	NewWithT(t).Expect(l.evidenceOf(l.repeated[0])).To(Equal(expected))
}

func TestRacesAndUnsteadyRoutesMayVary(t *testing.T) {
	g := NewWithT(t)
	l := NewList(&reports.Baseline{}, false)

	g.Expect(l.evidenceOf(failedIn("a")).MayVary).To(BeTrue())
	g.Expect(l.evidenceOf(&suspect{attempts: reports.Attempts{MayVary: true}}).MayVary).To(BeTrue())
}

func TestASampleHasFourSteadyCases(t *testing.T) {
	g := NewWithT(t)
	l := NewList(&reports.Baseline{}, true)

	shownIn := func(frequencies ...reports.Frequency) (entry []*suspect) {
		for _, f := range frequencies {
			entry = append(entry, ofDifference(answer("1", "status", "500", f)))
		}
		return entry
	}

	entry := slices.Concat(shownIn(in(1, 2)), shownIn(slices.Repeat([]reports.Frequency{in(2, 2)}, 5)...))
	g.Expect(l.toRepeat(entry)).To(Equal(entry[1:5]))

	entry[1].Decision = reports.DecisionChanged
	g.Expect(l.toRepeat(entry)).To(BeEmpty(), "one confirmed case suffices")

	g.Expect(l.toRepeat(shownIn(in(1, 2), in(1, 3)))).To(HaveLen(2), "without a steady case")
}
