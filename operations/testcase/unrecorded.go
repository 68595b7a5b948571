package testcase

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/operations"
)

// NoOwnStorage is why a server gets no case of an unrecorded area. Nothing deletes the data of those cases.
const NoOwnStorage = "they need a single server that nacos-tck starts, with storage that the run has made: " +
	"use --dist, --image, or --process with {data}, and name no database"

// In returns the line with which the steps of an area are parsed. The steps of an unrecorded area name its own operations.
func (l *Line) In(a *operations.Area) *Line {
	within := *l
	within.area = nil
	if a.IsUnrecorded {
		within.area = a
	}
	return &within
}

// routeOfStep returns nil if the line lacks the operation.
func (l *Line) routeOfStep(name string) *operations.Route {
	if l.area != nil {
		return l.area.RouteOfStep(name)
	}
	return l.Steps[name]
}

// withPauses lets each step of a state take effect before the next step, which may read a cache.
func withPauses(steps []Step) (all []Step) {
	for _, s := range steps {
		all = append(all, s, Step{Wait: Pause})
	}
	return all
}

// UnrecordedCases returns all cases of a route of an unrecorded area. The ordinary case is the first. Such a route gets only the values
// that its description names, because nobody has checked what other values make a server do.
func (l *Line) UnrecordedCases(r *operations.Route) []*Case {
	all := l.Cases(r)

	// The console of Nacos has the same forms and services as the API for administrators, so it is spared the costly cases.
	if r.API == operations.Console && r.Routes["v3"] != "" {
		all = slices.DeleteFunc(all, func(c *Case) bool { return r.IsWrite() && c.Class == Malformed })
	} else {
		all = slices.Concat(all, l.lifeCycleCases(all[0]), fileCases(all[0]), l.readProperties(all))
	}

	// Reads share the data of a state with the same name.
	for _, c := range all {
		if r.IsCounted && c.State != "" {
			c.State += ", counted"
		}
	}
	return all
}

// WithoutToken returns the request of an ordinary case without a token, for the check of its own route.
func (c *Case) WithoutToken() *Case { return c.sentBy(&nobody, c.Check(), nobody.description) }

// IsAnonymous reports whether a case has no token, and so needs no accounts. Only a baseline judges such a case.
func (c *Case) IsAnonymous() bool { return c.Caller == &nobody }

// lifeCycleCases returns the ordinary request in each further state.
func (l *Line) lifeCycleCases(base *Case) (all []*Case) {
	r := base.Route
	if r.Given == "" && !r.IsWrite() {
		return nil
	}

	for _, state := range slices.Compact(slices.Sorted(slices.Values(r.Area.LifeCycle))) {
		if state != base.State {
			c := l.inState(*base, state)
			c.Name = "in the state " + quoted(state)
			all = append(all, c)
		}
	}
	return all
}
