package suspect

import (
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

func TestOneReplayConfirmsNothing(t *testing.T) {
	const changed, gone = reports.DecisionChanged, reports.DecisionNotReproduced

	// The last decision of a row follows from the others.
	for _, row := range [][]reports.Decision{
		{gone, gone},
		{changed, Open},
		{changed, changed, changed},
		{changed, gone, Open},
		{changed, gone, changed, changed},
		{changed, gone, gone, gone},
		{changed, reports.DecisionVaries, reports.DecisionVaries},
		{reports.DecisionNotRepeated, reports.DecisionNotRepeated},
	} {
		last := len(row) - 1
		NewWithT(t).Expect(decideReplays(row[:last])).To(Equal(row[last]), "%v", row)
	}
}

func TestOnlyAPassOnTheSameServerSavesTheReplay(t *testing.T) {
	failure := reports.CheckResult{ID: "a", Verdict: reports.Fail, Code: "never", Expectation: reports.Standing{Status: reports.Unexpected}}
	run := &reports.Run{Baseline: &reports.BaselineRun{}, Checks: []reports.CheckResult{failure}}
	fresh := []reports.CheckResult{{ID: "a", Verdict: reports.Pass}}

	for verdict, replayed := range map[reports.Verdict]int{reports.Pass: 0, reports.Fail: 1, reports.Inconclusive: 1} {
		again := failure
		again.Verdict = verdict

		l := NewList(&reports.Baseline{}, true)
		l.ToAskAgain(run, func(string) bool { return true })
		l.CountAskedAgain([]reports.CheckResult{again})
		l.Next(run)
		l.Count(fresh, fresh)

		NewWithT(t).Expect(l.NextReplay(func(string) string { return "" }).Cases).To(HaveLen(replayed), "%s", verdict)
	}
}

func TestSingleCasesDoNotRepeatAWholeCheck(t *testing.T) {
	answer := &suspect{Suspect: reports.Suspect{Check: "a", Case: "1"}}
	own := &suspect{Suspect: reports.Suspect{Check: "a"}, kind: newFailure}
	other := &suspect{Suspect: reports.Suspect{Check: "b"}, kind: newFailure}
	NewWithT(t).Expect(forOneRun([]*suspect{own, answer, other})).To(ConsistOf(answer, other))
}

func TestAReplayHasEnoughAttemptsToTellTheBuildsApart(t *testing.T) {
	failure := reports.CheckResult{ID: "a", Verdict: reports.Fail, Code: "never", Expectation: reports.Standing{Status: reports.Unexpected}}
	failing := func(ofEight, times int) []reports.CheckResult {
		results := slices.Repeat([]reports.CheckResult{{ID: "a", Verdict: reports.Pass}}, times)
		for i := range times * ofEight / 8 {
			results[i] = failure
		}
		return results
	}

	// The keys are the failures in eight attempts, on the new build and on the old build.
	for failures, decision := range map[[2]int]reports.Decision{
		{5, 0}: reports.DecisionChanged,
		{7, 2}: reports.DecisionChanged,
		{5, 4}: reports.DecisionVaries,
		{1, 0}: reports.DecisionNotReproduced,
	} {
		l := NewList(&reports.Baseline{}, true)
		l.Next(&reports.Run{Baseline: &reports.BaselineRun{}, Checks: []reports.CheckResult{failure}})
		l.Count(failing(0, 8), failing(0, 8))

		for range mostReplays {
			round := l.NextReplay(func(string) string { return "" })
			l.CountReplay(failing(failures[0], round.Times), failing(failures[1], round.Times))
		}
		NewWithT(t).Expect(l.Decided()).To(ConsistOf(HaveField("Decision", decision)), "%v", failures)
	}
}

func TestASampleHasAScenarioThatRunsAloneOnlyForLackOfOthers(t *testing.T) {
	l := NewList(&reports.Baseline{}, true)
	l.RunsAlone = func(check string) bool { return check == "alone" }
	of := func(check string) *suspect { return &suspect{Suspect: reports.Suspect{Check: check}} }

	g := NewWithT(t)
	entry := []*suspect{of("alone"), of("shared")}
	g.Expect(l.toRepeat(entry)).To(Equal(entry[1:]))

	entry[1].Decision = reports.DecisionNotReproduced
	g.Expect(l.toRepeat(entry)).To(Equal(entry[:1]), "only all suspects clear an entry")
	g.Expect(l.toRepeat([]*suspect{of("alone")})).To(HaveLen(1))
}
