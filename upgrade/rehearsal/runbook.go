package rehearsal

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/cluster"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/plan/trial"
	"github.com/nacos-tck/nacos-tck/upgrade/runbook"
)

// newRunbook plans each step for the old servers of the rehearsal, which have the data of the user by now.
func (r *Rehearsal) newRunbook(ctx context.Context, nodes []*fixtures.Target, path []cluster.UpgradeStep) runbook.Runbook {
	book := runbook.Runbook{Differences: r.differences, Deployment: runbook.Deployment{
		ContextPath: strings.TrimSuffix(r.original.contextPath(), "/"), IsCluster: len(nodes) > 1,
		HasDatabase: r.Spec.MySQL != "" || r.original.database() != "", NeedsLogin: r.original.needsLogin() || r.Spec.User != "",
	}}
	book.RanOnMySQL = r.Spec.MySQL != ""
	for _, n := range r.original.nodes {
		book.Addresses = append(book.Addresses, n.Address)
		book.Version = cmp.Or(book.Version, release.Name(n.Version))
	}
	d := plan.Deployment{Home: r.original.home}
	if !r.data.isSample {
		d.Data = &r.data.snapshot
	}
	read := plan.ReadNode
	if !book.IsCluster { // the reference server of a rehearsal always says that it is in a cluster
		read = plan.ReadSingleServer
	}
	for _, node := range nodes {
		d.Nodes = append(d.Nodes, read(ctx, node))
	}
	from := release.Name(nodes[0].Version)
	book.Home = runbook.HomeOf(d.Home, cmp.Or(book.Version, from))
	for _, step := range path {
		if step.Rollback {
			book.Hops[len(book.Hops)-1].WentBack = true
			continue
		}
		to := release.Name(step.Version)
		hop := planHop(ctx, d, from, to)
		if book.RanOnMySQL || len(step.Schema) > 0 || !book.HasDatabase { // the schemas of the releases outrank the rules
			hop.Schema = step.Schema
		}
		book.Hops = append(book.Hops, hop)
		book.HasDatabase = book.HasDatabase || len(step.Schema) > 0
		from = to
	}
	return book
}

// planHop has no findings for a version that is not known.
func planHop(ctx context.Context, d plan.Deployment, from, to string) runbook.Hop {
	hop := runbook.Hop{From: from, To: to}
	older, fromErr := plan.ParseRelease(from)
	newer, toErr := plan.ParseRelease(to)
	if fromErr != nil || toErr != nil {
		return hop
	}

	p, _ := trial.Plan(ctx, d, older, newer) // an interrupted run writes no runbook to follow
	if len(p.Steps) == 1 {                   // a runbook that skips a stop does not take the steps of the plan
		p.TakeRunbook()
		hop.Edits = p.Steps[0].Edits
	}

	// The ports are those of the rehearsal. The first command of the runbook judges the ports of the user.
	hop.Findings = slices.DeleteFunc(p.Findings, func(f plan.Finding) bool { return f.ID == plan.PortConflict })
	hop.FindingsBack = plan.RollbackFindings(d, older, newer)
	hop.Schema = plan.Statements(d.Home, older, newer)

	return hop
}

// runbookStatement lists the steps for the report. Without files, it also has the SQL, which would otherwise be lost.
func runbookStatement(book runbook.Runbook, writesFiles bool) reports.Statement {
	s := reports.Statement{Topic: reports.TopicRunbook, Kind: reports.StatementNote, Details: book.Outline()}
	if writesFiles {
		s.Text = "Runbook: " + reports.RunbookFile + " has these steps with their rollback, and " + reports.SchemaFile + " the SQL. " +
			runbook.OtherPlatforms
		s.Files = []string{reports.RunbookFile, reports.SchemaFile}
		return s
	}
	s.Text = "Runbook: with --out, the rehearsal writes these steps to a file, with their commands and the rollback."
	for _, hop := range book.Hops {
		for _, statement := range hop.Schema {
			s.Details = append(s.Details, "SQL for "+cmp.Or(hop.To, "the next version")+": "+statement+";")
		}
	}
	return s
}

// SaveRunbook begins the runbook with the result, so that nobody follows a rehearsal that has failed without knowing it.
func (r *Rehearsal) SaveRunbook(dir string, run *reports.Run) error {
	result := "Result of the rehearsal: " + run.Conclusion() + "."
	if at := slices.IndexFunc(run.Statements, func(s reports.Statement) bool { return s.Topic == "upgrade" }); at >= 0 {
		result += " " + run.Statements[at].Text
	}
	if run.Exit != reports.ExitExpected {
		result += " Do not take these steps before you have read " + reports.HTMLFile + ", and know how to deal with what it says."
	}

	return r.runbook.Save(dir, result)
}
