package snapshot

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/nacos-tck/nacos-tck/cmd/nacos-tck/internal/exit"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/harm"
	"github.com/nacos-tck/nacos-tck/fixtures/upgradefacts"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/served"
)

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
		if err := plan.CheckExposure(c.AcceptedLosses); err != nil {
			return c.refuseExposure(err)
		}

		err = c.carryOut(ctx, plan, apply)
		if apply {
			err = errors.Join(err, c.adviseAccounts(plan, file))
		}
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

// savePrivately calls save with the directory of the backups. A user without a cache directory, as in some containers, gets the
// directory of the restored file.
func savePrivately(restored string, save func(dir string) (string, error)) (file string, err error) {
	dir, cacheErr := restore.BackupsDir()
	if cacheErr == nil {
		file, cacheErr = save(dir)
	}
	if cacheErr == nil {
		return file, nil
	}

	if file, err = save(filepath.Dir(restored)); err != nil {
		return "", fmt.Errorf("%w; %w", cacheErr, err)
	}

	return file, nil
}

// adviseAccounts prints how users get back their passwords.
func (c Command) adviseAccounts(plan *restore.Plan, restored string) error {
	advice, err := plan.AccountAdvice(func(statements string) (string, error) {
		return savePrivately(restored, func(dir string) (string, error) { return restore.SaveStatements(dir, statements) })
	})
	fmt.Fprint(c.Out, advice)

	return exit.Default(reports.ExitFailed, err)
}

// saveBackup prints the way back before the first write, because the run may be killed.
func (c Command) saveBackup(backup snapshot.Snapshot, restored string) error {
	file, err := savePrivately(restored, func(dir string) (string, error) { return restore.SaveBackup(dir, "replaced", backup) })
	if err != nil {
		return err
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

func (c Command) refuseExposure(cause error) error {
	fmt.Fprintln(c.Out, "Nothing was written.")
	if errors.Is(cause, restore.ErrMayBeExposed) {
		return exit.With(reports.ExitInconclusive, cause)
	}

	return exit.With(reports.ExitFailed, cause)
}

// repairLists makes the nodes show what they store before an update replaces it. It reports whether a node shows other values now.
func (c Command) repairLists(ctx context.Context, plan *restore.Plan, nodes []*fixtures.Target, apply bool) (hasChanged bool) {
	if !c.Update || !upgradefacts.MayHideUpdates(nodes[0].Version) || !plan.MayHideUpdates() {
		return false
	}
	if !apply {
		c.list("note", []string{"a restarted node can list old values of persistent instances " +
			"(the known defect update-hidden-after-restart); --apply repairs that first"})
		return false
	}
	if upgradefacts.StageOf(ctx, fixtures.HTTPOptionsOf(nodes)) == upgradefacts.Leaving1x { // the restore refuses such a cluster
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
