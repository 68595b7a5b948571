// Package snapshot is the command "snapshot": it saves, compares and restores the data of servers.
package snapshot

import (
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
)

// snapshotFlags are the flags that all commands for snapshots have.
type snapshotFlags struct {
	target     cli.TargetFlags
	options    capture.Options
	update     bool
	catchUp    bool
	sameSource bool
	healthy    string
	accepted   []string
	rateName   string
}

// Names of the flag that limits the requests. Only "restore" also writes at that rate.
const (
	readRateFlag = "read-rate"
	rateFlag     = "rate"
)

func (f *snapshotFlags) register(c *cobra.Command, rateName string) {
	f.rateName = rateName
	c.Flags().IntVar(&f.options.Rate, rateName, capture.DefaultRate, "most `requests` per second to each node; 0 for no limit")
	f.target.RegisterURL(c)
	f.target.RegisterAccess(c)
}

// registerNamespaces is for all commands except cutover: a cluster is switched off as a whole.
func (f *snapshotFlags) registerNamespaces(c *cobra.Command) {
	c.Flags().StringSliceVar(&f.options.Only, "namespace", nil, "only the services and configurations in these `namespaces`; default: all")
}

// servers returns what --target or --kube names, as one word.
func (f *snapshotFlags) servers() string {
	if f.target.URL == "" && f.target.Kube != "" {
		return target.KubeScheme + f.target.Kube
	}
	return f.target.URL
}

func (f *snapshotFlags) command(c *cobra.Command) Command {
	f.options.Progress = cli.Notifier(c)

	return Command{
		Options: f.options, Update: f.update, CatchUp: f.catchUp, IsSameSource: f.sameSource, HealthyInstances: restore.Choice(f.healthy),
		AcceptedLosses: f.accepted, Out: c.OutOrStdout(), WithTarget: f.target.Command, Connect: f.connector(c, true),
	}
}

// connector is the type of Command.Connect.
type connector = func(urls string, use func(*fixtures.Target) error) error

func (f *snapshotFlags) connector(c *cobra.Command, logsIn bool) connector {
	return func(urls string, use func(*fixtures.Target) error) error {
		if f.options.Rate < 0 {
			return exit.Usage("--%s: expected a number of requests per second, or 0 for no limit, found %d", f.rateName, f.options.Rate)
		}

		servers := f.target
		if namespace, isKube := strings.CutPrefix(urls, target.KubeScheme); isKube {
			servers.URL = ""
			servers.Kube = namespace
		} else {
			servers.URL = urls
		}
		if err := servers.Complete(); err != nil {
			return err
		}
		if !logsIn {
			servers.User = ""
			servers.Password = ""
			servers.PasswordFrom = ""
		}

		reading := target.Options{Use: target.Reading, Unsupported: []string{fixtures.GRPC}}
		return servers.Use(c, reading, func(open *target.Servers) error { return use(open.Source.Target()) })
	}
}

// New returns the command "snapshot".
func New() *cobra.Command {
	var f snapshotFlags
	var out string
	c := &cobra.Command{
		Use:   "snapshot",
		Short: "Save the data of a server, compare it, or restore what is missing",
		Long: `Read the services, instances, configurations, namespaces, accounts and switches of a server into a file. It only reads.

"serve --snapshot" starts a copy of the server from the file. Only its owner can read it.

The exit code is 2 if the server did not show all its data. The file then names what it lacks.`,
		Example: `  nacos-tck snapshot --target nacos-0,nacos-1,nacos-2 --contents --out before.yaml
  nacos-tck snapshot diff before.yaml nacos-0,nacos-1,nacos-2
  nacos-tck snapshot restore before.yaml --target nacos-0 --apply`,
		Args: help.OnlyCommands,
		RunE: func(c *cobra.Command, _ []string) error { return f.command(c).Save(c.Context(), f.servers(), out) },
	}
	c.Flags().StringVar(&out, "out", "", "`file` to write")
	c.Flags().BoolVar(&f.options.Contents, "contents", false, "keep the contents of configurations and the hashes of passwords")
	f.registerNamespaces(c)
	f.register(c, readRateFlag)
	cli.AcceptURLArgument(c)
	c.AddCommand(newDiff(), newRestore())
	return c
}

func newDiff() *cobra.Command {
	var f snapshotFlags
	var asJSON bool
	c := &cobra.Command{
		Use:   "diff A B",
		Short: "List what is missing, changed or new in B",
		Long: `List what is missing, changed or new in B. Each of A and B is a snapshot, a data file of "serve", the URLs of servers, or
kube://NAMESPACE. --target or --kube can name B.

The exit code is 1 if something of A is missing or changed, or the nodes of B disagree, and 2 if not all data could be read.`,
		Example: "  nacos-tck snapshot diff before.yaml after.yaml\n  nacos-tck snapshot diff before.yaml nacos-0,nacos-1,nacos-2",
		RunE: func(c *cobra.Command, args []string) error {
			if f.servers() != "" {
				args = append(args, f.servers())
			}
			if len(args) != 2 {
				return exit.Usage("expected two files or servers, such as: before.yaml 127.0.0.1:8848; found %d", len(args))
			}
			return f.command(c).Diff(c.Context(), args[0], args[1], asJSON)
		},
	}
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	f.registerNamespaces(c)
	f.register(c, readRateFlag)
	return c
}

func newRestore() *cobra.Command {
	var f snapshotFlags
	var apply, disposable bool
	c := &cobra.Command{
		Use:   "restore FILE",
		Short: "Create the persistent items of a snapshot that a server lacks",
		Long: `Create the namespaces, persistent instances, settings, configurations, accounts and switches of a snapshot that a server lacks.
It prints its plan, and writes only with --apply. It deletes nothing and replaces no value, so it is safe to repeat.
With --update it also puts back the fields that an item has lost, such as the tags of a configuration.

It writes nothing if that would make data easier to read, as on a server that asks for no login while the old server did.

With --catch-up it also changes and deletes the items that the cluster of the snapshot has changed or deleted since the last restore
from this machine. An item that has also changed on the server is a conflict, and stays. If the snapshot lacks most of the items
of that restore, it may be of another cluster: nothing is written, and the exit code is 1, unless you add --same-source.
A persistent instance that is healthy on the server is a conflict too, until you choose with --healthy-instances.

Before it overwrites or deletes items, it saves them in a backup, and prints the command that puts them back. With such a FILE,
it writes only those items, and an item that somebody has edited since is a conflict.

With --apply, the exit code is 1 for a conflict, and if an item or a field was left out or lost. It is 2 if the
snapshot or the server did not show all data.`,
		Example: "  nacos-tck snapshot restore before.yaml --target nacos-0\n  nacos-tck snapshot restore before.yaml --target nacos-0 --apply",
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) != 1 {
				return exit.Usage("expected one file of nacos-tck snapshot, found %d", len(args))
			}
			if f.sameSource && !f.catchUp {
				return exit.Usage("--same-source: expected --catch-up too, because only a catch-up needs that confirmation")
			}
			if choice := restore.Choice(f.healthy); choice != "" && choice != restore.Keep && choice != restore.Delete {
				return exit.Usage("--healthy-instances: expected keep or delete, found %q", f.healthy)
			}
			if f.healthy != "" && !f.catchUp {
				return exit.Usage("--healthy-instances: expected --catch-up too, because only a catch-up deletes instances")
			}

			ctx := c.Context()
			if disposable {
				ctx = harm.AllowManyConfigs(ctx)
			}

			return f.command(c).Restore(ctx, args[0], f.servers(), apply)
		},
	}
	c.Flags().BoolVar(&f.update, "update", false, "also put back the fields that items on the server have lost")
	c.Flags().BoolVar(&f.catchUp, "catch-up", false, "also bring the changes and deletions since the last restore")
	c.Flags().BoolVar(&f.sameSource, "same-source", false, "confirm a catch-up from a snapshot that lacks most of the copied items")
	c.Flags().StringVar(&f.healthy, "healthy-instances", "", "`choice` for healthy persistent instances that the snapshot lacks: keep or delete")
	c.Flags().StringArrayVar(&f.accepted, "accept-loss", nil, "give up this `item` of the protection of the data, as an error names it; can be repeated")
	c.Flags().BoolVar(&disposable, "disposable", false, "write many configurations even if a restart could then hide others")
	c.Flags().BoolVar(&apply, "apply", false, "make the writes of the plan")
	f.registerNamespaces(c)
	f.register(c, rateFlag)
	return c
}
