package workload

import (
	"crypto/rand"
	"net/http"
	"net/url"
	"strings"

	"github.com/nacos-tck/nacos-tck/chaos/history"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// item is durable data that is written before the first fault.
type item struct {
	history.Subject
	key, value string
	// write is sent in order, remove in reverse order.
	write, remove []variants
	read          reader
	// required is false for data that a server may lack, or may not allow this user to write.
	required bool
}

// data returns the items, each after those that it needs.
func (w *Workload) data() []item {
	all := []item{
		w.persistentItem(persistent.Name, w.service("persistent")),
		configItem(changing, w.config("changing"), "first"),
		configItem(history.Subject{Kind: history.Configurations, Name: "configuration"}, w.config("text"), "名称: 订单\r\nlimit: 100%+1\r\n"),
	}
	if w.hasCompareAndSet() {
		all = append(all, configItem(contended, w.config("contended"), "first"))
	}
	if w.with(UnusualContent) {
		all = append(all, w.unusualContents()...)
	}
	for i := range all {
		all[i].required = true
	}
	all = append(all, w.serviceSettings(), w.instanceSettings())
	if !w.with(AllData) {
		return all
	}
	inNamespace := config{w.prefix, w.prefix + ".yaml"}
	return append(all, w.namespace(),
		w.persistentItem("persistent instance in a namespace", api.Service{Namespace: w.prefix, Group: "ORDERS", Name: w.prefix}),
		configItem(history.Subject{Kind: history.Configurations, Name: "configuration in a namespace"}, inNamespace, "port: 8080"),
		configItem(history.Subject{Kind: history.Configurations, Name: "large configuration"}, w.config("large"), strings.Repeat("key=value\n", 9000)),
		configHistory(inNamespace),
		w.account("user", url.Values{"username": {w.prefix}}, url.Values{"password": {rand.Text()}}),
		w.account("role", url.Values{"username": {w.prefix}, "role": {w.prefix}}, nil),
		w.account("permission", url.Values{"role": {w.prefix}, "resource": {w.prefix + ":*:*"}, "action": {"r"}}, nil))
}

func (w *Workload) persistentItem(name string, s api.Service) item {
	i := w.newPersistent(s, 0)
	return item{
		Subject: history.Subject{Kind: history.PersistentInstances, Name: name}, key: i.Address(), value: valueOf(i),
		write: []variants{register(i)}, remove: []variants{deleteService(s), deregister(i)}, read: listInstances(s),
	}
}

func configItem(s history.Subject, c config, content string) item {
	return item{Subject: s, key: c.id, value: contentValue(content), write: []variants{c.publish(content, nil)}, remove: []variants{c.remove()}, read: c.reader()}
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
	s, settings := w.service("persistent"), map[string]string{"protectThreshold": "0.25", "metadata": `{"team":"payments"}`, "ephemeral": "false"}
	it := mentioned(history.Metadata, "service metadata and threshold", naming(func(v *api.Version) api.Request { return v.GetService(s) }), s.Name, "0.25", "payments")
	it.write = []variants{naming(func(v *api.Version) api.Request { return v.UpdateService(s, settings) })}
	return it
}

// overridden returns an instance as an operator changes it.
func overridden(i api.Instance) api.Instance {
	return i.With("weight", "0.5").With("metadata", `{"zone":"moved"}`)
}

// overrideItem is present while an instance is listed with what an operator has set.
func overrideItem(name string, i api.Instance) item {
	list := naming(func(v *api.Version) api.Request { return v.ListInstances(i.Service) })
	it := mentioned(history.Metadata, name, list, i.IP, `"weight":0.5`, "moved")
	it.write = []variants{update(overridden(i))}
	return it
}

func (w *Workload) instanceSettings() item {
	i := w.newPersistent(w.service("operated"), 0)
	it := overrideItem("operator's metadata of a persistent instance", i)
	it.write, it.remove = append([]variants{register(i)}, it.write...), []variants{deleteService(i.Service), deregister(i)}
	return it
}

func (w *Workload) namespace() item {
	const v1, v3 = "/v1/console/namespaces", "/v3/admin/core/namespace"
	it := mentioned(history.Namespaces, "namespace", either(http.MethodGet, v1, v3+"/list", nil), w.prefix)
	it.write = []variants{either(http.MethodPost, v1, v3, url.Values{
		"customNamespaceId": {w.prefix}, "namespaceId": {w.prefix}, "namespaceName": {w.prefix}, "namespaceDesc": {"nacos-tck"},
	})}
	it.remove = []variants{either(http.MethodDelete, v1, v3, url.Values{"namespaceId": {w.prefix}})}
	return it
}

func (w *Workload) betaConfig() item {
	c, beta := w.config("beta"), url.Values{"beta": {"true"}}
	it := mentioned(history.Configurations, "beta configuration", c.request(http.MethodGet, configsV1, configsV3+"/beta", beta), c.id, "for some")
	it.write = []variants{c.publish("for all", nil), c.publish("for some", map[string]string{"betaIps": "127.63.0.1"})}
	it.remove = []variants{c.remove(), c.request(http.MethodDelete, configsV1, configsV3+"/beta", beta)}
	return it
}

func firstPage() url.Values {
	return url.Values{"search": {"accurate"}, "pageNo": {"1"}, "pageSize": {"500"}}
}

// configHistory is not for the default namespace, whose history Nacos 3 is known not to take over.
func configHistory(c config) item {
	return mentioned(history.Configurations, "history of a configuration", c.request(http.MethodGet, "/v1/cs/history", "/v3/admin/cs/history/list", firstPage()), c.id)
}

// account returns a user, a role or a permission. The user has a random password, and may only read the namespace of the run.
func (w *Workload) account(kind string, id, secret url.Values) item {
	v1, v3 := "/v1/auth/"+kind+"s", "/v3/auth/"+kind
	search := firstPage()
	search["username"], search["role"] = id["username"], id["role"]
	it := mentioned(history.Accounts, kind, either(http.MethodGet, v1, v3+"/list", search), w.prefix)
	create := either(http.MethodPost, v1, v3, id)
	for i := range create {
		create[i].Form = secret
	}
	it.write, it.remove = []variants{create}, []variants{either(http.MethodDelete, v1, v3, id)}
	return it
}
