package upgrade

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/plan"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/served"
)

func newRepair() *cobra.Command {
	var servers cli.TargetFlags
	var file string
	c := &cobra.Command{
		Use:   "repair",
		Short: "Make restarted nodes list what operators have set for persistent instances",
		Long: `Repair the known defect update-hidden-after-restart. Run it after each start of a node of Nacos 2 or later.

Such a node can list a persistent instance with its old weight and metadata, or list it although it is disabled. The command subscribes to
each service with persistent instances, which makes the node compute its list again, and verifies that list. It writes nothing.

With --snapshot, it also repairs the known defect unhealthy-after-restart, and so writes. It registers each persistent instance again that
has no health check, is healthy in that file, and differs from it only in its health.

It needs the gRPC port of each node that you name. The exit code is 1 if a node could not be repaired.`,
		Example: "  nacos-tck upgrade repair --target nacos-0,nacos-1,nacos-2 --user nacos",
		Args:    help.NoArguments("name the servers with --target"),
		RunE:    func(c *cobra.Command, _ []string) error { return repairNodes(c, &servers, file) },
	}
	c.Flags().StringVar(&file, "snapshot", "", "`file` from before the restart, whose healthy instances are to be healthy again")
	cli.AcceptURLArgument(c)
	servers.RegisterURL(c)
	servers.RegisterAccess(c)

	return c
}

func repairNodes(c *cobra.Command, f *cli.TargetFlags, file string) error {
	if f.IsReference() {
		return exit.Usage("expected the nodes that have started: name them with --target")
	}
	if err := f.Complete(); err != nil {
		return err
	}

	var before snapshot.Snapshot
	if file != "" {
		var err error
		if before, err = plan.ReadData(file); err != nil {
			return exit.Usage("--snapshot: %w", err)
		}
	}

	return f.Use(c, target.Options{Use: target.Reading, Unsupported: []string{fixtures.GRPC}}, func(servers *target.Servers) error {
		nodes := servers.Source.Target().All()
		if upgradefacts.StageOf(c.Context(), fixtures.HTTPOptionsOf(nodes)) == upgradefacts.Leaving1x {
			return exit.With(reports.ExitTarget, errors.New("expected a cluster that has left the mode of 1.x: a gRPC client can keep it there"))
		}

		var failures []error
		for _, node := range nodes {
			failures = append(failures, repairNode(c, node))
		}
		if file != "" {
			failures = append(failures, repairHealth(c, before, nodes))
		}
		if c.Context().Err() != nil {
			return exit.With(reports.ExitInterrupted, c.Context().Err())
		}

		return exit.Default(reports.ExitFailed, errors.Join(failures...))
	})
}

func repairNode(c *cobra.Command, node *fixtures.Target) error {
	out := c.OutOrStdout()
	if !upgradefacts.MayHideUpdates(node.Version) {
		fmt.Fprintf(out, "%s: this version does not have the defect.\n", node.HTTP)
		return nil
	}

	hidden, err := served.Repair(c.Context(), node, capture.Options{Rate: capture.DefaultRate, Progress: cli.Notifier(c)})
	if err != nil {
		return err
	}

	for _, key := range hidden {
		fmt.Fprintf(out, "repaired   %s\n", plaintext.Line(key.String()))
	}
	fmt.Fprintf(out, "%s: the lists are verified. Instances that had old values: %d.\n", node.HTTP, len(hidden))

	return nil
}

func repairHealth(c *cobra.Command, before snapshot.Snapshot, nodes []*fixtures.Target) error {
	restoration, err := restore.NewPlan(c.Context(), before, nodes, restore.Options{Rate: capture.DefaultRate, OnlyHealth: true})
	if err != nil || len(restoration.Steps) == 0 {
		return err
	}

	if err := restoration.Apply(c.Context()); err != nil {
		return err
	}
	for _, s := range restoration.Steps {
		fmt.Fprintf(c.OutOrStdout(), "healthy    %s\n", plaintext.Line(s.Key.String()))
	}
	return nil
}
