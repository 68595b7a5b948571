package upgrade

import (
	"fmt"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/internal/snapshot/restore"
)

// saveSnapshot writes the data from before the upgrade to a private file. It prints the way back at once, because the run may be killed.
func (r *runner) saveSnapshot() (file string, err error) {
	file, err = restore.SaveBackup(r.SnapshotDir, "before-upgrade", r.observer.before)
	if err != nil {
		return "", fmt.Errorf("the upgrade was not started, because your data could not be saved in %s: %w", r.SnapshotDir, err)
	}

	r.scenario.ShowProgress("your data is saved, with its secrets, in " + file)
	r.scenario.ShowProgress("if the upgrade loses data, this plans its restore: " + parseCommand(r.Command).restore(file))
	return file, nil
}

// restore returns the command that prints the plan for restoring a snapshot.
func (c commandLine) restore(file string) string {
	return c.on("snapshot restore " + plaintext.ShellWord(file))
}
