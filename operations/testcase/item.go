package testcase

import (
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/internal/lists"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations"
)

// item has the steps for an item that is created in one way. Its methods return steps with all their variables.
type item struct {
	line *Line
	area *operations.Area
	kind *operations.ItemType
	// description names the type, the way and the variant.
	description []string
	// isMain is true for the first way of a type. variant is the parameter that has one of its Variants, or is empty.
	isMain   bool
	variant  string
	creation []Step
	// variables hold for each step that has no other value.
	variables operations.Variables
}

// itemsOf returns an item for each way of creation that the line has, each followed by its variants.
func (l *Line) itemsOf(a *operations.Area, t *operations.ItemType) (all []*item) {
	for _, name := range slices.Sorted(maps.Keys(t.Creations)) {
		it := &item{line: l.In(a), area: a, kind: t, description: []string{t.Name, name}}
		it.creation = it.parse(t.Creations[name]...)
		if it.creation == nil {
			continue
		}

		it.variables = ParseVariables(t.With).And(it.creation[0].With)
		it.creation[0].With = nil
		all = append(all, it)

		// The other ways reach the same code, once the server has read the request.
		if len(all) == 1 {
			all = append(all, it.variants()...)
			it.isMain = true
		}
	}
	return all
}

func (it *item) variants() (all []*item) {
	r := it.creation[0].Route
	for _, key := range r.Inputs() {
		p := it.area.Parameters[key]
		for _, value := range p.Variants {
			variant := it.with(operations.Variables{key: value})
			variant.description = append(slices.Clip(it.description), describeValue(key, p, value))
			variant.variant = key
			all = append(all, variant)
		}
	}
	return all
}

// hasOwnCode reports whether a server changes and deletes the item in another way than the earlier items of its type. A stored item is the
// same for each way of creation, but an ephemeral item belongs to its transport.
func (it *item) hasOwnCode() bool {
	return it.isMain || (it.variant == "" && it.create()[0].IsEphemeral())
}

func (it *item) with(more operations.Variables) *item {
	copied := *it
	copied.variables = it.variables.And(more)
	return &copied
}

// withOtherContent returns the item with a content that neither its creation nor its update has.
func (it *item) withOtherContent() *item { return it.with(ParseVariables(it.kind.Other)) }

// bare returns the item without the optional parameters of its creation, which would overwrite what an earlier item has left.
func (it *item) bare() *item {
	absent := operations.Variables{}
	for _, key := range it.creation[0].Route.Parameters {
		p := it.area.Parameters[key]
		_, isSet := it.variables[key]
		if !isSet && !p.Names && slices.Contains(p.Values.Valid, operations.Absent) {
			absent[key] = operations.Absent
		}
	}
	return it.with(absent)
}

// parse returns nil unless the line has all steps that are meant for its release.
func (it *item) parse(texts ...string) []Step {
	texts = lists.Filter(texts, func(text string) bool {
		releases, isLimited := it.kind.Releases[text]
		return !isLimited || release.MustRange(releases).Contains(it.line.Release)
	})

	steps := it.line.Parse(texts)
	isServed := !slices.ContainsFunc(steps, func(s Step) bool { return s.Route != nil && !it.line.Serves(s.Route) })
	if len(steps) < len(texts) || !isServed {
		return nil
	}
	return steps
}

func (it *item) complete(steps []Step) (all []Step) {
	for _, s := range steps {
		if s.Route != nil {
			all = append(all, Step{Route: s.Route, With: it.variables.And(s.With)})
		}
	}
	return all
}

func (it *item) create() []Step { return it.complete(it.creation) }

// state returns the steps that must come before the creation, and before some later steps.
func (it *item) state(later []Step) []Step {
	var texts, names []string
	for _, s := range slices.Concat(it.creation, later) {
		if name := s.Route.Needs; name != it.sharedState() && !slices.Contains(names, name) {
			names = append(names, name)
			texts = append(texts, it.area.States[name]...)
		}
	}
	return it.complete(it.line.Parse(slices.Concat(texts, it.area.States[it.kind.Given])))
}

// sharedState is the state that all cases of an item without a namespace can share, or "". It has a user, whose password costs a hash.
func (it *item) sharedState() string {
	if it.area.DefaultNamespace != nil {
		return ""
	}
	return it.creation[0].Route.Needs
}

// later returns the steps of a change or a deletion. It returns nil if the line lacks them, or if only another client could send them.
func (it *item) later(texts ...string) []Step {
	steps := it.complete(it.parse(texts...))
	first := it.create()[0]

	isOfOtherClient := func(s Step) bool {
		return s.Route.IsOfOwner() && (s.Route.API == operations.GRPC) != (first.Route.API == operations.GRPC)
	}
	if first.IsEphemeral() && slices.ContainsFunc(steps, isOfOtherClient) {
		return nil
	}
	return steps
}

// way is a change or a deletion.
type way struct {
	name  string
	steps []Step
}

func (it *item) ways(described map[string][]string) (all []way) {
	for _, name := range slices.Sorted(maps.Keys(described)) {
		if steps := it.later(described[name]...); steps != nil {
			all = append(all, way{name, steps})
		}
	}
	return all
}

// update returns nil for an item without an update.
func (it *item) update() []Step { return it.later(it.kind.Update) }

// deletion returns the first way to delete the item, or nil.
func (it *item) deletion() []Step {
	all := it.ways(it.kind.Deletions)
	if len(all) == 0 {
		return nil
	}
	return all[0].steps
}

// reads returns the reads that show the item, and the effects of some later steps.
func (it *item) reads(later ...Step) []Step {
	texts := it.kind.Reads
	if texts == nil {
		for _, s := range slices.Concat(it.creation, later) {
			if s.Route.Area == it.area {
				texts = append(texts, s.Route.Reads...)
			}
		}
		texts = slices.Compact(slices.Sorted(slices.Values(texts)))
	}
	return it.complete(it.line.Parse(texts))
}

// lists returns the reads that list all items of the namespace, in some areas. It returns nothing for a namespace that other cases share.
func (it *item) lists(areas ...*operations.Area) (all []Step) {
	if _, isShared := it.variables[namespaceKey]; isShared && it.area.Name != operations.CustomArea {
		return nil
	}

	for _, a := range areas {
		all = append(all, it.line.In(a).Parse(a.Lists)...)
	}
	return all
}

// areasOfNamespace returns the areas in whose lists an item could leave something. The AI registry stores its items as configurations
// and services. The opposite is not tested, because many servers lack that registry.
func (it *item) areasOfNamespace() []*operations.Area {
	switch {
	case it.area.Name == operations.CustomArea || it.kind.IsPart:
		return []*operations.Area{it.area}
	case it.area.IsUnrecorded:
		return allAreas()
	case it.area.DefaultNamespace != nil:
		return operations.Load().Areas
	}
	return nil
}
