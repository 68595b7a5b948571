package match_test

import (
	"strings"
	"testing"
	"time"

	"github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/reports"
)

// TestSlowAnswersMakeFailuresInconclusive adds a read to recordings of a failure. If its answer is prompt, the check fails. If it is
// slow, the check fails only if that delay cannot explain the failure.
func TestSlowAnswersMakeFailuresInconclusive(t *testing.T) {
	window := engine.Window{After: 15 * time.Second, Until: 20 * time.Second}
	base := func() *recording { return newRecording().step("beat", 1, 200, "ok") }
	unhealthy := match.TurnUnhealthy().Since("beat").Within(window)
	push := match.ReceiveMessage("a.push").Since("beat").Within(window)
	response := match.HaveResponse("beat")
	unanswered := func() *recording {
		return newRecording().add(reports.KindRequest, "beat", 1, map[string]any{"err": "deadline exceeded", "requestBody": ""})
	}
	for name, test := range map[string]struct {
		history *recording
		matcher types.GomegaMatcher
		took    float64 // seconds
		want    reports.Verdict
	}{
		"a little too late":            {base().samples(1.5, 24, "healthy").samples(24, 40, "unhealthy"), unhealthy, 3, reports.Inconclusive},
		"much too late":                {base().samples(1.5, 30, "healthy").samples(30, 40, "unhealthy"), unhealthy, 3, reports.Fail},
		"a little too early":           {base().samples(1.5, 14, "healthy").samples(14, 40, "unhealthy"), unhealthy, 3, reports.Inconclusive},
		"much too early":               {base().samples(1.5, 10, "healthy").samples(10, 40, "unhealthy"), unhealthy, 3, reports.Fail},
		"never, seen long enough":      {base().samples(1.5, 40, "healthy"), unhealthy, 3, reports.Fail},
		"never, not seen long enough":  {base().samples(1.5, 24, "healthy"), unhealthy, 3, reports.Inconclusive},
		"depends on a late step":       {base().step("other", 6.5, 200, "ok").samples(7, 30, "healthy").samples(30, 40, "unhealthy"), match.TurnUnhealthy().Since("beat").Within(window).DependingOn("other", 5*time.Second), 1, reports.Inconclusive},
		"depends on a punctual step":   {base().step("other", 5.5, 200, "ok").samples(7, 30, "healthy").samples(30, 40, "unhealthy"), match.TurnUnhealthy().Since("beat").Within(window).DependingOn("other", 5*time.Second), 1, reports.Fail},
		"a push that is too late":      {base().add(reports.KindPush, "a.push", 24, nil), push, 3, reports.Inconclusive},
		"a push that is much too late": {base().add(reports.KindPush, "a.push", 30, nil), push, 3, reports.Fail},
		"no push":                      {base().samples(1.5, 40, "healthy"), push, 3, reports.Fail},
		"no push yet":                  {base().samples(1.5, 24, "healthy"), push, 3, reports.Inconclusive},
		"a late push where none is expected": {
			base().add(reports.KindPush, "a.push", 2, nil).samples(3, 9, "healthy"), match.ReceiveNoMessage("a.push", "beat"), 3, reports.Inconclusive},
		"a push where none is expected": {
			base().add(reports.KindPush, "a.push", 7, nil).samples(8, 9, "healthy"), match.ReceiveNoMessage("a.push", "beat"), 3, reports.Fail},
		"a state that is wrong for a moment": {
			base().samples(1.5, 9, "healthy").samples(9, 11, "unhealthy").samples(11, 20, "healthy"), match.StayHealthy().Since("beat"), 3, reports.Inconclusive},
		"a state that is wrong for long": {
			base().samples(1.5, 9, "healthy").samples(9, 15, "unhealthy").samples(15, 20, "healthy"), match.StayHealthy().Since("beat"), 3, reports.Fail},
		"no answer":                       {unanswered(), response, 3, reports.Inconclusive},
		"no answer although others came":  {unanswered(), response, 0.5, reports.Fail},
		"a wrong answer":                  {base(), match.HaveResponse("beat").WithStatus(404), 3, reports.Fail},
		"answers that are a little slow":  {base().samples(1.5, 24, "healthy").samples(24, 40, "unhealthy"), unhealthy, 0.2, reports.Fail},
		"too late by more than the delay": {base().samples(1.5, 24, "healthy").samples(24, 40, "unhealthy"), unhealthy, 0.9, reports.Fail},
	} {
		t.Run(name, func(t *testing.T) {
			for took, want := range map[float64]reports.Verdict{0.01: reports.Fail, test.took: test.want} {
				events := *test.history
				read := *newRecording().slow("read", 0.5, 0.5+took)
				slow := read[len(read)-1]
				slow.Seq = 1000
				log := &reports.Log{
					Events: append([]reports.Event{slow}, events...),
					Ends:   []reports.TimelineEnd{{Timeline: "t", Ended: time.Minute, Outcome: reports.OutcomeRecorded}},
				}
				check := engine.Check{ID: "a.b", Scenarios: []string{"t"}, Rule: engine.Rule{Applies: true}, Verify: func(g gomega.Gomega, h engine.History) {
					g.Expect(h).To(test.matcher)
				}}
				got := engine.Evaluate([]engine.Check{check}, log, engine.LatenessPolicy{TimedReasons: match.TimedReasons()})[0]
				if got.Verdict != want {
					t.Errorf("expected %s when a read takes %v s, found %s (%s): %s", want, took, got.Verdict, got.Code, got.Reason)
				}
				if got.Verdict == reports.Inconclusive && (!strings.Contains(got.Reason, `to answer "read"`) || got.Evidence[0] != slow.Ref()) {
					t.Errorf("expected the slow read in the reason and the evidence, found %v: %s", got.Evidence, got.Reason)
				}
			}
		})
	}
}
