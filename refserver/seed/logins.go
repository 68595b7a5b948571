package seed

import (
	"cmp"
	"slices"
)

// About returns the description of a snapshot, which is empty for a seed that someone wrote.
func (s Seed) About() Snapshot { return *cmp.Or(s.Snapshot, &Snapshot{}) }

// The requests in Snapshot.Anonymous. The first two are reads of clients, the others are reads of administrators.
const (
	ReadConfigs   = "read configurations"
	ReadInstances = "read instances"
	ListUsers     = "list users"
	SearchConfigs = "search configurations"
)

// Logins reports whether the server has refused the reads of clients, and the reads of administrators, without a login.
func (s Seed) Logins() (ofClients, ofAdministrators, isKnown bool) {
	results := s.About().Anonymous
	ofClients = results[ReadConfigs] == Refused || results[ReadInstances] == Refused
	ofAdministrators = results[ListUsers] == Refused || results[SearchConfigs] == Refused

	return ofClients, ofAdministrators, len(results) > 0
}

// WasOpen reports whether the server has let anybody read its configurations, and has refused no read without a login. A seed that
// someone wrote is of no server, and counts as open.
func (s Seed) WasOpen() bool {
	ofClients, ofAdministrators, _ := s.Logins()

	return s.Snapshot == nil || (s.About().Anonymous[ReadConfigs] == Allowed && !ofClients && !ofAdministrators)
}

// HasAdministrator reports whether the data replaces the account with which a server starts, and whose password is published.
func (s Seed) HasAdministrator() bool {
	hasUser := slices.ContainsFunc(s.Users, func(u User) bool { return u.Name == Administrator })

	return hasUser && slices.Contains(s.Roles, Role{Role: AdministratorRole, User: Administrator})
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
