package suspect

import (
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

func in(shown, of int) reports.Frequency { return reports.Frequency{Shown: shown, Of: of} }

func listWith(baseline *reports.Baseline, hasBase bool) *List {
	return NewList(&reports.Log{Header: reports.Header{Baseline: baseline}}, hasBase)
}

func failureOf(check, code string) reports.CheckResult {
	return reports.CheckResult{ID: check, Verdict: reports.Fail, Code: code, Expectation: reports.Standing{Status: reports.Unexpected}}
}

func passed(check string) reports.CheckResult {
	return reports.CheckResult{ID: check, Verdict: reports.Pass}
}

func runOf(checks ...reports.CheckResult) *reports.Run {
	return &reports.Run{Baseline: &reports.BaselineRun{}, Checks: checks}
}

func TestSlowChecksAreDecidedWithinTheTime(t *testing.T) {
	failure := failureOf("a", "wrong")
	pass := passed("a")

	for name, row := range map[string]struct {
		onNew    []reports.CheckResult
		decision reports.Decision
	}{
		"always": {[]reports.CheckResult{failure, failure, failure}, reports.DecisionFailed},
		"twice":  {[]reports.CheckResult{failure, failure, pass}, reports.DecisionUndecided},
		"once":   {[]reports.CheckResult{failure, pass}, reports.DecisionUndecided},
		"never":  {[]reports.CheckResult{pass}, reports.DecisionFlaky},
	} {
		g := NewWithT(t)
		l := listWith(&reports.Baseline{}, true)

		for _, result := range row.onNew {
			g.Expect(l.Next(runOf(failure)).Cases).To(HaveLen(1), name)
			l.Count([]reports.CheckResult{result}, []reports.CheckResult{pass}, budget/2)
		}

		g.Expect(l.Next(runOf(failure))).To(BeZero(), name)
		g.Expect(l.Decided()).To(ConsistOf(HaveField("Decision", row.decision)), name)
	}
}

func TestOnlyTheSameFailureOfTheOldBuildClearsALoss(t *testing.T) {
	lost := failureOf("client.a", "missing")
	undecided := reports.CheckResult{ID: "client.a", Verdict: reports.Inconclusive, Code: "missing"}

	for name, row := range map[string]struct {
		onOld       reports.CheckResult
		isUncleared bool
	}{
		"the same loss":           {lost, false},
		"a pass":                  {passed("client.a"), true},
		"another failure":         {failureOf("client.a", "late"), true},
		"a loss in another check": {failureOf("client.b", "missing"), true},
		"no verdict":              {undecided, true},
	} {
		g := NewWithT(t)
		l := listWith(&reports.Baseline{}, true)

		for range 2 {
			l.Next(runOf(lost))
			l.Count([]reports.CheckResult{passed("client.a")}, []reports.CheckResult{passed("client.a")}, budget)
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
		l := listWith(&reports.Baseline{Verdicts: map[string]reports.Verdict{"a": row.before}}, true)
		c := reports.CheckResult{ID: "a", Verdict: row.now, Expectation: reports.Standing{Status: reports.Expected, Excuse: row.excuse}}

		NewWithT(t).Expect(l.Next(runOf(c)).Cases).To(HaveLen(row.repeated), name)
	}
}

func TestTheAttemptsOfAStoredBaseline(t *testing.T) {
	g := NewWithT(t)
	l := listWith(&reports.Baseline{Verdicts: map[string]reports.Verdict{"slow": reports.Inconclusive, "a": reports.Pass}}, false)
	oldData := &suspect{Suspect: reports.Suspect{Check: "slow", Case: "edited"}, kind: changedAging}

	g.Expect(l.stored(ofDifference(answer("1", "status", "500", in(2, 2))))).To(Equal(in(0, 2)))
	g.Expect(l.stored(ofFailure(failureOf("a", "lost"), nil, l.baseline))).To(Equal(in(0, 1)))
	g.Expect(l.stored(ofFailure(failureOf("slow", "lost"), nil, l.baseline))).To(BeZero())
	g.Expect(l.stored(oldData)).To(Equal(in(0, 1)))
}

func TestRacesAndUnsteadyRoutesMayVary(t *testing.T) {
	g := NewWithT(t)
	l := listWith(&reports.Baseline{}, false)

	g.Expect(l.evidenceOf(failedIn("a")).MustBeSteady).To(BeTrue())
	g.Expect(l.evidenceOf(&suspect{attempts: reports.Attempts{MayVary: true}}).MustBeSteady).To(BeTrue())
}

func TestASampleHasFourSteadyCases(t *testing.T) {
	g := NewWithT(t)
	l := listWith(&reports.Baseline{}, true)

	shownIn := func(frequencies ...reports.Frequency) (entry []*suspect) {
		for _, f := range frequencies {
			entry = append(entry, ofDifference(answer("1", "status", "500", f)))
		}
		return entry
	}

	entry := slices.Concat(shownIn(in(1, 2)), shownIn(slices.Repeat([]reports.Frequency{in(2, 2)}, 5)...))
	g.Expect(l.toRepeat(entry)).To(Equal(entry[1:5]))

	entry[1].Decision = reports.DecisionFailed
	g.Expect(l.toRepeat(entry)).To(BeEmpty(), "one confirmed case suffices")

	g.Expect(l.toRepeat(shownIn(in(1, 2), in(1, 3)))).To(HaveLen(2), "without a steady case")
}

func TestARoundWithoutAServerClearsNothing(t *testing.T) {
	failure := failureOf("a", "wrong")

	for expected, l := range map[reports.Decision]*List{
		reports.DecisionUndecided: listWith(&reports.Baseline{}, false), reports.DecisionFailed: listWith(nil, false),
	} {
		l.Next(runOf(failure))
		l.Count(slices.Repeat([]reports.CheckResult{passed("a")}, 8), nil, time.Second)
		l.Next(runOf(failure))
		l.Count(nil, nil, time.Second)

		NewWithT(t).Expect(l.Decided()).To(ConsistOf(HaveField("Decision", expected)))
	}
}

func TestWhichFailuresNeedNoRepetitionAgainstAFile(t *testing.T) {
	inScenarios := func(count int, symptom reports.Symptom) (checks []reports.CheckResult) {
		for number := range count {
			c := failureOf(fmt.Sprint("check-", number), symptom.Code)
			c.Symptoms = []reports.Symptom{symptom}
			c.Timelines = []string{c.ID}
			checks = append(checks, c)
		}
		return checks
	}

	for name, row := range map[string]struct {
		checks  []reports.CheckResult
		decided int
	}{
		"two scenarios":      {inScenarios(2, reports.Symptom{Code: "wrong-status"}), 0},
		"three scenarios":    {inScenarios(3, reports.Symptom{Code: "wrong-status"}), 3},
		"three late changes": {inScenarios(3, reports.Symptom{Code: "too-late"}), 0},
		"one loss":           {inScenarios(1, reports.Symptom{Code: "never", Case: string(reports.MissingEntry)}), 1},
		"one open access":    {inScenarios(1, reports.Symptom{Code: "wrong-body", Cause: reports.CauseLetIn}), 1},
	} {
		g := NewWithT(t)
		l := listWith(nil, false)

		g.Expect(l.Next(&reports.Run{Checks: row.checks}).Cases).To(HaveLen(len(row.checks)-row.decided), name)
		g.Expect(l.Decided()).To(HaveLen(row.decided), name)
	}
}
