package operations

import (
	"maps"
	"slices"
)

// WithField returns a copy of the route whose requests have a further fixed field. The template Absent removes such a field.
func (r *Route) WithField(name, template string) *Route {
	copied := *r
	copied.fixed = Variables(r.fixed).And(Variables{name: template})
	if template == Absent {
		delete(copied.fixed, name)
	}
	return &copied
}

// FixedFieldsWith returns the names of the fixed fields that have a template.
func (r *Route) FixedFieldsWith(template string) []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(r.fixed)), func(name string) bool { return r.fixed[name] != template })
}

// Method returns the HTTP method, or "" for gRPC.
func (r *Route) Method() string { return r.method }
