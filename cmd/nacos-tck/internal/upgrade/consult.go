package upgrade

import (
	"context"
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
)

// consultPlan returns the warning about an upgrade that is known to break the servers, or "". It tries no data, which would take long.
func (r *Run) consultPlan(ctx context.Context, nodes []*fixtures.Target) string {
	from, fromErr := plan.ParseRelease(nodes[0].Version)
	to, toErr := plan.ParseRelease(r.To)
	if fromErr != nil || toErr != nil || from.Exact() == to.Exact() {
		return ""
	}

	var d plan.Deployment
	for _, node := range nodes {
		d.Nodes = append(d.Nodes, plan.ReadNode(ctx, node))
	}

	return describeProblems(plan.NewPlan(d, from, to))
}

func describeProblems(p plan.Plan) string {
	// A command that skips a stop takes none of the steps of the plan, so the reason for that stop is its problem.
	var lines []string
	problems := p.Problems()
	for _, f := range problems {
		if f.Step == problems[0].Step {
			lines = append(lines, "  problem  "+plaintext.Line(f.Title), "    next   "+plaintext.Line(f.Next))
		}
	}
	if len(lines) == 0 {
		return ""
	}

	return fmt.Sprintf("WARNING: the plan from %s to %s has known problems, unless your upgrade takes the steps that solve them.\n%s\n"+
		"nacos-tck upgrade check --runbook DIR has the whole plan and those steps.\n",
		p.Steps[0].From, p.Steps[len(p.Steps)-1].To, strings.Join(lines, "\n"))
}
