package watch

import (
	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/chaos/invariant"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/restore"
)

// Watcher implements chaos.Watcher. Its fields only matter for the recording, so the zero value evaluates any stored upgrade.
type Watcher struct {
	// Freeze says that the data does not change during the upgrade, so that no publication is excused.
	Freeze bool
	// NoRepair leaves the known defect update-hidden-after-restart unrepaired in a rehearsal.
	NoRepair bool
	// SnapshotDir, unless it is empty, gets a private file with the data from before a watched upgrade, including its secrets. If that
	// file cannot be written, the upgrade does not begin. A rehearsal saves nothing.
	SnapshotDir string
	// Unwritten counts the items that the servers of a rehearsal should have had, and did not get: "2 configurations".
	Unwritten string
	// Written is the data that those servers did get. It may be nil.
	Written *restore.Acknowledged
	// Rate limits the requests per second and node that read the data of the user, before and after an upgrade. 0 is no limit.
	Rate int
}

// Checks implements chaos.Watcher.
func (Watcher) Checks() []chaos.UpgradeCheck {
	var all []chaos.UpgradeCheck
	for _, c := range Checks() {
		evaluate := func(h *history.History, events []reports.Event) (invariant.Result, error) {
			record, err := Decode(h, events)
			if err != nil {
				return invariant.Result{}, err
			}
			return c.Evaluate(record), nil
		}
		all = append(all, chaos.UpgradeCheck{Name: c.Name, Description: c.Description, Violation: c.Violation, Evaluate: evaluate})
	}
	return all
}

// AddResult implements chaos.Watcher.
func (Watcher) AddResult(run *reports.Run, h *history.History, events []reports.Event) {
	record, err := Decode(h, events)
	if err != nil { // the checks report the error
		return
	}
	if record.Start == nil && run.Kind != reports.UpgradeRun {
		return
	}

	h.IsUpgrade = true
	record.AddResult(run)
}
