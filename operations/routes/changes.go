package routes

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/reports"
)

// The causes of changes. Expectations files store them.
const (
	routeGone       = "A route is gone"
	permissionGone  = "A route no longer declares a permission"
	otherPermission = "A route declares another permission"
	newRoute        = "A route is new"
)

// variableName matches the name of a path variable, which no client sees.
var variableName = regexp.MustCompile(`\{(\*?)[a-zA-Z_][\w-]*`)

// declared is what all handlers of a route declare. Settings can choose between several handlers.
type declared struct {
	route       Route
	permissions []string
	// isOpen is true if any handler checks no permission.
	isOpen bool
}

func (d declared) String() string { return strings.Join(d.permissions, " or ") }

// escapesFilter follows the permission of a route with Route.EscapesFilter.
const escapesFilter = " (not checked, because the filter of Nacos does not find this mapping)"

func keyOf(r Route) string { return variableName.ReplaceAllString(r.String(), "{$1") }

// byKey gives each permission the elements that only the other build knows, so that a new element with its default is no change.
func (l *List) byKey(other *List) map[string]declared {
	all := map[string]declared{}
	for _, r := range l.Routes {
		permission := r.Permission.with(l.Defaults).with(other.Defaults).text(l.Defaults, other.Defaults)
		if r.EscapesFilter {
			permission += escapesFilter
		}

		d := all[keyOf(r)]
		d.route = r
		d.isOpen = d.isOpen || r.Permission == nil || r.EscapesFilter
		d.permissions = append(d.permissions, permission)

		slices.Sort(d.permissions)
		d.permissions = slices.Compact(d.permissions)
		all[keyOf(r)] = d
	}
	return all
}

// Changes returns the differences from the routes of an earlier build, and the new routes that declare no permission.
func (l *List) Changes(earlier *List) (all []reports.Difference, unprotected []string) {
	before := earlier.byKey(l)
	now := l.byKey(earlier)

	for _, key := range slices.Sorted(maps.Keys(before)) {
		was := before[key]
		is, exists := now[key]
		if !exists && was.route.Method != "" {
			widened := was.route
			widened.Method = anyMethod
			is, exists = now[keyOf(widened)]
		}

		detail := "permission: " + was.String() + " → " + is.String()
		switch {
		case !exists:
			all = append(all, difference(was.route, routeGone, "gone", "its handler was "+was.route.Handler))
		case is.isOpen && !was.isOpen:
			d := difference(was.route, permissionGone, is.String(), detail)
			d.IsOpenAccess = true
			all = append(all, d)
		case is.String() != was.String():
			all = append(all, difference(was.route, otherPermission, is.String(), detail))
		}
	}

	for _, key := range slices.Sorted(maps.Keys(now)) {
		if _, isOld := before[key]; isOld {
			continue
		}

		is := now[key]
		d := difference(is.route, newRoute, is.String(), "handler: "+is.route.Handler+"; permission: "+is.String())
		d.Kind = reports.NewRoute
		all = append(all, d)
		if is.isOpen {
			unprotected = append(unprotected, is.route.String()+" ("+is.route.Handler+")")
		}
	}
	return all, unprotected
}

func difference(r Route, cause, value, detail string) reports.Difference {
	return reports.Difference{
		Case: r.String(), Route: r.String(), Kind: reports.ChangedBehaviour, Cause: cause, Value: value, Detail: detail, IsDeclared: true,
	}
}
