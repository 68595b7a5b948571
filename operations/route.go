package operations

import (
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
)

// Route is an operation in one API.
type Route struct {
	*Operation
	Variant string
	// API is v1, v2, v3, console or grpc, or http in a user's file.
	API string
	// Over gRPC, the method is empty and the path is the payload type.
	method, path string
	// fixed has the templates of the parameters that no case varies, by their names in the request.
	fixed map[string]string
}

// The values of Route.API that are no versions of the HTTP API.
const (
	GRPC    = "grpc"
	Console = "console"
	anyHTTP = "http"
)

func newRoute(op *Operation, variant string) *Route {
	r := &Route{Operation: op, Variant: variant, fixed: map[string]string{}}
	r.API, _, _ = strings.Cut(variant, "-")

	address, query, hasQuery := strings.Cut(op.Routes[variant], "?")
	r.path = address
	if r.API != GRPC {
		r.method, r.path, _ = strings.Cut(address, " ")
	}

	if hasQuery {
		for pair := range strings.SplitSeq(query, "&") {
			name, template, _ := strings.Cut(pair, "=")
			r.fixed[name] = template
		}
	}
	return r
}

// ID names the operation and the variant: "register.v1-client".
func (r *Route) ID() string { return r.Name + "." + r.Variant }

var pathVariable = regexp.MustCompile(`\{.*`)

// String returns the route as routes.txt and reports have it.
func (r *Route) String() string {
	return strings.TrimSpace(r.method + " " + pathVariable.ReplaceAllString(r.path, "*"))
}

// Title returns the route for a headline. It adds the operation if another operation has the same route.
func (r *Route) Title() string {
	isShared := slices.ContainsFunc(r.Neighbours(), func(other *Route) bool {
		return other.Operation != r.Operation && other.method == r.method && other.path == r.path
	})
	if isShared {
		return r.String() + " for " + r.Name
	}
	return r.String()
}

// IsForClients reports whether applications send the route, and not only administrators.
func (r *Route) IsForClients() bool { return r.API == GRPC || strings.Contains(r.Variant, "client") }

// Feature returns the feature that a server needs for the route, "" if it needs none.
func (r *Route) Feature() string {
	switch {
	case r.path == "BatchInstanceRequest":
		return fixtures.GRPCBatch
	case r.API == GRPC:
		return fixtures.GRPC
	case r.API == anyHTTP:
		return ""
	case r.API == Console:
		return fixtures.HTTPv3Admin
	case r.API == "v2" || r.IsForClients():
		return "http." + r.API
	}
	return "http." + r.API + ".admin"
}

// NameOf returns the name of a parameter in the requests of the route, "" if they lack it.
func (r *Route) NameOf(key string) string {
	as := r.Area.Parameters[key].As
	for _, api := range []string{r.API, "all"} {
		if name, differs := as[api]; differs {
			return name
		}
	}
	return key
}

// WritesConfig reports whether the route changes a configuration.
func (r *Route) WritesConfig() bool { return r.Area.Name == ConfigArea && r.Access == "write" }

// WritesInstance is true for all writes that the list of instances shows.
func (r *Route) WritesInstance() bool { return slices.Contains(r.Reads, "get-instance") }

// AuthSwitch names the routes whose authentication one setting of Nacos turns on.
func (r *Route) AuthSwitch() string {
	for _, prefix := range []string{"/v3/admin", "/v3/console", "/v3/auth"} {
		if strings.HasPrefix(r.path, prefix) {
			return prefix
		}
	}
	return ""
}

// Find returns all routes of an operation, such as "register", or the one route with an id, such as "register.v2".
func Find(name string) []*Route {
	name, variant, hasVariant := strings.Cut(name, ".")
	op := Load().Operations[name]
	if op == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(op.routes), func(r *Route) bool { return hasVariant && r.Variant != variant })
}

// InTemplates returns the keys of the parameters that only the path or the fixed part of the query has, such as the namespace in
// "?tenant={namespace}".
func (r *Route) InTemplates() (keys []string) {
	for _, found := range reference.FindAllString(r.Routes[r.Variant], -1) {
		key := strings.Trim(found, "{}")
		if r.Area.Parameters[key] != nil && !slices.Contains(r.Parameters, key) && !slices.Contains(keys, key) {
			keys = append(keys, key)
		}
	}
	return keys
}

// HasNamespace reports whether the requests of the route name the namespace of their data.
func (r *Route) HasNamespace() bool {
	inTemplate := strings.Contains(r.Routes[r.Variant], "{namespace}")
	return r.Area.DefaultNamespace != nil && (inTemplate || slices.ContainsFunc(r.Parameters, r.Area.mentionsNamespace))
}

func (a *Area) mentionsNamespace(key string) bool {
	return key == "namespace" || strings.Contains(a.Parameters[key].OrdinaryValue(), "{namespace}")
}
