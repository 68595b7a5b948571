package watch

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/refserver/seed"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// noteHints adds what the seed says about the things that the application has not found.
func (r *run) noteHints() {
	var uses []*use
	r.read(func(t *trace.Trace) { uses = usesIn(t) })

	for _, u := range uses {
		if !u.isMissing {
			continue
		}
		if u.item.Kind == trace.Listener && u.item.Namespace == "" && r.keyOf(u.item).Namespace != r.servers[0].ConfigKey("").Namespace {
			r.note(hintMark+u.item.String(), `it asks in "public", which servers before 3.0 keep apart from the default namespace`)
		} else if place := elsewhere(r.Seed, u.item); place != "" {
			r.note(hintMark+u.item.String(), "the snapshot has it in "+place)
		} else if isDisabled(r.Seed, u.item) {
			r.note(hintMark+u.item.String(), "its instances in the seed are disabled or unhealthy")
		}
	}

	for _, namespace := range namespacesOf(uses) {
		if problem := unknownNamespace(r.Seed, namespace); problem != "" {
			r.note(hintMark+namespace, problem)
		}
	}
}

// seeded is a configuration of a seed, or an instance. Its item has the cluster of the instance as its detail.
type seeded struct {
	item     trace.Item
	isUsable bool
}

func seededIn(data seed.Seed) (all []seeded) {
	newItem := func(kind trace.ItemKind, namespace, group, name string) trace.Item {
		if namespace == api.DefaultNamespace {
			namespace = ""
		}
		return trace.Item{Kind: kind, Namespace: namespace, Group: cmp.Or(group, trace.DefaultGroup), Name: name}
	}
	isNotFalse := func(flag *bool) bool { return flag == nil || *flag }

	for _, c := range data.Configs {
		all = append(all, seeded{item: newItem(trace.Listener, c.Namespace, c.Group, c.DataID), isUsable: true})
	}
	for _, s := range data.Services {
		for _, instance := range s.Instances {
			item := newItem(trace.Subscription, s.Namespace, s.Group, s.Name)
			item.Detail = cmp.Or(instance.Cluster, api.DefaultCluster)
			all = append(all, seeded{item: item, isUsable: isNotFalse(instance.Enabled) && isNotFalse(instance.Healthy)})
		}
	}
	return all
}

// isInClusters reports whether a request names no cluster, or that of an instance.
func (s seeded) isInClusters(asked trace.Item) bool {
	return asked.Detail == "" || slices.Contains(strings.Split(asked.Detail, ","), s.item.Detail)
}

func (s seeded) answers(asked trace.Item) bool {
	return s.item.Whole() == asked.Whole() && s.isInClusters(asked)
}

// elsewhere says where a seed has a service or a configuration that an application has not found, "" if nowhere.
func elsewhere(data seed.Seed, missing trace.Item) string {
	var places []string
	for _, s := range seededIn(data) {
		if s.item.Kind != missing.Kind || s.answers(missing) || !isSimilar(s.item.Name, missing.Name) {
			continue
		}

		place := fmt.Sprintf("group %s of namespace %s", s.item.Group, cmp.Or(s.item.Namespace, api.DefaultNamespace))
		if !s.isInClusters(missing) {
			place = fmt.Sprintf("cluster %s of %s", s.item.Detail, place)
		}
		if s.item.Name != missing.Name {
			place += " as " + s.item.Name
		}
		places = append(places, place)
	}

	slices.Sort(places)
	return strings.Join(slices.Compact(places), ", and in ")
}

// isSimilar reports whether two names differ at most in their case, or in an ending such as .yaml or .grpc, which frameworks add.
func isSimilar(a, b string) bool {
	a = strings.Replace(strings.ToLower(a), ".yml", ".yaml", 1)
	b = strings.Replace(strings.ToLower(b), ".yml", ".yaml", 1)
	return a == b || a == strings.TrimSuffix(b, path.Ext(b)) || b == strings.TrimSuffix(a, path.Ext(a))
}

// isDisabled reports whether a seed has instances for a request, but none that consumers call.
func isDisabled(data seed.Seed, missing trace.Item) bool {
	found := slices.DeleteFunc(seededIn(data), func(s seeded) bool { return !s.answers(missing) })
	return len(found) > 0 && !slices.ContainsFunc(found, func(s seeded) bool { return s.isUsable })
}

// unknownNamespace says what is wrong with a namespace that a seed does not have, "" if it has it.
func unknownNamespace(data seed.Seed, id string) string {
	if id == "" || (len(data.Namespaces) == 0 && data.Snapshot == nil) {
		return ""
	}
	if slices.ContainsFunc(data.Namespaces, func(n seed.Namespace) bool { return n.ID == id }) {
		return ""
	}
	if i := slices.IndexFunc(data.Namespaces, func(n seed.Namespace) bool { return n.Name == id }); i >= 0 {
		return fmt.Sprintf("that is the name of the namespace %s, and clients need the id", data.Namespaces[i].ID)
	}
	return "the snapshot has no such namespace"
}
