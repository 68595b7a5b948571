package engine_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

func event(timeline string, seq int, name string) reports.Event {
	at := time.Duration(seq) * time.Second
	return reports.Event{Timeline: timeline, Seq: seq, Kind: reports.KindMark, Name: name, Sent: at, Received: at}
}

func recorded(timeline string) reports.TimelineEnd {
	return reports.TimelineEnd{Timeline: timeline, Ended: time.Minute, Outcome: reports.OutcomeRecorded}
}

// oneScenario is the log of one timeline with three marks.
func oneScenario() *reports.Log {
	return &reports.Log{
		Events: []reports.Event{event("a.one", 1, "first"), event("a.one", 2, "second"), event("a.one", 3, "third")},
		Ends:   []reports.TimelineEnd{recorded("a.one")},
	}
}

func checking(verify func(g gomega.Gomega, h engine.History)) engine.Check {
	return engine.Check{ID: "rule.a.v1", Requirement: "rule.a", Scenarios: []string{"a.one"}, Rule: engine.Rule{Applies: true}, Verify: verify}
}

func TestAssertionsDecide(t *testing.T) {
	cited := func(seqs ...int) (refs []reports.EventRef) {
		for _, seq := range seqs {
			refs = append(refs, reports.EventRef{Timeline: "a.one", Seq: seq})
		}
		return refs
	}
	for name, c := range map[string]struct {
		verify func(g gomega.Gomega, h engine.History)
		want   reports.Result
	}{
		"holds": {
			func(g gomega.Gomega, h engine.History) { g.Expect(h).To(coded{"", true}) },
			reports.Result{Verdict: reports.Pass},
		},
		"fails with a code": {
			func(g gomega.Gomega, h engine.History) { g.Expect(h).To(coded{"too-late: after 21 s", true}) },
			reports.Result{Verdict: reports.Fail, Code: "too-late", Reason: "after 21 s", Evidence: cited(1)},
		},
		"fails without a code": {
			func(g gomega.Gomega, h engine.History) { g.Expect(1).To(gomega.Equal(2)) },
			reports.Result{Verdict: reports.Fail, Code: "mismatch", Reason: "Expected\n    <int>: 1\nto equal\n    <int>: 2"},
		},
		"fails with a description": {
			func(g gomega.Gomega, h engine.History) {
				g.Ω(h).Should(coded{"gone: it left", false}, "instance %d", 7)
			},
			reports.Result{Verdict: reports.Fail, Code: "gone", Reason: "instance 7: it left"},
		},
		"fails with a made description": {
			func(g gomega.Gomega, h engine.History) {
				g.ExpectWithOffset(1, h).WithOffset(1).Should(coded{"gone: it left", false}, func() string { return "now" })
			},
			reports.Result{Verdict: reports.Fail, Code: "gone", Reason: "now: it left"},
		},
		"the first failure ends it": {
			func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(coded{"one: 1", false})
				g.Expect(h).To(coded{"two: 2", false})
			},
			reports.Result{Verdict: reports.Fail, Code: "one", Reason: "1"},
		},
		"what held is no evidence": {
			func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(coded{"", true})
				h.Named("third").AddEvidence(event("a.one", 3, "third"))
				g.Expect(h.Named("second")).To(coded{"unexpected: x", true})
			},
			reports.Result{Verdict: reports.Fail, Code: "unexpected", Reason: "x", Evidence: cited(3, 2)},
		},
		"negated": {
			func(g gomega.Gomega, h engine.History) {
				g.Expect(h.Events()).NotTo(gomega.BeEmpty())
				g.Expect(h.Events()).ShouldNot(gomega.BeNil())
				g.Expect(h).ToNot(coded{"", false})
			},
			reports.Result{Verdict: reports.Fail, Code: "mismatch"},
		},
		"an error": {
			func(g gomega.Gomega, h engine.History) {
				g.Expect(0, fmt.Errorf("none")).Error().NotTo(gomega.HaveOccurred(), "reading")
			},
			reports.Result{Verdict: reports.Fail, Code: "mismatch", Reason: "reading: Unexpected error:"},
		},
		"asserts nothing": {
			func(g gomega.Gomega, h engine.History) { g.Expect(h) },
			reports.Result{Verdict: reports.HarnessError, Code: "asserted-nothing", Reason: "check rule.a.v1 asserted nothing on this recording"},
		},
		"asks the live target": {
			func(g gomega.Gomega, h engine.History) { g.Eventually(h.Events).Should(gomega.BeEmpty()) },
			reports.Result{Verdict: reports.HarnessError, Code: "not-pure", Reason: "the check used Eventually or Consistently: a recording does not change"},
		},
		"panics": {
			func(g gomega.Gomega, h engine.History) { _ = h.Events()[17] },
			reports.Result{Verdict: reports.HarnessError, Code: "panic", Reason: "panic at evaluate_test.go:"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := gomega.NewWithT(t)
			got := engine.Evaluate([]engine.Check{checking(c.verify)}, oneScenario(), engine.LatenessPolicy{})[0]
			g.Expect(got.Reason).To(gomega.HavePrefix(c.want.Reason))
			got.Reason, c.want.Reason, c.want.Check = "", "", "rule.a.v1"
			if len(got.Evidence) == 0 {
				got.Evidence = nil
			}
			g.Expect(got).To(gomega.Equal(c.want))
		})
	}
}

func late(g gomega.Gomega, h engine.History) { g.Expect(h).To(coded{"too-late: after 21 s", false}) }

func TestTimedFailuresNeedAPunctualMachine(t *testing.T) {
	for name, c := range map[string]struct {
		lateness reports.Lateness
		trust    engine.LatenessPolicy
		want     reports.Verdict
	}{
		"punctual":          {reports.Lateness{}, engine.LatenessPolicy{}, reports.Fail},
		"late, within":      {reports.Lateness{From: 30 * time.Second, To: 31 * time.Second, Worst: 200 * time.Millisecond}, engine.LatenessPolicy{}, reports.Fail},
		"too late":          {reports.Lateness{From: 30 * time.Second, To: 31 * time.Second, Worst: 201 * time.Millisecond}, engine.LatenessPolicy{}, reports.Inconclusive},
		"too late, touches": {reports.Lateness{From: time.Minute, To: 2 * time.Minute, Worst: time.Second}, engine.LatenessPolicy{}, reports.Inconclusive},
		"too late, but not then": {
			reports.Lateness{From: 61 * time.Second, To: 2 * time.Minute, Worst: time.Second}, engine.LatenessPolicy{}, reports.Fail},
		"a stricter bound": {
			reports.Lateness{From: 30 * time.Second, To: 31 * time.Second, Worst: 60 * time.Millisecond},
			engine.LatenessPolicy{TrustedLateness: 50 * time.Millisecond}, reports.Inconclusive},
	} {
		t.Run(name, func(t *testing.T) {
			g := gomega.NewWithT(t)
			log := oneScenario()
			log.Lateness = []reports.Lateness{c.lateness}
			c.trust.TimedReasons = []string{"too-late"}
			got := engine.Evaluate([]engine.Check{checking(late)}, log, c.trust)[0]
			g.Expect(got.Verdict).To(gomega.Equal(c.want))
			g.Expect(got.Code).To(gomega.Equal("too-late"))

			c.trust.TimedReasons = []string{"never"}
			got = engine.Evaluate([]engine.Check{checking(late)}, log, c.trust)[0]
			g.Expect(got.Verdict).To(gomega.Equal(reports.Fail), "a failure that no clock decides stays one")
		})
	}
}

func TestFailuresOnADoubtfulTargetAreInconclusive(t *testing.T) {
	log := oneScenario()
	log.Header.Target.Doubt = "requests reach several servers"
	got := engine.Evaluate([]engine.Check{checking(late)}, log, engine.LatenessPolicy{})[0]
	gomega.NewWithT(t).Expect(got.Verdict).To(gomega.Equal(reports.Inconclusive))
	gomega.NewWithT(t).Expect(got.Reason).To(gomega.Equal("after 21 s; this proves nothing, because requests reach several servers"))
}

func TestLostRequestsAreMentioned(t *testing.T) {
	log := oneScenario()
	lost := event("a.one", 9, "register")
	lost.Kind, lost.Data = reports.KindRequest, []byte(`{"status":0,"err":"EOF"}`)
	log.Events = append(log.Events, lost)
	got := engine.Evaluate([]engine.Check{checking(late)}, log, engine.LatenessPolicy{})[0]
	gomega.NewWithT(t).Expect(got.Verdict).To(gomega.Equal(reports.Fail))
	gomega.NewWithT(t).Expect(got.Reason).To(gomega.Equal(`after 21 s; this may be because the server did not answer "register"`))
}

func TestPlanDecidesBeforeTheHistoryDoes(t *testing.T) {
	g := gomega.NewWithT(t)
	log := oneScenario()
	log.Plan.Checks = []reports.PlannedCheck{{ID: "rule.a.v1", NotRun: "budget", Why: "too long"}}
	g.Expect(engine.Evaluate([]engine.Check{checking(late)}, log, engine.LatenessPolicy{})[0]).To(gomega.Equal(
		reports.Result{Check: "rule.a.v1", Verdict: reports.NotRun, Code: "budget", Reason: "too long"}))

	other := checking(late)
	other.Rule.Applies = false
	g.Expect(engine.Evaluate([]engine.Check{other}, log, engine.LatenessPolicy{})[0].Verdict).To(gomega.Equal(reports.Inapplicable))
}

func TestOneUnrecordedTimelineIsEnough(t *testing.T) {
	g := gomega.NewWithT(t)
	c := checking(late)
	c.Scenarios = []string{"a.one", "a.two"}
	got := engine.Evaluate([]engine.Check{c}, oneScenario(), engine.LatenessPolicy{})[0]
	g.Expect(got).To(gomega.Equal(reports.Result{Check: "rule.a.v1", Verdict: reports.NotRun, Code: "not-recorded",
		Reason: "the log holds no complete recording of scenario a.two"}))
}

func TestHistoryOfSeveralTimelinesKeepsTheOrderOfTheLog(t *testing.T) {
	log := &reports.Log{
		Events: []reports.Event{event("a.two", 1, "1"), event("a.three", 1, "x"), event("a.one", 1, "2"), event("a.two", 2, "3")},
		Ends:   []reports.TimelineEnd{recorded("a.one"), recorded("a.two")},
	}
	c := checking(func(g gomega.Gomega, h engine.History) {
		g.Expect(h.Events()).To(gomega.HaveExactElements(
			gomega.HaveField("Name", "1"), gomega.HaveField("Name", "2"), gomega.HaveField("Name", "3")))
	})
	c.Scenarios = []string{"a.one", "a.two"}
	gomega.NewWithT(t).Expect(engine.Evaluate([]engine.Check{c}, log, engine.LatenessPolicy{})[0].Verdict).To(gomega.Equal(reports.Pass))
}

func TestEvaluateLogTakesTheNewChecks(t *testing.T) {
	g := gomega.NewWithT(t)
	log := oneScenario()
	log.Plan = reports.Plan{
		Timelines: []reports.PlannedTimeline{{ID: "a.one", Area: "a"}},
		Checks: []reports.PlannedCheck{
			{ID: "rule.a.v1", Area: "a", Sentence: "old", Applies: true, Labels: []string{"area:a"}},
			{ID: "rule.dropped.v1", Applies: true}},
	}
	log.End = &reports.End{Lasted: time.Minute, Exit: reports.ExitExpected}
	log.Results = []reports.Result{{Check: "rule.a.v1", Verdict: reports.Pass}}
	changed := checking(late)
	changed.Rule.Description = "new"
	added := ends("added", "a.one")
	again := engine.EvaluateLog([]engine.Check{changed, added}, log, engine.LatenessPolicy{})
	g.Expect(again.Plan.Checks).To(gomega.HaveLen(2))
	g.Expect(again.Plan.Checks[0].Sentence).To(gomega.Equal("new"))
	g.Expect(again.Plan.Checks[1].Area).To(gomega.Equal("a"))
	g.Expect(verdicts(again)).To(gomega.Equal(map[string]reports.Verdict{"rule.a.v1": reports.Fail, "rule.added.v1": reports.Fail}))
	g.Expect(*again.End).To(gomega.Equal(reports.End{Lasted: time.Minute, Exit: reports.ExitFailed}))
	g.Expect(log.Results).To(gomega.HaveLen(1), "the old log is not touched")
}

func TestCanaries(t *testing.T) {
	for _, trust := range []engine.LatenessPolicy{{}, {TrustedLateness: time.Hour, TimedReasons: []string{"never"}}} {
		for _, c := range engine.Canaries(trust) {
			gomega.NewWithT(t).Expect(c.Got).To(gomega.Equal(c.Want), c.ID)
		}
	}
}

func BenchmarkEvaluate(b *testing.B) {
	log := &reports.Log{}
	var checks []engine.Check
	for i := range 60 {
		id := fmt.Sprintf("a.t%d", i)
		log.Ends = append(log.Ends, recorded(id))
		for seq := range 200 {
			log.Events = append(log.Events, event(id, seq, "sample"))
		}
		for j := range 2 {
			checks = append(checks, ends(fmt.Sprintf("c%d-%d", i, j), id))
		}
	}
	b.ReportAllocs()
	for b.Loop() {
		engine.Evaluate(checks, log, engine.LatenessPolicy{})
	}
}

func TestTheFirstFailedAssertionHidesNoLaterFailure(t *testing.T) {
	c := checking(func(g gomega.Gomega, h engine.History) {
		g.Expect(h).To(coded{"text: other", false})
		g.Expect(h).To(coded{"never: it is absent", false})
		if h.Tolerance() == 0 {
			g.Expect(h).To(coded{"too-late: after 21 s", false})
		} else {
			g.Expect(h).To(coded{})
		}
	})
	c.Diagnose = func(engine.Failure) (engine.Diagnosis, bool) { return engine.Diagnosis{}, false }
	known := decision.Expecting(c.ID, []reports.Symptom{{Code: "text"}})

	for name, test := range map[string]struct {
		answer, lateness time.Duration
		unexcused        int
	}{
		"a quick run":    {unexcused: 2},
		"a slow answer":  {answer: 2 * time.Second, unexcused: 1},
		"a late machine": {lateness: 2 * time.Second},
	} {
		log := oneScenario()
		log.Events[2].Kind = reports.KindRequest
		log.Events[2].Received += test.answer
		log.Lateness = []reports.Lateness{{To: test.lateness, Worst: test.lateness}}

		got := engine.Evaluate([]engine.Check{c}, log, engine.LatenessPolicy{TimedReasons: []string{"too-late", "never"}})[0]

		unexcused := decision.Unexcused(reports.CheckResult{ID: c.ID, Verdict: got.Verdict, Symptoms: got.Symptoms}, known)
		if len(got.Symptoms) != 3 || len(unexcused) != test.unexcused {
			t.Errorf("%s: expected %d of 3 symptoms to be new, found %v of %v", name, test.unexcused, unexcused, got.Symptoms)
		}
	}
}
