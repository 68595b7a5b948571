package sweep

import (
	"fmt"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
)

// attemptsOf returns an attempt for each letter: the answer of the baseline, a new value, another order, an error, a timeout, or
// a set-up that was refused. The capital T is a timeout in a case that has no expected answer.
func attemptsOf(letters string) (all []attemptResult) {
	answers := map[rune]baseline.Answer{
		'b': {Status: 200, Outcome: accepted, Body: []byte(`{"list":["x","y"],"weight":1}`)},
		'v': {Status: 200, Outcome: accepted, Body: []byte(`{"list":["x","y"],"weight":2}`)},
		'o': {Status: 200, Outcome: accepted, Body: []byte(`{"list":["y","x"],"weight":1}`)},
		'e': {Status: 500, Outcome: refused},
		't': {Outcome: unanswered},
		'T': {Outcome: unanswered},
		's': {Route: "set-up", Status: 404, Outcome: refused},
	}
	for i, letter := range letters {
		whole := baseline.Attempt{Answer: answers[letter], IsBlocked: letter == 's'}
		all = append(all, attemptResult{whole: whole, differs: letter != 'b' && letter != 'T', waitsLong: i > 0})
	}
	return all
}

func TestWhenADifferenceCounts(t *testing.T) {
	old := baseline.Case{Attempts: wholeAnswers(attemptsOf("b"))}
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
		d := decideDifference(baseline.New(), old, attemptsOf(test.attempts), test.differingCases)
		if d.missing != test.missing || len(d.changes) != test.changes {
			t.Errorf("expected %+v, found %d missing attempts and %d changes", test, d.missing, len(d.changes))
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
			return len(decideAnswers(baseline.New(), attemptsOf(attempts), isCostly).answers)
		}
		if found := fmt.Sprint(kept(false), kept(true)); found != expected {
			t.Errorf("%q: expected %s, found %s", attempts, expected, found)
		}
	}
}

func TestOneStallDoesNotBecomeTheBaseline(t *testing.T) {
	attempts := attemptsOf("TT")
	attempts[1].waitsLong = false // the first two attempts run side by side

	if d := decideAnswers(baseline.New(), attempts, false); d.missing != 1 {
		t.Errorf("expected a further attempt, found %+v", d)
	}
}
