// Package v658cf973 has programs that use the names of that release whose types have moved since. They also pass at that commit: do
// not adapt them, and import nothing that it lacks.
package v658cf973

import (
	"context"
	"errors"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/cluster"
	"github.com/nacos-tck/nacos-tck/chaos/cluster/inprocess"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

// ownCluster is a program's own implementation of cluster.Cluster. It can only kill nodes, and notes what it is asked for.
type ownCluster struct {
	servers *inprocess.Cluster
	faults  []cluster.Fault
	undone  int
}

func (c *ownCluster) Nodes() []*fixtures.Target { return c.servers.Nodes() }
func (c *ownCluster) Close() error              { return c.servers.Close() }

func (c *ownCluster) CanInject(f cluster.Fault) error {
	if f.Kind != cluster.Kill {
		return errors.New("this cluster can only kill")
	}
	return nil
}

func (c *ownCluster) Inject(ctx context.Context, f cluster.Fault) (cluster.Undo, error) {
	undo, err := c.servers.Inject(ctx, f)
	c.faults = append(c.faults, f)
	return func(ctx context.Context) (cluster.Effect, error) {
		c.undone++
		return undo(ctx)
	}, err
}

// simulate runs chaos on reference servers in virtual time. wrap returns the cluster that the run gets.
func simulate(g *WithT, servers inprocess.Options, o chaos.Options, wrap func(*inprocess.Cluster) cluster.Cluster) (run *reports.Run) {
	var err error
	inprocess.InVirtualTime(func() {
		var started *inprocess.Cluster
		if started, err = inprocess.Start(context.Background(), servers); err != nil {
			return
		}
		o.Cluster = wrap(started)
		defer o.Cluster.Close()
		o.Period = chaos.ExplorePeriod
		o.Tiers = []string{"core", "complete"}
		run, err = chaos.Run(context.Background(), o)
	})
	g.Expect(err).To(Succeed())
	return run
}

func TestChaosOnAnOwnCluster(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	o := chaos.Options{Scenarios: []scenario.Scenario{
		{Name: "kill-one", Steps: []scenario.Step{{Fault: cluster.Kill, Nodes: "1", For: "10s"}}},
		{Name: "cut-off", Steps: []scenario.Step{{Fault: cluster.Partition, Nodes: "1", Port: cluster.RaftPort, For: "10s"}}},
	}}
	o.Header.Kind = reports.ChaosRun
	own := &ownCluster{}
	run := simulate(g, inprocess.Options{Nodes: 3, Line: "2.5"}, o, func(servers *inprocess.Cluster) cluster.Cluster {
		own.servers = servers
		return own
	})
	g.Expect(run.Exit).To(Equal(reports.ExitExpected))
	g.Expect(run.Summary.Verdicts[reports.Pass]).To(BeNumerically(">", 10))
	g.Expect(own.faults).To(Equal([]cluster.Fault{{Kind: cluster.Kill, Nodes: []int{1}}}))
	g.Expect(own.undone).To(Equal(1))
	g.Expect(own.faults[0].Links(2)).To(ConsistOf(cluster.Link{From: 0, To: 1}, cluster.Link{From: 1, To: 0}))
}

func TestRehearsalOfAnUpgrade(t *testing.T) {
	t.Parallel()
	g := NewWithT(t)
	o := chaos.Options{Scenarios: []scenario.Scenario{chaos.Rehearsal(1)}, Path: []cluster.UpgradeStep{{Version: "3.0"}}}
	o.Header.Kind = reports.UpgradeRun
	servers := inprocess.Options{Nodes: 3, Line: "2.5", Upgrade: "3.0"}
	run := simulate(g, servers, o, func(c *inprocess.Cluster) cluster.Cluster { return c })
	g.Expect(run.Checks).To(ContainElement(And(HaveField("ID", "chaos.upgraded.upgrade"), HaveField("Verdict", reports.Pass))))
}
