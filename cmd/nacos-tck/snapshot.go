package main

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/help"
	"github.com/nacos-tck/nacos-tck/internal/listing"
	"github.com/nacos-tck/nacos-tck/internal/snapshot"
	"github.com/nacos-tck/nacos-tck/reports"
)

// snapshotFlags are the flags that all commands for snapshots have.
type snapshotFlags struct {
	target  targetFlags
	options snapshot.Options
}

func (f *snapshotFlags) register(c *cobra.Command) {
	c.Flags().IntVar(&f.options.Rate, "rate", snapshot.DefaultRate, "most `requests` per second to each node; 0 for no limit")
	c.Flags().StringSliceVar(&f.options.Only, "namespace", nil, "only the services and configurations in these `namespaces`; default: all")
	f.target.registerAccess(c)
}

// withNodes connects to the servers at some URLs, without any write.
func (f *snapshotFlags) withNodes(c *cobra.Command, urls string, use func([]*fixtures.Target) error) error {
	if urls == "" {
		return exit.Usage("expected the servers: name them with --target")
	}
	if f.options.Rate < 0 {
		return exit.Usage("--rate: expected a number of requests per second, or 0 for no limit, found %d", f.options.Rate)
	}
	f.target.URL, f.options.Progress = urls, notifier(c)
	if err := f.target.check(); err != nil {
		return err
	}
	return f.target.use(c, target.Options{Use: target.Reading, Unsupported: []string{fixtures.GRPC}}, func(servers *target.Servers) error {
		t := servers.Source.Target()
		if t.Cluster != nil && len(t.Cluster.Members) > len(t.All()) {
			notifier(c)("to compare the nodes of this cluster, name all of them: " + strings.Join(t.Cluster.Members, ","))
		}
		err := use(t.All())
		if c.Context().Err() != nil {
			return exit.With(reports.ExitInterrupted, cmp.Or(err, c.Context().Err()))
		}
		return err
	})
}

func (f *snapshotFlags) take(c *cobra.Command, urls string) (s snapshot.Snapshot, err error) {
	err = f.withNodes(c, urls, func(nodes []*fixtures.Target) (err error) {
		s, err = snapshot.Take(c.Context(), nodes, f.options)
		return err
	})
	return s, err
}

func newSnapshot() *cobra.Command {
	var f snapshotFlags
	var out string
	c := &cobra.Command{
		Use:   "snapshot",
		Short: "Save the data of a server, compare it, or restore what is missing",
		Long: `Read the services, instances, configurations, namespaces, accounts and switches of a server into a file. It only reads.

The file is a seed, so "serve --seed" starts a copy of the server. Only its owner can read it.

The exit code is 2 if the server did not show all its data. The file then names what it lacks.`,
		Example: `  nacos-tck snapshot --target nacos-0,nacos-1,nacos-2 --contents --out before.yaml
  nacos-tck snapshot diff before.yaml nacos-0,nacos-1,nacos-2
  nacos-tck snapshot restore before.yaml --target nacos-0 --apply`,
		Args: help.OnlyCommands,
		RunE: func(c *cobra.Command, _ []string) error {
			if out == "" {
				return exit.Usage("expected the servers and a file: --target 127.0.0.1:8848 --out before.yaml")
			}
			if info, err := os.Stat(out); err == nil && info.Size() > 0 { // it may be the only record of lost data
				return exit.Usage("--out: expected a file that does not exist, found %s: name another or remove it", out)
			}
			if err := atomicfile.Check(out); err != nil {
				return exit.Usage("--out: expected a file that can be written: %w: name another", err)
			}
			f.options.Clients = true
			s, err := f.take(c, f.target.URL)
			if err != nil {
				return err
			}
			if err := s.Save(out); err != nil {
				return exit.Defect(err)
			}
			fmt.Fprintf(c.OutOrStdout(), "%s\nWritten: %s\n", s.Text(), out)
			if !f.options.Contents && len(s.Configs) > 0 {
				fmt.Fprintln(c.OutOrStdout(), "It has only hashes of the configurations. To restore or serve them, add --contents.")
			}
			if !s.IsComplete() {
				return exit.With(reports.ExitInconclusive, nil)
			}
			return nil
		},
	}
	c.Flags().StringVar(&out, "out", "", "`file` to write")
	c.Flags().BoolVar(&f.options.Contents, "contents", false, "keep the contents of configurations and the hashes of passwords")
	f.target.registerURL(c)
	f.register(c)
	c.AddCommand(newSnapshotDiff(), newSnapshotRestore())
	return c
}

func newSnapshotDiff() *cobra.Command {
	var f snapshotFlags
	var asJSON bool
	c := &cobra.Command{
		Use:   "diff A B",
		Short: "List what is missing, changed or new in B",
		Long: `List what is missing, changed or new in B. Each of A and B is a snapshot, another seed, or the URLs of servers.

The exit code is 1 if something of A is missing or changed, or the nodes of B disagree, and 2 if not all data could be read.`,
		Example: "  nacos-tck snapshot diff before.yaml after.yaml\n  nacos-tck snapshot diff before.yaml nacos-0,nacos-1,nacos-2",
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) != 2 {
				return exit.Usage("expected two files or servers, such as: before.yaml 127.0.0.1:8848; found %d", len(args))
			}
			before, err := f.load(c, args[0])
			if err != nil {
				return err
			}
			f.options.Also = before.NamespaceIDs()
			after, err := f.load(c, args[1])
			if err != nil {
				return err
			}
			d := snapshot.Compare(before, after)
			if asJSON {
				err = listing.WriteJSON(c.OutOrStdout(), d)
			} else {
				_, err = fmt.Fprint(c.OutOrStdout(), d.Text())
			}
			switch {
			case err != nil:
				return exit.Defect(err)
			case d.HasLoss() || len(d.DisagreedAfter) > 0:
				return exit.With(reports.ExitFailed, nil)
			case !d.IsComplete():
				return exit.With(reports.ExitInconclusive, nil)
			}
			return nil
		},
	}
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	f.register(c)
	return c
}

// load reads a file, or else servers.
func (f *snapshotFlags) load(c *cobra.Command, name string) (snapshot.Snapshot, error) {
	info, missing := os.Stat(name)
	if (missing != nil || info.IsDir()) && !slices.Contains([]string{".yaml", ".yml"}, filepath.Ext(name)) {
		return f.take(c, name)
	}
	s, err := snapshot.Read(name)
	return s.Within(f.options.Only), exit.Default(reports.ExitUsage, err)
}

func newSnapshotRestore() *cobra.Command {
	var f snapshotFlags
	var apply bool
	c := &cobra.Command{
		Use:   "restore FILE",
		Short: "Create the durable items of a snapshot that a server lacks",
		Long: `Create the namespaces, persistent instances, settings, configurations, accounts and switches of a snapshot that a server lacks.
It prints its plan, and writes only with --apply. It never replaces or deletes an item, so it is safe to repeat.

The exit code is 1 if an item is still missing after --apply, and 2 if the server did not show all its data.`,
		Example: "  nacos-tck snapshot restore before.yaml --target nacos-0\n  nacos-tck snapshot restore before.yaml --target nacos-0 --apply",
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) != 1 {
				return exit.Usage("expected one file of nacos-tck snapshot, found %d", len(args))
			}
			wanted, err := snapshot.Read(args[0])
			if err != nil {
				return exit.Usage("%w", err)
			}
			return f.withNodes(c, f.target.URL, func(nodes []*fixtures.Target) error {
				plan, err := snapshot.PlanRestoration(c.Context(), wanted, nodes, f.options)
				if err != nil {
					return exit.With(reports.ExitTarget, err)
				}
				return restore(c, plan, apply)
			})
		},
	}
	c.Flags().BoolVar(&apply, "apply", false, "make the writes of the plan")
	f.target.registerURL(c)
	f.register(c)
	return c
}

func restore(c *cobra.Command, plan *snapshot.Restoration, apply bool) error {
	out, writes := c.OutOrStdout(), plan.Writes()
	fmt.Fprint(out, plan.Text())
	switch {
	case writes == 0:
		fmt.Fprintln(out, "Nothing to create.")
	case !apply:
		fmt.Fprintf(out, "Nothing was written. To create these items (%d), add --apply.\n", writes)
	default:
		if err := plan.Apply(c.Context()); err != nil {
			return exit.With(reports.ExitFailed, err)
		}
		fmt.Fprintf(out, "Created, and read again: %d.\n", writes)
	}
	switch {
	case apply && writes < len(plan.Steps):
		return exit.With(reports.ExitFailed, fmt.Errorf("items that cannot be created are still missing: %d", len(plan.Steps)-writes))
	case slices.ContainsFunc(plan.Diff.UnreadAfter, snapshot.Hides):
		return exit.With(reports.ExitInconclusive, nil)
	}
	return nil
}
