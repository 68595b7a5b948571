package namingapi

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

// classicHost is a host in the lists of 1.x.
type classicHost struct {
	IP        *wire.Text            `json:"ip"`
	Port      wire.Int              `json:"port"`
	Valid     wire.Bool             `json:"valid"`
	Healthy   wire.Bool             `json:"healthy"`
	Marked    bool                  `json:"marked"`
	ID        *wire.Text            `json:"instanceId"`
	Metadata  map[string]*wire.Text `json:"metadata"`
	Enabled   wire.Bool             `json:"enabled"`
	Weight    wire.Double           `json:"weight"`
	Cluster   *wire.Text            `json:"clusterName"`
	Service   string                `json:"serviceName"`
	Ephemeral wire.Bool             `json:"ephemeral"`
}

// classicUnknown is the list for an unknown service.
type classicUnknown struct {
	Name        string        `json:"name"`
	Clusters    string        `json:"clusters"`
	CacheMillis wire.Int      `json:"cacheMillis"`
	Hosts       []classicHost `json:"hosts"`
}

// v1xView is a service in the lists of 1.x.
type v1xView struct {
	Hosts           []classicHost     `json:"hosts"`
	Dom             string            `json:"dom"`
	Name            string            `json:"name"`
	CacheMillis     wire.Int          `json:"cacheMillis"`
	LastRefTime     wire.Int          `json:"lastRefTime"`
	Checksum        string            `json:"checksum"`
	UseSpecifiedURL bool              `json:"useSpecifiedURL"`
	Clusters        string            `json:"clusters"`
	Env             string            `json:"env"`
	Metadata        map[string]string `json:"metadata"`
}

// classic returns a view in the format of 1.x for a client with the given agent. Unhealthy hosts come first.
func (a *API) classic(k naming.ServiceKey, view wire.ServiceInfo, agent, env string) any {
	clusters := textOf(view.Clusters)
	hosts := []classicHost{}
	d, ok := a.registry.Service(k)
	if !ok {
		return classicUnknown{k.Grouped(), clusters, view.CacheMillis, hosts}
	}
	name := k.Name
	if modernJava(agent) {
		name = k.Grouped()
	}
	for _, healthy := range []wire.Bool{false, true} {
		for _, in := range view.Hosts {
			if in.Healthy == healthy {
				hosts = append(hosts, classicHost{
					IP: in.IP, Port: in.Port, Valid: in.Healthy, Healthy: in.Healthy, ID: in.InstanceID, Metadata: withNulls(in),
					Enabled: in.Enabled, Weight: in.Weight, Cluster: in.ClusterName, Service: name, Ephemeral: in.Ephemeral,
				})
			}
		}
	}
	return v1xView{
		Hosts: hosts, Dom: name, Name: k.Grouped(), CacheMillis: view.CacheMillis, LastRefTime: view.LastRefTime,
		Checksum: a.registry.Checksum(k), Clusters: clusters, Env: env, Metadata: d.Metadata.Metadata,
	}
}

// modernJava reports whether the client is a Java client that knows groups.
func modernJava(agent string) bool {
	version, ok := strings.CutPrefix(agent, "Nacos-Java-Client:v")
	return ok && compareVersions(version, "1.0.0") >= 0
}

// checkAgent rejects a Java client with an invalid version when a list request reads a service.
func (c call) checkAgent(k naming.ServiceKey) error {
	if !c.B.V1.ClassicLists {
		return nil
	}
	if _, known := c.registry.Service(k); !known || c.onlyChecks(k) {
		return nil
	}
	return checkJava(c.Agent())
}

// checkJava rejects a Java client whose version has only one part.
func checkJava(agent string) error {
	if version, ok := strings.CutPrefix(agent, "Nacos-Java-Client:v"); ok && !strings.Contains(version, ".") {
		return web.Unexpected(`Cannot invoke "com.fasterxml.jackson.core.Version.compareTo(com.fasterxml.jackson.core.Version)" because "clientInfo.version" is null`)
	}
	return nil
}

// classicList returns the response to a list request, which is empty if the request only checks a service with instances.
func (c call) classicList(k naming.ServiceKey, sub naming.Subscriber, view wire.ServiceInfo) any {
	if c.onlyChecks(k) {
		return struct{}{}
	}
	return c.classic(k, view, sub.Agent, c.Params.Optional("env", ""))
}

// onlyChecks reports whether a list request only checks a service that has instances.
func (c call) onlyChecks(k naming.ServiceKey) bool {
	return strings.EqualFold(c.Params.Optional("isCheck", "false"), "true") && c.serves(k, c.Params.Optional("clusters", ""))
}

// serves reports whether a service has instances, enabled or disabled, in one of the clusters.
func (c call) serves(k naming.ServiceKey, clusters string) bool {
	wanted := strings.FieldsFunc(clusters, func(r rune) bool { return r == ',' })
	return slices.ContainsFunc(c.registry.InstanceRecords(k), func(m naming.InstanceRecord) bool {
		return len(wanted) == 0 || slices.Contains(wanted, m.Cluster)
	})
}
