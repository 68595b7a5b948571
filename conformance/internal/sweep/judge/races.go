package judge

import (
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/operations/view"
	"github.com/nacos-tck/nacos-tck/reports"
)

// withUndisputedFacts returns the recorded effects of a race, with the found value for each property on which its orders do not disagree.
// Other cases report a difference in such a property. A race would show that difference only when one of its two writes wins.
func withUndisputedFacts(recorded []view.Observation, found view.Observation) (all []view.Observation) {
	for _, o := range recorded {
		o.Reads = slices.Clone(o.Reads)
		for i := range min(len(o.Reads), len(found.Reads)) {
			if o.Reads[i].HasData() && found.Reads[i].HasData() {
				o.Reads[i].Facts = adopt(o.Reads[i].Facts, found.Reads[i].Facts, func(path string) bool { return !isDisputed(recorded, i, path) })
			}
		}
		all = append(all, o)
	}
	return all
}

// adopt returns a copy of some facts, in which the chosen properties are as in other facts.
func adopt(facts, other compare.Facts, isChosen func(path string) bool) compare.Facts {
	facts = maps.Clone(facts)
	for path := range facts {
		value, exists := other[path]
		switch {
		case compare.IsEntry(path) || !isChosen(path):
		case exists:
			facts[path] = value
		default:
			delete(facts, path)
		}
	}
	return facts
}

// isDisputed reports whether two orders of a race give a property of a read different values.
func isDisputed(recorded []view.Observation, read int, path string) bool {
	values := map[string]bool{}
	for _, o := range recorded {
		if read >= len(o.Reads) {
			continue
		}
		if value, exists := o.Reads[read].Facts[path]; exists {
			values[value] = true
		}
	}
	return len(values) > 1
}

// CountRaces adds the suspects among the races to the comparisons of their checks. It counts the cases for the wording in the same way.
func (res *Results) CountRaces(cases []*testcase.Case, byCheck map[string]*reports.BaselineComparison) {
	for _, c := range cases {
		if c.HasWholeAnswers() || !res.oracle.IsSuspect(c) {
			continue
		}

		if byCheck[c.Check()] == nil {
			byCheck[c.Check()] = &reports.BaselineComparison{}
		}
		comparison := byCheck[c.Check()]
		if comparison.Races == nil {
			comparison.Races = map[string]reports.Frequency{}
		}

		differing := slices.DeleteFunc(slices.Clone(res.Attempts[c]), AttemptResult.isAsExpected)
		comparison.Races[c.Name] = reports.Frequency{Shown: len(differing), Of: len(res.Attempts[c])}
	}
}
