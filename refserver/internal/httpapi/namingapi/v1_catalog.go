package namingapi

import (
	"cmp"
	"encoding/json"
	"errors"
	"net/http"
	"regexp"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

func catalogMissing(item string) error {
	return failure.NewChecked(http.StatusNotFound, naming.CodeServerError, "%s is not found!", item)
}

// catalogCluster is a cluster in the v1 catalogue.
type catalogCluster struct {
	Service   string          `json:"serviceName"`
	Name      string          `json:"name"`
	Checker   json.RawMessage `json:"healthChecker"`
	Port      int             `json:"defaultPort"`
	CheckPort int             `json:"defaultCheckPort"`
	// OwnPort and CamelPort are true when instances are probed on their own port. Each line has one of the two names.
	OwnPort   *bool             `json:"useIPPort4Check,omitempty"`
	CamelPort *bool             `json:"useIpPort4Check,omitempty"`
	Metadata  map[string]string `json:"metadata"`
}

func v1CatalogService(c call) (any, error) {
	var k naming.ServiceKey
	if grouped, given := c.Params["serviceName"]; !web.Blank(grouped) || given && c.B.V1.KeepsSeparators {
		k = c.key(c.boundNamespace(), grouped)
	}
	d, ok := c.registry.Service(k)
	if !ok {
		switch unnamed := k == (naming.ServiceKey{}); {
		case unnamed && c.B.V1.ClassicCatalog:
			return nil, c.unnamedService()
		case unnamed:
			return nil, catalogMissing("service @@")
		}
		return nil, catalogMissing("service " + k.Grouped())
	}
	type serviceView struct {
		Name      string            `json:"name"`
		Group     string            `json:"groupName"`
		Threshold java.Float        `json:"protectThreshold"`
		Selector  json.RawMessage   `json:"selector"`
		Metadata  map[string]string `json:"metadata"`
	}
	return struct {
		Service  serviceView `json:"service"`
		Clusters any         `json:"clusters"`
	}{
		serviceView{
			k.Name, k.Group, java.Float(d.Metadata.ProtectThreshold), c.showSelector(d.Metadata.Selector), d.Metadata.Metadata,
		}, c.catalogClusters(d),
	}, nil
}

func (c call) catalogClusters(d naming.ServiceDetail) any {
	if c.B.V1.ClassicCatalog {
		return c.classicClusters(d)
	}
	clusters := []catalogCluster{}
	for _, name := range d.Clusters {
		s := d.Cluster(name)
		cluster := catalogCluster{
			Service: d.Key.Grouped(), Name: name, Checker: showChecker(s.Checker), Port: 80, CheckPort: s.CheckPort, Metadata: s.Metadata,
		}
		if c.B.API.CamelCasesIP {
			cluster.CamelPort = &s.UseInstancePort
		} else {
			cluster.OwnPort = &s.UseInstancePort
		}
		clusters = append(clusters, cluster)
	}
	return clusters
}

func v1CatalogInstances(c call) (any, error) {
	grouped, serviceErr := c.Params.Present("serviceName")
	cluster, clusterErr := c.Params.Present("clusterName")
	no, size, pageErr := c.PageNumbers()
	if err := cmp.Or(serviceErr, clusterErr, pageErr); err != nil {
		return nil, err
	}
	k := c.key(c.boundNamespace(), grouped)
	hosts, err := c.clusterHosts(k, cluster)
	if err != nil {
		return nil, err
	}
	if c.B.V1.ClassicCatalog {
		return hostPage(c.classicInstances(k, cluster), no, size)
	}
	return hostPage(hosts, no, size)
}

// hostPage returns a page of the hosts of a cluster.
func hostPage[T any](hosts []T, no, size int) (any, error) {
	start := min(naming.PageStart(no, size), len(hosts))
	page, err := naming.SubList(hosts, start, min(int(int32(no)*int32(size)), len(hosts)))
	if err != nil {
		return nil, err
	}
	return struct {
		List  []T `json:"list"`
		Count int `json:"count"`
	}{page, len(hosts)}, nil
}

// clusterHosts returns all hosts of a cluster, which must exist.
func (c call) clusterHosts(k naming.ServiceKey, cluster string) ([]wire.Instance, error) {
	d, ok := c.registry.Service(k)
	if !ok {
		return nil, catalogMissing("service " + k.Grouped())
	}
	every := cluster == "" && c.B.V3.ListsAllClusters
	if !every && !slices.Contains(d.Clusters, cluster) {
		return nil, catalogMissing("cluster " + cluster)
	}
	hosts := []wire.Instance{}
	for _, host := range c.registry.Hosts(k) {
		if every || textOf(host.ClusterName) == cluster {
			hosts = append(hosts, host)
		}
	}
	return hosts, nil
}

// optionalPageNumbers is PageNumbers for a controller that declares the parameters as optional. They are still required, but the
// error for a missing one differs.
func (c call) optionalPageNumbers() (no, size int, err error) {
	no, size, err = c.PageNumbers()
	if m := (*spring.Missing)(nil); errors.As(err, &m) {
		err = web.Unexpected("Optional int parameter '" + m.Name + "' is present but cannot be translated into a null value due to being declared as a primitive type. Consider declaring it as object wrapper for the corresponding primitive type.")
	}
	return no, size, err
}

func v1CatalogServices(c call) (any, error) {
	withInstances, instancesErr := spring.Boolean.ReadStrict(c.Params, "withInstances", false)
	no, size, pageErr := c.optionalPageNumbers()
	hideEmpty, emptyErr := spring.Boolean.ReadStrict(c.Params, "hasIpCount", false)
	keys, err := c.matchingServices(c.boundNamespace())
	if err := cmp.Or(instancesErr, pageErr, emptyErr, err); err != nil {
		return nil, err
	}
	if withInstances && c.B.V1.ClassicCatalog {
		return c.classicServices(classicPage(keys, no, size)), nil
	}
	if withInstances && c.B.API.LosesHosts && len(c.catalogPage(keys, no, size)) > 0 {
		return nil, web.Unexpected(`Cannot invoke "java.lang.Boolean.booleanValue()" because the return value of "com.alibaba.nacos.api.naming.pojo.maintainer.ServiceDetailInfo.isEphemeral()" is null`)
	}
	if withInstances {
		return c.servicesWithInstances(c.catalogPage(keys, no, size)), nil
	}
	if hideEmpty {
		keys = slices.DeleteFunc(keys, func(k naming.ServiceKey) bool { return len(c.registry.Hosts(k)) == 0 })
	}
	count := len(keys)
	var page []naming.ServiceKey
	if c.B.V1.ClassicCatalog {
		keys = c.holding(keys, c.Params["instance"])
		if count, page = len(keys), classicPage(keys, no-1, size); len(page) == 0 {
			count = 0
		}
	} else {
		page = c.catalogPage(keys, no, size)
	}
	list := []serviceSummary{}
	for _, k := range page {
		list = append(list, c.summary(k))
	}
	return map[string]any{"count": count, "serviceList": list}, nil
}

// plainText matches fragments that have no special meaning in a regular expression.
var plainText = regexp.MustCompile(`^[\w-]*$`)

// matchingServices returns the services of a namespace whose names contain the fragments in the request.
func (c call) matchingServices(namespace string) ([]naming.ServiceKey, error) {
	name := c.Params["serviceNameParam"]
	group := c.Params["groupNameParam"]
	text := ""
	if plainText.MatchString(name + group) {
		text = group
	}
	all, err := c.services(namespace, text)
	if err != nil {
		return nil, err
	}
	if len(all) == 0 || c.B.Services.ListsAllGroups || web.Blank(name) && web.Blank(group) {
		return all, nil
	}
	fragment := func(s string) string {
		if web.Blank(s) {
			return ".*"
		}
		return ".*" + s + ".*"
	}
	expr, err := compile(fragment(group) + "@@" + fragment(name))
	if err != nil {
		return nil, err
	}
	matching := []naming.ServiceKey{}
	for _, k := range all {
		if _, matches := c.matchName(expr, k); matches {
			matching = append(matching, k)
		}
	}
	return matching, nil
}

// catalogPage returns a page of the catalogue, with at least one service. On some lines, a list shorter than a page is
// returned whole for any page.
func (c call) catalogPage(keys []naming.ServiceKey, no, size int) []naming.ServiceKey {
	if len(keys) < size && (no <= 1 || !c.B.API.EndsCatalog) {
		return keys
	}
	start := min(naming.PageStart(no, size), len(keys))
	return keys[start:min(start+max(size, 1), len(keys))]
}

type serviceSummary struct {
	Name     string `json:"name"`
	Group    string `json:"groupName"`
	Clusters int    `json:"clusterCount"`
	IPs      int    `json:"ipCount"`
	Healthy  int    `json:"healthyInstanceCount"`
	// Trigger is "true" when the protection threshold is reached, so that all instances are shown as healthy.
	Trigger string `json:"triggerFlag"`
}

func (c call) summary(k naming.ServiceKey) serviceSummary {
	d, _ := c.registry.Service(k)
	hosts := c.registry.Hosts(k)
	s := serviceSummary{Name: k.Name, Group: k.Group, Clusters: len(d.Clusters), IPs: len(hosts), Trigger: "false"}
	for _, host := range hosts {
		if host.Healthy {
			s.Healthy++
		}
	}
	if s.IPs > 0 && float64(s.Healthy)/float64(s.IPs) <= float64(d.Metadata.ProtectThreshold) {
		s.Trigger = "true"
	}
	return s
}

type hostSummary struct {
	Valid    wire.Bool             `json:"valid"`
	Metadata map[string]*wire.Text `json:"metadata"`
	Port     wire.Int              `json:"port"`
	IP       *wire.Text            `json:"ip"`
	Weight   wire.Double           `json:"weight"`
	Enabled  wire.Bool             `json:"enabled"`
}

type clusterDetail struct {
	Name     *string           `json:"clusterName"`
	Checker  json.RawMessage   `json:"healthChecker"`
	Metadata map[string]string `json:"metadata"`
	Hosts    []hostSummary     `json:"hosts"`
}

type serviceDetail struct {
	Namespace *string                   `json:"namespace"`
	Name      string                    `json:"serviceName"`
	Group     string                    `json:"groupName"`
	Clusters  map[string]*clusterDetail `json:"clusterMap"`
	Metadata  map[string]string         `json:"metadata"`
	Threshold java.Float                `json:"protectThreshold"`
	Selector  json.RawMessage           `json:"selector"`
	Ephemeral *bool                     `json:"ephemeral"`
}

func (c call) servicesWithInstances(keys []naming.ServiceKey) []serviceDetail {
	all := []serviceDetail{}
	for _, k := range keys {
		d, _ := c.registry.Service(k)
		view := serviceDetail{Name: k.Name, Group: k.Group, Clusters: map[string]*clusterDetail{}, Metadata: d.Metadata.Metadata}
		for _, host := range c.registry.Hosts(k) {
			name := textOf(host.ClusterName)
			if view.Clusters[name] == nil {
				view.Clusters[name] = &clusterDetail{}
			}
			view.Clusters[name].Hosts = append(view.Clusters[name].Hosts,
				hostSummary{host.Healthy, withNulls(host), host.Port, host.IP, host.Weight, host.Enabled})
		}
		all = append(all, view)
	}
	return all
}
