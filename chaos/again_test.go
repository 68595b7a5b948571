package chaos_test

import (
	"cmp"
	"context"
	"errors"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestFurtherRunsClearOnlyADelayThatDoesNotComeAgain(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)

	expiresBetweenBeats := func(b *behaviour.Behaviour) {
		b.Heartbeat.Timeout = time.Second
		b.Heartbeat.CheckPeriod = time.Second
	}
	steady := shipped(t, "steady")

	late := reports.Symptom{Code: "unhealthy"}
	failing := func(s reports.Symptom) reports.CheckResult {
		return reports.CheckResult{ID: "chaos.no-gaps.steady", Area: "steady", Verdict: reports.Fail, Symptoms: []reports.Symptom{s}}
	}
	passing := failing(late)
	passing.Verdict = reports.Pass
	passing.Symptoms = nil
	losing := reports.CheckResult{ID: "chaos.configurations.steady", Area: "steady", Verdict: reports.Fail, Symptoms: []reports.Symptom{{Code: "lost"}}}

	for name, c := range testenv.SomeNamed(t, map[string]struct {
		// selected replaces no-gaps, whose gaps are not severe.
		selected string
		isSevere bool
		// further has the checks of each further run. A run beyond them does not start.
		further [][]reports.CheckResult
		decided string
		exit    int
	}{
		"never again":          {further: [][]reports.CheckResult{{passing}, {passing}}, decided: "flaky: 0 of 2 times", exit: reports.ExitExpected},
		"each time":            {further: [][]reports.CheckResult{{failing(late)}, {failing(late)}}, decided: "failed: 2 of 2 times", exit: reports.ExitFailed},
		"a loss in its place":  {further: [][]reports.CheckResult{{passing, losing}}, decided: "failed: 1 of 1 times", exit: reports.ExitFailed},
		"no further cluster":   {decided: "failed: 1 of 1 times", exit: reports.ExitFailed},
		"it has not recovered": {selected: "chaos.dead-instances", decided: "failed: 1 of 1 times", exit: reports.ExitFailed},
		"a gap beyond the limits": {
			selected: "chaos.live-instances", further: [][]reports.CheckResult{{passing}, {passing}}, isSevere: true,
			decided: "failed: 1 of 1 times", exit: reports.ExitFailed,
		},
	}, 3) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)

			servers := threeNodes
			servers.Defect = expiresBetweenBeats
			if c.selected == "chaos.dead-instances" {
				servers.Defect = keepsRemovedInstances
			}

			runs := 0
			again := func(_ context.Context, number int, _ chaos.Options) (*reports.Run, error) {
				if number > len(c.further) {
					return nil, errors.New("no node has started")
				}
				runs++
				return &reports.Run{Checks: c.further[number-1]}, nil
			}

			run := simulate(t, servers, steady, func(o *chaos.Options) {
				o.Select = []string{cmp.Or(c.selected, "chaos.no-gaps")}
				o.Tiers = nil
				o.Seed = 7
				o.Again = &chaos.Again{Run: again, HasExpectations: true}
			})

			g.Expect(run.Suspects).To(HaveLen(1))
			g.Expect(run.Suspects[0].Evidence()).To(HavePrefix(c.decided))
			g.Expect(run.Exit).To(Equal(c.exit))
			if c.isSevere {
				g.Expect(runs).To(BeZero())
			} else {
				g.Expect(runs).To(Equal(len(c.further)))
			}
		})
	}
}
