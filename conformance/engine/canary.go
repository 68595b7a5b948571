package engine

import (
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

// A canary is a self-check of nacos-tck: a check that always fails, on a made-up recording whose verdict is known.

// The ids of the canaries. Logs and reports have them, so they stay as they are.
const (
	undisturbedCanary         = "canary.calm"
	missingPrerequisiteCanary = "canary.caged"
	lateToolCanary            = "canary.busy"
	slowServerCanary          = "canary.slow"
)

// canaryReason is the reason code with which the check of a canary fails.
const canaryReason = "late"

// Canaries evaluates four self-checks whose verdicts are known, with the same code and policy as all other checks. If one has
// another verdict, no verdict of the run can be trusted.
func Canaries(trust LatenessPolicy) []reports.Canary {
	trust.TimedReasons = []string{canaryReason} // so that a delay can explain the failure
	canaries := []reports.Canary{
		// Nothing excuses the failure.
		{ID: undisturbedCanary, Want: reports.Fail},
		// The check must not run at all.
		{ID: missingPrerequisiteCanary, Want: reports.Untestable},
		// In these two, a delay may have caused the failure.
		{ID: lateToolCanary, Want: reports.Inconclusive},
		{ID: slowServerCanary, Want: reports.Inconclusive},
	}
	log := canaryLog(trust)
	for i, canary := range canaries {
		result := Evaluate([]Check{failingCheck(canary.ID)}, log, trust)[0]
		canaries[i].Got = result.Verdict
		canaries[i].Reason = result.Reason
	}
	return canaries
}

// canaryLog returns a recording with one scenario for each canary. nacos-tck itself is late only from second 1 to second 2, when
// the scenario of lateToolCanary has its event.
func canaryLog(trust LatenessPolicy) *reports.Log {
	tooLong := trust.bound() + time.Millisecond
	return &reports.Log{
		Events: []reports.Event{
			{Timeline: undisturbedCanary, Seq: 1, Kind: reports.KindMark, Name: "event in time"},
			{Timeline: lateToolCanary, Seq: 1, Kind: reports.KindMark, Name: "late event", Sent: time.Second, Received: time.Second},
			{Timeline: slowServerCanary, Seq: 1, Kind: reports.KindRequest, Name: "slow request", Received: tooLong},
		},
		Lateness: []reports.Lateness{{From: time.Second, To: 2 * time.Second, Worst: tooLong}},
		Ends: []reports.TimelineEnd{
			{Timeline: undisturbedCanary, Outcome: reports.OutcomeRecorded},
			{Timeline: lateToolCanary, Outcome: reports.OutcomeRecorded, Ended: 2 * time.Second},
			{Timeline: slowServerCanary, Outcome: reports.OutcomeRecorded},
			{
				Timeline: missingPrerequisiteCanary, Outcome: reports.OutcomeUntestable,
				Code: "prerequisite", Reason: "the prerequisite of this canary is always missing",
			},
		},
	}
}

// failingCheck returns a check that fails unless it is evaluated with a tolerance for slow answers.
func failingCheck(scenario string) Check {
	return Check{
		ID: scenario + ".check", Scenarios: []string{scenario}, Rule: Rule{Applies: true},
		Verify: func(g gomega.Gomega, h History) {
			g.Expect(h.Tolerance()).To(canaryMatcher{gomega.BeNumerically(">", 0)})
		},
	}
}

// canaryMatcher gives the failure of a matcher the reason code of canaries.
type canaryMatcher struct{ gomega.OmegaMatcher }

func (canaryMatcher) FailureMessage(any) string { return canaryReason + ": this canary must fail" }
