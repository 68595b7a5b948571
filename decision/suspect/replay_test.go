package suspect

import (
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestOneReplayConfirmsNothing(t *testing.T) {
	const changed, gone = reports.DecisionFailed, reports.DecisionFlaky

	// The last decision of a row follows from the others.
	for _, row := range [][]reports.Decision{
		{gone, gone},
		{changed, decision.Open},
		{changed, changed, changed},
		{changed, gone, decision.Open},
		{changed, gone, changed, changed},
		{changed, gone, gone, gone},
		{changed, reports.DecisionKnown, reports.DecisionKnown},
		{reports.DecisionUndecided, reports.DecisionUndecided},
	} {
		last := len(row) - 1
		NewWithT(t).Expect(decideReplays(row[:last])).To(Equal(row[last]), "%v", row)
	}
}

func TestOnlyAPassOnTheSameServerSavesTheReplay(t *testing.T) {
	failure := reports.CheckResult{ID: "a", Verdict: reports.Fail, Code: "never", Expectation: reports.Standing{Status: reports.Unexpected}}
	run := &reports.Run{Baseline: &reports.BaselineRun{}, Checks: []reports.CheckResult{failure}}
	fresh := []reports.CheckResult{{ID: "a", Verdict: reports.Pass}}

	for verdicts, replayed := range map[[2]reports.Verdict]int{
		{reports.Pass, reports.Pass}:                 0,
		{reports.Pass, reports.Inconclusive}:         0,
		{reports.Pass, reports.Fail}:                 1,
		{reports.Fail, reports.Fail}:                 1,
		{reports.Inconclusive, reports.Inconclusive}: 1,
	} {
		again := []reports.CheckResult{failure, failure}
		again[0].Verdict = verdicts[0]
		again[1].Verdict = verdicts[1]

		l := listWith(&reports.Baseline{}, true)
		l.ToAskAgain(run, func(string) bool { return true })
		l.CountAskedAgain(again)
		l.Next(run)
		l.Count(fresh, fresh, time.Minute)

		NewWithT(t).Expect(l.NextReplay(onePlace).Cases).To(HaveLen(replayed), "%s", verdicts)
	}
}

func TestWhichDecisionsOfAFreshServerNeedAReplay(t *testing.T) {
	for name, row := range map[string]struct {
		decision   reports.Decision
		shown      int
		isAccepted bool
		isReplayed bool
	}{
		"neither build shows it":      {reports.DecisionFlaky, 0, false, true},
		"only the old build shows it": {reports.DecisionKnown, 0, false, true},
		"both builds show it":         {reports.DecisionKnown, 1, false, false},
		"a change":                    {reports.DecisionFailed, 8, false, false},
		"an accepted change":          {reports.DecisionFailed, 8, true, true},
	} {
		s := suspect{Suspect: reports.Suspect{Decision: row.decision, New: in(row.shown, 8)}, hasAcceptedValue: row.isAccepted}
		NewWithT(t).Expect(listWith(&reports.Baseline{}, true).needsReplay(&s)).To(Equal(row.isReplayed), name)

		s.hasEnded = true
		NewWithT(t).Expect(listWith(&reports.Baseline{}, true).needsReplay(&s)).To(BeFalse(), name)
	}
}

func TestAnAcceptedValueOfAFreshServerHidesNoDamage(t *testing.T) {
	damaged := answer("1", "status", "400", in(8, 8))
	damaged.Attempts.IsLasting = true

	accepted := answer("1", "status", "404", in(8, 8))
	accepted.Fails = false
	accepted.Accepted = "It is intended."
	otherStatus := answer("1", "conflict", "409", in(8, 8))

	type replays = []reports.Difference
	for name, row := range map[string]struct {
		shown                replays
		decision             reports.Decision
		value                string
		needsEarlierRequests bool
	}{
		"damage":                {replays{damaged, damaged}, reports.DecisionFailed, "400", true},
		"damage in two replays": {replays{damaged, accepted, damaged}, reports.DecisionFailed, "400", true},
		"damage once":           {replays{damaged, accepted, accepted}, reports.DecisionFlaky, "404", true},
		"another wrong status":  {replays{otherStatus, otherStatus}, reports.DecisionFailed, "", true},
		"no damage":             {replays{accepted}, reports.DecisionFailed, "404", false},
	} {
		g := NewWithT(t)
		l := listWith(&reports.Baseline{}, true)
		l.current = []*suspect{ofDifference(damaged)}
		l.Count([]reports.CheckResult{repetition(accepted)}, []reports.CheckResult{repetition()}, time.Minute)

		for _, d := range row.shown {
			g.Expect(l.NextReplay(onePlace).Cases).NotTo(BeEmpty(), name)
			l.CountReplay([]reports.CheckResult{repetition(d)}, []reports.CheckResult{repetition()})
		}

		decided := l.Decided()[0]
		g.Expect(l.NextReplay(onePlace).Cases).To(BeEmpty(), name)
		g.Expect(decided.Decision).To(Equal(row.decision), name)
		g.Expect(decided.Value).To(Equal(row.value), name)
		g.Expect(decided.Replays > 0).To(Equal(row.needsEarlierRequests), name)
	}
}

func onePlace(string) string { return "" }

func TestTheFreshOldBuildCanClearASuspectButNotConfirmIt(t *testing.T) {
	failure := failureOf("a", "never")
	resultsOf := func(f reports.Frequency) []reports.CheckResult {
		failures := slices.Repeat([]reports.CheckResult{failure}, f.Shown)
		return append(failures, slices.Repeat([]reports.CheckResult{passed("a")}, f.Of-f.Shown)...)
	}

	type replays = []struct{ onNew, onOld reports.Frequency }
	always, never := in(16, 16), in(0, 16)

	for name, row := range map[string]struct {
		replays  replays
		decision reports.Decision
	}{
		"one attempt":                  {replays{{in(1, 1), in(0, 1)}}, reports.DecisionKnown},
		"neither build":                {replays{{never, never}}, reports.DecisionKnown},
		"both builds":                  {replays{{always, in(13, 16)}}, reports.DecisionKnown},
		"only the new build":           {replays{{always, never}, {always, never}}, reports.DecisionFailed},
		"the second replay misses it":  {replays{{always, never}, {never, never}, {always, never}}, reports.DecisionFailed},
		"the old build does not start": {replays{{always, in(0, 0)}}, reports.DecisionUndecided},
	} {
		g := NewWithT(t)
		l := listWith(&reports.Baseline{}, true)
		l.Next(runOf(failure))
		l.Count(resultsOf(in(0, 16)), resultsOf(in(2, 16)), time.Minute)

		for _, replay := range row.replays {
			g.Expect(l.NextReplay(onePlace).Cases).To(HaveLen(1), name)
			l.CountReplay(resultsOf(replay.onNew), resultsOf(replay.onOld))
		}
		g.Expect(l.Decided()).To(ConsistOf(HaveField("Decision", row.decision)), name)
	}
}

func TestACaseWithTwoValuesOfOneCauseIsCountedOnce(t *testing.T) {
	check := repetition(answer("1", "status", "400", in(1, 2)), answer("1", "status", "404", in(1, 2)))
	check.Verdict = reports.Fail
	check.Code = reports.Changed
	check.Expectation.Status = reports.Unexpected

	l := listWith(&reports.Baseline{}, true)
	NewWithT(t).Expect(l.Next(runOf(check)).Cases).To(Equal(map[string][]string{"a": {"1"}}))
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
		{5, 0}: reports.DecisionFailed,
		{7, 2}: reports.DecisionFailed,
		{5, 4}: reports.DecisionKnown,
		{1, 0}: reports.DecisionFlaky,
	} {
		l := listWith(&reports.Baseline{}, true)
		l.Next(&reports.Run{Baseline: &reports.BaselineRun{}, Checks: []reports.CheckResult{failure}})
		l.Count(failing(0, 16), failing(0, 16), time.Minute)

		for range mostReplays {
			round := l.NextReplay(onePlace)
			l.CountReplay(failing(failures[0], round.Times), failing(failures[1], round.Times))
		}
		NewWithT(t).Expect(l.Decided()).To(ConsistOf(HaveField("Decision", decision)), "%v", failures)
	}
}

func TestASampleHasAScenarioThatRunsAloneOnlyForLackOfOthers(t *testing.T) {
	l := listWith(&reports.Baseline{}, true)
	l.RunsAlone = func(check string) bool { return check == "alone" }
	of := func(check string) *suspect { return &suspect{Suspect: reports.Suspect{Check: check}} }

	g := NewWithT(t)
	entry := []*suspect{of("alone"), of("shared")}
	g.Expect(l.toRepeat(entry)).To(Equal(entry[1:]))

	entry[1].Decision = reports.DecisionFlaky
	g.Expect(l.toRepeat(entry)).To(Equal(entry[:1]), "only all suspects clear an entry")
	g.Expect(l.toRepeat([]*suspect{of("alone")})).To(HaveLen(1))
}
