package launch

import (
	"cmp"
	"context"
	"fmt"

	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/poll"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// RestartEach stops and starts one node after the other, and returns when a write can be read at all of them again.
func (o Options) RestartEach(ctx context.Context, c cluster.Cluster) error {
	nodes := c.Nodes()
	for i := range nodes {
		o.Say("restarting node %d", i)
		start, err := c.Inject(ctx, cluster.Fault{Kind: cluster.Stop, Nodes: []int{i}})
		if err == nil {
			_, err = start(ctx)
		}
		if err == nil {
			err = o.awaitReturn(ctx, c, i)
		}
		if err != nil {
			return fmt.Errorf("expected node %d to restart with its old version: %w", i, cmp.Or(ctx.Err(), err))
		}
	}
	return o.awaitWrites(ctx, nodes)
}

func (o Options) awaitReturn(ctx context.Context, c cluster.Cluster, node int) (problem error) {
	poll.Until(ctx, cmp.Or(o.Wait, DefaultWait), readyPause, func() bool {
		if m, sees := c.(cluster.Monitor); sees && m.Ended(ctx, node) != "" {
			problem = fmt.Errorf("it ended: %s", m.Ended(ctx, node))
			return true
		}
		if problem = checkAnswers(ctx, c.Nodes()[node]); problem == nil {
			problem = checkMembers(ctx, c.Nodes())
		}
		return problem == nil
	})
	return problem
}

func checkAnswers(ctx context.Context, node *fixtures.Target) error {
	var a api.Answer
	for _, v := range []*api.Version{api.V1, api.V3} {
		a = ask(ctx, node, v.ListInstances(api.Service{Namespace: api.DefaultNamespace, Group: api.DefaultGroup, Name: "nacos-tck-ready"}))
		if _, isList := a.Hosts(); isList || a.IsNotFound() {
			return nil
		}
	}
	return fmt.Errorf("it answers %d %.200s%s", a.Status, a.Body, a.Err)
}
