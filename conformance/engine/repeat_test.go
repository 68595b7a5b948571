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
		failures   int
		want       reports.Verdict
		recordings int
	}{
		"a slow target fails once":  {isSlow: true, failures: 1, want: reports.Pass, recordings: 2},
		"a slow target fails twice": {isSlow: true, failures: 2, want: reports.Fail, recordings: 2},
		"a slow target passes":      {isSlow: true, want: reports.Pass, recordings: 1},
		"a prompt target fails":     {failures: 1, want: reports.Fail, recordings: 1},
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
				log := run(t, t.Context(), &world{}, engine.Options{}, alone(scenario))
				g := NewWithT(t)
				g.Expect(verdicts(log)).To(HaveKeyWithValue("rule.a.one.v1", test.want))
				g.Expect(recordings).To(Equal(test.recordings))
				g.Expect(log.Statements).To(HaveLen(test.recordings - 1))
			})
		})
	}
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
