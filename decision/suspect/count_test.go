package suspect

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestAllRepetitionsMustAgreeOnANewName(t *testing.T) {
	for names, expected := range map[string]string{"a": "a", "a,a": "a", ",a": "", "a,,a": "", "a,b": ""} {
		d := reports.Difference{Case: "case", Cause: "cause", Answer: &reports.AnswerChange{}, Attempts: &reports.Attempts{}}
		s := ofDifference(d)

		for name := range strings.SplitSeq(names, ",") {
			d.RenamedTo = name
			s.learn(reports.CheckResult{Baseline: &reports.BaselineComparison{Differences: []reports.Difference{d}}})
		}

		if s.RenamedTo != expected {
			t.Errorf("repetitions with the names %q: expected %q, found %q", names, expected, s.RenamedTo)
		}
	}
}

// answer returns a changed status in a case.
func answer(testCase, cause, value string, frequency reports.Frequency) reports.Difference {
	return reports.Difference{
		Check: "a", Case: testCase, Cause: cause, Value: value, Kind: reports.ChangedBehaviour, Fails: true,
		Answer: &reports.AnswerChange{Operation: "Get", Part: reports.PartStatus}, Attempts: &reports.Attempts{Frequency: frequency},
	}
}

// repetition returns a result with eight usable attempts at case 1.
func repetition(differences ...reports.Difference) reports.CheckResult {
	comparison := &reports.BaselineComparison{Differences: differences, Compared: 1, Repeated: map[string]int{"1": 8}}
	return reports.CheckResult{ID: "a", Verdict: reports.Pass, Baseline: comparison}
}

func TestHowOftenTheAttemptsShowAChangedAnswer(t *testing.T) {
	type all = []reports.Difference

	own := answer("1", "conflict", "409", in(3, 8))
	other := func(edit func(*reports.Difference)) reports.Difference {
		d := answer("1", "limit", "429", in(4, 8))
		edit(&d)
		return d
	}

	for name, row := range map[string]struct {
		differences all
		frequency   reports.Frequency
	}{
		"never":                      {nil, in(0, 8)},
		"sometimes":                  {all{own}, in(3, 8)},
		"in turn with other errors":  {all{own, answer("1", "limit", "429", in(4, 8))}, in(7, 8)},
		"in turn with server errors": {all{own, answer("1", "failure", "500", in(2, 10))}, in(5, 10)},
		"twice in an attempt":        {all{own, answer("1", "limit", "429", in(8, 8))}, in(8, 8)},
		"the cause in another case":  {all{answer("2", "conflict", "409", in(8, 8))}, in(0, 8)},
		"an error of another step":   {all{own, other(func(d *reports.Difference) { d.Answer.Operation = "List" })}, in(3, 8)},
		"an accepted error":          {all{own, other(func(d *reports.Difference) { d.Fails = false })}, in(3, 8)},
		"another property":           {all{own, other(func(d *reports.Difference) { d.Answer.Part = reports.PartProperty })}, in(3, 8)},
		"a count of errors":          {all{own, {Case: "1", Cause: "errors", Fails: true}}, in(3, 8)},
		"also as a new wording":      {all{own, {Case: "1", Cause: "conflict", Kind: reports.NewWording}}, in(3, 8)},
	} {
		s := ofDifference(own)
		s.count([]reports.CheckResult{repetition(row.differences...)}, nil)

		NewWithT(t).Expect(s.New).To(Equal(row.frequency), name)
	}
}

func TestTheOldBuildCountsOnlyWithAValueOfTheNewBuild(t *testing.T) {
	for name, row := range map[string]struct {
		onNew, onOld string
		isRandom     bool
		shown        int
	}{
		"the same value":                {"1", "1", false, 8},
		"each build has its own value":  {"1", "2", false, 0},
		"each start has its own value":  {"3", "2", false, 8},
		"each answer has its own value": {"1", "2", true, 8},
	} {
		g := NewWithT(t)
		result := func(value string) []reports.CheckResult {
			d := answer("1", "id", value, in(8, 8))
			d.Attempts.IsRandom = row.isRandom
			return []reports.CheckResult{repetition(d)}
		}

		s := ofDifference(answer("1", "id", "1", in(2, 2)))
		s.count(result(row.onNew), result(row.onOld))

		g.Expect(s.Old).To(Equal(in(row.shown, 8)), name)
		g.Expect(s.attempts.IsRandom).To(Equal(row.isRandom), name)
	}
}

func TestAResultThatProvesNothingIsNoAttempt(t *testing.T) {
	changed := ofDifference(answer("1", "conflict", "409", in(2, 2)))
	oldData := ofDifference(reports.Difference{Case: "1", Cause: "weight", Answer: &reports.AnswerChange{}})
	lost := ofFailure(failureOf("a", "lost"), nil, &reports.Baseline{})

	excused := func(excuse reports.Excuse) reports.CheckResult {
		c := failureOf("a", "lost")
		c.Expectation = reports.Standing{Status: reports.Expected, Excuse: excuse}
		return c
	}

	for name, row := range map[string]struct {
		suspect   *suspect
		result    reports.CheckResult
		frequency reports.Frequency
	}{
		"a case without a comparison":   {changed, passed("a"), in(0, 0)},
		"old data without a comparison": {oldData, passed("a"), in(0, 0)},
		"old data without a case":       {oldData, reports.CheckResult{Verdict: reports.Pass, Baseline: &reports.BaselineComparison{}}, in(0, 0)},
		"old data as before":            {oldData, repetition(), in(0, 1)},
		"old data in another case":      {oldData, repetition(reports.Difference{Case: "2", Cause: "weight"}), in(1, 1)},
		"an inconclusive check":         {lost, reports.CheckResult{Verdict: reports.Inconclusive}, in(0, 0)},
		"a failure without a baseline":  {lost, excused(reports.ExcuseNoResultInBaseline), in(1, 1)},
		"a failure as in the baseline":  {lost, excused(reports.ExcuseFailedInBaseline), in(0, 1)},
	} {
		NewWithT(t).Expect(row.suspect.frequencyIn(row.result)).To(Equal(row.frequency), name)
	}
}

func TestAFailureCountsInEachWayThatTheNewBuildShows(t *testing.T) {
	g := NewWithT(t)
	late := []reports.CheckResult{failureOf("a", "late")}
	refused := []reports.CheckResult{failureOf("a", "refused")}

	s := ofFailure(failureOf("a", "lost"), nil, &reports.Baseline{})
	s.count(late, append(late, refused...))

	g.Expect(s.New).To(Equal(in(1, 1)))
	g.Expect(s.Old).To(Equal(in(1, 2)))
}

func TestAForbiddenRequestThatSucceedsIsOpenAccess(t *testing.T) {
	for _, row := range []struct {
		isOfCaller   bool
		before       reports.AnswerClass
		isOpenAccess bool
	}{{true, reports.AnswerForbidden, true}, {true, reports.AnswerSuccess, false}, {false, reports.AnswerForbidden, true}} {
		d := answer("1", "status", "200", in(2, 2))
		d.Answer.IsOfCaller = row.isOfCaller
		d.Answer.Before.Class = row.before
		d.Answer.After.Class = reports.AnswerSuccess

		NewWithT(t).Expect(ofDifference(d).severity == decision.OpenAccess).To(Equal(row.isOpenAccess), "%+v", row)
	}
}

func TestOnlyALostWriteHasEndedInTheMainRun(t *testing.T) {
	g := NewWithT(t)

	g.Expect(failedIn("").hasEnded).To(BeTrue())
	g.Expect(failedIn("a race").hasEnded).To(BeFalse())
	g.Expect(ofFailure(failureOf("a", "late"), nil, &reports.Baseline{}).hasEnded).To(BeFalse())
}
