package snapshot

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// move leads from the release of one snapshot to that of another.
type move struct {
	from, to spelling
	// oldName and newName are the versions, for messages.
	oldName, newName string
}

// moveBetween takes a seed that someone wrote as meant for the release of the other side, where serve --seed would store it as it is.
func moveBetween(before, after Snapshot) move {
	m := move{
		from: spellingOf(before.version()), oldName: cmp.Or(before.version(), "the first"),
		to: spellingOf(after.version()), newName: cmp.Or(after.version(), "the second"),
	}
	if before.Seed.Snapshot == nil {
		m.from = m.to
	} else if after.Seed.Snapshot == nil {
		m.to = m.from
	}
	return m
}

// translate returns a resource that grants as much as possible of the same after the move, and nothing more, if there is one.
func (m move) translate(resource string) (translated string, found bool) {
	candidates := []string{resource}
	if rest, inDefault := cutDefaultNamespace(resource); inDefault {
		onlyServices, _ := narrow(rest, "naming/")
		switch {
		case m.from == spelledPublic && m.to != spelledPublic:
			candidates = []string{emptyPrefix + rest}
		case m.from != spelledPublic && m.to == spelledPublic:
			candidates = []string{publicPrefix + rest, publicPrefix + onlyServices}
		}
	}
	had := m.from.grants(resource)
	for _, candidate := range candidates {
		if m.to.grants(candidate).within(had) {
			return candidate, true
		}
	}
	return "", false
}

// permissionKey is the same for both spellings of the default namespace. What they grant is compared apart from it.
func permissionKey(p seed.Permission) Key {
	p.Resource = spelledWithPublic(p.Resource)
	return literalKey(p)
}

func spelledWithPublic(resource string) string {
	if rest, inDefault := cutDefaultNamespace(resource); inDefault {
		return publicPrefix + rest
	}
	return resource
}

func literalKey(p seed.Permission) Key {
	return Key{Kind: Permission, Name: p.Role, Member: p.Action + " on " + p.Resource}
}

// right is one thing that a role may do.
type right struct {
	role   string
	action rune
	grant
}

// rights has what the permissions of a server allow: all together, and those with each key.
type rights struct {
	all   map[right]bool
	byKey map[Key][]right
}

func rightsOf(permissions []seed.Permission, s spelling) rights {
	r := rights{all: map[right]bool{}, byKey: map[Key][]right{}}
	for _, p := range permissions {
		key := permissionKey(p)
		list := r.byKey[key]
		for g := range s.grants(p.Resource) {
			for _, action := range p.Action {
				each := right{role: p.Role, action: action, grant: g}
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
			areas[string(each.area)] = true
		}
	}
	return strings.Join(slices.Sorted(maps.Keys(areas)), " and ")
}

// comparePermissions compares what the permissions grant, each on the release of its snapshot.
func (d *Diff) comparePermissions(before, after Snapshot) {
	m := moveBetween(before, after)
	old := rightsOf(before.Permissions, m.from)
	now := rightsOf(after.Permissions, m.to)
	successors := m.successors(before.Permissions)
	for key, had := range old.byKey {
		has, found := now.byKey[key]
		if successor, translated := successors[key]; translated && !found {
			has, found = now.byKey[successor]
		}
		if !found && !wasRead(after.about(), key) {
			continue
		}
		d.Compared[Permission]++
		c := Change{Key: key, How: Changed, Count: 1}
		switch gained, lost := old.lacks(has), now.lacks(had); {
		case !found && len(had) == 0:
			c.How = Missing
			c.Excuse = "gone, but it granted nothing on " + m.oldName
		case !found:
			c.How = Missing
		case gained != "":
			c.Detail = fmt.Sprintf("it grants more on %s than on %s: %s", m.newName, m.oldName, gained)
		case lost != "":
			c.Detail = fmt.Sprintf("it grants less on %s than on %s: %s", m.newName, m.oldName, lost)
		default:
			continue
		}
		d.Changes = append(d.Changes, c)
	}
	for _, successor := range successors {
		delete(now.byKey, successor)
	}
	for key := range now.byKey {
		if _, found := old.byKey[key]; !found && wasRead(before.about(), key) {
			d.Changes = append(d.Changes, Change{Key: key, How: New, Count: 1})
		}
	}
}

// successors returns the keys of the permissions that a restore writes with another key, and these other keys.
func (m move) successors(permissions []seed.Permission) map[Key]Key {
	all := map[Key]Key{}
	for _, p := range permissions {
		resource, found := m.translate(p.Resource)
		successor := permissionKey(seed.Permission{Role: p.Role, Resource: resource, Action: p.Action})
		if found && successor != permissionKey(p) {
			all[permissionKey(p)] = successor
		}
	}
	return all
}

// permissions plans those that the server lacks. None grants more than it did on the server of the snapshot.
func (p *planner) permissions(wanted Snapshot) {
	m := moveBetween(wanted, p.found)
	// stored returns the same for two permissions if the server needs only one of them.
	stored := literalKey
	if m.to == spelledPublic {
		stored = permissionKey
	}
	present := map[Key]bool{}
	for _, each := range p.found.Permissions {
		present[stored(each)] = true
	}
	disputed := map[Key]bool{}
	for _, d := range p.found.about().Disagreements {
		disputed[keyOf(d)] = true
	}
	for _, each := range wanted.Permissions {
		key := permissionKey(each)
		if !wasRead(p.found.about(), key) || disputed[key] {
			continue
		}
		resource, found := m.translate(each.Resource)
		if !found {
			if !present[stored(each)] {
				p.leaveOut(each, m)
			}
			continue
		}
		written := seed.Permission{Role: each.Role, Resource: resource, Action: each.Action}
		if present[stored(written)] {
			continue
		}
		present[stored(written)] = true
		id := url.Values{"role": {each.Role}, "resource": {resource}, "action": {each.Action}}
		p.steps = append(p.steps, Step{
			Key: literalKey(each), Remark: m.remark(each.Resource, resource), write: p.version.CreateAccount(api.Permission, id, ""),
		})
	}
}

// leaveOut records a permission that would grant more after a move.
func (p *planner) leaveOut(each seed.Permission, m move) {
	key := literalKey(each)
	if len(m.from.grants(each.Resource)) == 0 {
		p.omitted = append(p.omitted, fmt.Sprintf("%s: it granted nothing on %s, and would grant access on %s", key, m.oldName, m.newName))
		return
	}
	obstacle := fmt.Sprintf("it can grant more in the default namespace on %s than on %s: ", m.newName, m.oldName) +
		"give the role a permission for each namespace that it needs"
	p.steps = append(p.steps, Step{Key: key, Obstacle: obstacle})
}

// remark says what to know about a resource that is written after a move.
func (m move) remark(resource, written string) string {
	var remarks []string
	had := m.from.grants(resource)
	has := m.to.grants(written)
	if written != resource {
		remarks = append(remarks, fmt.Sprintf("written as %s, which means on %s what it meant on %s", written, m.newName, m.oldName))
	}
	switch {
	case len(has) == 0:
		remarks = append(remarks, fmt.Sprintf("it grants nothing on %s, where the default namespace is empty, as in :*:*", m.newName))
	case !had.within(has):
		remarks = append(remarks, fmt.Sprintf("it grants less in the default namespace on %s than on %s", m.newName, m.oldName))
	}
	if rest, inDefault := strings.CutPrefix(written, emptyPrefix); inDefault && m.to == spelledAsSent && m.from != spelledAsSent {
		if onlyServices, possible := narrow(rest, "naming/"); possible {
			remarks = append(remarks, fmt.Sprintf("on %s, clients over gRPC also need %s", m.newName, publicPrefix+onlyServices))
		}
	}
	return strings.Join(remarks, "; ")
}
