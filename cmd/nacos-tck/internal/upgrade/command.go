// Package upgrade is the command "upgrade": it watches an upgrade, rehearses one, or prints its plan.
package upgrade

import (
	"os"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	chaoscmd "github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/chaos"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	snapshotcmd "github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/snapshot"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
)

type upgradeFlags struct {
	chaoscmd.Flags
	request Request
}

// New returns the command "upgrade".
func New() *cobra.Command {
	var f upgradeFlags
	c := &cobra.Command{
		Use:   "upgrade [-- COMMAND...]",
		Short: "Find out what an upgrade loses",
		Long: `Find out whether every node is upgraded, what became of your data, and for how long clients were not served. The run reads
your data before and after. It also runs HTTP and gRPC clients, and the conformance checks before and after. These create
configurations, services, namespaces, users, roles and permissions with unique names, which are removed at the end.

With --target, COMMAND upgrades your deployment, or else you do, and press Enter. The run first saves your data in a private file. It
says what it will write, and asks on a terminal; --read-only writes nothing. Ctrl-C ends COMMAND. If nacos-tck fails, COMMAND goes on.

With --from and --to, nacos-tck rehearses the upgrade on a cluster that it starts, and writes a runbook to --out.

The exit code is 0 if all nodes are upgraded and have kept all, 1 if not, and 2 if that is not known or the command has failed.`,
		Example: `  nacos-tck upgrade check --target nacos-0,nacos-1,nacos-2 --to 3.0.3
  nacos-tck upgrade --from 1.4 --to 2.0   # with reference servers
  nacos-tck upgrade --from nacos-server-2.5.1.zip --to nacos-server-3.0.3.zip --snapshot before.yaml --out rehearsal
  nacos-tck upgrade --target nacos-0,nacos-1,nacos-2 --to 2.5.1 --read-only --out results -- ./upgrade.sh`,
		Args: func(c *cobra.Command, args []string) error {
			if len(args) > 0 && c.ArgsLenAtDash() != 0 {
				return exit.Usage("expected check, prepare, repair, cutover, or -- before the command that upgrades the servers; found %q", args[0])
			}
			return nil
		},
		RunE: f.upgrade,
	}
	f.Target.Nodes = chaoscmd.DefaultNodes
	f.registerModes(c)
	f.Target.RegisterURL(c)
	f.Target.RegisterAccess(c)
	f.Target.RegisterStart(c)
	f.Register(c)
	help.Hide(c, "seed") // an upgrade has no random faults
	c.AddCommand(newCheck(), newPrepare(), newRepair(), snapshotcmd.NewCutover())
	return c
}

// registerModes adds the flags of the two modes, which refuse some flags of each other.
func (f *upgradeFlags) registerModes(c *cobra.Command) {
	r := &f.request
	f.Target.AddGroup(c, "Rehearsal", func(flags *pflag.FlagSet) {
		flags.StringVar(&r.From, "from", "",
			"old `version` to start: a distribution, a container image, a command as for chaos --process, or a release line of the reference server")
		flags.StringArrayVar(&r.Via, "via", nil, "`version` to stop at on the way; can be repeated")
		flags.BoolVar(&r.Rollback, "rollback", false, "afterwards go back by one version")
		flags.BoolVar(&r.NoRepair, "no-repair", false, "do not run upgrade repair after each start of a node, to see what you risk without it")
		flags.StringVar(&r.Snapshot, "snapshot", "", "`file` of nacos-tck snapshot with the data for the old version; default: a sample")
		flags.StringVar(&r.Home, "home", "", "`path` of a node's directory, Compose file or manifest, whose local settings and kind of database the rehearsal gets")
	})
	f.Target.AddGroup(c, "Watching your upgrade", func(flags *pflag.FlagSet) {
		flags.BoolVar(&r.ReadOnly, "read-only", false, "write nothing to --target: no test data, no users, roles or permissions")
		flags.BoolVar(&r.Disposable, "disposable", false, "go on if your configurations cannot be saved, and publish where a restart can hide them")
		flags.BoolVar(&r.Yes, "yes", false, "do not ask on a terminal before the first write, or an upgrade with known problems")
		flags.IntVar(&r.Rate, "read-rate", capture.DefaultRate,
			"most `requests` per second to each node of --target for your data; 0 for no limit")
	})
	f.Target.AddGroup(c, "Rehearsing or watching", func(flags *pflag.FlagSet) {
		flags.StringVar(&r.To, "to", "", "new `version`, of the same kind as --from; with --target, the one that all nodes must report at the end")
		flags.BoolVar(&r.Freeze, "freeze", false, "fail on any change of data, even a publication")
		flags.BoolVar(&r.NoConformance, "no-conformance", false, "do not run the conformance checks before and after, which take minutes")
		flags.BoolVar(&r.PersistentWrites, "persistent-writes", false, "also write persistent instances on the way from 1.x, which can stop Raft for good")
	})
}

func (f *upgradeFlags) upgrade(c *cobra.Command, command []string) error {
	hasBegun := false
	r := f.request
	r.Command = command
	r.Stdin = c.InOrStdin()
	r.Output = os.Stderr
	r.Notify = cli.Notifier(c)
	r.WritesFiles = f.Out != ""
	r.Begins = func() {
		hasBegun = true
		// Nobody repeats a real upgrade, so from here on the exit code and the files are worth having without the output.
		cli.OutliveReader(c.OutOrStdout())
		cli.OutliveReader(c.ErrOrStderr())
	}
	run, err := r.Plan(f.Target.Spec)
	if err != nil {
		return err
	}

	f.Target.Spec = run.Spec
	o, err := f.Options(reports.UpgradeRun, "nacos-tck upgrade", []scenario.Scenario{run.Scenario})
	if err != nil {
		return err
	}
	run.Spec = f.Target.Spec // with the secrets of the environment, to hide them

	if run.Spec.IsOwned() {
		f.Authentication = run.rehearsal.NeedsLogin()
		f.SaveMore = run.rehearsal.SaveRunbook
		run.rehearsal.SayDifferences()
	} else {
		if run.watcher.SnapshotDir, err = snapshotDir(f.Out); err != nil {
			return exit.Usage("%w", err)
		}
		f.IsUnrepeatable = true
		f.BeforeWrites = func(nodes []*fixtures.Target) error { return run.announceWrites(c, nodes) }
	}

	err = f.WithServers(c, o, run.Use, func(o chaos.Options, servers *target.Servers) error {
		if err := run.warnOfProblems(c, servers); err != nil {
			return err
		}
		if err := run.Prepare(c.Context(), &o, servers); err != nil {
			return cli.Explain(c.Context(), err)
		}
		return f.Run(c, o)
	})
	if len(command) > 0 && !hasBegun && exit.Code(err) != reports.ExitUsage {
		r.Notify("Your command was not started.")
	}
	return err
}
