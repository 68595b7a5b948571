package engine_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestOnlyDoubtfulFailuresAreRecordedAgain(t *testing.T) {
	for name, test := range map[string]struct {
		isSlow     bool
		disturbed  string
		failures   int
		want       reports.Verdict
		recordings int
	}{
		"a slow target fails once":      {isSlow: true, failures: 1, want: reports.Pass, recordings: 2},
		"a slow target fails twice":     {isSlow: true, failures: 2, want: reports.Fail, recordings: 2},
		"a slow target passes":          {isSlow: true, want: reports.Pass, recordings: 1},
		"a disturbed write fails once":  {disturbed: "instances", failures: 1, want: reports.Pass, recordings: 2},
		"a disturbed write fails twice": {disturbed: "instances", failures: 2, want: reports.Fail, recordings: 2},
		"another write is disturbed":    {disturbed: "locks", failures: 1, want: reports.Fail, recordings: 1},
		"a prompt target fails":         {failures: 1, want: reports.Fail, recordings: 1},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				recordings := 0
				scenario := scenarioOf("a.one", func(_ context.Context, _ string, rec *engine.Recorder) error {
					if test.isSlow {
						rec.Delayed()
					}
					if recordings++; recordings > test.failures {
						rec.Mark("end")
					}
					return nil
				})
				scenario.Repeatable = true
				scenario.Writes = []string{"instances"}
				log := run(t, t.Context(), &world{}, engine.Options{Disturbed: map[string]string{test.disturbed: "of a reload"}}, alone(scenario))
				g := NewWithT(t)
				g.Expect(verdicts(log)).To(HaveKeyWithValue("rule.a.one.v1", test.want))
				g.Expect(recordings).To(Equal(test.recordings))
				g.Expect(log.Statements).To(HaveLen(test.recordings - 1))
			})
		})
	}
}

func TestAPrerequisiteThatIsMissingTwiceIsNotBlamedOnSlowness(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		answerTime := 5 * time.Second
		scenario := scenarioOf("a.one", func(_ context.Context, _ string, rec *engine.Recorder) error {
			sent := time.Now()
			time.Sleep(answerTime)
			rec.Record(reports.KindRequest, "read", sent, time.Now(), nil)

			answerTime = 0
			return engine.Untestable("a UDP port is needed")
		})
		scenario.Repeatable = true

		log := run(t, t.Context(), &world{}, engine.Options{}, alone(scenario))

		NewWithT(t).Expect(verdicts(log)).To(HaveKeyWithValue("rule.a.one.v1", reports.Untestable))
	})
}

func TestAPauseOfTheTargetIsNoLoss(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		resumed := time.Now().Add(40 * time.Second)
		w := &world{alive: func(ctx context.Context) error {
			if time.Now().Before(resumed) {
				<-ctx.Done()
			}
			return ctx.Err()
		}}
		log := run(t, t.Context(), w, engine.Options{}, alone(lasting("a.long", 20*time.Second)))
		NewWithT(t).Expect(log.End.Exit).To(Equal(reports.ExitExpected))
	})
}

// TestOnlyASteadyTargetIsTooLateTwice has a check that misses its limit narrowly in both recordings.
func TestOnlyASteadyTargetIsTooLateTwice(t *testing.T) {
	for slowest, want := range map[time.Duration]reports.Verdict{
		10 * time.Millisecond: reports.Fail, 150 * time.Millisecond: reports.Inconclusive,
	} {
		synctest.Test(t, func(t *testing.T) {
			scenario := scenarioOf("a.one", func(_ context.Context, _ string, rec *engine.Recorder) error {
				rec.Delayed()
				for _, took := range []time.Duration{5 * time.Millisecond, 5 * time.Millisecond, slowest} {
					rec.Record(reports.KindRequest, "read", time.Now(), time.Now().Add(took), nil)
				}
				return nil
			})
			scenario.Repeatable = true
			check := ends("a.one", "a.one")
			check.Verify = func(g Gomega, h engine.History) {
				if h.Tolerance() > time.Second {
					g.Expect(h).To(coded{})
				} else {
					g.Expect(h).To(coded{message: "too-late: it came late"})
				}
			}
			suites := []suite{{Area: "a", Scenarios: []timeline{scenario}, Checks: []engine.Check{check}}}
			plan, err := engine.NewPlan(suites, engine.Options{LatenessPolicy: engine.LatenessPolicy{TimedReasons: []string{"too-late"}}})
			g := NewWithT(t)
			g.Expect(err).NotTo(HaveOccurred())
			log, err := engine.Run(t.Context(), engine.Session[string]{Plan: plan, Environment: &world{}})
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(verdicts(log)).To(HaveKeyWithValue(check.ID, want))
		})
	}
}

func TestATargetThatAnswersScenariosIsNotLost(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		recovered := time.Now().Add(2 * time.Minute)
		w := &world{alive: func(ctx context.Context) error {
			if time.Now().Before(recovered) {
				<-ctx.Done()
			}
			return ctx.Err()
		}}
		scenario := lasting("a.long", 2*time.Minute)
		scenario.Run = func(_ context.Context, _ string, rec *engine.Recorder) error {
			for time.Now().Before(recovered) {
				time.Sleep(time.Second)
				rec.Record(reports.KindSample, "read", time.Now(), time.Now(), nil)
			}
			rec.Mark("end")
			return nil
		}
		NewWithT(t).Expect(run(t, t.Context(), w, engine.Options{}, alone(scenario)).End.Exit).To(Equal(reports.ExitExpected))
	})
}

func TestSlowAnswersExplainAScenarioThatDoesNotEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		scenario := scenarioOf("a.one", func(ctx context.Context, _ string, rec *engine.Recorder) error {
			for ctx.Err() == nil {
				sent := time.Now()
				time.Sleep(5 * time.Second)
				rec.Record(reports.KindRequest, "read", sent, time.Now(), nil)
			}
			return nil
		})
		log := run(t, t.Context(), &world{}, engine.Options{}, alone(scenario))
		NewWithT(t).Expect(verdicts(log)).To(HaveKeyWithValue("rule.a.one.v1", reports.Inconclusive))
	})
}

func TestATimeoutProvesNothingIfOtherAnswersTookSeconds(t *testing.T) {
	timeout := map[string]string{"err": "context deadline exceeded"}
	for name, c := range map[string]struct {
		other   time.Duration
		answer  any
		verdict reports.Verdict
	}{
		"timeout of a slow server":  {3 * time.Second, timeout, reports.Inconclusive},
		"timeout of a quick server": {50 * time.Millisecond, timeout, reports.Fail},
		"wrong and slow answers":    {3 * time.Second, nil, reports.Fail},
	} {
		synctest.Test(t, func(t *testing.T) {
			scenario := scenarioOf("a.one", func(_ context.Context, _ string, rec *engine.Recorder) error {
				now := time.Now()
				rec.Record(reports.KindSample, "read", now, now.Add(c.other), nil)
				rec.Record(reports.KindRequest, "write", now, now.Add(10*time.Second), c.answer)
				return nil
			})
			log := run(t, t.Context(), &world{}, engine.Options{}, alone(scenario))
			NewWithT(t).Expect(verdicts(log)).To(HaveKeyWithValue("rule.a.one.v1", c.verdict), name)
		})
	}
}
