package compare

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/permission"
)

// right is one thing that a role may do.
type right struct {
	role   string
	action rune
	permission.Grant
}

// rights has what the permissions of a server allow: all together, and those with each key.
type rights struct {
	all   map[right]bool
	byKey map[snapshot.Key][]right
}

func rightsOf(permissions []seed.Permission, s permission.Spelling) rights {
	r := rights{all: map[right]bool{}, byKey: map[snapshot.Key][]right{}}
	for _, p := range permissions {
		key := snapshot.PermissionKey(p)
		list := r.byKey[key]
		for g := range s.Grants(p.Resource) {
			for _, action := range p.Action {
				each := right{role: p.Role, action: action, Grant: g}
				list = append(list, each)
				r.all[each] = true
			}
		}
		r.byKey[key] = list
	}
	return r
}

// lacks names the areas of those rights that no permission gives. It returns "" for none.
func (r rights) lacks(wanted []right) string {
	areas := map[string]bool{}
	for _, each := range wanted {
		if !r.all[each] {
			areas[string(each.Area)] = true
		}
	}
	return strings.Join(slices.Sorted(maps.Keys(areas)), " and ")
}

// comparePermissions compares what the permissions grant, each on the release of its snapshot.
func (c *comparison) comparePermissions() {
	m := snapshot.MoveBetween(c.before, c.after)
	old := rightsOf(c.before.Permissions, m.From)
	now := rightsOf(c.after.Permissions, m.To)
	successors := successorsOf(m, c.before.Permissions)

	for key, had := range old.byKey {
		has, found := now.byKey[key]
		if successor, translated := successors[key]; translated && !found {
			has, found = now.byKey[successor]
		}
		if !found && !snapshot.WasRead(c.after.About(), key) {
			c.noteNotShown(key)
			continue
		}

		c.diff.Compared[snapshot.Permission]++
		d := difference{Key: key, how: snapshot.Changed, count: 1}
		switch gained, lost := old.lacks(has), now.lacks(had); {
		case !found:
			d.how = snapshot.Missing
		case gained != "":
			d.areas = gained
			d.detail = fmt.Sprintf("it grants more on %s than on %s: %s", m.NewName, m.OldName, gained)
		case lost != "":
			d.areas = lost
			d.detail = fmt.Sprintf("it grants less on %s than on %s: %s", m.NewName, m.OldName, lost)
		default:
			continue
		}
		c.differences = append(c.differences, d)
	}

	for _, successor := range successors {
		delete(now.byKey, successor)
	}
	for key := range now.byKey {
		if _, found := old.byKey[key]; !found && snapshot.WasRead(c.before.About(), key) {
			c.differences = append(c.differences, difference{Key: key, how: snapshot.New, count: 1})
		}
	}
}

// permissionsWithoutEffect returns the permissions of the first snapshot that granted nothing on its release.
func (c *comparison) permissionsWithoutEffect() map[snapshot.Key]bool {
	m := snapshot.MoveBetween(c.before, c.after)
	withoutEffect := map[snapshot.Key]bool{}
	for key, granted := range rightsOf(c.before.Permissions, m.From).byKey {
		withoutEffect[key] = len(granted) == 0
	}

	return withoutEffect
}

// successorsOf returns the keys of the permissions that a restore writes with another key, and these other keys.
func successorsOf(m permission.Move, permissions []seed.Permission) map[snapshot.Key]snapshot.Key {
	all := map[snapshot.Key]snapshot.Key{}
	for _, p := range permissions {
		resource, found := m.Translate(p.Resource)
		successor := snapshot.PermissionKey(seed.Permission{Role: p.Role, Resource: resource, Action: p.Action})
		if found && successor != snapshot.PermissionKey(p) {
			all[snapshot.PermissionKey(p)] = successor
		}
	}
	return all
}
