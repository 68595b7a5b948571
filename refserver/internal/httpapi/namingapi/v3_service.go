package namingapi

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

func v3DeleteService(c call) (any, error) {
	k, _, _, err := c.serviceForm()
	if err != nil {
		return nil, err
	}
	return c.OK(), c.registry.DeleteService(k)
}

type v3ServiceDetail struct {
	Namespace *string                    `json:"namespaceId"`
	Name      string                     `json:"serviceName"`
	Group     string                     `json:"groupName"`
	Clusters  map[string]v3ClusterDetail `json:"clusterMap"`
	Metadata  map[string]string          `json:"metadata"`
	Threshold java.Float                 `json:"protectThreshold"`
	Selector  json.RawMessage            `json:"selector"`
	Ephemeral *bool                      `json:"ephemeral"`
}

type v3ClusterDetail struct {
	Name            *string           `json:"clusterName"`
	Checker         json.RawMessage   `json:"healthChecker"`
	CheckPort       int               `json:"healthyCheckPort"`
	UseInstancePort bool              `json:"useInstancePortForCheck"`
	Metadata        map[string]string `json:"metadata"`
	Hosts           []any             `json:"hosts"`
}

func v3Service(c call) (any, error) { return c.serviceDetail(c.serviceMissing) }

// serviceDetail returns the service in a request, or the given error if it is unknown.
func (c call) serviceDetail(absent func(naming.ServiceKey) error) (any, error) {
	k, _, _, err := c.serviceForm()
	if err != nil {
		return nil, err
	}
	d, ok := c.registry.Service(k)
	if !ok && c.B.Services.GetUnknownFails {
		return nil, absent(k)
	}
	view := v3ServiceDetail{
		Namespace: &k.Namespace, Name: k.Name, Group: k.Group, Clusters: map[string]v3ClusterDetail{},
		Metadata: d.Metadata.Metadata, Threshold: java.Float(d.Metadata.ProtectThreshold),
		Selector: showSelectorV2(d.Metadata.Selector), Ephemeral: &d.Ephemeral,
	}
	for _, name := range d.Clusters {
		s := d.Cluster(name)
		view.Clusters[name] = v3ClusterDetail{
			Name: &name, Checker: showChecker(s.Checker), CheckPort: s.CheckPort, UseInstancePort: s.UseInstancePort, Metadata: s.Metadata,
		}
	}
	return view, nil
}

func v3ServiceList(c call) (any, error) {
	const object = "serviceListForm"
	hideEmpty, emptyErr := spring.Boolean.BindStrict(c.Params, object, "ignoreEmptyService", false)
	withInstances, instancesErr := spring.Boolean.BindStrict(c.Params, object, "withInstances", false)
	no, size, pageErr := c.PageForm()
	keys, err := c.matchingServices(c.Params.OrBlank("namespaceId", c.B.Registration.DefaultNamespace))
	if err := cmp.Or(emptyErr, instancesErr, pageErr, web.CheckedPage(no, size), err); err != nil {
		return nil, err
	}
	if withInstances {
		return servicePage(c, keys, no, size, c.withHosts)
	}
	if hideEmpty {
		keys = slices.DeleteFunc(keys, func(k naming.ServiceKey) bool { return len(c.registry.Hosts(k)) == 0 })
	}
	return servicePage(c, keys, no, size, c.summary)
}

// servicePage returns a page of services, converted by show.
func servicePage[T any](c call, keys []naming.ServiceKey, no, size int, show func(naming.ServiceKey) T) (any, error) {
	b := c.B.Services
	if !b.Pages {
		no = 1
	}
	page, err := web.PageOf(c.B.V3, keys, no, size)
	if !b.CountsAll {
		page.Total = len(page.Items)
	}
	shown := web.PageView[T]{Total: page.Total, Number: page.Number, Available: page.Available, Items: []T{}}
	for _, k := range page.Items {
		shown.Items = append(shown.Items, show(k))
	}
	return shown, err
}

// withHosts returns a service with its instances and few other details.
func (c call) withHosts(k naming.ServiceKey) v3ServiceDetail {
	d, _ := c.registry.Service(k)
	view := v3ServiceDetail{Name: k.Name, Group: k.Group, Clusters: map[string]v3ClusterDetail{}, Metadata: d.Metadata.Metadata}
	for _, host := range c.registry.Hosts(k) {
		cluster, ok := view.Clusters[textOf(host.ClusterName)]
		if !ok {
			cluster.CheckPort = naming.DefaultCluster().CheckPort
			cluster.UseInstancePort = naming.DefaultCluster().UseInstancePort
		}
		cluster.Hosts = append(cluster.Hosts, showHost(host))
		view.Clusters[textOf(host.ClusterName)] = cluster
	}
	return view
}

// v3SubscriberView is a subscriber of a service.
type v3SubscriberView struct {
	Namespace string `json:"namespaceId"`
	Group     string `json:"groupName"`
	Service   string `json:"serviceName"`
	IP        string `json:"ip"`
	Port      int    `json:"port"`
	Agent     string `json:"agent"`
	App       string `json:"appName"`
	Address   string `json:"address"`
}

// v3Subscribers lists the subscribers of a service.
func v3Subscribers(c call) (any, error) {
	no, size, pageErr := c.PageForm()
	_, aggregationErr := spring.Boolean.BindStrict(c.Params, "aggregationForm", "aggregation", true)
	wanted, _, _, formErr := c.serviceForm()
	if err := cmp.Or(pageErr, aggregationErr, formErr, web.CheckedPage(no, size)); err != nil {
		return nil, err
	}
	all := []v3SubscriberView{}
	for _, s := range c.subscribersInCluster(func(k naming.ServiceKey) bool { return k == wanted }) {
		view := v3SubscriberView{
			wanted.Namespace, wanted.Group, wanted.Name, s.Subscriber.IP, s.Subscriber.Port, s.Subscriber.Agent, s.Subscriber.App,
			s.Subscriber.IP + ":" + strconv.Itoa(s.Subscriber.Port),
		}
		if !slices.Contains(all, view) {
			all = append(all, view)
		}
	}
	page, err := web.PageOf(c.B.V3, all, no, size)
	if err != nil {
		return web.PageView[v3SubscriberView]{Items: []v3SubscriberView{}}, nil // an invalid page is empty
	}
	return page, nil
}

func v3SelectorTypes(call) (any, error) { return []string{"label", "none"}, nil }

// v3UpdateCluster changes how the instances of a cluster are probed.
func v3UpdateCluster(c call) (any, error) {
	const object = "updateClusterForm"
	p := c.Params
	checkPort, portErr := spring.Integer.Bind(p, object, "checkPort", 0)
	instancePort, instancePortErr := spring.BoxedBoolean.Bind(p, object, "useInstancePort4Check", false)
	name, nameErr := p.Field("serviceName")
	cluster, clusterErr := p.Field("clusterName")
	checker, checkerErr := parseChecker(p["healthChecker"])
	m, metadataErr := c.parseMetadata(p["metadata"])
	err := cmp.Or(portErr, instancePortErr, nameErr, clusterErr, requireField(p, "checkPort", "Integer"),
		requireField(p, "useInstancePort4Check", "Boolean"), requireField(p, "healthChecker", "String"), checkerErr, metadataErr)
	if err != nil {
		return nil, err
	}
	return c.OK(), c.registry.UpdateCluster(c.paramKey(name), cluster, naming.Cluster{
		Checker: checker, CheckPort: checkPort, UseInstancePort: instancePort, Metadata: m.values,
	})
}
