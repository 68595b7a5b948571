package auth

import (
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/internal/match"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// credentials needs no accounts, so that it also tests servers whose users are managed elsewhere.
func credentials(v *api.Version) scenario {
	strangers := []struct {
		caller
		// from returns the credentials, given the three parts of a valid token.
		from func(header, claims, signature string) wire.Credentials
	}{
		{caller{name: "anonymous", requirement: "no-token"}, func(_, _, _ string) wire.Credentials { return nil }},
		{caller{name: "blank", requirement: "no-token"}, func(_, _, _ string) wire.Credentials { return client.Token("") }},
		{caller{name: "made-up", requirement: "wrong-token"}, func(_, _, _ string) wire.Credentials { return client.Token("made-up") }},
		{caller{name: "wrong-signature", requirement: "wrong-token"}, func(header, claims, signature string) wire.Credentials {
			return client.Token(header + "." + claims + "." + strings.Repeat("A", len(signature)))
		}},
	}
	owner := caller{name: "administrator", requirement: "administrator", mayRead: true, mayWrite: true}
	callers := []caller{owner}
	for _, stranger := range strangers {
		callers = append(callers, stranger.caller)
	}
	return scenario{
		ID:          "auth.credentials",
		Description: "Each operation is sent without a token, with wrong ones, and with that of the administrator.",
		Run: func(s *client.Session) {
			on := findScopes(s)
			own := userOfRun(s).logIn(s, "login").AccessToken
			parts := append(strings.SplitN(string(own), ".", 3), "", "")
			t := newTable(s, v, on)
			for _, stranger := range strangers {
				t.send(stranger.caller, stranger.from(parts[0], parts[1], parts[2]))
			}
			t.readBack()
			t.send(owner, own)
		},
		Checks: append(tableChecks(v, callers, "token"), check("refusal-format", func(g gomega.Gomega, h engine.History) {
			const accessDenied = 10001
			step := "anonymous." + inScope(h, operations(v, data{}))[0].name
			g.Expect(h).To(match.HaveResponse(step).WithStatus(http.StatusForbidden).WithProperty("code", accessDenied))
		}).Over([]*api.Version{api.V3})),
	}
}

// members are users with one permission each, or without a role. The last one may write, and so ends the data.
var members = []struct {
	caller
	resource, action string
}{
	{caller: caller{name: "no-role", requirement: "no-permission"}},
	{caller{name: "other-name", requirement: "other-resource"}, namespace + ":" + group + ":*/tck-other", "rw"},
	{caller{name: "other-group", requirement: "other-resource"}, namespace + ":tck-other:*", "rw"},
	{caller{name: "other-namespace", requirement: "other-namespace"}, "tck-auth:*:*", "rw"}, // a prefix of the namespace
	{caller{name: "reader", requirement: "read-only", mayRead: true}, namespace + ":*:*", "r"},
	{caller{name: "writer", requirement: "permitted", mayRead: true, mayWrite: true}, namespace + ":*:*", "rw"},
}

func permissions(v *api.Version) scenario {
	var callers []caller
	for _, m := range members {
		callers = append(callers, m.caller)
	}
	return scenario{
		ID:          "auth.permissions",
		Description: "Each operation is sent by new users: without a role, with permissions for other data, to read, and to write.",
		Run: func(s *client.Session) {
			on := findScopes(s)
			assumeAdministrator(s)
			var users []user
			for _, m := range members {
				u := newUser(s, m.name)
				s.Assume(!u.create(s).LacksRoute(), "the check creates accounts, for which the server has no API")
				if users = append(users, u); m.resource != "" {
					u.grant(s, m.resource, m.action)
				}
			}
			last := len(users) - 1
			tokens := make([]client.Token, len(users))
			tokens[last] = awaitPermission(s, users[last], on, s.Now().Add(cacheTime)) // the others are older
			for i, u := range users[:last] {
				tokens[i] = u.logIn(s, "login").AccessToken
			}
			s.Require(!slices.Contains(tokens, ""), "logins of the new users are needed")
			t := newTable(s, v, on)
			for i, m := range members {
				if m.mayWrite {
					t.readBack()
				}
				t.send(m.caller, tokens[i])
			}
		},
		Checks: tableChecks(v, callers, "permission"),
	}
}

// awaitPermission waits until a new user can log in and read in the namespace, and returns its token.
func awaitPermission(s *client.Session, u user, on scopes, deadline time.Time) client.Token {
	own := u.awaitLogin(s, "new-login", deadline)
	read := on.protectedRead(s)
	as := s.As(own)
	awaitUntil(s, deadline, func() bool { return !as.Sample("new-permission", read).IsRefused() })
	return own
}
