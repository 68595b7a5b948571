package auth

import (
	"crypto/rand"
	"net/url"
	"time"

	"github.com/onsi/gomega"
	"github.com/onsi/gomega/types"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/conformance/internal/suites"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	readable             = namespace + ":*:*"
	roleOfAdministrators = "ROLE_ADMIN"
)

// revocations take the permission to read from a user. The scenario has one user for each.
var revocations = []struct {
	kind api.AccountKind
	id   func(user) url.Values
}{
	{api.Permission, func(u user) url.Values { return u.permission(readable, "r") }},
	{api.Role, user.role},
	{api.User, user.id},
}

func accounts() scenario {
	return scenario{
		ID:          "auth.accounts",
		Description: "New users log in, try what only administrators may do, change a password, and lose a permission, a role or their account.",
		APIs:        suites.AnyHTTP,
		Run:         runAccounts,
		Checks: []suites.Check{
			expect("accounts-created.request", userCreated(), served("new-permission")),
			expect("default-namespace.request", userCreated(), served("default-namespace")),
			check("public-namespace.request", func(g gomega.Gomega, h engine.History) {
				g.Expect(h).To(userCreated())
				suites.RequireRecorded(h, "public-namespace")
				g.Expect(h).To(served("public-namespace"))
			}),
			expect("wrong-password.login", userCreated(), notLoggedIn("wrong-password")),
			expect("wrong-password.request", userCreated(), refused("wrong-password-in-request")),
			expect("password-accepted.request", userCreated(), served("password-in-request")),
			expect("existing-user.login", userCreated(), notLoggedIn("second-password"), loggedIn("victim-login")),
			check("accounts-protected.anonymous", func(g gomega.Gomega, h engine.History) { verifyProtected(g, h, "anonymous") }),
			check("accounts-protected.user", func(g gomega.Gomega, h engine.History) { verifyProtected(g, h, "user") }),
			check("deletions-protected.anonymous", func(g gomega.Gomega, h engine.History) { verifyDeletionsRefused(g, h, "anonymous") }),
			check("deletions-protected.user", func(g gomega.Gomega, h engine.History) { verifyDeletionsRefused(g, h, "user") }),
			check("namespaces-protected.request", func(g gomega.Gomega, h engine.History) {
				inScope(h, []operation{{request: api.AnyHTTP.ListNamespaces()}})
				g.Expect(h).To(userCreated())
				for _, change := range []string{"create", "rename", "delete"} {
					g.Expect(h).To(refused("anonymous." + change + "-namespace"))
					g.Expect(h).To(refused("user." + change + "-namespace"))
				}
			}),
			expect("administrator-role-reserved.request", userCreated(), match.NotAcknowledge("administrator-role").Guarding()),
			expect("password-protected.login", userCreated(), loggedIn("other-login")),
			expect("password-changed.login", match.Acknowledge("change-password"), loggedIn("changed-login"), notLoggedIn("former-login")),
			expect("revoked.permission", served("new-permission"), refused("without-permission")),
			expect("revoked.role", served("new-permission"), refused("without-role")),
			expect("revoked.user", userCreated(), notLoggedIn("deleted-login")),
			expect("token-ends-with-user.request", served("new-permission"), refused("without-user")),
		},
	}
}

// userCreated matches if the administrator has created a user who can log in. Checks of what must not happen begin with it, so that
// they fail on a server that refuses everybody.
func userCreated() types.GomegaMatcher {
	return gomega.And(match.Acknowledge("create-user"), loggedIn("new-login"))
}

func verifyProtected(g gomega.Gomega, h engine.History, caller string) {
	g.Expect(h).To(userCreated())
	g.Expect(h).To(match.NotAcknowledge(caller + ".create-user").Guarding()) // servers take the name and password in it for credentials
	for _, step := range []string{"list-users", "create-role", "create-permission"} {
		g.Expect(h).To(refused(caller + "." + step))
	}
}

func verifyDeletionsRefused(g gomega.Gomega, h engine.History, caller string) {
	g.Expect(h).To(userCreated())
	suites.RequireRecorded(h, caller+".delete-permission")
	for _, step := range []string{"delete-permission", "delete-role", "delete-user"} {
		g.Expect(h).To(refused(caller + "." + step))
	}
}

func runAccounts(s *client.Session) {
	on := findScopes(s)
	assumeAdministrator(s)
	victim := newUser(s, "victim")
	other := newUser(s, "other")
	changing := newUser(s, "changing")
	for _, u := range []user{victim, other, changing} {
		u.create(s)
	}
	victim.grant(s, ":"+group+":*", "r") // in the default namespace
	other.grant(s, api.DefaultNamespace+":"+group+":*", "r")
	readers := make([]user, len(revocations))
	for i, r := range revocations {
		readers[i] = newUser(s, "without-"+string(r.kind))
		readers[i].create(s)
		readers[i].grant(s, readable, "r")
	}
	ordinary := awaitPermission(s, readers[len(readers)-1], on, s.Now().Add(cacheTime))

	read := on.protectedRead(s)
	wrong := user{name: readers[0].name, password: "wrong"}
	wrong.logIn(s, "wrong-password")
	s.As(wrong).Send("wrong-password-in-request", read)
	s.As(readers[0]).Send("password-in-request", read)
	overstep(s, "anonymous", nil, readers[0])
	overstep(s, "user", ordinary, readers[0])
	reserved := url.Values{"username": {victim.name}, "role": {roleOfAdministrators}}
	if s.Send("administrator-role", s.API.CreateAccount(api.Role, reserved, "")).Acknowledged() {
		deleteAtEnd(s, api.Role, reserved) // not before: a server that ignores the user would remove all administrators
	}

	second := user{name: victim.name, password: rand.Text()}
	changed := user{name: changing.name, password: rand.Text()}
	s.SendHiding("create-again", s.API.CreateAccount(api.User, second.id(), second.password), hideSecrets)
	s.As(ordinary).SendHiding("change-other", s.API.SetPassword(other.name, rand.Text()), hideSecrets)
	isChanged := s.As(changing.logIn(s, "login").AccessToken).
		SendHiding("change-password", s.API.SetPassword(changed.name, changed.password), hideSecrets).Acknowledged()
	deadline := revoke(s, readers, read)
	if isChanged {
		changed.awaitLogin(s, "changed-login", deadline)
	}
	changing.logIn(s, "former-login")
	second.logIn(s, "second-password")
	inDefaultNamespace := s.API.ListHistory(api.Config{Group: group, DataID: victim.name})
	s.As(victim.logIn(s, "victim-login").AccessToken).Send("default-namespace", inDefaultNamespace)
	s.As(other.logIn(s, "other-login").AccessToken).Send("public-namespace", inDefaultNamespace)
}

// overstep tries what only administrators may do. If the server lets it happen, it concerns only accounts of the scenario.
func overstep(s *client.Session, caller string, credentials wire.Credentials, withRole user) {
	as, v := s.As(credentials), s.API
	u := newUser(s, caller+"-made")
	id := s.Name(caller)
	role := url.Values{"username": {withRole.name}, "role": {id}}
	permission := withRole.permission(id+":*:*", "r")
	deleteAtEnd(s, api.Role, role)
	deleteAtEnd(s, api.Permission, permission)
	s.DeleteNamespaceAtEnd(id)
	as.SendHiding(caller+".create-user", v.CreateAccount(api.User, u.id(), u.password), hideSecrets)
	as.Send(caller+".list-users", v.FindAccount(api.User, withRole.id()))
	as.Send(caller+".create-role", v.CreateAccount(api.Role, role, ""))
	as.Send(caller+".create-permission", v.CreateAccount(api.Permission, permission, ""))
	as.Send(caller+".delete-permission", v.DeleteAccount(api.Permission, permission))
	as.Send(caller+".delete-role", v.DeleteAccount(api.Role, role))
	as.Send(caller+".delete-user", v.DeleteAccount(api.User, u.id()))
	as.Send(caller+".create-namespace", v.CreateNamespace(id))
	as.Send(caller+".rename-namespace", v.RenameNamespace(id, id, id))
	as.Send(caller+".delete-namespace", v.DeleteNamespace(id))
}

// revoke applies the revocations, and waits until the server has reloaded its accounts. It returns the deadline for that.
func revoke(s *client.Session, readers []user, read api.Request) time.Time {
	var sessions []*client.Session
	for _, u := range readers {
		sessions = append(sessions, s.As(u.logIn(s, "login").AccessToken))
	}
	for i, r := range revocations {
		s.Send("delete-"+string(r.kind), s.API.DeleteAccount(r.kind, r.id(readers[i])))
	}
	deadline := s.Now().Add(cacheTime)
	for i, r := range revocations {
		isRefused := func() bool { return sessions[i].Sample("without-"+string(r.kind), read).IsRefused() }
		if r.kind != api.User {
			awaitUntil(s, deadline, isRefused)
			continue
		}
		awaitUntil(s, deadline, func() bool { return readers[i].logIn(s, "deleted-login").AccessToken == "" })
		isRefused()
	}
	return deadline
}

// blankPassword does not try a blank name, which would not be a name of the run.
func blankPassword() scenario {
	return scenario{
		ID:          "auth.blank-password",
		Description: "A user is created with a password, and another with an empty one.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			findScopes(s)
			assumeAdministrator(s)
			s.Assume(!newUser(s, "usual").create(s).LacksRoute(), "the check creates accounts, for which the server has no API")
			s.Send("blank", s.API.CreateAccount(api.User, newUser(s, "blank").id(), "").With("password", ""))
		},
		Checks: []suites.Check{expect("blank-password.request", match.Acknowledge("create-user"), match.NotAcknowledge("blank"))},
	}
}

// administratorRole takes the role from a user who does not have it. Servers that protect the role refuse that too.
func administratorRole() scenario {
	return scenario{
		ID:          "auth.administrator-role",
		Description: "The role ROLE_ADMIN and an ordinary one are taken from a new user.",
		APIs:        suites.AnyHTTP,
		Class:       engine.Destructive, // a server that ignores the user would remove all administrators
		Run: func(s *client.Session) {
			findScopes(s)
			assumeAdministrator(s)
			u := newUser(s, "ordinary")
			s.Assume(!u.create(s).LacksRoute(), "the check creates accounts, for which the server has no API")
			createAccount(s, api.Role, u.role())
			s.Send("delete-ordinary", s.API.DeleteAccount(api.Role, u.role()))
			s.Send("delete-reserved", s.API.DeleteAccount(api.Role, url.Values{"username": {u.name}, "role": {roleOfAdministrators}}))
		},
		Checks: []suites.Check{
			expect("administrator-role-kept.request", match.Acknowledge("delete-ordinary"), match.NotAcknowledge("delete-reserved")),
		},
	}
}
