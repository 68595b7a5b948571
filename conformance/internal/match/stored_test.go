package match_test

import (
	"testing"

	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestOnlyAStoredLogThatHasPassedMayLackAStep(t *testing.T) {
	g := NewWithT(t)
	for _, matcher := range []types.GomegaMatcher{match.HaveResponse("new"), match.NotSucceed("new"), match.Appear().Since("new")} {
		checks := []engine.Check{{
			ID: "a.b.v1", Scenarios: []string{"a.one"}, Rule: engine.Rule{Applies: true},
			Verify: func(g Gomega, h engine.History) { g.Expect(h).To(matcher) },
		}}
		log := &reports.Log{Ends: []reports.TimelineEnd{{Timeline: "a.one", Outcome: reports.OutcomeRecorded}}}
		g.Expect(engine.Evaluate(checks, log, engine.LatenessPolicy{})[0].Verdict).To(Equal(reports.Fail), "as in a live run")

		for stored, again := range map[reports.Verdict]reports.Verdict{reports.Pass: reports.NotRun, reports.Fail: reports.Fail} {
			log.Results = []reports.Result{{Check: "a.b.v1", Verdict: stored}}
			g.Expect(engine.EvaluateLog(checks, log, engine.LatenessPolicy{}).Results[0].Verdict).To(Equal(again))
		}
	}
}
