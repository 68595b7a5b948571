package compare

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/generic"
	"github.com/nacos-tck/nacos-tck/upgrade/snapshot/internal/permission"
)

// The attributes of a user in a difference.
const (
	passwordHash = "hash"
	gainedRights = "gained rights"
)

// compareUsers adds the users who may do more than before, or have another password. That a user may do less shows as a role or a
// permission that is missing or changed.
func (c *comparison) compareUsers() {
	old, now, knowsRights := c.accessOfBoth()
	listedBefore := usersByName(c.before)
	listedAfter := usersByName(c.after)

	// The users of a login system such as LDAP have roles, but no row of their own.
	names := slices.AppendSeq(slices.Collect(maps.Keys(listedBefore)), maps.Keys(old.roles))
	for _, name := range generic.SortedSet(names) {
		was, wasListed := listedBefore[name]
		is, isListed := listedAfter[name]
		key := snapshot.Key{Kind: snapshot.User, Name: name}
		isNew := !wasListed && isListed && snapshot.WasRead(c.before.About(), key)
		if isNew || (wasListed && !isListed) { // compareItems has these
			continue
		}

		d := difference{Key: key, how: snapshot.Changed, count: 1}
		d.was.Attributes = snapshot.Attributes{passwordHash: snapshot.FingerprintOf(was)}
		d.is.Attributes = snapshot.Attributes{passwordHash: snapshot.FingerprintOf(is)}
		if gained := now.beyond(old, name); knowsRights && len(gained) > 0 {
			d.is.Attributes[gainedRights] = some(gained)
			d.detail = "may do more: " + some(gained)
		}
		if isListed {
			d.detail = joinDetails(d.detail, c.comparePassword(was, is))
		}

		if d.detail != "" {
			c.differences = append(c.differences, d)
		}
	}
}

func usersByName(s snapshot.Snapshot) map[string]seed.User {
	users := map[string]seed.User{}
	for _, u := range s.Users {
		users[u.Name] = u
	}

	return users
}

// hasOnlyOtherHash reports whether a user has another hash of the password, and no further rights.
func (d difference) hasOnlyOtherHash() bool {
	hasOtherHash := d.was.Attributes[passwordHash] != d.is.Attributes[passwordHash]
	return d.Kind == snapshot.User && hasOtherHash && d.is.Attributes[gainedRights] == ""
}

// accessOfBoth also reports whether both servers have shown all their roles and permissions.
func (c *comparison) accessOfBoth() (old, now access, isKnown bool) {
	m := snapshot.MoveBetween(c.before, c.after)
	return accessOf(c.before, m.From), accessOf(c.after, m.To), hasAllRights(c.before) && hasAllRights(c.after)
}

func hasAllRights(s snapshot.Snapshot) bool {
	hasRoles := snapshot.WasRead(s.About(), snapshot.Key{Kind: snapshot.Role})
	return hasRoles && snapshot.WasRead(s.About(), snapshot.Key{Kind: snapshot.Permission})
}

// isSameDeployment reports whether two snapshots have a node in common, or are both seeds that someone wrote.
func isSameDeployment(before, after snapshot.Snapshot) bool {
	if before.Seed.Snapshot == nil && after.Seed.Snapshot == nil {
		return true
	}
	return slices.ContainsFunc(before.About().Nodes, func(a seed.Node) bool {
		return slices.ContainsFunc(after.About().Nodes, func(b seed.Node) bool { return a.Address == b.Address })
	})
}

// comparePassword says how a password differs, "" if it does not. It can only be sure on the same deployment: each server that is given
// a password makes another hash of it.
func (c *comparison) comparePassword(was, is seed.User) string {
	switch {
	case was.Password != "" && is.Password != "":
		if was.Password != is.Password {
			return "the password differs"
		}
	case snapshot.FingerprintOf(was) == "" || snapshot.FingerprintOf(is) == "":
		c.diff.Omit("passwords whose hashes one side does not have")
	case snapshot.FingerprintOf(was) != snapshot.FingerprintOf(is):
		if !c.isSameDeployment {
			c.diff.Omit("passwords that have other hashes on the second server")
		}
		return "the hash of the password differs"
	}

	return ""
}

// access has the roles of each user, and the permissions of each role.
type access struct {
	roles       map[string][]string
	permissions map[string][]heldPermission
}

// heldPermission is a permission with what it grants on the release of its server.
type heldPermission struct {
	seed.Permission
	grants permission.Grants
}

func accessOf(s snapshot.Snapshot, spelled permission.Spelling) access {
	a := access{roles: map[string][]string{}, permissions: map[string][]heldPermission{}}
	for _, r := range s.Roles {
		a.roles[r.User] = append(a.roles[r.User], r.Role)
	}
	for _, p := range s.Permissions {
		a.permissions[p.Role] = append(a.permissions[p.Role], heldPermission{Permission: p, grants: spelled.Grants(p.Resource)})
	}
	return a
}

func (a access) isAdministrator(user string) bool {
	return slices.Contains(a.roles[user], seed.AdministratorRole)
}

// beyond describes what a user may do here, but not on the other server.
func (a access) beyond(other access, user string) (gained []string) {
	if a.isAdministrator(user) && !other.isAdministrator(user) {
		return []string{"everything, as " + seed.AdministratorRole}
	}
	for _, role := range a.roles[user] {
		for _, p := range a.permissions[role] {
			if !other.allows(user, p) && !other.holds(user, p.Permission) { // comparePermissions names what the same row grants anew
				gained = append(gained, fmt.Sprintf("%s on %s, as %s", p.Action, p.Resource, role))
			}
		}
	}
	return generic.SortedSet(gained)
}

func (a access) holds(user string, p seed.Permission) bool {
	isSame := func(held heldPermission) bool {
		return snapshot.PermissionKey(held.Permission) == snapshot.PermissionKey(p)
	}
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
func (p heldPermission) includes(wanted permission.Grant, resource string) bool {
	if p.grants[wanted] {
		return true
	}
	for g := range p.grants {
		if g.Area == wanted.Area && g.Area != permission.UnknownArea {
			return isWider(permission.SpelledWithPublic(p.Resource), permission.SpelledWithPublic(resource))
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

// replacedRights returns the roles and permissions whose users may do the same as before.
func (c *comparison) replacedRights() map[snapshot.Key]bool {
	old, now, knowsRights := c.accessOfBoth()
	if !knowsRights {
		return nil
	}

	// matters has the roles and permissions that granted something to somebody. It is true if one of these users has other rights now.
	matters := map[snapshot.Key]bool{}
	for user, roles := range old.roles {
		hasGained := len(now.beyond(old, user)) > 0
		for _, role := range roles {
			for _, p := range old.permissions[role] {
				if len(p.grants) == 0 || role == seed.AdministratorRole {
					continue
				}
				differs := hasGained || !now.allows(user, p)
				roleKey := snapshot.RoleKey(seed.Role{Role: role, User: user})
				for _, key := range []snapshot.Key{roleKey, snapshot.PermissionKey(p.Permission)} {
					matters[key] = matters[key] || differs
				}
			}
		}
	}

	replaced := map[snapshot.Key]bool{}
	for key, differs := range matters {
		replaced[key] = !differs
	}

	return replaced
}

// some lists the first of some names.
func some(names []string) string {
	const most = 5
	return plaintext.List(names, ", ", most)
}
