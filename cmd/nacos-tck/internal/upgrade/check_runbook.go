package upgrade

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/runbook"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
)

// writeRunbook writes the runbook of a plan, whose findings become steps as far as that runbook solves them.
// It returns further lines about the files.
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

	book.Fitting = fittingRunbooks(p, d, book.Home)
	if d.Data != nil {
		addUsersAndClients(&book, *d.Data)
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

	result := runbook.NotRehearsed
	if !p.MustMove() {
		result += " A rehearsal with your data (nacos-tck upgrade --from … --to … --out …) shows whether an upgrade in place works for you."
	}
	if !p.MustMove() && p.HasProblems() {
		result += " The plan has problems that the steps in place do not solve. Solve them first."
	}

	if err := cmp.Or(os.MkdirAll(f.runbook, 0o755), runbook.RemoveEarlier(f.runbook)); err != nil {
		return "", exit.Usage("--runbook: expected a directory that can be written: %w", err)
	}
	if err := book.Save(f.runbook, result); err != nil {
		return "", exit.Usage("--runbook: expected a directory that can be written: %w", err)
	}

	p.RunbookFile = filepath.Join(f.runbook, book.Fitting[0].RunbookFile())
	for _, other := range book.Fitting[1:] {
		p.RunbookFile += ", " + other.RunbookFile()
	}
	if mismatch := book.Home.Mismatch(); mismatch != "" && !p.MustMove() {
		return mismatch + "\n", nil
	}
	return "", nil
}

// fittingRunbooks returns the runbooks that may fit the deployment and the advice of its plan, the likeliest first.
func fittingRunbooks(p *plan.Plan, d plan.Deployment, home runbook.Home) []runbook.Platform {
	switch {
	case p.MustMove():
		return []runbook.Platform{runbook.Move}
	case d.Home == nil && p.Move != "":
		return append(slices.Clone(runbook.Platforms), runbook.Move)
	case d.Home == nil:
		return runbook.Platforms
	case p.MayHaveToMove():
		return []runbook.Platform{home.Platform, runbook.Move}
	}
	return []runbook.Platform{home.Platform}
}

func addUsersAndClients(book *runbook.Runbook, data snapshot.Snapshot) {
	for _, user := range data.Users {
		if user.Name != "nacos" {
			book.Users = append(book.Users, user.Name)
		}
	}
	for _, host := range data.ClientHosts() {
		book.Clients = lists.Unique(append(book.Clients, host.Address))
	}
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
