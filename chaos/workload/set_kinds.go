package workload

import (
	"context"
	"crypto/rand"
	"maps"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// newSets returns a set for each kind of durable data but persistent instances, which writeInstances adds and removes.
func (w *Workload) newSets() []*set {
	all := []*set{w.configSet(), w.namespaceSet(), w.roleSet()}
	if !w.Leaves1x { // these writes go through Raft, and can stop it during the change of mode
		all = append(all, w.metadataSet())
	}
	return all
}

// setName returns a name that does not contain the prefix of the run, because other readers search lists for that prefix.
func (w *Workload) setName(name string) string {
	return "tck-chaos-" + name + strings.TrimPrefix(w.prefix, "tck-chaos")
}

// setGroup keeps the configurations of a set out of the quota of the default group.
const setGroup = "TCK_CHAOS"

func (w *Workload) configSet() *set {
	return &set{
		Subject: history.Subject{Kind: history.Configurations, Name: "added configurations"}, every: 1, read: readConfigs,
		parts: []string{fixtures.Configurations},
		newItem: func(name string) setItem {
			c := config{group: setGroup, id: w.prefix + "-added-" + name}
			content := "item " + name
			return setItem{key: c.id, value: content, add: c.publish(content, nil), remove: c.remove()}
		},
	}
}

// readConfigs sends a request for each key. Its answer is the first answer that differs from what is expected, or else the last answer.
func readConfigs(ctx context.Context, n *node, expected items) (all items, shown answer) {
	const readers = 4

	ids := slices.Sorted(maps.Keys(expected))
	found := make([]items, len(ids))
	answers := make([]answer, len(ids))
	start := time.Now()

	var group errgroup.Group
	var failure atomic.Pointer[answer]
	group.SetLimit(readers)
	for i := 0; i < len(ids) && failure.Load() == nil; i++ {
		group.Go(func() error {
			found[i], answers[i] = config{group: setGroup, id: ids[i]}.reader()(ctx, n)
			if answers[i].outcome != history.OK {
				failure.Store(&answers[i])
			}
			return nil
		})
	}
	_ = group.Wait() // failure has the error
	if failed := failure.Load(); failed != nil {
		return nil, *failed
	}

	all = items{}
	shown = answers[len(ids)-1]
	for i, id := range slices.Backward(ids) {
		all[id] = found[i][id]
		if all[id] != expected[id] {
			shown = answers[i]
		}
	}

	shown.sent = start
	shown.received = time.Now()
	return all, shown
}

func (w *Workload) namespaceSet() *set {
	return &set{
		Subject: history.Subject{Kind: history.Namespaces, Name: "added namespaces"}, every: 2, parts: []string{fixtures.Namespaces},
		read: keysIn(inV1AndV3((*api.Version).ListNamespaces)),
		newItem: func(name string) setItem {
			id := w.setName(name)
			return setItem{
				key: id, value: history.Present,
				add:    inV1AndV3(func(v *api.Version) api.Request { return v.CreateNamespace(id).With("namespaceDesc", "nacos-tck") }),
				remove: inV1AndV3(func(v *api.Version) api.Request { return v.DeleteNamespace(id) }),
			}
		},
	}
}

// roleSet has roles without permissions, because the password of each new user would cost much processor time.
func (w *Workload) roleSet() *set {
	name := w.setName("roles")
	user := url.Values{"username": {name}}
	find := func(kind api.AccountKind) variants {
		return inV1AndV3(func(v *api.Version) api.Request { return v.FindAccount(kind, user) })
	}

	owner := w.account(api.User, user, rand.Text())
	found := mentioned(history.Accounts, "users with added roles", find(api.User), name)
	found.write = owner.write
	found.remove = owner.remove

	return &set{
		Subject: history.Subject{Kind: history.Accounts, Name: "added roles"}, every: 2, needs: []item{found}, read: keysIn(find(api.Role)),
		parts: []string{fixtures.Accounts},
		most:  450, // the read gets one page of 500, and other clients may be adding
		newItem: func(role string) setItem {
			id := url.Values{"username": {name}, "role": {w.setName(role)}}
			return setItem{
				key: id.Get("role"), value: history.Present,
				add:    inV1AndV3(func(v *api.Version) api.Request { return v.CreateAccount(api.Role, id, "") }),
				remove: inV1AndV3(func(v *api.Version) api.Request { return v.DeleteAccount(api.Role, id) }),
			}
		},
	}
}

// keysIn reads the keys that the response to a request contains.
func keysIn(request variants) func(context.Context, *node, items) (items, answer) {
	return func(ctx context.Context, n *node, expected items) (items, answer) {
		return reading(request, func(body string) items {
			if body == "" { // how 3.0 reports some errors
				return nil
			}

			found := items{}
			for key := range expected {
				if strings.Contains(body, key) {
					found[key] = history.Present
				}
			}
			return found
		})(ctx, n)
	}
}

// metadataSet has a persistent instance for each item. An operator changes its weight once, and deletes the item by changing it back.
func (w *Workload) metadataSet() *set {
	s := w.service("reweighted")
	w.removeAtEnd("a service", deleteService(s), expires)

	_, overriddenWeight := w.weights()
	list := reading(inV1AndV3(func(v *api.Version) api.Request { return v.ListInstances(s) }), func(body string) items {
		return hostsIn(body, func(h host) string {
			if h.Weight != overriddenWeight {
				return history.Absent
			}
			return history.Present
		})
	})
	return &set{
		Subject: history.Subject{Kind: history.Metadata, Name: "added weights"}, every: 2,
		parts: []string{fixtures.InstanceMetadata, fixtures.PersistentInstances},
		read:  func(ctx context.Context, n *node, _ items) (items, answer) { return list(ctx, n) },
		newItem: func(name string) setItem {
			i := w.newPersistent(s, int(name[len(name)-1])) // the owners take turns
			return setItem{
				key: i.Address(), value: history.Present,
				prepare: register(i), add: update(w.overridden(i)), remove: update(i), cleanUp: deregister(i),
			}
		},
	}
}
