package testcase

import (
	"maps"
	"slices"
	"strconv"

	"github.com/nacos-tck/nacos-tck/operations"
)

// readProperties returns the cases of a read for its pages, its filters and the separators in its names. The ordinary case is the first of
// the known ones. These cases write only the states of the description.
func (l *Line) readProperties(known []*Case) []*Case {
	base := known[0]
	r := base.Route
	if r.IsWrite() || r.ChangesServer || r.SharesValue || r.Lasts {
		return nil
	}
	return slices.Concat(pagesOf(known), l.filterCases(base), separatorCases(base))
}

// pagesOf returns the cases that read a list page by page. Their last pages lie beyond the end of most lists.
func pagesOf(known []*Case) (all []*Case) {
	const mostEntries = 6

	base := known[0]
	number, size, hasPages := base.Route.PageKeys()
	if !hasPages || base.State == "" {
		return nil
	}

	// If a list has the data of others, a described case has the filters that leave only the entries of its state.
	var filters operations.Variables
	for _, name := range slices.Sorted(maps.Keys(base.Route.Cases)) {
		if with := ParseVariables(base.Route.Cases[name].With); with[size] != "" {
			filters = with
		}
	}

	for _, entries := range []int{1, 2} {
		page := func(n int) operations.Variables {
			return filters.And(operations.Variables{number: strconv.Itoa(n), size: strconv.Itoa(entries)})
		}

		c := *base
		c.Name = Pages.caseName("of size " + strconv.Itoa(entries))
		c.Property = Pages
		c.Form = AllPages
		c.ForRequestAndReads = page(1)
		for n := 2; n <= mostEntries/entries; n++ {
			c.Reads = append(c.Reads, Step{Route: base.Route, With: page(n)})
		}
		all = append(all, &c)
	}
	return all
}

// filterCases send each value of each filter without data, so that nothing matches, and in each state of the life cycle.
func (l *Line) filterCases(base *Case) (all []*Case) {
	r := base.Route
	if base.State == "" {
		return nil
	}

	for _, key := range r.Parameters {
		p := r.Area.Parameters[key]
		if r.NameOf(key) == "" || p.Names || p.Pages {
			continue
		}

		for _, value := range valuesToCombine(r, p)[1:] {
			withoutData := l.inState(*base, "").varied(Valid, key, value)
			withoutData.Name += " for data that does not exist"
			all = append(all, withoutData)

			for _, inState := range l.lifeCycleCases(base) {
				c := inState.varied(Valid, key, value)
				c.Name += " " + inState.Name
				all = append(all, c)
			}
		}
	}
	return all
}

// withoutMatch returns a watch that finds nothing, and must end all the same. All attempts share its pattern, because a server has
// room for few patterns.
func (l *Line) withoutMatch(base *Case) *Case {
	c := l.inState(*base, "")
	c.Name = "without a match, until its last push"
	c.Form = UntilPush
	c.Origin = Extra
	c.ForRequestAndReads = operations.Variables{"namespace": "tck-none", "group": "tck-none"}
	return c
}

// separatorCases read each name with a separator at its start, in its middle and at its end. The data keeps its ordinary names.
func separatorCases(base *Case) (all []*Case) {
	r := base.Route
	for _, key := range r.Inputs() {
		for _, value := range r.Area.NamesWithSeparators(key, true) {
			c := *base
			c.Name = "with " + value.Description + " in " + key
			c.Class = Malformed
			c.Input = Variation
			c.ForRequest = operations.Variables{key: value.Template}
			all = append(all, &c)
		}
	}
	return all
}
