package snapshot

import (
	"cmp"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/snapshot/internal/permission"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// The requests in seed.Snapshot.Anonymous. The first two are reads of clients, the others are reads of administrators.
const (
	ReadConfigs   = "read configurations"
	ReadInstances = "read instances"
	ListUsers     = "list users"
	SearchConfigs = "search configurations"
)

// Logins reports whether the server has refused the reads of clients, and the reads of administrators, without a login.
func (s Snapshot) Logins() (ofClients, ofAdministrators, isKnown bool) {
	results := s.About().Anonymous
	ofClients = results[ReadConfigs] == Refused || results[ReadInstances] == Refused
	ofAdministrators = results[ListUsers] == Refused || results[SearchConfigs] == Refused

	return ofClients, ofAdministrators, len(results) > 0
}

// WasOpen reports whether the server has let anybody read its configurations, and has refused no read without a login. A seed that
// someone wrote is of no server, and counts as open.
func (s Snapshot) WasOpen() bool {
	ofClients, ofAdministrators, _ := s.Logins()

	return s.Seed.Snapshot == nil || (s.About().Anonymous[ReadConfigs] == Allowed && !ofClients && !ofAdministrators)
}

// HasAdministrator reports whether the data replaces the account with which a server starts, and whose password is published.
func (s Snapshot) HasAdministrator() bool {
	hasUser := slices.ContainsFunc(s.Users, func(u seed.User) bool { return u.Name == Administrator })

	return hasUser && slices.Contains(s.Roles, seed.Role{Role: AdministratorRole, User: Administrator})
}

// The administrator that servers create by themselves before 2.4, and on request since then.
const (
	Administrator     = "nacos"
	AdministratorRole = "ROLE_ADMIN"
)

// What a request without a login gets.
const (
	Allowed = "allowed"
	Refused = "refused"
)

// MoveBetween takes a seed that someone wrote as meant for the release of the other side, where serve --seed would store it as it is.
func MoveBetween(before, after Snapshot) permission.Move {
	m := permission.Move{
		From: permission.SpellingOf(before.Version()), OldName: cmp.Or(before.Version(), "the first"),
		To: permission.SpellingOf(after.Version()), NewName: cmp.Or(after.Version(), "the second"),
	}
	if before.Seed.Snapshot == nil {
		m.From = m.To
	} else if after.Seed.Snapshot == nil {
		m.To = m.From
	}
	return m
}

// FingerprintOf returns what is compared of the hash of a password, "" if the server has not shown it.
func FingerprintOf(u seed.User) string {
	if u.PasswordHash != "" {
		return Hash(u.PasswordHash)
	}
	return u.PasswordFingerprint
}
