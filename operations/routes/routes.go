// Package routes reads the HTTP routes and gRPC handlers that the jars of a build declare, with their permissions, and compares the
// routes of two builds. It runs no Java.
package routes

import (
	"maps"
	"regexp"
	"slices"
	"strings"
)

// List has the routes of a build.
type List struct {
	Routes []Route `json:"routes"`
	// Defaults has the values for the elements that a permission leaves out.
	Defaults Permission `json:"defaults"`
}

// Route is what one handler serves.
type Route struct {
	// Over gRPC, the method is empty and the path is the payload type.
	Method string `json:"method,omitempty"`
	Path   string `json:"path"`
	// Conditions are the parameters and headers that choose between the handlers of a path: "beta=true".
	Conditions string `json:"conditions,omitempty"`
	// Permission is nil if the handler declares none.
	Permission Permission `json:"permission"`
	// EscapesFilter is true if the filter of Nacos does not find the handler of a request, and so checks no permission.
	EscapesFilter bool `json:"escapesFilter,omitempty"`
	// Handler names the class and the method. It is not compared.
	Handler string `json:"handler"`
}

// anyMethod is the method of a mapping that names none.
const anyMethod = "ANY"

// Permission has the elements of the annotations Secured and InvokeSource.
type Permission map[string]string

// Name returns the method with the path, or the payload type.
func (r Route) Name() string { return strings.TrimSpace(r.Method + " " + r.Path) }

func (r Route) String() string { return strings.TrimSuffix(r.Name()+"?"+r.Conditions, "?") }

var fromFirstVariable = regexp.MustCompile(`\{.*`)

// AsDescribed returns the name of a route in the form that the description of the API has.
func AsDescribed(name string) string {
	return fromFirstVariable.ReplaceAllString(strings.Replace(name, anyMethod+" ", "GET ", 1), "*")
}

// wildcard matches the parts of a path that stand for any text.
var wildcard = regexp.MustCompile(`\{[^/]*\}|\*+`)

// Find returns the route that serves a request. Like Spring, it prefers the path with the most literal characters.
func (l *List) Find(method, path string) (found Route, exists bool) {
	longest := 0
	for _, r := range l.Routes {
		if (r.Method != method && r.Method != anyMethod) || !matches(r.Path, path) {
			continue
		}

		length := len(wildcard.ReplaceAllString(r.Path, ""))
		if length > longest || (length == longest && found.Method == anyMethod) {
			found = r
			longest = length
		}
	}
	return found, longest > 0
}

func matches(template, path string) bool {
	start := strings.IndexAny(template, "{*")
	if start < 0 || !strings.HasPrefix(path, template[:start]) {
		return template == path
	}

	literals := wildcard.Split(template, -1)
	pattern := regexp.QuoteMeta(literals[0])
	for i, part := range wildcard.FindAllString(template, -1) {
		if part == "**" || strings.HasPrefix(part, "{*") {
			pattern += ".*"
		} else {
			pattern += "[^/]*"
		}
		pattern += regexp.QuoteMeta(literals[i+1])
	}

	isMatch, _ := regexp.MatchString("^"+pattern+"$", path) // all literals are quoted
	return isMatch
}

const noPermission = "none"

// text returns "action=READ signType=config". Apart from the action, it leaves out each value that is the default in both builds.
func (p Permission) text(defaults, otherDefaults Permission) string {
	if p == nil {
		return noPermission
	}

	var elements []string
	for _, name := range slices.Sorted(maps.Keys(p)) {
		if name == "action" || p[name] != defaults.with(otherDefaults)[name] || p[name] != otherDefaults.with(defaults)[name] {
			elements = append(elements, name+"="+p[name])
		}
	}
	return strings.Join(elements, " ")
}

// with returns a copy that has defaults for its missing elements. No permission stays no permission.
func (p Permission) with(defaults Permission) Permission {
	if p == nil {
		return nil
	}

	whole := Permission{}
	maps.Copy(whole, defaults)
	maps.Copy(whole, p)
	return whole
}
