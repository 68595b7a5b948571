package snapshot

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/mysql"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
	"github.com/nacos-tck/nacos-tck/fixtures/target"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/cutover"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
)

// NewCutover returns the command "upgrade cutover". It reads two sides as "snapshot diff" does.
func NewCutover() *cobra.Command {
	var f snapshotFlags
	var asJSON bool
	var dsn string
	c := &cobra.Command{
		Use:   "cutover OLD NEW",
		Short: "Tell whether the old cluster of a move can be switched off",
		Long: `Tell whether the old cluster can be switched off after a move to a new cluster. It changes nothing on the servers.

OLD and NEW are the URLs of all nodes, or kube://NAMESPACE. Both get the same login; if OLD refuses it, OLD is read without a login.
The command lists the clients that are left at OLD,
the consumers that do not see their providers, the data that differs, and what no server can show. It also names the instances
that are healthy only at OLD, and the settings that a restore from this machine has copied, and that both clusters have dropped since.
No restore copies the releases for a tag, so the answer is no unless the database of OLD counts none, or you accept their loss.
The lines "to do" have a remedy for each.

The exit code is 0 if the data is equal and no client is seen at OLD, 1 if not, and 2 if not all could be read,
or if this machine has no record of the copies. Two names for one server are refused.`,
		Example: "  nacos-tck upgrade cutover old-0,old-1,old-2 new-0,new-1,new-2 --user nacos",
		RunE: func(c *cobra.Command, args []string) error {
			if f.servers() != "" {
				args = append(args, f.servers())
			}
			if len(args) != 2 || slices.Contains(args, "") {
				return exit.Usage("expected the old and the new servers, such as: old-0,old-1 new-0,new-1; found %d arguments", len(args))
			}
			if at := slices.IndexFunc(args, isFile); at >= 0 {
				return exit.Usage("expected running servers, because only they show their clients, found the file %s", args[at])
			}

			command := f.command(c)
			if dsn != "" {
				database, err := mysql.OpenExisting(dsn)
				if err != nil {
					return exit.Usage("--mysql: %w", err)
				}
				defer database.Close()
				command.OldDatabase = database
			}

			command.Connect = command.withOptionalLogin(args[0], f.connector(c, false))
			if f.servers() == "" {
				command.WithTarget = func(words ...string) string { return f.target.Command(append(words, f.flagFor(args[1]))...) }
			}

			return command.Cutover(c.Context(), args[0], args[1], asJSON)
		},
	}
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	c.Flags().StringArrayVar(&f.accepted, "accept-loss", nil, "do not count this `item`, as a line \"to do\" names it; can be repeated")
	c.Flags().StringVar(&dsn, "mysql", "", "`DSN` of the database of OLD, with its schema, in which to count what no API lists")
	f.register(c, readRateFlag)

	return c
}

// withOptionalLogin returns a Connect that does without the login at the old servers if they refuse it. Nacos 2.2.3 refuses every login
// while its authentication is off, and Nacos 3 needs a login even then. What the old servers then withhold is unread, and so prevents a yes.
func (c Command) withOptionalLogin(oldURLs string, anonymous connector) connector {
	mention := sync.OnceFunc(func() { c.Options.Progress("the old cluster refuses the login, so it is read without a login") })

	return func(urls string, use func(*fixtures.Target) error) error {
		// The error of use can be a refusal by the new servers.
		isConnected := false
		noted := func(t *fixtures.Target) error {
			isConnected = true
			return use(t)
		}

		err := c.Connect(urls, noted)
		if urls != oldURLs || isConnected || !fixtures.IsLoginRefused(err) {
			return err
		}

		mention()
		anonymousErr := anonymous(urls, noted)
		if !isConnected {
			return err
		}

		return anonymousErr
	}
}

// flagFor returns the flag that names the servers of an argument.
func (f *snapshotFlags) flagFor(servers string) string {
	if namespace, isKube := strings.CutPrefix(servers, target.KubeScheme); isKube {
		return "--kube " + plaintext.ShellWord(namespace)
	}

	return "--target " + plaintext.ShellWord(f.target.Hide(servers))
}

// Cutover prints whether the old servers can be switched off.
func (c Command) Cutover(ctx context.Context, oldURLs, newURLs string, asJSON bool) error {
	clusters, err := c.readClusters(ctx, oldURLs, newURLs)
	if err != nil {
		return err
	}

	clusters.Accepted = c.AcceptedLosses
	result := cutover.Decide(clusters)
	if asJSON {
		err = cli.WriteJSON(c.Out, result)
	} else {
		_, err = fmt.Fprint(c.Out, result.Text())
	}

	switch {
	case err != nil:
		return exit.Defect(err)
	case result.Answer == cutover.No:
		return exit.With(reports.ExitFailed, nil)
	case result.Answer == cutover.Unknown:
		return exit.With(reports.ExitInconclusive, nil)
	}

	return nil
}

// readClusters reads the clients of the old servers last, because they may subscribe to services that only the new servers still have.
func (c Command) readClusters(ctx context.Context, oldURLs, newURLs string) (found cutover.Clusters, err error) {
	if found.Identities, err = c.identify(ctx, oldURLs, newURLs); err != nil {
		return found, err
	}
	if err := found.Identities.Check(); err != nil {
		return found, exit.With(reports.ExitUsage, err)
	}

	if found.Old, err = c.take(ctx, oldURLs); err != nil {
		return found, err
	}

	c.Options.Also = found.Old.NamespaceIDs()
	c.Options.Expected = found.Old.Services
	c.Options.Clients = true
	if found.New, err = c.take(ctx, newURLs); err != nil {
		return found, err
	}

	c.addRecord(&found)
	if c.OldDatabase != nil {
		if found.Unlisted, err = cutover.CountInDatabase(ctx, found.Old, c.OldDatabase); err != nil {
			return found, exit.Usage("--mysql: %w", err)
		}
	}

	c.Options.Expected = found.New.Services
	c.Options.AllClients = true
	err = c.Connect(oldURLs, func(t *fixtures.Target) error {
		if err := members.CheckNamed(ctx, fixtures.HTTPOptionsOf(t.All())); err != nil {
			found.Unread = append(found.Unread, "the clients of some members of the old cluster: "+err.Error()+": name all of its nodes")
		}
		capture.AddInventory(ctx, found.Old, t.All(), c.Options)
		if c.OldDatabase == nil {
			found.Unlisted, found.UnlistedNames = cutover.CountInEmbeddedStorage(ctx, found.Old, t.HTTPOptions())
		}

		return exit.Default(reports.ExitInterrupted, ctx.Err())
	})

	return found, err
}

// addRecord adds what the restores from this machine know about the two clusters.
func (c Command) addRecord(found *cutover.Clusters) {
	copied, err := findCopy(found.Old, found.New.Addresses())
	if err != nil {
		found.Unread = append(found.Unread, "whether copied settings are lost: "+err.Error())
		copied = restore.NewCopy()
	}

	found.LacksRecord = err == nil && !copied.IsStored()
	found.OtherRecords = copied.Others()
	found.RandomPasswords = copied.RandomPasswords()
	found.HasMoved = copied.HasMoved
	found.Expired = copied.ExpiredSettings(found.Old, found.New)
	found.SaveLost = func(keys []snapshot.Key) (string, error) {
		file, err := copied.SaveLost(keys, found.New)
		return c.WithTarget("nacos-tck snapshot restore", plaintext.ShellWord(file)) + " --apply", err
	}
}

// identify keeps both sides open at once, so that its three readings follow each other closely.
func (c Command) identify(ctx context.Context, oldURLs, newURLs string) (ids cutover.Identities, err error) {
	err = c.Connect(oldURLs, func(old *fixtures.Target) error {
		return c.Connect(newURLs, func(next *fixtures.Target) error {
			ids.OldBefore = cutover.Identify(ctx, old.All())
			ids.New = cutover.Identify(ctx, next.All())
			ids.OldAfter = cutover.Identify(ctx, old.All())

			return exit.Default(reports.ExitInterrupted, ctx.Err())
		})
	})

	return ids, err
}
