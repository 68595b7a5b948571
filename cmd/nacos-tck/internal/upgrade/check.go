package upgrade

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/plan/trial"
	"github.com/nacos-tck/nacos-tck/upgrade/runbook"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
)

type checkFlags struct {
	target                       cli.TargetFlags
	from, to, schema             string
	homes                        []string
	snapshot, runbook            string
	rate                         int
	json, trialSettings, recheck bool
}

func newCheck() *cobra.Command {
	var f checkFlags
	c := &cobra.Command{
		Use:   "check",
		Short: "List what is known to break between two versions",
		Long: `Plan an upgrade: whether each version on the way starts with your files, what else will break, and what to do. It only reads.

With --target or --snapshot, it tries your data on the reference server of each version, and names what it refuses or reads differently.

A problem will break this deployment, and makes the exit code 1. A note is something to check by hand: servers do not show their
properties, logs and database, so name these with --home and --schema. The exit code is 2 if a server has failed or refused a read, or
if it is not known whether a version starts with the files of --home.

--runbook writes the commands, and lists the lines to change in your files. Problems that its commands fix no longer cause exit code 1.`,
		Example: `  nacos-tck upgrade check --target nacos-0,nacos-1,nacos-2 --to 3.0.3 --home /opt/nacos --schema schema.sql
  nacos-tck upgrade check --snapshot before.yaml --home compose.yaml --to 3.2.2
  nacos-tck upgrade check --from 1.4.8 --to 2.5.1 --runbook upgrade`,
		Args: help.NoArguments("name the servers with --target, and the new version with --to"),
		RunE: func(c *cobra.Command, _ []string) error { return f.run(c) },
	}
	flags := c.Flags()
	flags.StringVar(&f.to, "to", "", "new `version`: 3.0.3")
	flags.StringVar(&f.from, "from", "", "old `version`; default: the version of --target, --snapshot or the image in --home")
	flags.StringArrayVar(&f.homes, "home", nil, "`path` of a node's directory or unit, a Compose file or a Kubernetes manifest; repeat it to merge files")
	flags.StringVar(&f.schema, "schema", "", "`file` with the tables of the database, from mysqldump --no-data")
	flags.StringVar(&f.snapshot, "snapshot", "", "`file` of nacos-tck snapshot with the data to try; default: the data of --target")
	flags.StringVar(&f.runbook, "runbook", "", "write the runbook that fits, with its functions and SQL, to a `directory`")
	flags.IntVar(&f.rate, "read-rate", capture.DefaultRate, "most `requests` per second while the data of --target is read; 0 for no limit")
	flags.BoolVar(&f.json, "json", false, "print JSON")
	flags.BoolVar(&f.trialSettings, "trial-settings", false, "for the functions of a runbook: print the settings for a trial")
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

	f.homes = slices.DeleteFunc(f.homes, func(home string) bool { return home == "" })
	if f.from+f.snapshot == "" && len(f.homes) == 0 && f.target.IsReference() {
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
	isFromTag := f.from == "" && d.Home != nil
	if isFromTag {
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

	p, err := untilInterrupted(c.Context(), func() (plan.Plan, error) { return trial.Plan(c.Context(), d, from, to) })
	if err != nil {
		return exit.With(reports.ExitInterrupted, err)
	}

	if isFromTag && from.Exact() == to.Exact() {
		p.AddFinding(sameVersion)
	}
	if err := addCatalogue(&p); err != nil {
		return exit.Defect(err)
	}

	p.Command = f.command(c)
	written := ""
	if f.runbook != "" {
		written, err = f.writeRunbook(&p, d)
		if err != nil {
			return err
		}
	}

	code := reports.ExitExpected
	if p.HasProblems() {
		code = reports.ExitFailed
	} else if !p.IsDecided() {
		code = reports.ExitInconclusive
	}

	text := p.Text()
	if cli.Verbose(c) {
		text = p.VerboseText()
	}

	if f.json {
		err = cli.WriteJSON(c.OutOrStdout(), map[string]any{
			"from": f.from, "to": f.to, "findings": p.Findings, "steps": p.Steps, "notExamined": p.NotExamined, "tool": cli.ThisTool(),
			"move": p.Move, "unresolved": append([]string{}, p.Unresolved...), "changes": p.Changes, "defects": p.Defects,
			"starts": p.Starts(), "startDependsOn": append([]string{}, p.StartDependsOn...), "unread": append([]string{}, p.Unread...),
		})
	} else {
		_, err = fmt.Fprintf(c.OutOrStdout(), "%s%sChecked with %s.\n", text, written, cli.ThisTool().Title())
	}
	return cmp.Or(exit.Defect(err), exit.With(code, nil))
}

// command returns the command line that repeats the check, without the secrets of a login.
func (f *checkFlags) command(c *cobra.Command) string {
	words := append([]string{"nacos-tck upgrade check"}, cli.GivenFlags(c, "from", "to", "schema", "snapshot")...)
	for _, home := range f.homes {
		words = append(words, "--home", plaintext.ShellWord(home))
	}

	if f.target.IsReference() {
		return strings.Join(words, " ")
	}
	return f.target.Command(words...)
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

// sameVersion is for an operator who has changed the tag first, so that the plan has no difference to look at.
var sameVersion = plan.Finding{
	Finding: finding.Finding{
		ID: "same-version", Level: finding.Note,
		Title:    "The image already has the new tag, so only its start was examined. Name the old version with --from.",
		Evidence: "the tag of the image is the version of --to", Next: "Add --from or --target, to learn what the upgrade does to data and clients.",
	},
	Step: 1, Source: "the definition of the container", Consequence: plan.LosesData, IsUncertain: true,
}

// untilInterrupted returns at once after a signal. The parsers cannot be stopped, but they only read, so they may end with the process.
func untilInterrupted[T any](ctx context.Context, work func() (T, error)) (T, error) {
	var result, nothing T
	var err error
	done := make(chan any, 1)
	go func() {
		defer func() { done <- recover() }()
		result, err = work()
	}()

	select {
	case failure := <-done:
		if failure != nil {
			panic(failure) // the main goroutine reports it with the exit code of a defect
		}
		return result, err
	case <-ctx.Done():
		return nothing, exit.With(reports.ExitInterrupted, ctx.Err())
	}
}

func (f *checkFlags) readFiles() (d plan.Deployment, err error) {
	if len(f.homes) > 0 {
		if d.Home, err = plan.ReadHomes(f.homes); err != nil {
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
	return d, nil
}

func (f *checkFlags) read(c *cobra.Command) (plan.Deployment, error) {
	d, err := untilInterrupted(c.Context(), f.readFiles)
	if err != nil || f.target.IsReference() {
		return d, err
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
		options := capture.Options{Rate: f.rate, Contents: true, NeedsAllGroups: true, Skip: redact.IsOfTests, Progress: cli.Notifier(c)}
		data, err := capture.Take(c.Context(), servers.Source.Target().All()[:1], options)
		d.Data = &data
		if err == nil {
			capture.AddInventory(c.Context(), data, servers.Source.Target().All(), options)
		}

		return exit.Default(reports.ExitInterrupted, cmp.Or(err, c.Context().Err()))
	})
	return d, err
}
