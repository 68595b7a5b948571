package baseline

import (
	"maps"

	"github.com/nacos-tck/nacos-tck/operations/compare"
)

// IsOfOneNode reports whether only one node of a cluster can answer a route, whose id is given.
func IsOfOneNode(route string) bool {
	return Rules{Edition: currentEdition}.masksFor(Answer{Route: route}).has(answersOfOneNode)
}

// FactsAcrossNodes returns what all nodes of a cluster must have in common in an answer. Each node can have another order in its lists.
func (f *File) FactsAcrossNodes(a Answer) compare.Facts {
	facts, _ := f.facts(a, false)

	// A cache that a node has loaded at its start lacks the values that a write leaves empty, such as the key of an encryption.
	maps.DeleteFunc(facts, func(_, value string) bool { return value == `""` || value == "null" })
	return facts
}
