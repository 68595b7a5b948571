package main

import (
	"context"
	"os"
	"os/exec"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/upgrading"
	"github.com/nacos-tck/nacos-tck/reports"
)

type upgradeFlags struct {
	chaosFlags
	from, to         string
	persistentWrites bool
}

func newUpgrade() *cobra.Command {
	var f upgradeFlags
	c := &cobra.Command{
		Use:   "upgrade [-- COMMAND...]",
		Short: "Find out what an upgrade loses",
		Long: `Write data of every kind, hold clients of every generation, upgrade the servers, and report what was lost, when and for
how long. All data has unique names, and is removed at the end.

With --target, COMMAND upgrades your deployment. Without a command, you upgrade it by hand and then press Enter. With --from
and --to, nacos-tck starts a cluster and upgrades one node after the other.

The exit code is 0 if all is there at the end, 1 if something is lost, and 2 if that is not known or the command has failed.`,
		Example: `  nacos-tck upgrade check --target nacos-0,nacos-1,nacos-2 --to 3.0.3
  nacos-tck upgrade --target nacos-0,nacos-1,nacos-2 --out results -- ./upgrade.sh
  nacos-tck upgrade --from nacos-server-2.5.1.zip --to nacos-server-3.0.3.zip --mysql start
  nacos-tck upgrade --from nacos/nacos-server:v2.5.1 --to nacos/nacos-server:v3.0.3
  nacos-tck upgrade --from 2.5 --to 3.2   # with reference servers`,
		Args: func(c *cobra.Command, args []string) error {
			if len(args) > 0 && c.ArgsLenAtDash() != 0 {
				return exit.Usage("expected check, or -- before the command that upgrades the servers; found %q", args[0])
			}
			return nil
		},
		RunE: f.upgrade,
	}
	f.target.Nodes = defaultNodes
	f.target.registerURL(c)
	f.target.add(c, "Server", func(flags *pflag.FlagSet) {
		flags.StringVar(&f.from, "from", "", "old `version` to start: a distribution, a container image, a command as for chaos --process, or a release line of the reference server")
		flags.StringVar(&f.to, "to", "", "new `version`, of the same kind")
		flags.BoolVar(&f.persistentWrites, "persistent-writes", false,
			"also write persistent instances during an upgrade from 1.x, which can stop Raft on all nodes for good")
	})
	f.target.registerAccess(c)
	f.target.registerStart(c)
	f.register(c)
	c.AddCommand(newUpgradeCheck())
	return c
}

func (f *upgradeFlags) upgrade(c *cobra.Command, command []string) error {
	rehearsal := f.target.URL == ""
	if err := f.chooseCluster(command); err != nil {
		return err
	}
	o, err := f.options(reports.UpgradeRun, "nacos-tck upgrade", []scenario.Scenario{scenario.Upgrade(rehearsal)})
	if err != nil {
		return err
	}
	switch {
	case len(command) > 0:
		o.Upgrade = func(ctx context.Context, _ func(int) bool) error {
			return upgrading.ByCommand(ctx, c.InOrStdin(), os.Stderr, command)
		}
	case !rehearsal:
		o.Upgrade = func(ctx context.Context, answers func(int) bool) error {
			nodes, _ := f.target.Address.Nodes() // they are checked
			return upgrading.ByHand(ctx, c.InOrStdin(), notifier(c), len(nodes), answers)
		}
	}
	o.PersistentWrites = f.persistentWrites
	return f.withCluster(c, o, func(o chaos.Options) error { return f.run(c, o) })
}

// chooseCluster turns --from and --to into the flags of a cluster.
func (f *upgradeFlags) chooseCluster(command []string) (err error) {
	switch {
	case f.target.URL != "" && f.from+f.to != "":
		return exit.Usage("expected either --target or --from and --to, found both; to read what breaks in a version: nacos-tck upgrade check")
	case f.target.URL != "" && len(command) > 0:
		if _, err := exec.LookPath(command[0]); err != nil {
			return exit.Usage("expected a program that upgrades the servers: %w", err)
		}
		return nil
	case f.target.URL != "":
		return nil
	case len(command) > 0:
		return exit.Usage("expected the servers that the command upgrades: name them with --target")
	case f.from == "" || f.to == "":
		return exit.Usage("expected your servers (--target), or two versions to start (--from 2.5 --to 3.0)")
	}
	f.target.Spec, err = upgrading.Rehearsal(f.target.Spec, f.from, f.to)
	return err
}
