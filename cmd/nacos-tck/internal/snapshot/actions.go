package snapshot

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/cli"
	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/internal/atomicfile"
	"github.com/nacos-tck/nacos-tck/internal/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/harm"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/internal/snapshot"
	"github.com/nacos-tck/nacos-tck/internal/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/internal/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/internal/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/internal/snapshot/served"
	"github.com/nacos-tck/nacos-tck/internal/upgrade"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Command is what the commands have in common. Their errors have exit codes.
type Command struct {
	// Options need a Progress.
	Options capture.Options
	// Update, CatchUp, IsSameSource and HealthyInstances are as in restore.Options.
	Update, CatchUp, IsSameSource bool
	HealthyInstances              restore.Choice
	Out                           io.Writer
	// AcceptedLosses are only for Cutover.
	AcceptedLosses []string
	// WithTarget returns a command line with the flags that reach the same servers.
	WithTarget func(words ...string) string
	// Connect calls use with the servers at some URLs, without any write.
	Connect func(urls string, use func(*fixtures.Target) error) error

	// isUndo is true while Restore has the backup of an earlier restore.
	isUndo bool
}

func (c Command) withNodes(ctx context.Context, urls string, use func([]*fixtures.Target) error) error {
	if urls == "" {
		return exit.Usage("expected the servers: name them with --target or --kube")
	}
	return c.Connect(urls, func(t *fixtures.Target) error {
		if t.Cluster != nil && len(t.Cluster.Members) > len(t.All()) {
			c.Options.Progress("to compare the nodes of this cluster, name all of them: " + strings.Join(t.Cluster.Members, ","))
		}
		err := use(t.All())
		if ctx.Err() != nil && exit.Code(err) != reports.ExitInterrupted {
			return exit.With(reports.ExitInterrupted, ctx.Err())
		}
		return err
	})
}

func (c Command) take(ctx context.Context, urls string) (s snapshot.Snapshot, err error) {
	err = c.withNodes(ctx, urls, func(nodes []*fixtures.Target) (err error) {
		c.Options.Skip = redact.IsOfTests
		if s, err = capture.Take(ctx, nodes, c.Options); err != nil {
			return err
		}
		served.Read(ctx, s, nodes, served.Options{Options: c.Options})
		return ctx.Err()
	})
	c.mentionTestData(s, urls)
	return s, err
}

// mentionTestData gives no advice: only the journal knows whether "chaos undo" has anything to do, and Connect has looked there.
func (c Command) mentionTestData(s snapshot.Snapshot, source string) {
	const mostNames = 3

	names := slices.Compact(slices.Sorted(slices.Values(s.Skipped)))
	if len(names) == 0 {
		return
	}
	if len(names) > mostNames {
		names = append(names[:mostNames], "…")
	}

	c.Options.Progress(fmt.Sprintf("left out the test data of nacos-tck in %s (items: %d): %s",
		source, len(s.Skipped), plaintext.Line(strings.Join(names, ", "))))
}

// Save writes the snapshot of some servers to a new file.
func (c Command) Save(ctx context.Context, urls, file string) error {
	if file == "" {
		return exit.Usage("expected the servers and a file: --target 127.0.0.1:8848 --out before.yaml")
	}
	if info, err := os.Stat(file); err == nil && info.Size() > 0 { // it may be the only record of lost data
		return exit.Usage("--out: expected a file that does not exist, found %s: name another or remove it", file)
	}
	if err := atomicfile.Check(file); err != nil {
		return exit.Usage("--out: expected a file that can be written: %w: name another", err)
	}
	c.Options.Clients = true
	s, err := c.take(ctx, urls)
	if err != nil {
		return err
	}
	if err := s.Save(file); err != nil {
		return exit.Defect(err)
	}
	fmt.Fprintf(c.Out, "%s\nWritten: %s\n", s.Text(), file)
	if s.About().Storage == snapshot.ExternalStorage {
		fmt.Fprintln(c.Out, "Its first lines have the SQL that counts what was not saved.")
	}
	if !c.Options.Contents && len(s.Configs) > 0 {
		fmt.Fprintln(c.Out, "It has only hashes of the configurations. To restore or serve them, add --contents.")
	}
	if !s.IsComplete() {
		return exit.With(reports.ExitInconclusive, nil)
	}
	return nil
}

// Diff compares two files or servers.
func (c Command) Diff(ctx context.Context, first, second string, asJSON bool) error {
	before, err := c.load(ctx, first)
	if err != nil {
		return err
	}
	c.Options.Also = before.NamespaceIDs()
	c.Options.Expected = before.Services
	after, err := c.load(ctx, second)
	if err != nil {
		return err
	}
	d := compare.Snapshots(before, after)
	if asJSON {
		err = cli.WriteJSON(c.Out, d)
	} else {
		_, err = fmt.Fprint(c.Out, d.Text())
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
}

// load reads a file, or else servers.
func (c Command) load(ctx context.Context, name string) (snapshot.Snapshot, error) {
	if !isFile(name) {
		return c.take(ctx, name)
	}

	s, err := snapshot.Read(name)
	if err != nil {
		return s, exit.With(reports.ExitUsage, err)
	}

	s = s.Within(c.Options.Only).Without(redact.IsOfTests) // as for servers: a dump of serve can have test data
	c.mentionTestData(s, name)

	return s, nil
}

// isFile reports whether an argument names a file, which may be missing, and not servers.
func isFile(name string) bool {
	info, err := os.Stat(name)
	exists := err == nil && !info.IsDir()
	isPath := filepath.IsAbs(name) || strings.HasPrefix(name, ".")

	return exists || isPath || slices.Contains([]string{".yaml", ".yml", ".json"}, filepath.Ext(name))
}

// Restore prints what some servers lack of a file, and with apply creates it.
func (c Command) Restore(ctx context.Context, file, urls string, apply bool) error {
	wanted, err := snapshot.Read(file)
	if err != nil {
		return exit.With(reports.ExitUsage, err)
	}
	if wanted.IsBackup() {
		if c.CatchUp {
			return exit.Usage("--catch-up: %w: to put those items back, leave out --catch-up", restore.ErrPartialSource)
		}
		c.isUndo = true
	}

	return c.withNodes(ctx, urls, func(nodes []*fixtures.Target) error {
		options := restore.Options{Rate: c.Options.Rate, Only: c.Options.Only, Update: c.Update, Progress: c.Options.Progress}
		options.SaveBackup = func(backup snapshot.Snapshot) error { return c.saveBackup(backup, file) }
		copied, copyErr := findCopy(wanted, addressesOf(nodes))
		if c.CatchUp {
			if copyErr == nil {
				copyErr = copied.CheckOrder(wanted)
			}
			if copyErr != nil {
				return exit.Usage("--catch-up: %w", copyErr)
			}
			options.CatchUp = copied
			options.IsSameSource = c.IsSameSource
			options.HealthyInstances = c.HealthyInstances
		}

		plan, err := restore.NewPlan(ctx, wanted, nodes, options)
		if err == nil && c.repairLists(ctx, plan, nodes, apply) {
			plan, err = restore.NewPlan(ctx, wanted, nodes, options)
		}
		if err != nil {
			return exit.With(reports.ExitTarget, err)
		}
		if err := plan.CheckSource(); err != nil {
			return c.refuseSource(plan, err)
		}

		err = c.carryOut(ctx, plan, apply)
		_, wasRefused := errors.AsType[*harm.Risk](err)
		if apply && plan.Writes() > 0 && !wasRefused && !errors.Is(err, restore.ErrNoBackup) {
			c.compact(context.WithoutCancel(ctx), nodes)
		}

		if !apply || c.isUndo { // a backup is no copy of another cluster
			return err
		}

		if copyErr == nil {
			copyErr = copied.Record(plan)
		}
		if copyErr != nil {
			c.Options.Progress("this restore was not recorded, so --catch-up will take each later change for a conflict: " + copyErr.Error())
		}

		return err
	})
}

// saveBackup prints the way back before the first write, because the run may be killed. A user without a cache directory, as in some
// containers, gets the backup beside the restored file.
func (c Command) saveBackup(backup snapshot.Snapshot, restored string) error {
	var file string
	dir, cacheErr := restore.BackupsDir()
	if cacheErr == nil {
		file, cacheErr = restore.SaveBackup(dir, backup)
	}
	if cacheErr != nil {
		var err error
		if file, err = restore.SaveBackup(filepath.Dir(restored), backup); err != nil {
			return fmt.Errorf("%w; %w", cacheErr, err)
		}
	}

	fmt.Fprintf(c.Out, "\nThe items that this restore overwrites or deletes (%d) are saved in %s\nTo put them back:\n  %s --apply\n\n",
		len(backup.About().Replaced), plaintext.Line(file), c.WithTarget("nacos-tck snapshot restore", plaintext.ShellWord(file)))

	return nil
}

// refuseSource prints the plan, so that the user sees what a confirmation would do.
func (c Command) refuseSource(plan *restore.Plan, cause error) error {
	fmt.Fprintf(c.Out, "%sNothing was written.\n", plan.Text())
	if errors.Is(cause, restore.ErrUnreadSource) {
		return exit.With(reports.ExitInconclusive, cause)
	}

	return exit.With(reports.ExitFailed,
		fmt.Errorf("%w. If this plan is right, confirm it with --same-source. To only add the items, leave out --catch-up", cause))
}

// repairLists makes the nodes show what they store before an update replaces it. It reports whether a node shows other values now.
func (c Command) repairLists(ctx context.Context, plan *restore.Plan, nodes []*fixtures.Target, apply bool) (hasChanged bool) {
	if !c.Update || !upgrade.MayHideUpdates(nodes[0].Version) || !plan.MayHideUpdates() {
		return false
	}
	if !apply {
		c.list("note", []string{"a restarted node can list old values of persistent instances " +
			"(the known defect update-hidden-after-restart); --apply repairs that first"})
		return false
	}
	if upgrade.StageOf(ctx, fixtures.HTTPOptionsOf(nodes)) == upgrade.Leaving1x { // the restore refuses such a cluster
		return false
	}

	for _, node := range nodes {
		hidden, err := served.Repair(ctx, node, c.Options)
		if err != nil {
			c.Options.Progress("the lists were not repaired: " + err.Error())
		}

		for _, key := range hidden {
			fmt.Fprintf(c.Out, "repaired   %s: %s listed its old values\n", plaintext.Line(key.String()), node.HTTP)
			hasChanged = true
		}
	}

	return hasChanged
}

func findCopy(source snapshot.Snapshot, target []string) (*restore.Copy, error) {
	dir, err := restore.CopiesDir()
	if err != nil {
		return nil, err
	}

	return restore.FindCopy(dir, source, target)
}

func addressesOf(nodes []*fixtures.Target) (addresses []string) {
	for _, node := range nodes {
		addresses = append(addresses, node.HTTP)
	}

	return addresses
}

// compact makes a cluster with embedded storage write a Raft snapshot, as the clean-up of other commands does.
func (c Command) compact(ctx context.Context, nodes []*fixtures.Target) {
	compaction := harm.Compact(ctx, fixtures.HTTPOptionsOf(nodes))
	if compaction != harm.NotNeeded {
		fmt.Fprintln(c.Out, compaction.Sentence())
	}
}

func (c Command) carryOut(ctx context.Context, plan *restore.Plan, apply bool) (err error) {
	writes := plan.Writes()
	fmt.Fprint(c.Out, plan.Text())
	toDo := "create"
	done := "Created"
	switch {
	case c.isUndo:
		toDo = "put back"
		done = "Put back"
	case c.CatchUp:
		toDo = "create, update or delete"
		done = "Created, updated or deleted"
	case c.Update:
		toDo = "create or update"
		done = "Created or updated"
	}

	switch {
	case writes == 0:
		fmt.Fprintf(c.Out, "Nothing to %s.\n", toDo)
	case !apply:
		fmt.Fprintf(c.Out, "Nothing was written. To %s these items (%d), add --apply.\n", toDo, writes)
	default:
		err = plan.Apply(ctx)
		kept := plan.Kept()
		c.list("keep", kept)
		c.list("not read", plan.NewlyUnread())
		if err == nil {
			fmt.Fprintf(c.Out, "%s, and read again: %d.\n", done, max(writes-len(kept), 0))
		}
	}
	if ctx.Err() != nil {
		return exit.With(reports.ExitInterrupted, cmp.Or(err, ctx.Err()))
	}
	fmt.Fprint(c.Out, plan.NotRestored())

	if apply {
		fmt.Fprint(c.Out, plan.AccountAdvice())
		err = errors.Join(err, c.listLeftOut(plan.LeftOut()), c.listConflicts(plan.Conflicts()))
	}
	switch {
	case err != nil:
		return exit.With(reports.ExitFailed, err)
	case !plan.IsComplete():
		return exit.With(reports.ExitInconclusive, nil)
	}
	return nil
}

// listLeftOut prints a line for each item, and returns an error unless there is none.
func (c Command) listLeftOut(lines []string) error {
	if len(lines) == 0 {
		return nil
	}

	c.list("lost", lines)

	return fmt.Errorf("items that were left out or have lost a field: %d", len(lines))
}

// listConflicts is listLeftOut for the conflicts of a catch-up or a backup.
func (c Command) listConflicts(lines []string) error {
	if len(lines) == 0 {
		return nil
	}

	c.list("conflict", lines)

	advice := "follow the advice in each line, or give the item the same values on both sides"
	if c.isUndo {
		advice = "the backup has their earlier values"
	}

	return fmt.Errorf("conflicts, which stay as they are on the server: %d; %s", len(lines), advice)
}

// list prints a paragraph with a label before each line, or nothing for no lines.
func (c Command) list(label string, lines []string) {
	var t snapshot.Table
	for _, line := range lines {
		t.Add(label, line)
	}

	if len(lines) > 0 {
		fmt.Fprint(c.Out, "\n", t.String())
	}
}
