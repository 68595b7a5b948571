package baseline

import "github.com/nacos-tck/nacos-tck/internal/gate/compare"

// IsOfOneNode reports whether only one node of a cluster can answer a route, whose id is given.
func IsOfOneNode(route string) bool {
	return Rules{Edition: currentEdition}.masksFor(Answer{Route: route}).has(answersOfOneNode)
}

// FactsAcrossNodes returns what all nodes of a cluster must have in common in an answer. Each node can have another order in its lists.
func (f *File) FactsAcrossNodes(a Answer) compare.Facts {
	facts, _ := f.facts(a, false)
	return facts
}
