package auth

import (
	"cmp"
	"net/http"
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

func hasToken(a match.Answer) bool { return a.Grant().AccessToken != "" }

func loggedIn(step string) *match.ResponseMatcher {
	return match.HaveLastResponse(step).Satisfying("an accessToken", func(a match.Answer) bool { return a.Status == http.StatusOK && hasToken(a) })
}

func notLoggedIn(step string) *match.ResponseMatcher {
	return match.HaveLastResponse(step).Satisfying("no token", func(a match.Answer) bool { return !hasToken(a) }).Guarding()
}

// loggedInAsClientsExpect matches an answer in which official clients find the token and its lifetime.
func loggedInAsClientsExpect(step string) *match.ResponseMatcher {
	return loggedIn(step).Satisfying("accessToken and a positive tokenTtl at the top level", func(a match.Answer) bool {
		life, _ := a.JSON()["tokenTtl"].(float64)
		return life > 0 && a.JSON()["accessToken"] != nil
	})
}

// loginOfClients returns the login over the route that clients use.
func loginOfClients(v *api.Version, u user) api.Request {
	r := v.Login(u.name, u.password)
	if v == api.V1 {
		r.Path = "/v1/auth/users/login"
	}
	return r
}

// loginInQuery returns the login as the Rust client sends it: without a body, and without a Content-Type.
func loginInQuery(v *api.Version, u user) api.Request {
	r := v.Login(u.name, u.password)
	r.Query = r.Form
	r.Form = nil
	r.Feature = "" // servers without v1 keep its login
	return r
}

func login(v *api.Version) scenario {
	request := func(u user) api.Request { return loginOfClients(v, u) }
	return scenario{
		ID:          "auth.login",
		Description: "The user of the run and an unknown one log in. Requests present credentials in each way, and ask for the health without.",
		Run: func(s *client.Session) {
			on := findScopes(s)
			own := sendLogin(s, "login", request(userOfRun(s))).AccessToken
			read := on.protectedRead(s)
			sendVerbatim(s, "login-in-query", loginInQuery(v, userOfRun(s)), "")
			sendLogin(s, "unknown-user", request(user{name: s.Name("unknown"), password: "unknown"}))
			s.As(own).Send("parameter", read)
			s.As(wire.Token(own)).Send("header", read)
			s.As(nil).Send("anonymous", read)
			asNode := read
			asNode.Header = map[string]string{"User-Agent": "Nacos-Server"}
			s.As(nil).Send("user-agent", asNode)
			s.As(sendLogin(s, "login", request(userOfRun(s))).AccessToken).Send("several", read)
			s.As(own).Send("several", read)
			if v == api.V1 {
				s.As(nil).Send("status", api.Request{HTTPRequest: v.GetMetrics().HTTPRequest, Feature: v.Client})
			}
			server := s.As(nil).Administration()
			server.Send("liveness", server.API.GetLiveness())
			server.Send("readiness", server.API.GetReadiness())
		},
		Checks: []suites.Check{
			expect("login", loggedInAsClientsExpect("login")),
			suites.NewCheck("login.query-*", func(g gomega.Gomega, h engine.History) {
				suites.RequireRecorded(h, "login-in-query")
				g.Expect(h).To(loggedIn("login"))
				g.Expect(h).To(loggedInAsClientsExpect("login-in-query"))
			}),
			expect("unknown-user", loggedIn("login"), notLoggedIn("unknown-user")),
			expect("unknown-user-status", loggedIn("login"), match.HaveResponse("unknown-user").WithStatus(http.StatusForbidden)),
			expect("token-accepted.parameter-*", served("parameter")),
			expect("token-accepted.header-*", served("header")),
			expect("several-tokens", match.HaveResponse("several").
				Satisfying("success", func(a match.Answer) bool { return isServed(a.API, a.Answer) })),
			expect("user-agent-ignored", served("parameter"), refused("user-agent")),
			expect("status-open", refused("anonymous"), served("status")).Over([]*api.Version{api.V1}),
			expect("health-open", refused("anonymous"), served("liveness"), served("readiness")),
		},
	}
}

func simultaneousLogins(v *api.Version) scenario {
	clients := []string{"a", "b", "c", "d"}
	var expectations []types.GomegaMatcher
	for _, name := range clients {
		expectations = append(expectations, loggedIn(name+".login"), served(name+".read"))
	}
	return scenario{
		ID:          "auth.simultaneous-logins",
		Description: "Four clients log in as one user at the same time, and each uses its token at once.",
		Run: func(s *client.Session) {
			read := findScopes(s).protectedRead(s)
			u := userOfRun(s)
			r := v.Login(u.name, u.password)
			// Logins in a form are sent one after the other, so this one has a plain body.
			r.Body = r.Form.Encode()
			r.Form = nil
			r.Header = map[string]string{"Content-Type": "application/x-www-form-urlencoded"}
			var starts []func()
			for _, name := range clients {
				starts = append(starts, func() { s.As(sendLogin(s, name+".login", r).AccessToken).Send(name+".read", read) })
			}
			s.Parallel(starts...)
		},
		Checks: []suites.Check{expect("several-tokens.simultaneous-*", expectations...)},
	}
}

const (
	tokenExpiryID = "auth.token-expiry"
	// shortTokenLife is that of servers that nacos-tck starts for the scenario. It waits for tokens of up to twice as long.
	shortTokenLife = 10 * time.Second
)

func tokenExpiry() scenario {
	return scenario{
		ID:          tokenExpiryID,
		Description: "A token is used until after the end that the login has named, if that is near.",
		APIs:        suites.AnyHTTP,
		Run: func(s *client.Session) {
			on := findScopes(s)
			result := userOfRun(s).logIn(s, "login")
			life := cmp.Or(time.Duration(result.TokenTTL)*time.Second, shortTokenLife)
			s.Assume(life <= 2*shortTokenLife, "tokens live for %s, which is too long to wait", life)
			as := s.As(result.AccessToken)
			read := on.protectedRead(s)
			as.Send("fresh", read)
			s.Sleep(life)
			s.AwaitVisible(func() bool { return as.Sample("expired", read).IsRefused() })
		},
		Checks: []suites.Check{expect("token-expires.request", served("fresh"), refused("expired"))},
	}
}
