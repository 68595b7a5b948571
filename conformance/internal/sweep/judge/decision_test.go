package judge

import (
	"fmt"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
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

func TestWhenADifferenceCounts(t *testing.T) {
	old := baseline.Case{Attempts: WholeAnswers(attemptsOf("b"))}
	for _, test := range []struct {
		attempts                         string
		differingCases, missing, changes int
	}{
		{"", 0, 1, 0},
		{"b", 0, 0, 0},
		{"eb", 0, 0, 0},
		{"vv", 5, 1, 0},
		{"vvv", 5, 0, 1},
		{"eee", 5, 0, 1},
		{"vov", 5, 0, 0},
		{"vvv", 4, 5, 0},
		{"vvvvvvvb", 4, 0, 0},
		{"vvvvvvvv", 4, 0, 1},
		{"ooo", 5, 5, 0},
		{"oooooooo", 5, 0, 1},
		{"vev", 5, 5, 0},
		{"vevvvvve", 5, 0, 1},
		{"vsv", 5, 5, 0},
		{"vsvvvvtv", 5, 0, 1},
		{"sss", 5, 0, 1},
	} {
		d := DecideDifference(baseline.New(), old, attemptsOf(test.attempts), test.differingCases)
		if d.Missing != test.missing || len(d.changes) != test.changes {
			t.Errorf("expected %+v, found %d missing attempts and %d changes", test, d.Missing, len(d.changes))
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

	if d := DecideAnswers(baseline.New(), attempts, false); d.Missing != 1 {
		t.Errorf("expected a further attempt, found %+v", d)
	}
}
