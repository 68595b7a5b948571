package testcase

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/operations"
)

const namespaceKey = "namespace"

// PropertyCases returns the cases of all PropertiesOfItems for the types of an area. The main way to create an item gets all of them.
// Other ways and variants get fewer, because a gate waits for these cases.
func (l *Line) PropertyCases(a *operations.Area) (all []*Case) {
	for _, t := range a.ItemTypes {
		for _, it := range l.itemsOf(a, t) {
			all = append(all, it.lifeCycleCase())
			if it.variant != namespaceKey { // the other properties need a namespace without the items of other cases
				all = slices.Concat(all, it.atOnceCases(), it.apartCases(), it.remainsCases())
			}
		}
	}
	return all
}

// newCase returns a case that is about the last of some steps. Each earlier write can take effect before the next step.
func (it *item) newCase(p Property, steps []Step, details ...string) *Case {
	request := steps[len(steps)-1]
	return &Case{
		Route: request.Route, ForRequestAndReads: request.With, Given: inTurn(steps[:len(steps)-1]),
		Name: p.caseName(slices.Concat(it.description, details)...), OwnCheck: p.CheckOf(it.area, it.kind),
		Property: p, Item: it.kind.Name, Variant: it.variant, Form: Sequence, Origin: Extra, Needs: it.sharedState(),
	}
}

// inTurn puts a pause after each write.
func inTurn(steps []Step) (all []Step) {
	for _, s := range steps {
		all = append(all, s)
		if s.IsWrite() {
			all = append(all, Step{Wait: Pause})
		}
	}
	return all
}

// writeAndRead returns nothing for an item that lacks those writes.
func writeAndRead(writes, reads []Step) []Step {
	if writes == nil {
		return nil
	}
	return slices.Concat(inTurn(writes), reads)
}

var firstPause = []Step{{Wait: Pause}}

// lifeCycleCase creates, changes and deletes the item, and reads it after each step.
func (it *item) lifeCycleCase() *Case {
	c := it.newCase(LifeCycle, slices.Concat(it.state(nil), it.create()))

	reads := slices.Concat(it.reads(), it.lists(it.area))
	c.Reads = slices.Concat(firstPause, reads, writeAndRead(it.update(), reads), writeAndRead(it.deletion(), reads))
	return c
}

// apartCases create a twin that differs in one part of the key and in its content. Both are read while the first is changed and deleted.
func (it *item) apartCases() (all []*Case) {
	keys := it.kind.KeyOf(it.creation[0].Route)
	if !it.isMain && len(keys) > 0 {
		keys = keys[len(keys)-1:] // twins that differ in the last part have the most in common
	}

	for _, key := range keys {
		value := it.area.TwinValue(key)
		if value == "" {
			continue
		}
		twin := it.withOtherContent().with(operations.Variables{key: value})

		state := it.state(nil)
		for i, s := range twin.state(nil) {
			if !state[i].hasSameNames(s) {
				state = append(state, s)
			}
		}

		c := it.newCase(Apart, slices.Concat(state, it.create(), twin.create()), "another "+key)
		both := slices.Concat(it.reads(), twin.reads())
		c.Reads = slices.Concat(firstPause, both, writeAndRead(it.update(), both), writeAndRead(it.deletion(), both))
		all = append(all, c)
	}
	return all
}

// hasSameNames reports whether two steps with one route are for the same item.
func (s Step) hasSameNames(other Step) bool {
	a := s.Route.Area
	return !slices.ContainsFunc(s.Route.Inputs(), func(key string) bool {
		return a.Parameters[key].Names && a.Expand("{"+key+"}", s.With) != a.Expand("{"+key+"}", other.With)
	})
}

// remainsCases delete the item in each way, and after each change. They then read the item and all lists, and create the item again.
func (it *item) remainsCases() (all []*Case) {
	deletions := it.ways(it.kind.Deletions)
	for _, deletion := range deletions {
		all = append(all, it.remainsCase(nil, deletion.steps, deletion.name))
	}

	if len(deletions) > 0 && it.hasOwnCode() {
		for _, change := range it.ways(it.kind.Changes) {
			all = append(all, it.remainsCase(change.steps, deletions[0].steps, change.name, deletions[0].name))
		}
	}
	return all
}

func (it *item) remainsCase(change, deletion []Step, details ...string) *Case {
	c := it.newCase(NoRemains, slices.Concat(it.state(change), it.create(), change, deletion), details...)

	again := it.withOtherContent().bare()
	reads := it.reads(change...)
	c.Reads = slices.Concat(firstPause, reads, it.lists(it.areasOfNamespace()...), writeAndRead(again.create(), reads))
	return c
}

// atOnceCases read the item right after each write. Their many tries are too costly for each variant, and for a write that hashes a password.
func (it *item) atOnceCases() (all []*Case) {
	reads := it.reads()
	if it.variant != "" || it.creation[0].Route.IsCostly || slices.ContainsFunc(reads, Step.IsWrite) {
		return nil
	}

	add := func(steps []Step, details ...string) *Case {
		c := it.newCase(AtOnce, slices.Concat(it.state(nil), steps), details...)
		c.Form = NextRead
		c.Reads = reads
		all = append(all, c)
		return c
	}
	addRead := func(steps []Step, details ...string) *Case {
		c := add(steps, details...)
		c.ReadsFirst = true
		return c
	}

	addRead(it.create(), "created after a read")
	if !it.hasOwnCode() {
		return all
	}

	if !it.kind.IsPart {
		add(it.create(), "created")
	}

	if update := it.update(); update != nil {
		addRead(slices.Concat(it.create(), update), "changed")
	}

	if deletion := it.deletion(); deletion != nil {
		addRead(slices.Concat(it.create(), deletion), "deleted")
		if len(it.creation) == 1 && !it.kind.IsPart {
			addRead(slices.Concat(it.create(), deletion), "deleted and created again").Rival = it.create()[0]
		}
	}
	return all
}
