package chaos_test

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

// overloadedUntil lets the machine be overloaded until some runs of a scenario have ended.
func overloadedUntil(runs int, o *chaos.Options) {
	finished := o.Finished
	o.Finished = func(v chaos.Verdict) {
		runs--
		finished(v)
	}
	o.SetLateness(func() history.Lateness {
		if runs > 0 {
			return history.Lateness{Share: 0.9}
		}
		return history.Lateness{}
	})
}

func TestAScenarioThatAnOverloadHasSpoiledRunsOnceMore(t *testing.T) {
	failsBetweenBeats := inprocess.Options{Nodes: 1, Line: "1.4", Defect: func(b *behaviour.Behaviour) {
		b.Heartbeat.Timeout = time.Second
		b.Heartbeat.CheckPeriod = time.Second
	}}
	type clusters = []inprocess.Options

	for name, row := range map[string]struct {
		clusters   clusters
		overloaded int
		budget     time.Duration
		exit       int
	}{
		"the violation does not come again": {clusters{failsBetweenBeats, sound}, 1, 0, reports.ExitExpected},
		"it comes again":                    {clusters{failsBetweenBeats, failsBetweenBeats}, 1, 0, reports.ExitFailed},
		"the machine stays overloaded":      {clusters{failsBetweenBeats, failsBetweenBeats}, 2, 0, reports.ExitInconclusive},
		"there is no violation":             {clusters{sound}, 1, 0, reports.ExitExpected},
		"the run has a budget":              {clusters{failsBetweenBeats}, 1, time.Hour, reports.ExitInconclusive},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			run, verdicts := runOnSupplyWith(t, func(o *chaos.Options) {
				o.Scenarios = o.Scenarios[:1]
				o.Labels = "!" + chaos.LabelReadBack
				o.Budget = row.budget
				overloadedUntil(row.overloaded, o)
			}, row.clusters...)

			g := NewWithT(t)
			g.Expect(run.Exit).To(Equal(row.exit), console(run))
			g.Expect(verdicts).To(HaveLen(len(row.clusters)))
			if len(row.clusters) > 1 {
				g.Expect(run.Statements).To(ContainElement(HaveField("Details", HaveExactElements(ContainSubstring("unhealthy")))))
			}
		})
	}
}

func TestAScenarioWithASevereViolationIsNotRepeated(t *testing.T) {
	for _, row := range []struct {
		scenario, invariant string
		defect              func(*behaviour.Behaviour)
	}{
		{"partition-leader", "persistent-instances", func(b *behaviour.Behaviour) { b.Cluster.AppliesMissedWrites = false }},
		{"steady", "unchanged", func(b *behaviour.Behaviour) { b.Cluster.SyncsAttributes = false }},
	} {
		t.Run(row.invariant, func(t *testing.T) {
			t.Parallel()
			servers := threeNodes
			servers.Defect = row.defect

			run, verdicts := runOnSupplyWith(t, func(o *chaos.Options) {
				o.Scenarios = []scenario.Scenario{shipped(t, row.scenario)}
				o.Select = []string{"chaos." + row.invariant}
				overloadedUntil(1, o)
			}, servers)

			g := NewWithT(t)
			g.Expect(verdicts).To(HaveExactElements(ContainSubstring("inconclusive: " + row.invariant)))
			g.Expect(run.Exit).To(Equal(reports.ExitInconclusive))
		})
	}
}

func TestAKnownFailureStaysOneOnAnOverloadedMachine(t *testing.T) {
	for code, exit := range map[string]int{"not-removed": reports.ExitExpected, "another-code": reports.ExitInconclusive} {
		t.Run(code, func(t *testing.T) {
			t.Parallel()
			run := simulate(t, keepsTheDead, shipped(t, "steady"), func(o *chaos.Options) {
				o.Select = []string{"chaos.dead-instances"}
				o.Expectations = []reports.Expectation{{Check: "chaos.dead-instances.steady", Verdict: reports.Fail, Code: code, MayPass: true}}
				o.SetLateness(func() history.Lateness { return history.Lateness{Share: 0.9} })
			})

			NewWithT(t).Expect(run.Exit).To(Equal(exit), console(run))
		})
	}
}
