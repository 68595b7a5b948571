package restore

import (
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
)

// Acknowledged is the data that servers must have after some restores, by the writes that they have acknowledged. A read of the servers
// would not do, because that read can be wrong. The zero value expects nothing.
type Acknowledged struct {
	data snapshot.Snapshot
	// unsure has the items that may have any state, and deleted the items that must be absent.
	unsure, deleted map[snapshot.Key]bool
}

// Add follows Plan.Apply, also after an error. A plan with Options.Update must have the items of the plan before it.
func (a *Acknowledged) Add(p *Plan) {
	if a.deleted == nil { // a deletion holds until a later plan writes that item
		a.deleted = map[snapshot.Key]bool{}
	}
	if a.unsure == nil || !p.options.Update {
		maps.DeleteFunc(a.deleted, func(key snapshot.Key, _ bool) bool { return a.unsure[key] })
		a.unsure = map[snapshot.Key]bool{}
	}

	// A comparison needs to know the release and the storage that have taken the data.
	a.data = p.wanted
	a.data.Snapshot = p.found.Snapshot

	for key := range p.wanted.Items() {
		a.doubtIf(p.present[key].Count == 0 && !p.written[key], key)
	}
	for _, c := range p.Diff.Changes {
		a.doubtIf(c.IsLoss() && !p.written[c.Key], c.Key)
	}
	for _, s := range p.Steps {
		a.doubtIf(!p.written[s.Key] || p.kept[s.Key], s.Key)
		a.deleted[s.Key] = s.deletes
	}
}

func (a *Acknowledged) doubtIf(holds bool, key snapshot.Key) {
	if holds {
		a.unsure[key] = true
	}
}

// Forget expects nothing more of the items of some changes.
func (a *Acknowledged) Forget(changes []compare.Change) {
	for _, c := range changes {
		a.unsure[c.Key] = true
	}
}

// Losses compares a read with what was acknowledged. An item that is back after its deletion counts as changed.
func (a *Acknowledged) Losses(read snapshot.Snapshot) compare.Diff {
	d := compare.Snapshots(a.data, read)
	for i, c := range d.Changes {
		if c.How == snapshot.New && a.deleted[c.Key] {
			d.Changes[i] = compare.Change{Key: c.Key, How: snapshot.Changed, Count: 1, Reason: compare.Unexplained, Detail: "it is back"}
		}
	}

	// A restore gives each user a random password, and a release may express a permission in another way.
	isNoLoss := func(c compare.Change) bool {
		isConverted := c.How == snapshot.Changed && (c.Kind == snapshot.User || c.Kind == snapshot.Permission) && !a.deleted[c.Key]
		return !c.IsLoss() || a.unsure[c.Key] || isConverted
	}
	return compare.Diff{Changes: slices.DeleteFunc(d.Changes, isNoLoss), DisagreedAfter: d.DisagreedAfter}
}
