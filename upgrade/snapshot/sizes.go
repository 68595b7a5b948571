package snapshot

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// LargestMetadata returns the most characters that the names and values in the metadata of one instance have.
func (s Snapshot) LargestMetadata() (most int) {
	for _, service := range s.Services {
		for _, i := range slices.Concat(service.Instances, service.EphemeralBeside) {
			size := 0
			for name, value := range i.Metadata {
				size += utf8.RuneCountInString(name + value)
			}
			most = max(most, size)
		}
	}
	return most
}

// LongestDataID returns the most characters that a data id has.
func (s Snapshot) LongestDataID() (most int) {
	for _, c := range s.Configs {
		most = max(most, utf8.RuneCountInString(c.DataID))
	}
	return most
}

// FullestQuotas returns the places with the most configurations, the fullest first and without data ids. Nacos has one quota for each
// namespace, but in the default namespace one for each group.
func (s Snapshot) FullestQuotas(most int) []api.Config {
	usage := map[api.Config]int{}
	for _, c := range s.Configs {
		switch {
		case c.Beta != "" || c.TenantPublic:
		case c.Namespace == "":
			usage[api.Config{Group: c.Group}]++
		default:
			usage[api.Config{Namespace: c.Namespace}]++
		}
	}
	places := slices.SortedFunc(maps.Keys(usage), func(a, b api.Config) int {
		return cmp.Or(usage[b]-usage[a], strings.Compare(a.Namespace, b.Namespace), strings.Compare(a.Group, b.Group))
	})
	return places[:min(most, len(places))]
}
