package match

import (
	"fmt"
	"maps"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
)

// Only returns a test for a list of exactly the instances that the scenario recorded under the names.
func Only(h engine.History, facts ...string) func(Answer) bool {
	return func(a Answer) bool {
		hosts, isList := a.Hosts()
		for _, fact := range facts {
			if _, listed := a.Host(Fact(h, fact)); !listed {
				return false
			}
		}
		return isList && len(hosts) == len(facts)
	}
}

// Having returns a test for a list with the instance, which must pass the test.
func Having(h engine.History, fact string, test func(Host) bool) func(Answer) bool {
	return func(a Answer) bool {
		host, listed := a.Host(Fact(h, fact))
		return listed && test(host)
	}
}

// ShowingWeight requires a list in which the instance has the weight. A missing weight is not 0: clients read it as 1.
func (a *ResponseMatcher) ShowingWeight(h engine.History, fact string, weight float64) *ResponseMatcher {
	return a.Showing(h, fact, fmt.Sprintf("the weight %g", weight), func(x Host) bool { return x.Raw["weight"] == weight })
}

// ShowingMetadata requires a list in which the instance has exactly the metadata, given as "a=1,b=2".
func (a *ResponseMatcher) ShowingMetadata(h engine.History, fact, pairs string) *ResponseMatcher {
	want := map[string]string{}
	for pair := range strings.SplitSeq(pairs, ",") {
		if key, value, found := strings.Cut(pair, "="); found {
			want[key] = value
		}
	}
	return a.Showing(h, fact, "the metadata {"+pairs+"}", func(x Host) bool { return maps.Equal(x.Metadata, want) })
}

// ShowingDistinctIDs requires a list of several instances, each with an id of its own.
func (a *ResponseMatcher) ShowingDistinctIDs() *ResponseMatcher {
	return a.Satisfying("instances with different ids", func(x Answer) bool {
		hosts, _ := x.Hosts()
		ids := map[string]bool{}
		for _, host := range hosts {
			ids[host.InstanceID] = true
		}
		return len(hosts) > 1 && len(ids) == len(hosts) && !ids[""]
	})
}
