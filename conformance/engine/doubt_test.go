package engine_test

import (
	"testing"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestResultsOnAnOverloadedMachine(t *testing.T) {
	const s = time.Second
	overload := []reports.Lateness{{From: 10 * s, To: 14 * s, Worst: s / 2}, {From: 30 * s, To: 34 * s, Worst: s / 10}}
	for name, c := range map[string]struct {
		planned            time.Duration // the scenario takes a minute
		lateness           []reports.Lateness
		withFaults         bool
		failed, untestable reports.Verdict
	}{
		"overloaded":            {54 * s, overload, false, reports.Inconclusive, reports.Inconclusive},
		"nearly as planned":     {55 * s, overload, false, reports.Fail, reports.Inconclusive},
		"with faults":           {5 * s, overload, true, reports.Fail, reports.Untestable},
		"delayed by the server": {5 * s, nil, false, reports.Fail, reports.Untestable},
		"late once":             {5 * s, overload[:1], false, reports.Fail, reports.Untestable},
		"always a little late":  {5 * s, []reports.Lateness{{To: 60 * s, Worst: s / 10}}, false, reports.Fail, reports.Untestable},
		"overloaded afterwards": {5 * s, []reports.Lateness{{From: 59 * s, To: 90 * s, Worst: s}}, false, reports.Fail, reports.Untestable},
	} {
		t.Run(name, func(t *testing.T) {
			g := gomega.NewWithT(t)
			log := oneScenario()
			log.Plan.Timelines, log.Lateness = []reports.PlannedTimeline{{ID: "a.one", Lasts: c.planned}}, c.lateness
			verdict := func(failure string) reports.Verdict {
				check := checking(func(g gomega.Gomega, h engine.History) { g.Expect(h).To(coded{failure, false}) })
				check.WithFaults = c.withFaults
				return engine.Evaluate([]engine.Check{check}, log, engine.LatenessPolicy{})[0].Verdict
			}
			g.Expect(verdict("")).To(gomega.Equal(reports.Pass))
			g.Expect(verdict("missing: no instance")).To(gomega.Equal(c.failed))
			log.Ends[0].Outcome = reports.OutcomeUntestable
			g.Expect(verdict("")).To(gomega.Equal(c.untestable))
		})
	}
}
