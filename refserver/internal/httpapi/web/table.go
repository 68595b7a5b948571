package web

import (
	"cmp"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/paramcheck"
)

// Route is one operation of the API.
type Route struct {
	// Method is empty for routes that accept every method.
	Method, Path string
	// Enveloped is true when results have the envelope of v2, V2Errors when errors have it.
	Enveloped, V2Errors bool
	// Bound is true when Spring binds the parameters and joins repeated values. Otherwise the route reads the first value.
	Bound bool
	// Fail renders errors. If it is nil, they have the format of v2 or, without V2Errors, of naming over v1.
	Fail func(*Call, error)
	// Slash is true when the path ends in a slash.
	Slash bool
	// Check returns the parameters to check; nil for none.
	Check Check[*Call]
	Serve Serve[*Call]
}

// V2 has the settings of most routes of v2 and v3.
var V2 = Route{Enveloped: true, V2Errors: true, Bound: true}

// Serve handles a request and returns the result or an error.
type Serve[C any] = func(C) (any, error)

// Check returns the parameters to check before a route is called.
type Check[C any] = func(C) ([]paramcheck.Params, error)

// Handlers serve the routes of a group. The keys are METHOD PATH, PATH for every method, or METHOD for the path of the group.
// A path can end in a variable, /*, or in two, /*/name/*.
type Handlers[C any] map[string]Serve[C]

// Routes adds the routes of one part of the API, whose handlers take a C.
type Routes[C any] struct {
	Table *Table
	// As converts a call.
	As func(*Call) C
}

// Add adds a group of routes with the same path prefix, settings and parameter check, nil for none.
func (r Routes[C]) Add(prefix string, like Route, check Check[C], all Handlers[C]) {
	if check != nil {
		like.Check = func(c *Call) ([]paramcheck.Params, error) { return check(r.As(c)) }
	}
	for pattern, serve := range all {
		route := like
		method, path, _ := strings.Cut(pattern, " ")
		if strings.HasPrefix(method, "/") {
			method, path = "", method
		}
		route.Method = method
		route.Path = prefix + path
		route.Serve = func(c *Call) (any, error) { return serve(r.As(c)) }
		r.Table.add(route)
	}
}

// Table finds the route of a request.
type Table struct{ byPath map[string]map[string]*Route }

// NewTable returns an empty table.
func NewTable() *Table { return &Table{byPath: map[string]map[string]*Route{}} }

func (t *Table) add(r Route) {
	if t.byPath[r.Path] == nil {
		t.byPath[r.Path] = map[string]*Route{}
	}
	t.byPath[r.Path][r.Method] = &r
}

// Remove removes the routes for which the function returns true.
func (t *Table) Remove(unwanted func(*Route) bool) {
	for path, methods := range t.byPath {
		maps.DeleteFunc(methods, func(_ string, r *Route) bool { return unwanted(r) })
		if len(methods) == 0 {
			delete(t.byPath, path)
		}
	}
}

// Find returns the route of a method and a path, and the variable in the path. The path can have a trailing slash. HEAD uses
// the route of GET, except in naming over v1.
func (t *Table) Find(method, path string) (r *Route, variable string) {
	methods, variable := t.methods(path)
	if r := cmp.Or(methods[method], methods[""]); r != nil && method != http.MethodOptions {
		return r, variable
	}
	if method == http.MethodHead && !strings.HasPrefix(path, "/v1/ns/") {
		return methods[http.MethodGet], variable
	}
	return nil, ""
}

func (t *Table) methods(path string) (methods map[string]*Route, variable string) {
	path = strings.TrimSuffix(path, "/")
	if methods := t.byPath[path]; methods != nil {
		return methods, ""
	}
	segments := strings.Split(path, "/")
	last := len(segments) - 1
	if methods := t.byPath[strings.Join(segments[:last], "/")+"/*"]; methods != nil {
		return methods, segments[last]
	}
	if last < 3 {
		return nil, ""
	}
	start := strings.Join(segments[:last-2], "/")
	return t.byPath[start+"/*/"+segments[last-1]+"/*"], path[len(start)+1:]
}

// anyMethod returns any route of a path.
func (t *Table) anyMethod(path string) *Route {
	methods, _ := t.methods(path)
	for _, r := range methods {
		return r
	}
	return nil
}

// allowed returns the value of the Allow header for a path.
func (t *Table) allowed(path string) string {
	methods, _ := t.methods(path)
	if methods[""] != nil {
		return "GET,HEAD,POST,PUT,PATCH,DELETE,OPTIONS"
	}
	names := slices.Sorted(maps.Keys(methods))
	if methods[http.MethodGet] != nil {
		names = append(names, http.MethodHead)
	}
	return strings.Join(append(names, http.MethodOptions), ",")
}

// All returns the routes, sorted by path.
func (t *Table) All() (all []*Route) {
	for _, methods := range t.byPath {
		all = slices.AppendSeq(all, maps.Values(methods))
	}
	slices.SortFunc(all, func(a, b *Route) int { return strings.Compare(a.Path+a.Method, b.Path+b.Method) })
	return all
}
