package judge

import (
	"fmt"
	"testing"

	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
)

// attemptsOf returns an attempt for each letter: the answer of the baseline, a new value, another order, an error, a timeout, or
// a set-up that was refused. The capital T is a timeout in a case that has no expected answer.
func attemptsOf(letters string) (all []AttemptResult) {
	answers := map[rune]baseline.Answer{
		'b': {Status: 200, Outcome: compare.Accepted, Body: []byte(`{"list":["x","y"],"weight":1}`)},
		'v': {Status: 200, Outcome: compare.Accepted, Body: []byte(`{"list":["x","y"],"weight":2}`)},
		'o': {Status: 200, Outcome: compare.Accepted, Body: []byte(`{"list":["y","x"],"weight":1}`)},
		'e': {Status: 500, Outcome: compare.Refused},
		't': {Outcome: compare.Unanswered},
		'T': {Outcome: compare.Unanswered},
		's': {Route: "set-up", Status: 404, Outcome: compare.Refused},
	}
	for i, letter := range letters {
		whole := baseline.Attempt{Answer: answers[letter], IsBlocked: letter == 's'}
		all = append(all, AttemptResult{Whole: whole, Differs: letter != 'b' && letter != 'T', WaitsLong: i > 0})
	}
	return all
}

func TestWhichAttemptsMakeASuspect(t *testing.T) {
	s := StandardFor(Subject{Release: "2.5.1"})
	c := s.Ordinary[0]
	oracle := &Oracle{Standard: s, Baseline: baseline.New(), Deployment: &testcase.Deployment{}}
	oracle.Baseline.Add(c.ID(), baseline.Case{Steps: oracle.StepsOf(c), Attempts: WholeAnswers(attemptsOf("b"))})

	for attempts, expected := range map[string]string{
		"b": "[]", "eb": "[]", "tb": "[]", "vb": "[1/2]", "sb": "[1/2]", "vvv": "[3/3]", "eee": "[3/3]", "sss": "[3/3]",
		"vov": "[2/3 1/3]", "vev": "[2/2]", "vsv": "[2/2 1/3]",
	} {
		res := NewResults(oracle, nil)
		res.Attempts[c] = attemptsOf(attempts)

		var found []string
		suspects, usable := res.suspectsOf(c)
		for _, s := range suspects {
			if s.needsConfirmation(usable) {
				found = append(found, fmt.Sprint(len(s.proof), "/", usable+s.accidents))
			}
		}
		if fmt.Sprint(found) != expected {
			t.Errorf("%s: expected %s, found %v", attempts, expected, found)
		}
	}
}

func TestTwoStatusesInTheBaselineHideNoOtherAnswer(t *testing.T) {
	for _, stored := range []string{"be", "eb"} {
		old := baseline.Case{Attempts: WholeAnswers(attemptsOf(stored))}
		for attempt, expected := range map[string]int{"b": 0, "e": 0, "v": 1, "t": 1} {
			if changes := baseline.New().Changes(old, WholeAnswers(attemptsOf(attempt))); len(changes) != expected {
				t.Errorf("%s after %s: expected %d changes, found %v", attempt, stored, expected, changes)
			}
		}
	}
}

func TestWhenAnswersAreConfirmed(t *testing.T) {
	// The numbers of kept answers are for an ordinary case and for a costly case.
	for attempts, expected := range map[string]string{
		"": "0 0", "b": "0 1", "v": "0 0", "bb": "1 1", "vb": "0 2", "vbb": "1 1", "vbv": "2 2",
		"T": "0 0", "tb": "0 0", "bsb": "0 0", "bbt": "0 0", "bsbb": "1 1", "ss": "1 1", "TT": "1 1",
	} {
		kept := func(isCostly bool) int {
			return len(DecideAnswers(baseline.New(), attemptsOf(attempts), isCostly).Answers)
		}
		if found := fmt.Sprint(kept(false), kept(true)); found != expected {
			t.Errorf("%q: expected %s, found %s", attempts, expected, found)
		}
	}
}

func TestOneStallDoesNotBecomeTheBaseline(t *testing.T) {
	attempts := attemptsOf("TT")
	attempts[1].WaitsLong = false // the first two attempts run side by side

	if d := DecideAnswers(baseline.New(), attempts, false); !d.NeedsAttempt {
		t.Errorf("expected a further attempt, found %+v", d)
	}
}

func TestASuspectLastsUntilTheSameServerAnswersWithoutIt(t *testing.T) {
	oracle, c := oracleWith(attemptsOf("b")[0].Whole)
	for attempts, expected := range map[string]bool{"vvv": true, "bv": true, "vve": true, "vb": false, "vvb": false, "vvo": false} {
		res := NewResults(oracle, nil)
		res.Attempts[c] = attemptsOf(attempts)
		if suspects, _ := res.suspectsOf(c); suspects[0].isLasting != expected {
			t.Errorf("%s: expected %v", attempts, expected)
		}
	}

	damagedMeanwhile := attemptsOf("bv")
	damagedMeanwhile[1].WaitsLong = false
	if !DecideCompared(oracle.Baseline, baseline.Case{}, damagedMeanwhile).NeedsAttempt {
		t.Error("expected that the server is asked again")
	}
}
