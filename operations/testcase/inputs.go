package testcase

import (
	"maps"
	"slices"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations"
)

// The cases of this file have generated values. Nobody knows what those make a server store, so only a server whose data ends with the run
// gets them.

// Restart is the step among the reads of a case that restarts the server.
const Restart = "restart"

// InputsCheck returns the id of the check for the cases of an operation that are read back after a restart.
func InputsCheck(op *operations.Operation) string {
	return op.Area.Name + "." + Area + ".inputs." + op.Name
}

func allAreas() []*operations.Area {
	return slices.Concat(operations.Load().Areas, operations.LoadUnrecorded())
}

// InputCases returns the cases whose reads come before and after a restart.
func (l *Line) InputCases() (all []*Case) {
	for _, a := range allAreas() {
		for _, r := range a.Routes() {
			all = append(all, l.generatedCases(r)...)
		}
		all = slices.Concat(all, l.sharedNameCases(a), l.describedRestarts(a))
	}

	for _, c := range all {
		c.Name += ", and a restart"
		c.Form = Sequence
		c.Input = Generated
		c.Cleanup = NoUndo
		c.OwnCheck = InputsCheck(c.Route.Operation)
		c.Reads = slices.Concat([]Step{{Wait: Pause}}, c.Reads, []Step{{Wait: Restart}}, l.reliableAfterRestart(c.Reads))
	}
	return all
}

// reliableAfterRestart leaves out the reads of services if the speed of a start decides whether the release has them.
func (l *Line) reliableAfterRestart(reads []Step) []Step {
	if !release.WithDefect("slow-start-hides-data").Contain(l.Version) {
		return reads
	}
	return slices.DeleteFunc(slices.Clone(reads), func(s Step) bool { return s.Route.Area.Name == operations.NamingArea })
}

// SplitAtRestart returns the reads of such a case before and after its restart.
func (c *Case) SplitAtRestart() (before, after []Step) {
	at := slices.IndexFunc(c.Reads, func(s Step) bool { return s.Wait == Restart })
	return c.Reads[:at], c.Reads[at+1:]
}

// generatedCases returns a case for each generated value of each input of a route.
func (l *Line) generatedCases(r *operations.Route) (all []*Case) {
	s := r.ReadBack
	if s == nil || !l.Serves(r) || !s.AppliesTo(r) {
		return nil
	}

	base := Case{Route: r, State: s.Given, ForAllSteps: ParseVariables(s.With), Reads: l.In(r.Area).Parse(r.Reads)}
	if s.Given != "" {
		base.Given = append(l.In(r.Area).Parse(r.Area.States[s.Given]), Step{Wait: Pause})
	}
	if s.Reads != nil {
		base.Reads = l.In(r.Area).Parse(s.Reads)
	}

	for _, key := range r.Inputs() {
		values := r.Area.Parameters[key].GeneratedValues()
		if r == l.In(r.Area).routeOfStep(r.Name) { // the other routes of the operation store a name in the same way
			values = append(values, r.Area.NamesWithSeparators(key, false)...)
		}

		for _, value := range values {
			if takes(r, value) {
				all = append(all, base.withGenerated(key, value))
			}
		}
	}
	return all
}

// takes reports whether a route gets a value. JSON has only text, and the console shares its limits with the API for administrators.
func takes(r *operations.Route, value operations.Generated) bool {
	switch r.API {
	case operations.GRPC:
		return utf8.ValidString(value.Template)
	case operations.Console:
		return !value.IsAtLimit
	}
	return true
}

func (c *Case) withGenerated(key string, value operations.Generated) *Case {
	v := *c
	v.Name = "with " + value.Description + " in " + key
	v.Class = Unusual
	v.Input = Generated
	if value.IsAtLimit { // several such values at once could exhaust the memory of the server
		v.Schedule = Alone
		v.IsAtLimit = true
	}

	change := operations.Variables{key: value.Template}
	if c.Route.Area.Parameters[key].Class != operations.NameClass {
		v.ForRequestAndReads = change
		return &v
	}

	// A server that splits its key at the separator has the item under the ordinary name.
	v.ForAllSteps = c.ForAllSteps.And(change)
	v.Reads = slices.Concat(c.Reads, withVariables(c.Reads[:1], operations.Variables{key: "$"}))
	return &v
}

// fileCases returns an upload with each class of files, for the check of its own route. They need no restart, and cannot disturb other cases.
func fileCases(base *Case) (all []*Case) {
	for _, key := range base.Route.Inputs() {
		p := base.Route.Area.Parameters[key]
		for _, value := range p.GeneratedValues() {
			if p.Class == operations.ArchiveClass && !value.IsAtLimit {
				all = append(all, base.withGenerated(key, value))
			}
		}
	}
	return all
}

// sharedNameCases gives items of all kinds one name, deletes the item of an area, and reads all of them. The case of a recorded area
// has no unrecorded kinds, which many servers lack.
func (l *Line) sharedNameCases(own *operations.Area) []*Case {
	if !l.hasItemOf(own) {
		return nil
	}

	deletion := l.withSharedName(own, own.Item.Deletion)[0]
	c := &Case{Route: deletion.Route, Name: "beside other kinds of items with its name", ForRequestAndReads: deletion.With}

	for _, a := range allAreas() {
		if l.hasItemOf(a) && (own.IsUnrecorded || !a.IsUnrecorded) {
			c.Given = append(c.Given, l.withSharedName(a, a.States[a.Item.Given]...)...)
			c.Reads = append(c.Reads, l.withSharedName(a, a.Item.Reads...)...)
		}
	}

	c.Given = append(c.Given, Step{Wait: Pause})
	return []*Case{c}
}

func (l *Line) hasItemOf(a *operations.Area) bool {
	return a.Item != nil && l.Serves(l.withSharedName(a, a.Item.Deletion)[0].Route)
}

func (l *Line) withSharedName(a *operations.Area, texts ...string) []Step {
	return withVariables(l.In(a).Parse(texts), operations.Variables{a.Item.Name: "tck-same-{id}"})
}

func withVariables(steps []Step, more operations.Variables) (all []Step) {
	for _, s := range steps {
		s.With = s.With.And(more)
		all = append(all, s)
	}
	return all
}

// describedRestarts returns the cases that the description has under "restarted".
func (l *Line) describedRestarts(a *operations.Area) (all []*Case) {
	for _, name := range slices.Sorted(maps.Keys(a.Restarted)) {
		writes := a.Restarted[name]
		steps := l.In(a).Parse(writes.Steps)
		request := steps[len(steps)-1]

		if l.Serves(request.Route) {
			all = append(all, &Case{
				Route: request.Route, Name: "(" + name + ")", Given: steps[:len(steps)-1], Reads: l.In(a).Parse(writes.Reads),
				ForAllSteps: ParseVariables(writes.With), ForRequestAndReads: request.With,
			})
		}
	}
	return all
}
