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
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/prepare"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
)

func newPrepare() *cobra.Command {
	var servers cli.TargetFlags
	c := &cobra.Command{
		Use:   "prepare",
		Short: "Make a cluster of 1.4 ready for 2.0 or 2.1",
		Long: `Make a cluster of Nacos 1.4 ready for 2.0 or 2.1. Run it right before you replace the first node, while nobody changes services.

Each member writes a Raft snapshot, so that it can leave its Raft logs behind. Then each service with a threshold, metadata, a selector
or a health check is written again with its present values, because the new version converts only what it finds in the log.

Name all nodes, so that the command can compare their settings first. It changes no value, and can be repeated.
The exit code is 69 if a member is not named or cannot be read, if the cluster is not a healthy one of 1.4, or if its nodes disagree.
It is 1 if a write fails.`,
		Example: "  nacos-tck upgrade prepare --target nacos-0,nacos-1,nacos-2 --user nacos",
		Args:    help.NoArguments("name the servers with --target"),
		RunE:    func(c *cobra.Command, _ []string) error { return prepareCluster(c, &servers) },
	}
	cli.AcceptURLArgument(c)
	servers.RegisterURL(c)
	servers.RegisterAccess(c)
	return c
}

func prepareCluster(c *cobra.Command, f *cli.TargetFlags) error {
	if f.IsReference() {
		return exit.Usage("expected the cluster that you will upgrade: name it with --target")
	}
	if err := f.Complete(); err != nil {
		return err
	}

	isConnected := false

	// Reading keeps the command from deleting the data of killed runs, which is not what the operator has asked for.
	err := f.Use(c, target.Options{Use: target.Reading, Unsupported: []string{fixtures.GRPC}}, func(servers *target.Servers) error {
		isConnected = true
		services, err := prepare.Nodes(c.Context(), servers.Source.Target().All(), capture.DefaultRate, cli.Notifier(c))

		switch {
		case c.Context().Err() != nil:
			return exit.With(reports.ExitInterrupted, errors.New("interrupted: repeat the command before you replace a node"))
		case errors.Is(err, prepare.ErrNotReady):
			return exit.With(reports.ExitTarget, err)
		case errors.Is(err, restore.ErrUnreadServices):
			return exit.With(reports.ExitTarget, fmt.Errorf("%w; %s", err, prepare.NameAllNodes))
		case err != nil:
			return exit.With(reports.ExitFailed, err)
		}

		fmt.Fprintf(c.OutOrStdout(), "Prepared. Services with settings, written again: %d.\n"+
			"Replace the first node now, without its folders data/protocol/raft/*/log. After a pause of minutes, repeat this command first.\n",
			services)
		return nil
	})
	if !isConnected && exit.Code(err) == reports.ExitTarget {
		return exit.With(reports.ExitTarget, fmt.Errorf("%w; %s", err, prepare.NameAllNodes))
	}

	return err
}
