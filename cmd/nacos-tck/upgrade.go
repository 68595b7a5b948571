package main

import (
	"context"
	"os"
	"os/exec"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/internal/snapshot"
	"github.com/nacos-tck/nacos-tck/internal/upgrading"
	"github.com/nacos-tck/nacos-tck/reports"
)

type upgradeFlags struct {
	chaosFlags
	from, to, snapshot                   string
	via                                  []string
	rollback, readOnly, persistentWrites bool
	rate                                 int
}

func newUpgrade() *cobra.Command {
	var f upgradeFlags
	c := &cobra.Command{
		Use:   "upgrade [-- COMMAND...]",
		Short: "Find out what an upgrade loses",
		Long: `Find out whether every node is upgraded, what became of your data, and for how long clients were not served. The run reads
your data before and after. It also holds clients of every generation, whose data has unique names and is removed at the end.

With --target, COMMAND upgrades your deployment. Without a command, you upgrade it by hand and then press Enter. With --from
and --to, nacos-tck rehearses the upgrade on a cluster that it starts, and prints the steps as a runbook.

The exit code is 0 if all nodes are upgraded and have kept all, 1 if not, and 2 if that is not known or the command has failed.`,
		Example: `  nacos-tck upgrade check --target nacos-0,nacos-1,nacos-2 --to 3.0.3
  nacos-tck upgrade --from 1.4 --to 2.0   # with reference servers
  nacos-tck upgrade --from nacos-server-1.4.8.zip --via nacos-server-2.0.4.zip --to nacos-server-2.5.1.zip --snapshot before.yaml
  nacos-tck upgrade --from nacos/nacos-server:v2.5.1 --to nacos/nacos-server:v3.0.3 --rollback
  nacos-tck upgrade --target nacos-0,nacos-1,nacos-2 --to 2.5.1 --read-only --out results -- ./upgrade.sh`,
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
		flags.StringVar(&f.from, "from", "",
			"old `version` to start: a distribution, a container image, a command as for chaos --process, or a release line of the reference server")
		flags.StringVar(&f.to, "to", "", "new `version`, of the same kind; with --target, the one that all nodes must report at the end")
		flags.StringArrayVar(&f.via, "via", nil, "`version` to stop at on the way; can be repeated")
		flags.BoolVar(&f.rollback, "rollback", false, "afterwards go back by one version")
		flags.StringVar(&f.snapshot, "snapshot", "", "`file` of nacos-tck snapshot with the data for the old version; default: a sample")
		flags.BoolVar(&f.readOnly, "read-only", false, "write nothing to --target")
		flags.IntVar(&f.rate, "rate", snapshot.DefaultRate, "most `requests` per second to each node of --target for your data; 0 for no limit")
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
	switch {
	case f.rate < 0:
		return exit.Usage("--rate: expected a number of requests per second, or 0 for no limit, found %d", f.rate)
	case f.target.URL != "":
		return f.watch(c, command)
	case len(command) > 0 || f.readOnly:
		return exit.Usage("expected the servers that you upgrade: name them with --target")
	case f.from == "" || f.to == "":
		return exit.Usage("expected your servers (--target), or two versions to start (--from 1.4 --to 2.0)")
	}
	return f.rehearse(c)
}

// watch runs the command of the user, or waits until they have upgraded by hand.
func (f *upgradeFlags) watch(c *cobra.Command, command []string) error {
	if err := f.checkWatching(command); err != nil {
		return err
	}
	o, err := f.options(reports.UpgradeRun, "nacos-tck upgrade", []scenario.Scenario{scenario.Upgrade(false)})
	if err != nil {
		return err
	}
	o.PersistentWrites, o.To, o.ReadOnly, o.Rate = f.persistentWrites, f.to, f.readOnly, f.rate
	_ = f.commandEnd(command) // CommandEnd
	o.Upgrade = func(ctx context.Context, answers func(int) bool) error {
		if len(command) > 0 {
			return upgrading.ByCommand(ctx, c.InOrStdin(), os.Stderr, command)
		}
		nodes, _ := f.target.Address.Nodes() // they are checked
		return upgrading.ByHand(ctx, c.InOrStdin(), notifier(c), len(nodes), answers)
	}
	use := target.Faults
	if f.readOnly {
		use = target.Reading
	}
	return f.withServers(c, o, use, func(o chaos.Options, servers *target.Servers) error {
		if f.readOnly {
			o.Cluster = upgrading.Watched(servers.Source.Target().All())
		}
		if first := o.Cluster.Nodes()[0]; first.GRPC == "" { // a server of 1.x opens that port later
			first.GRPC = f.target.GRPC
		}
		return f.run(c, o)
	})
}

func (f *upgradeFlags) checkWatching(command []string) error {
	_, isVersion := release.Parse(f.to)
	switch {
	case f.from != "" || len(f.via) > 0 || f.snapshot != "" || f.rollback:
		return exit.Usage("expected either --target, or a rehearsal with --from, --via, --snapshot and --rollback; found both")
	case f.to != "" && !isVersion:
		return exit.Usage("--to: with --target, expected the version that the servers get, such as 2.5.1; found %q", f.target.Hide(f.to))
	case f.readOnly && f.persistentWrites:
		return exit.Usage("expected --read-only or --persistent-writes, found both")
	case len(command) == 0:
		return nil
	}
	if _, err := exec.LookPath(command[0]); err != nil {
		return exit.Usage("expected a program that upgrades the servers: %w", err)
	}
	return nil
}

// commandEnd returns the end of the command that repeats a run on servers which stay.
func (f *upgradeFlags) commandEnd(command []string) string {
	const reminder = "# first restore the old version"
	if len(command) == 0 {
		return reminder
	}
	words := []string{"--"}
	for _, word := range command {
		words = append(words, plaintext.ShellWord(word))
	}
	return f.target.Hide(strings.Join(words, " ")) + " " + reminder
}

// rehearse starts the old version with data, and takes it to each of the others.
func (f *upgradeFlags) rehearse(c *cobra.Command) (err error) {
	versions := slices.Concat([]string{f.from}, f.via, []string{f.to})
	if f.target.Spec, err = upgrading.Rehearsal(f.target.Spec, versions...); err != nil {
		return err
	}
	steps := len(versions) - 1
	if f.rollback {
		f.target.Rollback = true
		steps++
	}
	o, err := f.options(reports.UpgradeRun, "nacos-tck upgrade", []scenario.Scenario{chaos.Rehearsal(steps)})
	if err != nil {
		return err
	}
	data, err := upgrading.ReadData(f.snapshot)
	if err != nil {
		return exit.Usage("--snapshot: %w", err)
	}
	return f.withServers(c, o, target.Faults, func(o chaos.Options, servers *target.Servers) error {
		if err := data.Prepare(c.Context(), o.Cluster, f.target.Wait, notifier(c)); err != nil {
			return explain(c.Context(), err)
		}
		o.PersistentWrites, o.Path = f.persistentWrites, servers.Path
		o.Header.Target.Notes = append(o.Header.Target.Notes, data.Notes...)
		return f.run(c, o)
	})
}
