package testcase

import (
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/operations"
)

// factor is an input with its valid values. The first value is the ordinary one.
type factor struct {
	// key names a parameter, and is empty for the state.
	key    string
	values []string
}

// combinations returns cases in which each value of an input meets each value of every other input, and each state.
func (l *Line) combinations(base *Case) (all []*Case) {
	factors := factorsOf(base)
	sizes := make([]int, len(factors))
	for i, f := range factors {
		sizes[i] = len(f.values)
	}

	// One value with which a read finds nothing hides all pairs of its row. Reads cost little, so each pair also comes alone.
	rows := coveringArray(sizes)
	if !base.Route.IsWrite() {
		rows = append(rows, singlePairs(sizes)...)
	}

	for _, row := range rows {
		c := *base
		c.Class = Valid
		c.Input = Variation

		var parts []string
		for i, f := range factors {
			if row[i] > 0 {
				parts = append(parts, l.vary(&c, f.key, f.values[row[i]]))
			}
		}

		if len(parts) > 0 {
			c.Name = strings.Join(parts, " and ")
			all = append(all, &c)
		}
	}
	return all
}

// vary gives a case a value of a factor, and returns the words for that.
func (l *Line) vary(c *Case, key, value string) string {
	r := c.Route
	if key == "" {
		*c = *l.inState(*c, value)
		return "in the state " + quoted(value)
	}

	p := r.Area.Parameters[key]
	change := operations.Variables{key: value}
	if p.Names {
		c.ForAllSteps = c.ForAllSteps.And(change)
	} else {
		c.ForRequestAndReads = c.ForRequestAndReads.And(change)
	}

	if p.Pages {
		c.Form = OnePage
	}
	return describeValue(r.NameOf(key), p, value)
}

// factorsOf returns the inputs of a route that have several values. A read keeps the names of its item, or it would find nothing.
func factorsOf(base *Case) (all []factor) {
	r := base.Route
	for _, key := range r.Parameters {
		if r.NameOf(key) != "" && (r.IsWrite() || !r.Area.Parameters[key].Names) {
			all = append(all, factor{key, valuesToCombine(r, r.Area.Parameters[key])})
		}
	}

	states := factor{values: []string{base.State}}
	for _, name := range slices.Sorted(maps.Keys(r.Cases)) {
		s := r.Cases[name]
		isOfRoute := s.AppliesTo(r)
		if isOfRoute && s.Given != "" && s.With == "" && !slices.Contains(states.values, s.Given) {
			states.values = append(states.values, s.Given)
		}
	}
	return slices.DeleteFunc(append(all, states), func(f factor) bool { return len(f.values) < 2 })
}

func valuesToCombine(r *operations.Route, p *operations.Parameter) []string {
	const longest = 256
	values := []string{p.OrdinaryValue()}

	candidates := p.Values.Valid
	if p.Default && r.API != operations.GRPC {
		candidates = append([]string{operations.Absent}, candidates...)
	}
	for _, value := range candidates {
		if length, _ := operations.PaddedLength(value); length <= longest && !slices.Contains(values, value) {
			values = append(values, value)
		}
	}
	return values
}
