package restore

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/capture"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// deletions plans a step for each copied item that the cluster of the snapshot has deleted since, unless an item that stays needs it.
// only is as in Options, and moved as in Plan.
func (p *planner) deletions(s snapshot.Snapshot, only []string, moved map[snapshot.Key]bool) {
	gone := p.goneItems(s, only)
	if len(gone) == 0 {
		return
	}

	removals := p.removals(s)
	dependents := p.dependents(gone)
	isDeleted := map[snapshot.Key]bool{}
	for _, key := range gone {
		step, isRemovable := removals[key]
		staying := slices.DeleteFunc(slices.Clone(dependents[key]), func(other snapshot.Key) bool { return isDeleted[other] })
		switch {
		case !isRemovable || p.mayHideDependents(key) || moved[key]:
		case p.healthy != Delete && isHealthyInstance(key, p.present[key]):
			p.conflicts[key] = stillHealthy
		case !p.isAsCopied(key):
			p.conflicts[key] = deletedAndChanged
		case len(staying) > 0 && step.Obstacle == "":
			p.conflicts[key] = fmt.Sprintf("the snapshot no longer has it, but %s stays, and needs it", slices.MinFunc(staying, snapshot.CompareKeys))
		default:
			step.Key = key
			step.deletes = true
			step.dependents = dependents[key]
			step.guard = guard{key: cmp.Or(step.guard.key, key), seen: p.present[key], sparesHealthy: p.healthy != Delete}
			p.steps = append(p.steps, step)
			isDeleted[key] = step.Obstacle == ""
		}
	}
}

func (p *planner) isAsCopied(key snapshot.Key) bool {
	return p.copied[key].Target == fingerprint(p.present[key])
}

// goneItems returns the copied items that all nodes of the server have, and that all nodes of the snapshot definitely lack. An item
// comes before the items that it needs.
func (p *planner) goneItems(s snapshot.Snapshot, only []string) (gone []snapshot.Key) {
	disputed := disputedIn(s, p.found)
	visited := append(s.NamespaceIDs(), api.DefaultNamespace)
	for key := range p.copied {
		if p.wanted[key].Count > 0 || p.present[key].Count == 0 || disputed[key] {
			continue
		}

		// A source without a search shows nothing of a namespace that was never created.
		namespace := snapshot.RealNamespace(key.Namespace)
		_, wasCreated := p.copied[snapshot.Key{Kind: snapshot.Namespace, Name: namespace}]
		isVisible := wasCreated || slices.Contains(visited, namespace) || !s.Lacks(snapshot.SearchFor(key.Kind))
		isChosen := len(only) == 0 || namespace == "" || slices.Contains(only, namespace)
		if isVisible && isChosen && snapshot.WasRead(s.About(), key) && !p.isInDoubt(s, key) {
			gone = append(gone, key)
		}
	}

	slices.SortFunc(gone, func(a, b snapshot.Key) int {
		return cmp.Or(slices.Index(copiedKinds, a.Kind)-slices.Index(copiedKinds, b.Kind), snapshot.CompareKeys(a, b))
	})

	return gone
}

// disputedIn returns the items on which the nodes of any of some snapshots disagree.
func disputedIn(snapshots ...snapshot.Snapshot) map[snapshot.Key]bool {
	disputed := map[snapshot.Key]bool{}
	for _, s := range snapshots {
		for _, d := range s.About().Disagreements {
			disputed[snapshot.KeyOfDisagreement(d)] = true
		}
	}

	return disputed
}

// isInDoubt reports whether a read of an item has failed on either side.
func (p *planner) isInDoubt(s snapshot.Snapshot, key snapshot.Key) bool {
	return snapshot.IsInDoubt(s.About(), key) || snapshot.IsInDoubt(p.found.About(), key)
}

// dependents returns for each item the items of the server that need it. Nacos deletes a user without its roles, and a role without its
// permissions. Such rows of the snapshot do not count, because they would keep a revoked access alive.
func (p *planner) dependents(gone []snapshot.Key) map[snapshot.Key][]snapshot.Key {
	lastUsers := p.lastUsersOfRoles(gone)
	all := map[snapshot.Key][]snapshot.Key{}
	for key := range p.present {
		isOfAccount := key.Kind == snapshot.Role || key.Kind == snapshot.Permission
		if isOfAccount && p.wanted[key].Count > 0 {
			continue
		}

		var needed []snapshot.Key
		namespace := snapshot.Key{Kind: snapshot.Namespace, Name: key.Namespace}
		switch key.Kind {
		case snapshot.Config, snapshot.Instance, snapshot.Ephemeral:
			needed = append(needed, namespace)
		case snapshot.Beta:
			needed = append(needed, namespace, key.Owner())
		case snapshot.Settings:
			if !p.isAsCopied(key) { // copied settings go when the server removes their empty service
				needed = append(needed, namespace)
			}
		case snapshot.Role:
			needed = append(needed, snapshot.Key{Kind: snapshot.User, Name: key.Name})
		case snapshot.Permission:
			needed = lastUsers[key.Name]
		}

		for _, each := range needed {
			all[each] = append(all[each], key)
		}
	}

	return all
}

// lastUsersOfRoles returns the rows of each role that would lose all its users. A role exists only through these rows.
func (p *planner) lastUsersOfRoles(gone []snapshot.Key) map[string][]snapshot.Key {
	rows := map[string][]snapshot.Key{}
	for _, key := range gone {
		if key.Kind == snapshot.Role {
			rows[key.Member] = append(rows[key.Member], key)
		}
	}

	for _, items := range []snapshot.Items{p.present, p.wanted} {
		for key := range items {
			if key.Kind == snapshot.Role && !slices.Contains(rows[key.Member], key) {
				delete(rows, key.Member)
			}
		}
	}

	return rows
}

// mayHideDependents reports whether the server has failed to show items that could need an item.
func (p *planner) mayHideDependents(key snapshot.Key) bool {
	return slices.ContainsFunc(p.found.Unread(), func(u seed.Unread) bool {
		if !snapshot.Hides(u) {
			return false
		}

		switch key.Kind {
		case snapshot.Namespace:
			return u.Namespace == key.Name && u.Part != snapshot.PartBetas
		case snapshot.Config: // a cluster with that defect cannot store a beta either
			return snapshot.Covers(u, snapshot.PartBetas, key.Namespace, key.Name) && u.Answer != capture.UnreadableBetas
		case snapshot.User:
			return u.Part == snapshot.PartRoles
		case snapshot.Role:
			return u.Part == snapshot.PartPermissions
		}

		return false
	})
}

// namespacesToRead adds to Options.Only the namespaces that a catch-up may delete, because it must see what they contain.
func (o Options) namespacesToRead(wanted snapshot.Snapshot) []string {
	if len(o.Only) == 0 || o.CatchUp == nil {
		return o.Only
	}

	ids := slices.Clone(o.Only)
	for key := range o.CatchUp.items {
		if key.Kind == snapshot.Namespace && !slices.ContainsFunc(wanted.Namespaces, func(n seed.Namespace) bool { return n.ID == key.Name }) {
			ids = append(ids, key.Name)
		}
	}

	return ids
}
