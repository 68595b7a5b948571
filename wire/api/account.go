package api

import (
	"fmt"
	"net/http"
	"net/url"
)

// AccountKind is what the routes for accounts manage. Only v1 and v3 have them.
type AccountKind string

const (
	User       AccountKind = "user"       // identified by username
	Role       AccountKind = "role"       // by username and role
	Permission AccountKind = "permission" // by role, resource and action
)

// CreateAccount creates a user, a role or a permission. Only users have a password.
func (v *Version) CreateAccount(kind AccountKind, id url.Values, password string) Request {
	r := v.admin(http.MethodPost, fmt.Sprintf(v.routes.account, kind), id)
	if password != "" {
		r.Form = url.Values{"password": {password}}
	}
	return r
}

// DeleteAccount deletes a user, a role or a permission.
func (v *Version) DeleteAccount(kind AccountKind, id url.Values) Request {
	return v.admin(http.MethodDelete, fmt.Sprintf(v.routes.account, kind), id).of(Item(kind))
}

// FindAccount reads the first page of a search for the user and role in id. Older servers ignore them, and list all.
func (v *Version) FindAccount(kind AccountKind, id url.Values) Request {
	r := v.admin(http.MethodGet, fmt.Sprintf(v.routes.accounts, kind), firstPage(url.Values{"search": {"accurate"}}))
	return r.With("username", id["username"]...).With("role", id["role"]...)
}

// SetPassword changes the password of a user.
func (v *Version) SetPassword(user, password string) Request {
	return v.admin(http.MethodPut, fmt.Sprintf(v.routes.account, User), url.Values{"username": {user}, "newPassword": {password}}).InForm()
}

// Login gets a token, over v1 or v3.
func (v *Version) Login(user, password string) Request {
	return v.client(http.MethodPost, v.routes.login, url.Values{"username": {user}, "password": {password}}).InForm()
}

// CreateAdministrator creates the user nacos on a server that has no administrator yet, since 2.4.
func (v *Version) CreateAdministrator(password string) Request {
	return v.admin(http.MethodPost, v.routes.administrator, url.Values{"password": {password}}).InForm()
}

// Logins returns the login requests of all releases, in the order in which to try them.
func Logins(user, password string) []Request {
	form := url.Values{"username": {user}, "password": {password}}
	return []Request{
		V1.client(http.MethodPost, routesV1.login, form).InForm(),
		V3.client(http.MethodPost, routesV3.login, form).InForm(),
		V1.client(http.MethodPost, "/v1/auth/users/login", form).InForm(),
	}
}

// IsRefused is IsForbidden that also knows the error codes of gRPC.
func (a Answer) IsRefused() bool {
	if a.Type == "" {
		return a.IsForbidden()
	}
	code := GRPC.Result(a).Code
	return code == http.StatusUnauthorized || code == http.StatusForbidden
}
