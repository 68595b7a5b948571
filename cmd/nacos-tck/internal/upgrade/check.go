package upgrade

import (
	"cmp"
	"fmt"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/internal/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/internal/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/internal/upgrade/plan/trial"
	"github.com/nacos-tck/nacos-tck/internal/upgrade/runbook"
	"github.com/nacos-tck/nacos-tck/reports"
)

type checkFlags struct {
	target                       cli.TargetFlags
	from, to, home, schema       string
	snapshot, runbook            string
	rate                         int
	json, trialSettings, recheck bool
}

func newCheck() *cobra.Command {
	var f checkFlags
	c := &cobra.Command{
		Use:   "check",
		Short: "List what is known to break between two versions",
		Long: `Plan an upgrade: its intermediate versions, what is known to break, and what to do at each step. It only reads.

With --target or --snapshot, it tries your data on the reference server of each version, and names what it refuses or reads differently.

A problem will break this deployment, and makes the exit code 1. A note is something to check by hand: servers do not show their
properties, logs and database, so name these with --home and --schema.

--runbook writes the commands for the plan, without a rehearsal. Problems that the runbook fixes no longer cause exit code 1.`,
		Example: `  nacos-tck upgrade check --target nacos-0,nacos-1,nacos-2 --to 3.0.3 --home /opt/nacos --schema schema.sql
  nacos-tck upgrade check --snapshot before.yaml --home compose.yaml --to 3.2.2
  nacos-tck upgrade check --from 1.4.8 --to 2.5.1 --runbook upgrade`,
		Args: help.NoArguments("name the servers with --target, and the new version with --to"),
		RunE: func(c *cobra.Command, _ []string) error { return f.run(c) },
	}
	flags := c.Flags()
	flags.StringVar(&f.to, "to", "", "new `version`: 3.0.3")
	flags.StringVar(&f.from, "from", "", "old `version`; default: that of --target, --snapshot or the image in --home")
	flags.StringVar(&f.home, "home", "", "`path` of your settings: the directory of a node, a Compose file, or a Kubernetes manifest")
	flags.StringVar(&f.schema, "schema", "", "`file` with the tables of the database, from mysqldump --no-data")
	flags.StringVar(&f.snapshot, "snapshot", "", "`file` of nacos-tck snapshot with the data to try; default: the data of --target")
	flags.StringVar(&f.runbook, "runbook", "", "write runbook.md with its functions and SQL to a `directory`")
	flags.IntVar(&f.rate, "read-rate", capture.DefaultRate, "most `requests` per second while the data of --target is read; 0 for no limit")
	help.Alias(flags, "rate", "read-rate")
	flags.BoolVar(&f.json, "json", false, "print JSON")
	flags.BoolVar(&f.trialSettings, "trial-settings", false, "for the functions of a runbook: turn the settings on the input into those of a trial")
	flags.BoolVar(&f.recheck, "recheck", false, "for the functions of a runbook: judge only --schema, or the settings on the input")
	help.Hide(c, "trial-settings", "recheck")
	cli.AcceptURLArgument(c)
	f.target.RegisterURL(c)
	f.target.RegisterAccess(c)
	return c
}

func (f *checkFlags) run(c *cobra.Command) error {
	to, err := plan.ParseRelease(f.to)
	if err != nil {
		return exit.Usage("--to: %w", err)
	}
	if f.trialSettings {
		return exit.Default(reports.ExitUsage, runbook.WriteTrialSettings(c.OutOrStdout(), c.InOrStdin(), to.Exact()))
	}
	if f.from+f.snapshot+f.home == "" && f.target.IsReference() {
		return exit.Usage("expected the servers (--target), their data (--snapshot) or their version (--from), found neither")
	}
	if f.rate < 0 {
		return exit.Usage("--read-rate: expected a number of requests per second, or 0 for no limit, found %d", f.rate)
	}
	if f.runbook != "" {
		if err := runbook.CheckReplaceable(f.runbook); err != nil {
			return exit.Usage("--runbook: %w", err)
		}
	}

	d, err := f.read(c)
	if err != nil {
		return err
	}
	if len(d.Nodes) > 0 {
		f.from = cmp.Or(f.from, d.Nodes[0].Version)
	} else if d.Data != nil {
		f.from = cmp.Or(f.from, d.Data.Version())
	}
	if f.from == "" && d.Home != nil {
		if f.from, err = versionOfImages(d.Home); err != nil {
			return err
		}
	}

	from, err := plan.ParseRelease(f.from)
	if err != nil {
		return exit.Usage("the old version: %w; name it with --from", err)
	}
	if f.recheck {
		return recheck(c, d, from, to)
	}

	p, err := trial.Plan(c.Context(), d, from, to)
	if err != nil {
		return exit.With(reports.ExitInterrupted, err)
	}

	if err := addCatalogue(&p); err != nil {
		return exit.Defect(err)
	}

	written := ""
	if f.runbook != "" {
		if err := f.writeRunbook(&p, d); err != nil {
			return err
		}
		written = "Written, and not rehearsed: " + filepath.Join(f.runbook, reports.RunbookFile) + "\n"
	}

	code := reports.ExitExpected
	if p.HasProblems() {
		code = reports.ExitFailed
	}

	text := p.Text()
	if cli.Verbose(c) {
		text = p.VerboseText()
	} else if !p.HasProblems() {
		text = p.ShortText()
	}

	if f.json {
		err = cli.WriteJSON(c.OutOrStdout(), map[string]any{
			"from": f.from, "to": f.to, "findings": p.Findings, "steps": p.Steps, "notExamined": p.NotExamined, "tool": cli.ThisTool(),
			"move": p.Move, "unresolved": append([]string{}, p.Unresolved...), "changes": p.Changes, "defects": p.Defects,
		})
	} else {
		_, err = fmt.Fprintf(c.OutOrStdout(), "%s%sChecked with %s.\n", text, written, cli.ThisTool().Title())
	}
	return cmp.Or(exit.Defect(err), exit.With(code, nil))
}

// versionOfImages returns the version that all containers of a home have in their tags.
func versionOfImages(home *plan.Home) (string, error) {
	nodes := plan.NodesOf(home)
	first := nodes[0]
	if first.Version() == "" {
		return "", exit.Usage("expected the old version, found no image with a version as its tag in --home: name it with --from")
	}

	for _, n := range nodes {
		if n.Version() != first.Version() {
			return "", exit.Usage("expected one old version in --home, found %s for %q and %s for %q: run the check for each, with --from",
				first.Version(), first.Name, cmp.Or(n.Version(), "no version"), n.Name)
		}
	}
	return first.Version(), nil
}

func (f *checkFlags) read(c *cobra.Command) (d plan.Deployment, err error) {
	if f.home != "" {
		if d.Home, err = plan.ReadHome(f.home); err != nil {
			return d, exit.Usage("--home: %w", err)
		}
	}
	if f.schema != "" {
		if d.Schema, err = plan.ReadSchema(f.schema); err != nil {
			return d, exit.Usage("--schema: %w", err)
		}
	}
	if f.snapshot != "" {
		data, err := plan.ReadData(f.snapshot)
		if err != nil {
			return d, exit.Usage("--snapshot: %w", err)
		}
		d.Data = new(data.Without(redact.IsOfTests))
	}
	if f.target.IsReference() {
		return d, nil
	}
	if err := f.target.Complete(); err != nil {
		return d, err
	}
	err = f.target.Use(c, target.Options{Use: target.Reading, Unsupported: []string{fixtures.GRPC}}, func(servers *target.Servers) error {
		for _, node := range servers.Source.Target().All() {
			d.Nodes = append(d.Nodes, plan.ReadNode(c.Context(), node))
		}
		if d.Data != nil {
			return nil
		}
		// The contents stay in memory. A release can refuse one for its size.
		options := capture.Options{Rate: f.rate, Contents: true, Skip: redact.IsOfTests, Progress: cli.Notifier(c)}
		data, err := capture.Take(c.Context(), servers.Source.Target().All()[:1], options)
		d.Data = &data
		if err == nil {
			capture.AddInventory(c.Context(), data, servers.Source.Target().All(), options)
		}

		return exit.Default(reports.ExitInterrupted, cmp.Or(err, c.Context().Err()))
	})
	return d, err
}
