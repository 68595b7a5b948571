package snapshot

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// compareUsers adds the users who may do more than before, or have another password. That a user may do less shows as a role or a
// permission that is missing or changed.
func (d *Diff) compareUsers(before, after Snapshot) {
	m := moveBetween(before, after)
	old := accessOf(before, m.from)
	now := accessOf(after, m.to)
	knowsRights := hasAllRights(before) && hasAllRights(after)
	if knowsRights {
		d.excuseReplaced(old, now)
	}
	current := map[string]seed.User{}
	for _, u := range after.Users {
		current[u.Name] = u
	}
	isNew := map[string]bool{}
	for _, c := range d.Changes {
		if c.Kind == User && c.How == New {
			isNew[c.Name] = true
		}
	}
	// The users of a login system such as LDAP have roles, but no row of their own.
	users := slices.Clone(before.Users)
	listed := map[string]bool{}
	for _, u := range users {
		listed[u.Name] = true
	}
	for name := range old.roles {
		if !listed[name] && !isNew[name] {
			users = append(users, seed.User{Name: name})
		}
	}
	for _, u := range users {
		c := Change{Key: Key{Kind: User, Name: u.Name}, How: Changed, Count: 1}
		is, exists := current[u.Name]
		if !exists && listed[u.Name] {
			continue
		}
		if exists {
			d.comparePassword(&c, u, is, isSameDeployment(before, after))
		}
		if gained := now.beyond(old, u.Name); knowsRights && len(gained) > 0 {
			c.Detail = strings.TrimSuffix("may do more: "+some(gained)+"; "+c.Detail, "; ")
			c.Excuse = ""
		}
		if c.Detail != "" {
			d.Changes = append(d.Changes, c)
		}
	}
}

func hasAllRights(s Snapshot) bool {
	return wasRead(s.about(), Key{Kind: Role}) && wasRead(s.about(), Key{Kind: Permission})
}

// isSameDeployment reports whether two snapshots have a node in common, or are both seeds that someone wrote.
func isSameDeployment(before, after Snapshot) bool {
	if before.Seed.Snapshot == nil && after.Seed.Snapshot == nil {
		return true
	}
	return slices.ContainsFunc(before.about().Nodes, func(a seed.Node) bool {
		return slices.ContainsFunc(after.about().Nodes, func(b seed.Node) bool { return a.Address == b.Address })
	})
}

// fingerprintOf returns what is compared of the hash of a password, "" if the server has not shown it.
func fingerprintOf(u seed.User) string {
	if u.PasswordHash != "" {
		return Hash(u.PasswordHash)
	}
	return u.PasswordFingerprint
}

// comparePassword can only be sure on the same deployment: each server that is given a password makes another hash of it.
func (d *Diff) comparePassword(c *Change, was, is seed.User, isSameDeployment bool) {
	switch {
	case was.Password != "" && is.Password != "":
		if was.Password != is.Password {
			c.Detail = "the password differs"
		}
	case fingerprintOf(was) == "" || fingerprintOf(is) == "":
		d.omit("passwords whose hashes one side does not have")
	case fingerprintOf(was) != fingerprintOf(is):
		c.Detail = "the hash of the password differs"
		if !isSameDeployment {
			c.Excuse = "another server can have another hash of the same password, so try the login"
			d.omit("passwords that have other hashes on the second server")
		}
	}
}

// access has the roles of each user, and the permissions of each role.
type access struct {
	roles       map[string][]string
	permissions map[string][]heldPermission
}

// heldPermission is a permission with what it grants on the release of its server.
type heldPermission struct {
	seed.Permission
	grants grants
}

func accessOf(s Snapshot, spelled spelling) access {
	a := access{roles: map[string][]string{}, permissions: map[string][]heldPermission{}}
	for _, r := range s.Roles {
		a.roles[r.User] = append(a.roles[r.User], r.Role)
	}
	for _, p := range s.Permissions {
		a.permissions[p.Role] = append(a.permissions[p.Role], heldPermission{Permission: p, grants: spelled.grants(p.Resource)})
	}
	return a
}

func (a access) isAdministrator(user string) bool {
	return slices.Contains(a.roles[user], administratorRole)
}

// beyond describes what a user may do here, but not on the other server.
func (a access) beyond(other access, user string) (gained []string) {
	if a.isAdministrator(user) && !other.isAdministrator(user) {
		return []string{"everything, as " + administratorRole}
	}
	for _, role := range a.roles[user] {
		for _, p := range a.permissions[role] {
			if !other.allows(user, p) && !other.holds(user, p.Permission) { // comparePermissions names what the same row grants anew
				gained = append(gained, fmt.Sprintf("%s on %s, as %s", p.Action, p.Resource, role))
			}
		}
	}
	return sortedSet(gained)
}

func (a access) holds(user string, p seed.Permission) bool {
	isSame := func(held heldPermission) bool { return permissionKey(held.Permission) == permissionKey(p) }
	return slices.Contains(a.roles[user], p.Role) && slices.ContainsFunc(a.permissions[p.Role], isSame)
}

// allows reports whether a user may do all that a permission grants.
func (a access) allows(user string, wanted heldPermission) bool {
	if a.isAdministrator(user) {
		return true
	}
	var held []heldPermission
	for _, role := range a.roles[user] {
		held = append(held, a.permissions[role]...)
	}
	for g := range wanted.grants {
		for _, action := range wanted.Action {
			gives := func(p heldPermission) bool {
				return strings.ContainsRune(p.Action, action) && p.includes(g, wanted.Resource)
			}
			if !slices.ContainsFunc(held, gives) {
				return false
			}
		}
	}
	return true
}

// includes reports whether the permission has a grant of another resource, as dev:*:* has those of dev:G:*. In doubt it has not.
func (p heldPermission) includes(wanted grant, resource string) bool {
	if p.grants[wanted] {
		return true
	}
	for g := range p.grants {
		if g.area == wanted.area && g.area != unknownArea {
			return isWider(spelledWithPublic(p.Resource), spelledWithPublic(resource))
		}
	}
	return false
}

// isWider reports whether a resource matches all that another one matches. It only knows resources whose sole operator is *.
func isWider(resource, other string) bool {
	if strings.ContainsAny(resource+other, `\+?()[]{}|^$`) {
		return false
	}
	pattern := strings.ReplaceAll(regexp.QuoteMeta(resource), `\*`, ".*")
	matches, _ := regexp.MatchString("^"+pattern+"$", other) // invalid UTF-8 matches nothing
	return matches
}

// excuseReplaced excuses the missing roles and permissions whose users may do the same as before.
func (d *Diff) excuseReplaced(old, now access) {
	// matters has the roles and permissions that granted something to somebody. It is true if one of these users has other rights now.
	matters := map[Key]bool{}
	for user, roles := range old.roles {
		hasGained := len(now.beyond(old, user)) > 0
		for _, role := range roles {
			for _, p := range old.permissions[role] {
				if len(p.grants) == 0 || role == administratorRole {
					continue
				}
				differs := hasGained || !now.allows(user, p)
				for _, key := range []Key{roleKey(seed.Role{Role: role, User: user}), permissionKey(p.Permission)} {
					matters[key] = matters[key] || differs
				}
			}
		}
	}
	for i, c := range d.Changes {
		if differs, granted := matters[c.Key]; granted && !differs && c.How == Missing && c.IsLoss() {
			d.Changes[i].Excuse = "gone, but other roles or permissions grant the same to its users"
			d.Changes[i].isReplaced = true
		}
	}
}

// some lists the first of some names.
func some(names []string) string {
	const most = 5
	if len(names) > most {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
	}
	return strings.Join(names, ", ")
}
