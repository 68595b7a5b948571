package chaos_test

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/inprocess"
)

// interrupting ends the run as soon as a fault is injected, and notes all faults.
type interrupting struct {
	cluster.Cluster
	interrupt func()
	faults    []cluster.Fault
}

func (c *interrupting) Inject(ctx context.Context, f cluster.Fault) (cluster.Undo, error) {
	defer c.interrupt()
	c.faults = append(c.faults, f)
	return c.Cluster.Inject(ctx, f)
}

func TestAnInterruptedRunRestartsARemovedNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		servers, err := inprocess.Start(t.Context(), threeNodes)
		if err != nil {
			t.Fatal(err)
		}
		defer servers.Close()
		ctx, interrupt := context.WithCancel(t.Context())
		defer interrupt()
		c := &interrupting{Cluster: servers, interrupt: interrupt}
		o := chaos.Options{Scenarios: []scenario.Scenario{shipped(t, "remove-node")}, Cluster: c, Period: chaos.ExplorePeriod}
		o.All = true
		if _, err := chaos.Run(ctx, o); err != nil {
			t.Fatal(err)
		}
		if len(c.faults) != 2 || c.faults[1].Kind != cluster.Stop || !slices.Equal(c.faults[1].Nodes, c.faults[0].Nodes) {
			t.Errorf("expected the removal and a restart of the same node, found %v", c.faults)
		}
	})
}

// Line 1.4 has no gRPC connections, whose end would show even the shortest restart.
func TestAHealthyClusterWithoutGRPCPassesARemoval(t *testing.T) {
	t.Parallel()
	if run := simulate(t, inprocess.Options{Nodes: 3, Line: "1.4"}, shipped(t, "remove-node")); run.Exit != 0 {
		t.Error(console(run))
	}
}
