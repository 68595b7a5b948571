package authapi

import (
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// UnprotectedRoute describes what stays unprotected although authentication is on, and where.
type UnprotectedRoute struct {
	What  string
	Where []string
}

// UnprotectedRoutes lists what the line leaves unprotected on its ports. It is empty if authentication is off.
func (a *API) UnprotectedRoutes(ports ...*web.Port) (gaps []UnprotectedRoute) {
	if !a.Authenticates() || a.b.Auth.GuardsAll {
		return nil
	}
	add := func(applies bool, what string, where ...string) {
		if applies {
			gaps = append(gaps, UnprotectedRoute{what, where})
		}
	}
	b := a.b.Auth
	s := a.accounts.Settings()
	open := a.OpenRoutes(ports...)
	add(len(open) > 0, "these routes need no login", open...)
	add(true, "HEAD requests need no login, except over /v1/ns; responses contain only headers", "HEAD")
	add(b.SwallowsFailures && (s.Open || s.Admin), "errors of protected routes look like successes: status 200 without a body", "main port")
	add(b.SeparateSwitches && s.Console, "these routes need a login, but no permission", a.identityRoutes()...)
	add(b.Passwords == behaviour.PasswordsDespiteRefusal, "any user can change any password, although the response is an error", "PUT /v1/auth/users")
	add(!b.SeedsAdministrator && !a.accounts.HasAdministrator(), "the first caller becomes administrator", "POST …/auth/…/admin")
	return gaps
}

// identityRoutes returns the routes of the console that every authenticated user can use.
func (a *API) identityRoutes() (all []string) {
	for route, rows := range a.rules {
		if rows[0].identity && rows[0].api == "console" {
			all = append(all, route)
		}
	}
	slices.Sort(all)
	return all
}

// OpenRoutes lists the methods and paths that need no authentication although it is on, except public routes.
func (a *API) OpenRoutes(ports ...*web.Port) []string {
	if !a.Authenticates() || a.b.Auth.GuardsAll {
		return nil
	}
	open := map[string]bool{}
	for _, port := range ports {
		for _, r := range port.Routes.All() {
			if !publicRoutes[r.Path] && !a.covers(port, r) {
				open[strings.TrimSpace(r.Method+" "+r.Path)] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(open))
}

// covers reports whether all requests to a route need a permission.
func (a *API) covers(port *web.Port, r *web.Route) bool {
	c := call{&web.Call{Server: &web.Server{B: a.b}, Port: port, Path: r.Path}, a}
	if !c.onThisPort() || strings.HasSuffix(r.Path, "/*") || r.Method == "" {
		return false
	}
	return slices.ContainsFunc(a.rules[r.Method+" "+r.Path], func(rule permissionRule) bool { return c.inForce(rule.api) })
}
