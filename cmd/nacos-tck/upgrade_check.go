package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/chaos/preflight"
	"github.com/nacos-tck/nacos-tck/doctor"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/reports"
)

type upgradeCheckFlags struct {
	cluster                deploymentFlags
	from, to, home, schema string
	json                   bool
}

func newUpgradeCheck() *cobra.Command {
	var f upgradeCheckFlags
	c := &cobra.Command{
		Use:   "check",
		Short: "List what is known to break between two versions",
		Long: `List what is known to break when a deployment is upgraded. It only reads.

A problem will break this deployment, and makes the exit code 1. A note is something to check by hand: servers do not show their
properties, logs and database, so name these with --home and --schema.`,
		Example: `  nacos-tck upgrade check --target nacos-0,nacos-1,nacos-2 --to 3.0.3 --home /opt/nacos --schema schema.sql
  nacos-tck upgrade check --from 1.4.8 --to 2.5.1`,
		Args: noArguments("name the servers with --target, and the new version with --to"),
		RunE: func(c *cobra.Command, _ []string) error { return f.run(c) },
	}
	flags := c.Flags()
	flags.StringVar(&f.to, "to", "", "new `version`: 3.0.3")
	flags.StringVar(&f.from, "from", "", "old `version`; default: that of --target")
	f.cluster.registerTarget(flags)
	flags.StringVar(&f.home, "home", "", "`directory` of a node, with the conf/application.properties that the new version will get")
	flags.StringVar(&f.schema, "schema", "", "`file` with the tables of the database, from mysqldump --no-data")
	flags.BoolVar(&f.json, "json", false, "print JSON")
	return c
}

func (f *upgradeCheckFlags) run(c *cobra.Command) error {
	to, err := preflight.ParseVersion(f.to)
	if err != nil {
		return exit.Usage("--to: %w", err)
	}
	if f.from == "" && f.cluster.url == "" {
		return exit.Usage("expected the servers (--target) or their version (--from), found neither")
	}
	d, err := f.read(c.Context())
	if err != nil {
		return explain(c.Context(), err)
	}
	if f.from == "" {
		f.from = d.Nodes[0].Version
	}
	from, err := preflight.ParseVersion(f.from)
	if err != nil {
		return exit.Usage("the old version: %w; name it with --from", err)
	}
	findings := preflight.Check(d, from, to)
	code, conclusion := reports.ExitExpected, "No problem was found. Check the notes by hand, and rehearse with nacos-tck upgrade."
	if slices.ContainsFunc(findings, func(f doctor.Finding) bool { return f.Level == doctor.Problem }) {
		code, conclusion = reports.ExitFailed, "Solve the problems before the upgrade."
	}
	if f.json {
		err = writeJSON(c.OutOrStdout(), map[string]any{"from": f.from, "to": f.to, "findings": findings})
	} else {
		_, err = fmt.Fprintf(c.OutOrStdout(), "Upgrade from Nacos %s to %s\n%s\n%s\n", from, to, findingsText(findings), conclusion)
	}
	return cmp.Or(exit.Defect(err), exit.With(code, nil))
}

func (f *upgradeCheckFlags) read(ctx context.Context) (d preflight.Deployment, err error) {
	if f.home != "" {
		if d.Home, err = preflight.ReadHome(f.home); err != nil {
			return d, exit.Usage("--home: %w", err)
		}
	}
	if f.schema != "" {
		if d.Schema, err = preflight.ReadSchema(f.schema); err != nil {
			return d, exit.Usage("--schema: %w", err)
		}
	}
	if f.cluster.url == "" {
		return d, nil
	}
	for _, address := range f.cluster.addresses() {
		address.Line = cmp.Or(address.Line, fixtures.DefaultLine) // so that versions outside of all lines are accepted
		if _, err := address.Target(); err != nil {
			return d, exit.Usage("%w", err)
		}
		server, err := fixtures.ConnectWithin(ctx, f.cluster.wait, address, fixtures.GRPC)
		if err != nil {
			return d, err
		}
		d.Nodes = append(d.Nodes, preflight.ReadNode(ctx, server.Target()))
	}
	return d, nil
}
