package restore

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/compare"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The restore of a backup writes only the saved items. The earlier restore may have stopped anywhere, also between the two writes of an
// instance. So each value of an item must be the saved value or the written value; any other value is a later edit.

// ErrPartialSource refuses a catch-up from a backup, which would delete all other items.
var ErrPartialSource = errors.New("expected the snapshot of a whole server, found the backup of a restore, which has only some items")

// The kinds of conflicts.
const (
	changedSinceBackup = "it has changed on the server since the backup"
	deletedSinceBackup = "somebody else has deleted it since the backup"
	otherPassword      = "it exists with another password than in the backup"
)

// replacementsIn returns nil unless a snapshot is a backup.
func replacementsIn(s snapshot.Snapshot) replacements {
	if !s.IsBackup() {
		return nil
	}

	all := replacements{}
	for _, row := range s.About().Replaced {
		all[snapshot.Key{Kind: snapshot.Kind(row.Kind), Namespace: row.Namespace, Name: row.Name, Member: row.Member}] = row
	}

	return all
}

func withEphemeralSettings(s snapshot.Snapshot) snapshot.Items {
	all := s.Items()
	maps.Copy(all, s.EphemeralSettings())

	return all
}

func clustersOfInstances(s snapshot.Snapshot) map[snapshot.Key]snapshot.Key {
	clusters := map[snapshot.Key]snapshot.Key{}
	for _, service := range s.Services {
		for _, i := range service.Instances {
			clusters[snapshot.InstanceKey(service, i)] = snapshot.ClusterKey(service, i)
		}
	}

	return clusters
}

// isUnchecked reports whether the health of the instances in a cluster is set by hand.
func isUnchecked(cluster snapshot.Attributes) bool { return cluster["checker"] == "NONE" }

// chooseSaved leaves in missing and changed only the items that the restore of a backup puts back.
func (p *planner) chooseSaved(backup snapshot.Snapshot) {
	saved := withEphemeralSettings(backup)
	present := withEphemeralSettings(p.found)
	clusters := clustersOfInstances(backup)
	disputed := disputedIn(p.found)

	maps.DeleteFunc(p.missing, func(key snapshot.Key, _ bool) bool { return !p.undone.has(key) })
	clear(p.changed)
	for key, replaced := range p.undone {
		switch {
		case p.missing[key] && !replaced.Deleted:
			p.leaveAlone(key, deletedSinceBackup)
		case (saved[key].Count > 0 || hasDefault(key)) && present[key].Count > 0 && !disputed[key]:
			p.compareSaved(key, clusters[key], saved[key], present[key])
		}
	}

	p.keepOtherUsers(backup)
	p.keepOrphansOut()
}

// compareSaved decides about a saved item that the server has. cluster is the zero value unless the item is a persistent instance.
func (p *planner) compareSaved(key, cluster snapshot.Key, saved, now snapshot.Item) {
	written := snapshot.Item{Attributes: p.undone[key].Written}
	if p.undone[key].Deleted && len(written.Attributes) == 0 {
		written = saved
	}

	isSetByHand := isUnchecked(p.wanted[cluster].Attributes) && isUnchecked(p.present[cluster].Attributes)
	if isSame(now, saved) || (!isSetByHand && isSameButForHealth(now, saved)) {
		return
	}

	// A health that a check may have set is no edit.
	hadCheck := p.undone.has(cluster) && !isUnchecked(p.undone[cluster].Written)
	if !isSetByHand || hadCheck || p.created[key] {
		now = withoutHealth(now)
		saved = withoutHealth(saved)
	}

	if isBetween(now, saved, written) {
		p.changed[key] = true
	} else {
		p.leaveAlone(key, changedSinceBackup)
	}
}

// putBack returns nil unless compareSaved has chosen the item.
func (p *planner) putBack(key snapshot.Key, was, is snapshot.Attributes, write api.Request) *Step {
	if !p.changed[key] {
		return nil
	}

	return p.replace(key, was, is, write)
}

// keepOtherUsers finds the saved names that may belong to another person by now.
func (p *planner) keepOtherUsers(backup snapshot.Snapshot) {
	shown := map[string]string{}
	for _, u := range p.found.Users {
		shown[u.Name] = u.PasswordHash
	}

	for _, u := range backup.Users {
		if shown[u.Name] != "" && shown[u.Name] != u.PasswordHash && !p.created[userKey(u.Name)] {
			p.leaveAlone(userKey(u.Name), otherPassword)
		}
	}
}

// keepOrphansOut puts back no beta without its configuration, and no role without its user.
func (p *planner) keepOrphansOut() {
	for key, isMissing := range p.missing {
		if !isMissing || (key.Kind != snapshot.Beta && key.Kind != snapshot.Role) {
			continue
		}

		needed := key.Owner()
		if key.Kind == snapshot.Role {
			needed = userKey(key.Name)
		}

		isGone := p.present[needed].Count == 0 && !p.missing[needed]
		if isGone || p.conflicts[needed] == otherPassword {
			p.leaveAlone(key, fmt.Sprintf("it needs %s, which is not as it was", needed))
		}
	}
}

func (p *planner) leaveAlone(key snapshot.Key, conflict string) {
	delete(p.missing, key)
	p.conflicts[key] = conflict
}

// savedPartOf leaves out of a comparison with a backup what differs only because that file lacks all other items.
func (p *planner) savedPartOf(d compare.Diff) compare.Diff {
	d.Changes = slices.DeleteFunc(d.Changes, func(c compare.Change) bool {
		return !p.missing[c.Key] && !p.changed[c.Key] && p.conflicts[c.Key] == ""
	})
	d.NotShown = slices.DeleteFunc(d.NotShown, func(n compare.NotShown) bool { return !p.undone.has(n.Key) })
	d.DisagreedAfter = slices.DeleteFunc(slices.Clone(d.DisagreedAfter), func(each seed.Disagreement) bool {
		return !p.undone.has(snapshot.KeyOfDisagreement(each))
	})

	return d
}
