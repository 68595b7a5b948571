package doctor

import (
	"cmp"
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/plaintext/suggest"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// groupedName is that of a service or a configuration.
type groupedName struct{ name, group string }

func (n groupedName) String() string { return n.name + " (group " + n.group + ")" }

// existingServices returns a sentence, after a space, about what the namespace has in place of a service. It may be empty.
func (x *examination) existingServices(ctx context.Context, wanted api.Service) string {
	all, readable := x.summarize(ctx, wanted.Namespace, "")
	var names []groupedName
	for _, s := range lists.Filter(all, func(s serviceSummary) bool { return s.IPCount > 0 }) {
		names = append(names, groupedName{s.Name, s.GroupName})
	}
	if len(all) == 0 { // a client may list its own group
		inGroup, _ := x.send(ctx, x.api.ListServices(wanted)).ServiceNames()
		if readable && len(inGroup) == 0 {
			return " The server lists no services in the namespace " + wanted.Namespace + "."
		}
		for _, name := range inGroup {
			names = append(names, groupedName{name, wanted.Group})
		}
	}
	return closestNames(wanted.Namespace, groupedName{wanted.Name, wanted.Group}, names)
}

// existingConfigs is like existingServices.
func (x *examination) existingConfigs(ctx context.Context, wanted model.ConfigName) string {
	namespace := cmp.Or(wanted.Namespace, api.DefaultNamespace)
	all, readable := x.searchConfigs(ctx, namespace, "")
	if readable && len(all)+len(x.served) == 0 {
		return " The server lists no configurations in the namespace " + namespace + "."
	}
	var names []groupedName
	for _, c := range lists.Filter(all, func(c model.ConfigName) bool { return !x.isWanted(c) }) {
		names = append(names, groupedName{c.DataID, c.Group})
	}
	return closestNames(namespace, groupedName{wanted.DataID, wanted.Group}, names)
}

// closestNames begins with those in the wanted group.
func closestNames(namespace string, wanted groupedName, names []groupedName) string {
	names = lists.Filter(names, func(n groupedName) bool {
		return n != wanted && !redact.IsOfTests(n.name) && !redact.IsOfTests(n.group)
	})
	if len(names) == 0 {
		return ""
	}
	distances := map[groupedName]int{}
	for _, n := range names {
		distances[n] = suggest.Distance(n.name, wanted.name)
	}
	slices.SortFunc(names, func(a, b groupedName) int {
		return cmp.Or(distances[a]-distances[b], cmp.Compare(a.name, b.name), cmp.Compare(a.group, b.group))
	})
	inGroup := lists.Filter(names, func(n groupedName) bool { return n.group == wanted.group })
	return " Other names in the namespace " + namespace + ": " + lists.Enumerate(lists.AppendNew(inGroup, names...)) + "."
}
