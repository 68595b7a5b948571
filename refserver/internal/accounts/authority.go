package accounts

import (
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// Refusal is the error for a caller who is not authenticated or has no permission.
type Refusal struct {
	// Status is 401 for unauthenticated callers and 403 for those without permission.
	Status int
	Reason string
}

func (r *Refusal) Error() string { return r.Reason }

func refuse(reason string) error { return &Refusal{http.StatusUnauthorized, reason} }

// Credentials are those of a caller. A token takes precedence over a name.
type Credentials struct{ Token, User, Password string }

// Caller is an authenticated user.
type Caller struct {
	User string
	// Token is the one from the credentials, or a new one.
	Token string
	// Left is the remaining lifetime of the token in seconds.
	Left int64
}

// Authenticate returns the user with these credentials. The error is a *Refusal, on some lines an unexpected failure.
func (d *Directory) Authenticate(c Credentials) (Caller, error) {
	if !java.IsBlank(c.Token) {
		user, left, err := d.tokens.verify(c.Token)
		if err != nil && d.b.Omits == behaviour.ValidToken {
			return Caller{User: Administrator}, nil
		}
		return Caller{user, c.Token, left}, err
	}
	if c.Password == "" && d.b.Omits == behaviour.HasCredentials {
		return Caller{User: Administrator}, nil
	}
	unknown := refuse(d.b.UnknownUserText)
	if d.b.UnknownUserFails && (java.IsBlank(c.User) || java.IsBlank(c.Password)) {
		return Caller{}, unknown
	}
	d.mu.Lock()
	d.refreshIfDue()
	user, known := d.read.users[c.User]
	d.mu.Unlock()
	switch {
	case !known && d.b.UnknownUserFails:
		return Caller{}, &UnknownUser{c.User}
	case !known, !d.matches(user.Password, c.Password) && d.b.Omits != behaviour.RightPassword:
		return Caller{}, unknown
	}
	token, err := d.tokens.create(c.User)
	return Caller{c.User, token, int64(d.tokens.life / time.Second)}, err
}

// UnknownUser is the error of lines that fail for an unknown user.
type UnknownUser struct{ Name string }

func (u *UnknownUser) Error() string { return "User " + u.Name + " not found" }

// Unwrap returns an unexpected error, so that transports treat it as one.
func (u *UnknownUser) Unwrap() error { return failure.NewUnexpected("%s", u.Error()) }

// IsAdministrator reports whether a user may do everything.
func (d *Directory) IsAdministrator(user string) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.refreshIfDue()
	return slices.Contains(d.rolesOf(user), AdministratorRole)
}

// consolePrefix is the prefix of resources that only administrators can use.
const consolePrefix = "console/"

// denied is the error for callers without permission.
var denied = &Refusal{http.StatusForbidden, "authorization failed!"}

// Authorize returns a *Refusal if a user has no permission for an action on a resource. If it finds an invalid pattern before a
// matching permission, it returns an argument error.
func (d *Directory) Authorize(user string, r Resource, action string) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.refreshIfDue()
	roles := d.rolesOf(user)
	if slices.Contains(roles, AdministratorRole) || d.b.Omits == behaviour.HasPermission {
		return nil
	}
	name := r.text(d.b.NamesDefaultNamespace, d.b.ClassicResources)
	if strings.HasPrefix(r.Name, consolePrefix) {
		return denied
	}
	for _, role := range roles {
		for _, p := range d.permissionsOf(role) {
			if !strings.Contains(p.Action, action) && d.b.Omits != behaviour.RightAction {
				continue
			}
			matches, err := d.covers(p.Resource, name)
			if matches || err != nil || d.b.Omits == behaviour.RightResource {
				return err
			}
		}
	}
	return denied
}

// covers reports whether a pattern matches a resource. It is a regular expression, but * matches any text.
func (d *Directory) covers(pattern, resource string) (bool, error) {
	pattern = strings.ReplaceAll(pattern, "*", ".*")
	if d.b.NamesDefaultNamespace && strings.HasPrefix(pattern, ":") {
		pattern = defaultNamespace + pattern
	}
	expression, err := compile(pattern)
	if err != nil || expression == nil {
		return false, err
	}
	return expression.MatchString(resource), nil
}
