package engine_test

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

// droppingScenario has some lost exchanges in each of its first recordings, and then fails.
func droppingScenario(id string, recordings int, lost []any) timeline {
	scenario := scenarioOf(id, func(_ context.Context, _ string, rec *engine.Recorder) error {
		recordings--
		if recordings < 0 {
			rec.Mark("end")
			return nil
		}

		for _, exchange := range lost {
			rec.Record(reports.KindRequest, "write", time.Now(), time.Now(), exchange)
		}
		return nil
	})
	scenario.Repeatable = true
	return scenario
}

func TestOnlyOneDroppedConnectionPassesABaseline(t *testing.T) {
	overHTTP := map[string]string{"method": "POST", "err": "EOF"}
	overGRPC := map[string]string{"err": "connection closed"}

	for name, test := range map[string]struct {
		scenarios, recordings int
		lost                  []any
		exit                  int
	}{
		"one request":                      {1, 1, []any{overHTTP}, reports.ExitExpected},
		"three requests on one connection": {1, 1, []any{overGRPC, overGRPC, overGRPC}, reports.ExitExpected},
		"two connections":                  {1, 1, []any{overHTTP, overHTTP}, reports.ExitFailed},
		"two scenarios":                    {2, 1, []any{overHTTP}, reports.ExitFailed},
		"both recordings":                  {1, 2, []any{overHTTP}, reports.ExitFailed},
		"another failure":                  {1, 1, nil, reports.ExitFailed},
	} {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			baseline := &reports.Baseline{Verdicts: map[string]reports.Verdict{}}
			var scenarios []timeline
			for i := range test.scenarios {
				id := fmt.Sprint("a.s", i)
				scenarios = append(scenarios, droppingScenario(id, test.recordings, test.lost))
				baseline.Verdicts["rule."+id+".v1"] = reports.Pass
			}
			plan, err := engine.NewPlan([]suite{alone(scenarios...)}, engine.Options{})
			g.Expect(err).To(Succeed())

			log, err := engine.Run(t.Context(), engine.Session[string]{Plan: plan, Environment: &world{}, Header: reports.Header{Baseline: baseline}})

			g.Expect(err).To(Succeed())
			g.Expect(log.End.Exit).To(Equal(test.exit), name)
		})
	}
}
