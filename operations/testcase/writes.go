package testcase

import (
	"cmp"
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations"
)

// This file has the cases for runs that write data and keep it for a while, as chaos runs do.

// Writes returns the described cases of all writes whose effect lasts, and which their reads show without a further write.
func (l *Line) Writes() (all []*Case) {
	for _, r := range operations.Load().Routes {
		// Nacos 1.4 forwards only the first path of a handler to the node that is responsible for an instance.
		isSecondPath := r.Area.Name == operations.NamingArea && (r.Variant == "v1-api" || r.Variant == "v1-short")
		if !r.IsWrite() || !l.Serves(r) || isSecondPath {
			continue
		}

		base := l.InState(r, r.Given)
		switch {
		case r.NoEffectIn != "" && release.MustRange(r.NoEffectIn).Contains(l.Release):
		case r.InCluster != nil:
			all = append(all, changesOfAllNodes(base)...)
		case !r.ChangesServer && !slices.ContainsFunc(base.Reads, Step.IsWrite):
			all = append(all, l.casesWithEffect(base)...)
		}
	}
	return all
}

func (l *Line) casesWithEffect(base *Case) (all []*Case) {
	situations := map[string]operations.Situation{}
	if base.Route.Effect != operations.NoEffect {
		all = append(all, base)
		maps.Copy(situations, base.Route.Cases)
	}
	maps.Copy(situations, base.Route.Kept)

	for _, name := range slices.Sorted(maps.Keys(situations)) {
		s := situations[name]
		hasEffect := s.Effect != operations.NoEffect && s.Effect != operations.Temporary
		if c := l.inSituation(base, name, s); c != nil && hasEffect && !s.Invalid && !s.BuiltIn {
			all = append(all, c)
		}
	}
	return all
}

// changesOfAllNodes returns the cases of an operation that changes the server. Their own reads yield the values for the undo.
func changesOfAllNodes(base *Case) (all []*Case) {
	r := base.Route
	for name, template := range r.InCluster.Fields {
		r = r.WithField(name, template)
	}

	for _, with := range r.InCluster.Writes {
		all = append(all, &Case{Route: r, Name: "(" + with + ")", Reads: base.Reads, ForRequestAndReads: ParseVariables(with), Risk: LeavesData})
	}
	return all
}

// Reads returns the ordinary case of each route that only reads.
func (l *Line) Reads() (all []*Case) {
	for _, r := range operations.Load().Routes {
		changesSomething := r.IsWrite() || r.ChangesServer || r.SharesValue || r.Effect != operations.Changes
		if !changesSomething && l.Serves(r) {
			all = append(all, l.InState(r, r.Given))
		}
	}
	return all
}

// InState returns the ordinary case of a route in a state of its area.
func (l *Line) InState(r *operations.Route, state string) *Case {
	return l.inState(Case{Route: r, Name: Ordinary, Reads: l.Parse(r.Reads)}, state)
}

// Step returns the request that the case is about.
func (c *Case) Step() Step { return Step{Route: c.Route, With: c.ForRequestAndReads} }

// IsWrite is false for a read and for a wait.
func (s Step) IsWrite() bool { return s.Route != nil && s.Route.IsWrite() }

// IsPersistent reports whether the step names a persistent instance, or creates one.
func (s Step) IsPersistent() bool {
	if s.Route == nil {
		return false
	}

	fields := s.Route.Request(s.With).FieldsIn("")
	return cmp.Or(fields["ephemeral"], fields["instance.ephemeral"]) == "false" && s.Route.WritesInstance()
}

// IsEphemeral reports whether the step creates data that lives only as long as its client.
func (s Step) IsEphemeral() bool { return s.Route != nil && s.Route.IsEphemeral && !s.IsPersistent() }
