package conformance

import (
	"testing"
	"time"
)

func TestSteadyAnswers(t *testing.T) {
	const ms = time.Millisecond
	for name, test := range map[string]struct {
		times stepTimes
		want  bool
	}{
		"none":                      {stepTimes{}, true},
		"fast":                      {stepTimes{"list": {ms, 2 * ms, 250 * ms}}, true},
		"one slow":                  {stepTimes{"list": {ms, 2 * ms, 2 * ms, 400 * ms}}, false},
		"slow, but always the same": {stepTimes{"list": {500 * ms, 510 * ms, 700 * ms}, "a.query": {ms, 2 * ms}}, true},
	} {
		if got := test.times.steady(); got != test.want {
			t.Errorf("%s: expected %t, found %t", name, test.want, got)
		}
	}
}

func TestSentenceAboutTheWarmUp(t *testing.T) {
	for want, w := range map[string]warmth{
		"The server answers in 3 ms.":                                                  {answer: 3 * time.Millisecond, lasted: 40 * time.Millisecond, steady: true, requests: 1},
		"The server answers in 3 ms; warmed up for 12 s.":                              {answer: 3 * time.Millisecond, lasted: 12 * time.Second, steady: true, requests: 1},
		"The server answers in 90 ms, but not steadily, even after a warm-up of 30 s.": {answer: 90 * time.Millisecond, lasted: 30 * time.Second, steady: false, requests: 1},
	} {
		if got := w.sentence(); got != want {
			t.Errorf("expected %q, found %q", want, got)
		}
	}
}

func TestAWarmUpBeginsNoRoundThatWouldBeCutOff(t *testing.T) {
	const round = 4 * time.Second
	for elapsed, want := range map[time.Duration]bool{round: true, 21 * time.Second: true, 23 * time.Second: false} {
		if got := hasTimeForRound(elapsed, round); got != want {
			t.Errorf("after %s: expected %t, found %t", elapsed, want, got)
		}
	}
}
