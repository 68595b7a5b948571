package upgrade

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/runbook"
)

// writeRunbook writes the runbook of a plan, whose findings become steps as far as that runbook solves them.
// It returns a line that names the file for the platform of the user.
func (f *checkFlags) writeRunbook(p *plan.Plan, d plan.Deployment) (string, error) {
	if p.IsDowngrade() {
		return "", exit.Usage("--runbook: expected an upgrade, found a downgrade: the runbook of the upgrade has its rollback")
	}

	p.TakeRunbook()
	book := runbook.Runbook{Deployment: f.describe(p.Setup, d)}
	book.Home = runbook.HomeOf(d.Home, p.Steps[0].From.Exact())
	if p.Setup.IsDatabaseAssumed {
		book.Assumptions = append(book.Assumptions, "The servers are a cluster with MySQL. If they are not, add --target or --home.")
	}

	for i, s := range p.Steps {
		hop := runbook.Hop{From: s.From.Exact(), To: s.To.Exact(), Schema: s.SQL, Edits: s.Edits, FindingsBack: plan.RollbackFindings(d, s.From, s.To)}
		for _, each := range p.Findings {
			if each.Step == i+1 {
				hop.Findings = append(hop.Findings, each)
			}
		}
		book.Hops = append(book.Hops, hop)
	}

	result := runbook.NotRehearsed + " A rehearsal with your data (nacos-tck upgrade --from … --to … --out …) shows whether it works for you."
	if p.HasProblems() {
		result += " The plan has problems that these steps do not solve. Solve them first."
	}

	err := os.MkdirAll(f.runbook, 0o755)
	if err == nil {
		err = book.Save(f.runbook, result)
	}
	if err != nil {
		return "", exit.Usage("--runbook: expected a directory that can be written: %w", err)
	}

	file := filepath.Join(f.runbook, book.Home.Platform.RunbookFile())
	return strings.TrimSpace("Written, and not rehearsed: "+file+"\n"+book.Home.Mismatch()) + "\n", nil
}

// describe prefers what the running servers show to their files and their snapshot.
func (f *checkFlags) describe(setup plan.Setup, d plan.Deployment) runbook.Deployment {
	described := runbook.Deployment{
		ContextPath: "/nacos", IsCluster: setup.IsCluster, HasDatabase: setup.HasDatabase, NeedsLogin: setup.NeedsLogin || f.target.User != "",
	}
	if d.Home != nil {
		described.ContextPath = d.Home.ContextPath()
	}
	if d.Data != nil {
		ofClients, ofAdministrators, _ := d.Data.Logins()
		described.NeedsLogin = described.NeedsLogin || ofClients || ofAdministrators
		described.Addresses = d.Data.Addresses()
	}

	if len(d.Nodes) > 0 {
		described.ContextPath = d.Nodes[0].ContextPath
		described.Addresses = d.Addresses()
	}
	described.ContextPath = strings.TrimSuffix(described.ContextPath, "/")

	return described
}

// recheck is the check that a runbook makes before it stops a node.
func recheck(c *cobra.Command, d plan.Deployment, from, to plan.Release) error {
	passes, err := runbook.Recheck(c.OutOrStdout(), c.InOrStdin(), d.Schema, from, to)
	if err != nil || passes {
		return exit.Default(reports.ExitUsage, err)
	}
	return exit.With(reports.ExitFailed, nil)
}
