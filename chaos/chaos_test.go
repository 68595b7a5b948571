package chaos_test

import (
	"context"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/cluster/inprocess"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/reports"
)

var threeNodes = inprocess.Options{Nodes: 3, Line: "2.5"}

// simulate runs a scenario in virtual time, without the strict invariants unless a change adds them.
func simulate(t *testing.T, servers inprocess.Options, s scenario.Scenario, changes ...func(*chaos.Options)) (run *reports.Run) {
	t.Helper()
	var err error
	inprocess.InVirtualTime(func() {
		ctx := context.WithoutCancel(t.Context())
		o := chaos.Options{Scenarios: []scenario.Scenario{s}, Period: chaos.ExplorePeriod}
		o.All, o.Tiers, o.Header.Kind = true, []string{"core", "complete"}, reports.ChaosRun
		if o.Cluster, err = inprocess.Start(ctx, servers); err != nil {
			return
		}
		defer o.Cluster.Close()
		for _, change := range changes {
			change(&o)
		}
		run, err = chaos.Run(ctx, o)
	})
	if err != nil {
		t.Fatal(err)
	}
	return run
}

func shipped(t *testing.T, name string) scenario.Scenario {
	t.Helper()
	found, err := scenario.Find(name)
	if err != nil {
		t.Fatal(err)
	}
	return found[0]
}

func console(run *reports.Run) string {
	var text strings.Builder
	reports.WriteConsole(&text, run, reports.ConsoleOptions{})
	return text.String()
}

func TestAHealthyClusterPassesEveryScenario(t *testing.T) {
	for _, s := range scenario.Shipped() {
		t.Run(s.Name, func(t *testing.T) {
			t.Parallel()
			run := simulate(t, threeNodes, s)
			if needsProcesses := s.Optional && len(run.Timelines) == 0; !needsProcesses && (run.Exit != 0 || run.Summary.Verdicts[reports.Pass] < 14) {
				t.Error(console(run))
			}
		})
	}
}
