package sweep

import (
	"fmt"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
)

// attemptsOf returns an attempt for each letter: the answer of the baseline, a new value, another order, or an error.
func attemptsOf(letters string) (all []attemptResult) {
	answers := map[rune]baseline.Answer{
		'b': {Status: 200, Outcome: accepted, Body: []byte(`{"list":["x","y"],"weight":1}`)},
		'v': {Status: 200, Outcome: accepted, Body: []byte(`{"list":["x","y"],"weight":2}`)},
		'o': {Status: 200, Outcome: accepted, Body: []byte(`{"list":["y","x"],"weight":1}`)},
		'e': {Status: 500, Outcome: refused},
	}
	for i, letter := range letters {
		all = append(all, attemptResult{whole: baseline.Attempt{Answer: answers[letter]}, differs: letter != 'b', waitsLong: i > 0})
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
	} {
		d := decideDifference(baseline.New(), old, attemptsOf(test.attempts), test.differingCases)
		if d.missing != test.missing || len(d.changes) != test.changes {
			t.Errorf("expected %+v, found %d missing attempts and %d changes", test, d.missing, len(d.changes))
		}
	}
}

func TestWhenAnswersAreConfirmed(t *testing.T) {
	// The numbers of kept answers are for an ordinary case and for a costly case.
	for attempts, expected := range map[string]string{"": "0 0", "b": "0 1", "v": "0 0", "bb": "1 1", "vb": "0 2", "vbb": "1 1", "vbv": "2 2"} {
		kept := func(isCostly bool) int {
			return len(decideAnswers(baseline.New(), attemptsOf(attempts), isCostly).answers)
		}
		if found := fmt.Sprint(kept(false), kept(true)); found != expected {
			t.Errorf("%q: expected %s, found %s", attempts, expected, found)
		}
	}
}
