package httpapi

import (
	"cmp"
	_ "embed"
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// compatRoute is a deprecated route that a server can disable.
type compatRoute struct {
	// kind is client, admin, console or inner.
	kind string
	// name and value are a parameter that the request must have; empty for none.
	name, value string
	// successor is the API that the response recommends; empty for none.
	successor string
	disabled  bool
}

// compatRoutes are the deprecated routes by method and path, nil if none is disabled.
type compatRoutes map[string][]compatRoute

//go:embed compat_routes.txt
var compatRouteList string

func newCompatRoutes(b behaviour.API) compatRoutes {
	open := map[string]bool{"client": b.OpensClient, "admin": b.OpensAdmin, "console": b.OpensConsole, "inner": b.OpensInner}
	all, disabled := compatRoutes{}, false
	for line := range strings.Lines(compatRouteList) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		kind, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
		method, rest, _ := strings.Cut(rest, " ")
		target, successor, _ := strings.Cut(rest, " ")
		path, condition, _ := strings.Cut(target, "?")
		name, value, _ := strings.Cut(condition, "=")
		key := method + " " + path
		closed := !open[kind] && !(b.RemovesDeprecated && remains[key])
		all[key] = append(all[key], compatRoute{kind, name, value, successor, closed})
		disabled = disabled || closed
	}
	if !disabled {
		return nil
	}
	return all
}

// remains has the routes that lines without the deprecated API still serve.
// Source: nacos 3.2.0 N/controllers/OperatorMetricsV1Controller.java and
// plugin-default-impl/nacos-default-auth-plugin/src/main/java/com/alibaba/nacos/plugin/auth/impl/controller/UserController.java;
// measured 3.2.2.
var remains = map[string]bool{
	"POST /v1/auth/login": true, "POST /v1/auth/users/login": true, "GET /v1/ns/operator/metrics": true, "GET /v1/ns/ops/metrics": true,
	"GET /v1/cmdb/ops/label": true,
}

// removed reports whether a line without the deprecated API lacks a route. Routes that cannot be disabled come with any kind that
// is enabled.
func (all compatRoutes) removed(b behaviour.API, r *web.Route) bool {
	if !strings.HasPrefix(r.Path, "/v1/") && !strings.HasPrefix(r.Path, "/v2/") {
		return false
	}
	key := cmp.Or(r.Method, http.MethodGet) + " " + r.Path
	if remains[key] {
		return false
	}
	variants := all[key]
	if len(variants) == 0 {
		return !b.OpensClient && !b.OpensAdmin && !b.OpensConsole
	}
	return !slices.ContainsFunc(variants, func(v compatRoute) bool { return !v.disabled })
}

// pass responds with 410 Gone to requests for disabled routes, or with 404 if the line has removed them. It returns false when it
// has responded.
// Source: nacos 3.0.3
// core/src/main/java/com/alibaba/nacos/core/controller/compatibility/ApiCompatibilityFilter.java:62-128; measured.
func (all compatRoutes) pass(c *web.Call) bool {
	if c.Port.Console && !web.IsOlderConsole(c.Path) {
		return true
	}
	route, unique := all.find(c)
	switch {
	case !unique:
		c.ErrorPage(http.StatusInternalServerError, web.CompatFilterError)
	case route.disabled && c.B.API.RemovesDeprecated:
		if c.Route == nil {
			return true
		}
		c.NoPath()
	case route.disabled:
		c.ErrorPage(http.StatusGone, string(web.Encode(struct {
			Code    int    `json:"code"`
			Message string `json:"message"`
		}{naming.CodeDeprecated, route.deprecationMessage(c.URI)})))
	default:
		return true
	}
	return false
}

// find returns the deprecated route of a request. unique is false if the request matches several.
func (all compatRoutes) find(c *web.Call) (found compatRoute, unique bool) {
	matching := 0
	for _, route := range all[c.Method+" "+strings.TrimSuffix(c.Path, "/")] {
		switch {
		case route.name == "" && matching == 0:
			found = route
		case route.name != "" && c.Params[route.name] == route.value:
			found = route
			matching++
		}
	}
	return found, matching < 2
}

func (r compatRoute) deprecationMessage(uri string) string {
	if r.kind == "inner" {
		return "Old Inner API " + uri + " is deprecated"
	}
	flag := "set `nacos.core.api.compatibility." + r.kind + ".enabled=true` in application.properties."
	if r.successor == "" {
		return "Current API will be deprecated, If wanted continue to use, please " + flag
	}
	return "Current API will be deprecated, please use API(s) `" + r.successor + "` instead, or " + flag
}
