package workload

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// item is durable data that is written before the first fault.
type item struct {
	history.Subject
	key, value string
	// trimmed is the value of a configuration without the white space at its ends.
	trimmed string
	// write is sent in order, remove in reverse order.
	write, remove []variants
	read          reader
	// required is false for data that a server may lack, or may not allow this user to write.
	required bool
	// parts are the parts of the workload that the item needs. The first part is missing if the server does not store the item.
	parts []string
	// config is nil unless the item is an ordinary configuration.
	config *config
}

// needing returns the item with its parts.
func (it item) needing(parts ...string) item {
	it.parts = parts
	return it
}

// data returns the items, each after those that it needs.
func (w *Workload) data() []item {
	const configs = fixtures.Configurations
	configuration := func(name string, c config, content string) item {
		return configItem(history.Subject{Kind: history.Configurations, Name: name}, c, content)
	}

	all := []item{
		w.persistentItem(persistent.Name, w.service("persistent")).needing(fixtures.PersistentInstances),
		configItem(changing, w.config("changing"), "first").needing(configs),
		configuration("configuration", w.config("text"), "名称: 订单\r\nlimit: 100%+1\r\n").needing(configs),
	}
	if w.hasCompareAndSet() {
		all = append(all, configItem(contended, w.config("contended"), "first").needing(fixtures.CompareAndSet, configs))
	}
	if w.with(UnusualContent) {
		all = append(all, w.unusualContents()...)
	}
	for i := range all {
		all[i].required = true
	}

	all = append(all,
		w.serviceSettings().needing(fixtures.ServiceMetadata, fixtures.PersistentInstances),
		w.instanceSettings().needing(fixtures.InstanceMetadata, fixtures.PersistentInstances))
	if !w.with(AllData) {
		return all
	}

	inNamespace := config{namespace: w.prefix, id: w.prefix + ".yaml"}
	serviceInNamespace := api.Service{Namespace: w.prefix, Group: "ORDERS", Name: w.prefix}
	return append(all,
		w.namespace().needing(fixtures.Namespaces),
		w.persistentItem("persistent instance in a namespace", serviceInNamespace).needing(fixtures.Namespaces, fixtures.PersistentInstances),
		configuration("configuration in a namespace", inNamespace, "port: 8080").needing(fixtures.Namespaces, configs),
		configuration("large configuration", w.config("large"), strings.Repeat("key=value\n", 9000)).needing(fixtures.LargeConfigurations, configs),
		configHistory(inNamespace).needing(fixtures.ConfigurationHistory, fixtures.Namespaces, configs),
		w.account(api.User, url.Values{"username": {w.prefix}}, rand.Text()),
		w.account(api.Role, url.Values{"username": {w.prefix}, "role": {w.prefix}}, ""),
		w.account(api.Permission, url.Values{"role": {w.prefix}, "resource": {w.prefix + ":*:*"}, "action": {"r"}}, ""))
}

func (w *Workload) persistentItem(name string, s api.Service) item {
	i := w.newPersistent(s, 0)
	return item{
		Subject: history.Subject{Kind: history.PersistentInstances, Name: name}, key: i.Address(), value: valueOf(i),
		write: []variants{register(i)}, remove: []variants{deleteService(s), deregister(i)}, read: w.listInstances(s),
	}
}

func configItem(s history.Subject, c config, content string) item {
	return item{
		Subject: s, key: c.id, value: contentValue(content), trimmed: contentValue(strings.TrimSpace(content)),
		write: []variants{c.publish(content, nil)}, remove: []variants{c.remove()}, read: c.reader(), config: &c,
	}
}

// mentioned returns an item that is present if the response to a request contains its key and some other texts.
func mentioned(kind history.Kind, name string, request variants, key string, texts ...string) item {
	return item{Subject: history.Subject{Kind: kind, Name: name}, key: key, value: history.Present, read: reading(request, func(body string) items {
		if body == "" { // how 3.0 reports some errors
			return nil
		}
		for _, text := range append([]string{key}, texts...) {
			if !strings.Contains(body, text) {
				return items{}
			}
		}
		return items{key: history.Present}
	})}
}

// serviceSettings belong to a service with instances, because servers delete empty ones.
func (w *Workload) serviceSettings() item {
	s := w.service("persistent")
	settings := map[string]string{"protectThreshold": "0.25", "metadata": `{"team":"payments"}`, "ephemeral": "false"}
	read := inV1AndV3(func(v *api.Version) api.Request { return v.GetService(s) })
	it := mentioned(history.Metadata, "service metadata and threshold", read, s.Name, "0.25", "payments")
	it.write = []variants{inV1AndV3(func(v *api.Version) api.Request { return v.UpdateService(s, settings) })}
	return it
}

// overridden returns an instance as an operator changes it.
func (w *Workload) overridden(i api.Instance) api.Instance {
	_, weight := w.weights()
	return i.With("weight", fmt.Sprint(weight)).With("metadata", `{"zone":"moved"}`)
}

// overrideItem is present while an instance is listed with what an operator has set.
func (w *Workload) overrideItem(name string, i api.Instance) item {
	list := inV1AndV3(func(v *api.Version) api.Request { return v.ListInstances(i.Service) })
	_, weight := w.weights()
	isOverridden := func(h host) bool { return h.IP == i.IP && h.Weight == weight && h.Metadata["zone"] == "moved" }

	return item{
		Subject: history.Subject{Kind: history.Metadata, Name: name}, key: i.IP, value: history.Present,
		write: []variants{update(w.overridden(i))},
		read: reading(list, func(body string) items {
			switch {
			case body == "": // how 3.0 reports some errors
				return nil
			case slices.ContainsFunc(hostsOf(body), isOverridden):
				return items{i.IP: history.Present}
			}
			return items{}
		}),
	}
}

// PersistentMetadata is the name of a subject. Stored histories have it, so it must not change.
const PersistentMetadata = "operator's metadata of a persistent instance"

func (w *Workload) instanceSettings() item {
	i := w.newPersistent(w.service("operated"), 0)
	it := w.overrideItem(PersistentMetadata, i)
	it.write = append([]variants{register(i)}, it.write...)
	it.remove = []variants{deleteService(i.Service), deregister(i)}
	return it
}

func (w *Workload) namespace() item {
	it := mentioned(history.Namespaces, "namespace", inV1AndV3((*api.Version).ListNamespaces), w.prefix)
	list := it.read
	it.read = func(ctx context.Context, n *node) (items, answer) { return list(ctx, n.forLargeReads()) }

	it.write = []variants{inV1AndV3(func(v *api.Version) api.Request {
		return v.CreateNamespace(w.prefix).With("namespaceDesc", "nacos-tck")
	})}
	it.remove = []variants{inV1AndV3(func(v *api.Version) api.Request { return v.DeleteNamespace(w.prefix) })}
	return it
}

func (w *Workload) betaConfig() item {
	c := w.config("beta")
	it := mentioned(history.Configurations, "beta configuration", c.request((*api.Version).GetBeta), c.id, "for some")
	it.write = []variants{c.publish("for all", nil), c.publish("for some", map[string]string{"betaIps": "127.63.0.1"})}
	it.remove = []variants{c.remove(), c.request((*api.Version).DeleteBeta)}
	return it.needing(fixtures.BetaConfigurations, fixtures.Configurations)
}

// configHistory is not for the default namespace, whose history Nacos 3 is known not to take over.
func configHistory(c config) item {
	return mentioned(history.Configurations, "history of a configuration", c.request((*api.Version).ListHistory), c.id)
}

// account returns a user, a role or a permission. The user has a random password, and may only read the namespace of the run.
func (w *Workload) account(kind api.AccountKind, id url.Values, password string) item {
	it := mentioned(history.Accounts, string(kind), inV1AndV3(func(v *api.Version) api.Request { return v.FindAccount(kind, id) }), w.prefix)
	it.write = []variants{inV1AndV3(func(v *api.Version) api.Request { return v.CreateAccount(kind, id, password) })}
	it.remove = []variants{inV1AndV3(func(v *api.Version) api.Request { return v.DeleteAccount(kind, id) })}
	return it.needing(fixtures.Accounts)
}
