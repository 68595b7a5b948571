package watch

import (
	"fmt"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
)

// saveSnapshot writes the data from before the upgrade to a private file. It prints the way back at once, because the run may be killed.
func (r *runner) saveSnapshot() (file string, err error) {
	var lacks []string
	for _, u := range r.observer.before.Unread() {
		isOfConfigs := u.Node == "" && (u.Part == snapshot.PartAll || u.Part == snapshot.PartConfigs)
		if isOfConfigs && !r.Disposable {
			return "", fmt.Errorf("the upgrade was not started, because your data could not be saved: %s. To start it anyway, add --disposable",
				snapshot.DescribeUnread(u))
		}
		if snapshot.Hides(u) && u.Node == "" {
			lacks = append(lacks, snapshot.NameOfUnread(u))
		}
	}

	file, err = restore.SaveBackup(r.SnapshotDir, "before-upgrade", r.observer.before)
	if err != nil {
		return "", fmt.Errorf("the upgrade was not started, because your data could not be saved in %s: %w", r.SnapshotDir, err)
	}

	r.scenario.ShowProgress("your data is saved, with its secrets, in " + file)
	if len(lacks) > 0 {
		r.scenario.ShowProgress("that file lacks what could not be read: " + some(lacks))
	}
	r.scenario.ShowProgress("if the upgrade loses data, this plans its restore: " + parseCommand(r.Command).restore(file))
	return file, nil
}

// restore returns the command that prints the plan for restoring a snapshot.
func (c commandLine) restore(file string) string {
	return c.on("snapshot restore " + plaintext.ShellWord(file))
}
