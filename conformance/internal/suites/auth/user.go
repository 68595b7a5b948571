package auth

import (
	"crypto/rand"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/wire"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	// cacheTime is how long a change of accounts may take: Nacos reloads them every 15 s.
	cacheTime = 20 * time.Second
	// loginInterval spares the server, for which each login is expensive.
	loginInterval = 2 * time.Second
)

func addParameters(r *http.Request, parameters url.Values) {
	query := r.URL.Query()
	maps.Copy(query, parameters)
	r.URL.RawQuery = query.Encode()
}

// user is an account. As credentials, it sends its name and password with each request.
type user struct{ name, password string }

func (u user) SignHTTP(r *http.Request, _ string) {
	addParameters(r, url.Values{"username": {u.name}, "password": {u.password}})
}

func (u user) SignGRPC(string, []byte) map[string]string {
	return map[string]string{"username": u.name, "password": u.password}
}

// userOfRun returns the user of --user.
func userOfRun(s *client.Session) user {
	name, password := s.User()
	return user{name: name, password: password}
}

// newUser returns a user that does not exist yet, and deletes it when the scenario has ended.
func newUser(s *client.Session, stem string) user {
	u := user{name: s.Name(stem), password: rand.Text()}
	deleteAtEnd(s, api.User, u.id())
	return u
}

func (u user) id() url.Values { return url.Values{"username": {u.name}} }

// role has the name of its only user.
func (u user) role() url.Values { return url.Values{"username": {u.name}, "role": {u.name}} }

func (u user) permission(resource, action string) url.Values {
	return url.Values{"role": {u.name}, "resource": {resource}, "action": {action}}
}

func deleteAtEnd(s *client.Session, kind api.AccountKind, id url.Values) {
	admin := s.Administration()
	err := admin.UndoAtEnd(fmt.Sprintf("delete a %s of a test", kind), admin.API.DeleteAccount(kind, id))
	s.Require(err == nil, "a change that can be undone is needed: %v", err)
}

func (u user) create(s *client.Session) api.Answer {
	admin := s.Administration()
	return admin.SendHiding("create-user", admin.API.CreateAccount(api.User, u.id(), u.password), hideSecrets)
}

// grant gives the user a role with one permission.
func (u user) grant(s *client.Session, resource, action string) {
	createAccount(s, api.Role, u.role())
	createAccount(s, api.Permission, u.permission(resource, action))
}

// createAccount repeats what the server rejects because its cache does not have the user or the role yet.
func createAccount(s *client.Session, kind api.AccountKind, id url.Values) {
	admin := s.Administration()
	deleteAtEnd(s, kind, id)
	create := func() bool {
		a := admin.Send("create-"+string(kind), admin.API.CreateAccount(kind, id, ""))
		return a.Acknowledged() || a.IsRefused() || a.LacksRoute() || a.IsMissing()
	}
	if !create() {
		s.WatchEvery(loginInterval, cacheTime, create)
	}
}

// session is the result of a login. Its token is empty if the login has failed.
type session struct {
	AccessToken client.Token
	TokenTTL    int // seconds
	// GlobalAdmin is nil if the server does not say.
	GlobalAdmin *bool
}

func (u user) logIn(s *client.Session, step string) session {
	return sendLogin(s, step, s.Administration().API.Login(u.name, u.password))
}

func sendLogin(s *client.Session, step string, r api.Request) (result session) {
	if a := s.As(nil).SendHiding(step, r, hideSecrets); a.Status == http.StatusOK {
		grant := a.Grant()
		result = session{AccessToken: client.Token(grant.AccessToken), TokenTTL: int(grant.TokenTTL), GlobalAdmin: grant.GlobalAdmin}
	}
	return result
}

// awaitLogin returns the token of a new user, or none after the deadline.
func (u user) awaitLogin(s *client.Session, step string, deadline time.Time) (t client.Token) {
	awaitUntil(s, deadline, func() bool {
		t = u.logIn(s, step).AccessToken
		return t != ""
	})
	return t
}

// awaitUntil tries at least once. Steps that wait for the same reload of accounts share a deadline.
func awaitUntil(s *client.Session, deadline time.Time, holds func() bool) {
	s.WatchEvery(loginInterval, max(0, deadline.Sub(s.Now())), holds)
}

// assumeAdministrator ends the scenario unless the user of the run may create accounts.
func assumeAdministrator(s *client.Session) {
	is := userOfRun(s).logIn(s, "own-login").GlobalAdmin
	s.Assume(is == nil || *is, "the check creates accounts: name an administrator with --user")
}

func hideSecrets(x *wire.HTTPExchange) {
	x.RequestBody = redact.Form(x.RequestBody)
	x.Body = redact.JSON(x.Body)
	for name, value := range x.ResponseHeader {
		x.ResponseHeader[name] = redact.Header(name, value)
	}
}
