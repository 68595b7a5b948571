package operations

import (
	"slices"
	"strings"
	"sync"
)

// unrecordedFile is a file in descriptions/unrecorded.
type unrecordedFile struct {
	// Name begins the ids of the checks. Several files can share it.
	Name string `yaml:"area"`
	Area Area   `yaml:",inline"`
}

// LoadUnrecorded returns the built-in areas that only a baseline judges. Load lacks them, and the caller must not change them.
var LoadUnrecorded = sync.OnceValue(func() (areas []*Area) {
	entries, _ := files.ReadDir("descriptions/unrecorded") // the folder is embedded
	for _, entry := range entries {
		file := mustRead[unrecordedFile]("unrecorded/" + strings.TrimSuffix(entry.Name(), ".yaml"))
		a := &file.Area
		a.Name = file.Name
		a.IsUnrecorded = true

		a.link()
		areas = append(areas, a)
	}
	return areas
})

// Routes returns the routes of all operations of the area.
func (a *Area) Routes() (all []*Route) {
	for _, op := range a.Operations {
		all = append(all, op.routes...)
	}
	return all
}

// RouteOfStep returns the route for "get-skill" or "get-skill.console", nil if the area lacks it. Without a variant, it prefers HTTP on
// the main port.
func (a *Area) RouteOfStep(name string) *Route {
	routes := slices.DeleteFunc(a.Routes(), func(r *Route) bool { return r.Name != name && r.ID() != name })
	if len(routes) == 0 {
		return nil
	}

	onMainPort := slices.IndexFunc(routes, func(r *Route) bool { return r.API != Console && r.API != GRPC })
	return routes[max(onMainPort, 0)]
}

// Neighbours returns the routes that the cases of a route can send.
func (r *Route) Neighbours() []*Route {
	if !r.Area.IsUnrecorded {
		return Load().Routes
	}

	all := slices.Concat(r.Area.Routes(), Load().Routes)
	for _, other := range LoadUnrecorded() {
		if other != r.Area && other.Item != nil && r.Area.Item != nil {
			all = append(all, other.Routes()...)
		}
	}
	return all
}
