package authapi

import (
	"net/http"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/accounts"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

const bearer = "Bearer "

// credentials reads the credentials of a request. A parameter takes precedence over the header with the same name.
func (c call) credentials() accounts.Credentials {
	if !c.B.Auth.HeaderCredentials {
		return c.loginCredentials()
	}
	found := accounts.Credentials{Token: c.identity("accessToken"), User: c.identity("username"), Password: c.identity("password")}
	if token, ok := strings.CutPrefix(c.identity("Authorization"), bearer); ok {
		found.Token = token
	}
	return found
}

// identity returns a parameter, ignoring the case of its name, or else the header.
func (c call) identity(name string) string {
	if value, given := c.Params[name]; given {
		return value
	}
	for given, value := range c.Params {
		if strings.EqualFold(given, name) {
			return value
		}
	}
	return c.Header.Get(name)
}

// loginCredentials reads the credentials of a login: a token in the header or a parameter, or a name and password.
func (c call) loginCredentials() accounts.Credentials {
	found := accounts.Credentials{Token: c.First("accessToken"), User: c.First("username"), Password: c.First("password")}
	if token, ok := strings.CutPrefix(c.Header.Get("Authorization"), bearer); ok {
		found.Token = token
	}
	return found
}

// resource returns the resource of a request.
func (c call) resource(kind string) accounts.Resource {
	r := accounts.Resource{Kind: kind}
	classic := c.B.Auth.ClassicResources
	switch kind {
	case "config":
		r.Namespace = c.Params["tenant"]
		r.Group = c.Params["group"]
		r.Name = c.Params["dataId"]
		if namespace := c.Params["namespaceId"]; !classic && !web.Blank(namespace) {
			r.Namespace = namespace
		}
		if group := c.Params["groupName"]; !classic && !web.Blank(group) {
			r.Group = group
		}
	case "naming":
		r.Namespace = c.Params["namespaceId"]
		r.Group = c.Params["groupName"]
		r.Name = c.Params["serviceName"]
		group, name, grouped := strings.Cut(r.Name, "@@")
		switch {
		case grouped:
			r.Name = name
		case !web.Blank(r.Name):
			group = c.B.Registration.DefaultGroup
		default:
			group = ""
		}
		if web.Blank(r.Group) {
			r.Group = group
		}
	case "ai":
		r.Namespace = c.Params["namespaceId"]
		r.Group = c.B.Registration.DefaultGroup
		r.Name = c.Params["mcpName"]
	default:
		return accounts.Resource{Name: kind}
	}
	return r
}

// AuthEnabled reports whether the server state shows authentication as on. The console does not count.
func (a *API) AuthEnabled() bool {
	return a.Authenticates() && (a.accounts.Settings().Open || a.accounts.Settings().Admin)
}

// NeedsAdministrator reports whether there is no administrator yet.
func (a *API) NeedsAdministrator() bool {
	return a.Authenticates() && !a.accounts.HasAdministrator()
}

// LoginPageEnabled reports whether the console has a login page.
func (a *API) LoginPageEnabled() bool {
	return a.Authenticates() && (a.accounts.Settings().Console || !a.b.Auth.SeparateSwitches)
}

// AdmitsBasic reports whether a request has the name and password of a user in its Authorization header, or needs none.
func (a *API) AdmitsBasic(r *http.Request) bool {
	if !a.Authenticates() {
		return true
	}
	user, password, _ := r.BasicAuth()
	_, err := a.accounts.Authenticate(accounts.Credentials{User: user, Password: password})
	return err == nil
}
