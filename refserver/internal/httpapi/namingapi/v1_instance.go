package namingapi

import (
	"cmp"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

// namespace returns the namespace of a v1 request.
func (c call) namespace() string {
	return c.Params.Optional("namespaceId", c.B.Registration.DefaultNamespace)
}

// groupedService returns the service of a v1 request and its grouped name. A filter has already added the group.
func (c call) groupedService() (naming.ServiceKey, string, error) {
	grouped, err := c.Params.Required("serviceName")
	return c.key(c.namespace(), grouped), grouped, cmp.Or(err, checkGrouped(grouped))
}

// attributes describe the client.
func (c call) attributes() naming.Attributes {
	return naming.Attributes{Version: c.Agent(), App: c.Header.Get("app")}
}

// v1Instance reads the instance in a v1 request.
func (c call) v1Instance(grouped string) (in naming.Instance, ephemeral bool, err error) {
	in, ephemeral, err = c.v1Address()
	m, metadataErr := c.parseMetadata(c.Params.Optional("metadata", ""))
	weightErr := c.registry.CheckWeight(in.Weight)
	if c.B.V1.ClassicWrites {
		err = cmp.Or(err, metadataErr, weightErr)
	} else {
		err = cmp.Or(err, weightErr, metadataErr)
	}
	if err != nil {
		return in, ephemeral, err
	}
	in.Metadata = m.values
	in.NoMetadata = m.absent && !c.B.Metadata.Operational
	if !c.B.V1.ClassicLists { // which never show null values
		in.Nulls = m.nulls
	}
	if c.B.Registration.Apps {
		in.App = c.Params.Optional("app", "DEFAULT")
	}
	return in, ephemeral, c.setID(&in, grouped)
}

// v1Address reads the instance in a v1 request, without its metadata. The weight can be any number.
func (c call) v1Address() (in naming.Instance, ephemeral bool, err error) {
	p, r := c.Params, c.B.Registration
	ip, ipErr := p.Required("ip")
	portText, missingPort := p.Required("port")
	if missingPort != nil && !r.NeedsPort {
		portText = "0"
		missingPort = nil
	}
	port, portErr := web.Number(portText)
	weight := r.DefaultWeight
	weightErr := error(nil)
	if text := p.Optional("weight", ""); text != "" {
		weight, weightErr = web.Decimal(text)
	}
	in = naming.Instance{
		IP: ip, Port: port, Weight: weight, Cluster: p.Optional("clusterName", p.Optional("cluster", r.DefaultCluster)),
		Healthy: c.flag("healthy", r.DefaultHealthy), Enabled: c.flag("enabled", c.flag("enable", r.DefaultEnabled)),
	}
	return in, c.flag("ephemeral", c.registry.Switches().DefaultEphemeral), cmp.Or(ipErr, missingPort, portErr, weightErr)
}

// flag returns a boolean parameter of v1, or the fallback when it is blank.
func (c call) flag(name string, fallback bool) bool {
	return naming.ParseLenientBool(c.Params.Optional(name, strconv.FormatBool(fallback)))
}

// setID sets the id of an instance if v1 does so on this line.
func (c call) setID(in *naming.Instance, grouped string) (err error) {
	if c.B.Registration.IDOverV1 {
		in.ID, err = c.registry.InstanceID(*in, grouped)
	}
	return err
}

// v1Registration reads the instance in a v1 request, with its service.
func (c call) v1Registration() (naming.ServiceKey, naming.Instance, bool, error) {
	k, grouped, nameErr := c.groupedService()
	in, ephemeral, instanceErr := c.v1Instance(grouped)
	return k, in, ephemeral, cmp.Or(nameErr, instanceErr)
}

func v1Deregister(c call) (any, error) {
	if c.B.V1.ClassicWrites {
		return c.classicDeregister()
	}
	grouped, missing := c.Params.Required("serviceName")
	in, ephemeral, instanceErr := c.v1Instance(grouped)
	k, _, nameErr := c.groupedService()
	if err := cmp.Or(missing, instanceErr, nameErr); err != nil {
		return nil, err
	}
	return c.OK(), c.registry.Deregister(k, in.IP, in.Port, in.Cluster, ephemeral)
}

func v1Update(c call) (any, error) {
	k, in, ephemeral, err := c.v1Registration()
	if err != nil {
		return nil, err
	}
	if c.B.V1.ClassicWrites {
		return c.classicUpdate(k, in, ephemeral)
	}
	if err := c.refuseNull(k); err != nil {
		return nil, err
	}
	return c.OK(), c.registry.Update(k, in, ephemeral)
}

// refuseNull rejects null metadata and, without a message, null values, which operational metadata cannot hold. Some lines
// skip null values. For an unknown service it returns nil, because the update then fails with another error.
func (c call) refuseNull(k naming.ServiceKey) error {
	if _, known := c.registry.Service(k); !known {
		return nil
	}
	m, err := c.parseMetadata(c.Params["metadata"])
	switch {
	case err == nil && m.absent && c.B.Metadata.SkipsNulls:
		return web.Unexpected(`Cannot invoke "java.util.Map.entrySet()" because "metadata" is null`)
	case err == nil && m.absent:
		return nullPointerError()
	case err == nil && len(m.nulls) > 0 && !c.B.Metadata.SkipsNulls:
		return web.Unexpected("")
	}
	return nil
}

func v1Patch(c call) (any, error) {
	k, _, nameErr := c.groupedService()
	ip, port, addressErr := c.address()
	if err := cmp.Or(nameErr, addressErr); err != nil {
		return nil, err
	}
	cluster := c.Params.Optional("clusterName", c.Params.Optional("cluster", c.B.Registration.DefaultCluster))
	if c.B.V1.ClassicWrites {
		return c.classicPatch(k, cluster, ip, port)
	}
	var p naming.Patch
	if text := c.Params.Optional("metadata", ""); text != "" {
		m, err := c.parseMetadata(text)
		if err != nil {
			return nil, err
		}
		p.Metadata = m.values
	}
	if text := c.Params.Optional("weight", ""); text != "" {
		weight, err := web.Decimal(text)
		if err != nil {
			return nil, err
		}
		p.Weight = &weight
	}
	if text := c.Params.Optional("enabled", ""); text != "" {
		p.Enabled = new(naming.ParseLenientBool(text))
	}
	return c.OK(), c.registry.Patch(k, cluster, ip, port, p)
}

func v1Detail(c call) (any, error) {
	k, grouped, nameErr := c.groupedService()
	ip, port, addressErr := c.address()
	if err := cmp.Or(nameErr, addressErr); err != nil {
		return nil, err
	}
	return c.findInstance(k, grouped, c.Params.Optional("clusterName", c.B.Registration.DefaultCluster), ip, port)
}

// findInstance returns an instance as v1 and the v2 of 2.0 show it.
func (c call) findInstance(k naming.ServiceKey, grouped, cluster, ip string, port int) (any, error) {
	in, err := c.registry.Find(k, cluster, ip, port)
	return struct {
		Service string `json:"service"`
		instanceDetail
	}{grouped, detail(in)}, err
}

// address returns the address of the instance that a v1 request must name.
func (c call) address() (ip string, port int, err error) {
	ip, ipErr := c.Params.Required("ip")
	text, missingPort := c.Params.Required("port")
	port, portErr := web.Number(text)
	return ip, port, cmp.Or(ipErr, missingPort, portErr)
}

// instanceDetail is an instance in the detail routes, without the name of its service.
type instanceDetail struct {
	IP         string            `json:"ip"`
	Port       int               `json:"port"`
	Cluster    string            `json:"clusterName"`
	Weight     wire.Double       `json:"weight"`
	Healthy    bool              `json:"healthy"`
	InstanceID *string           `json:"instanceId"`
	Metadata   map[string]string `json:"metadata"` // nil for null
}

func detail(in naming.Instance) instanceDetail {
	d := instanceDetail{
		IP: in.IP, Port: in.Port, Cluster: in.Cluster, Weight: wire.Double(in.Weight), Healthy: in.Healthy,
		InstanceID: web.OrNull(in.ID), Metadata: in.Metadata,
	}
	switch {
	case in.NoMetadata:
		d.Metadata = nil
	case d.Metadata == nil:
		d.Metadata = map[string]string{}
	}
	return d
}

// listRequest holds the parameters of a request for the instances of a service.
type listRequest struct {
	key         naming.ServiceKey
	subscriber  naming.Subscriber
	healthyOnly bool
}

type readListRequest = func(call) (listRequest, error)

func list(read readListRequest) web.Serve[call] {
	return func(c call) (any, error) {
		l, err := read(c)
		if err != nil {
			return nil, err
		}
		return c.list(l.key, l.subscriber, l.healthyOnly), nil
	}
}

func (c call) v1ListRequest() (listRequest, error) {
	k, _, nameErr := c.groupedService()
	udpPort, portErr := web.Number(c.Params.Optional("udpPort", "0"))
	sub := naming.Subscriber{
		Clusters: c.Params.Optional("clusters", ""), App: c.Params.Optional("app", ""), Agent: c.Agent(),
		IP: c.Params.Optional("clientIP", ""), Port: udpPort,
	}
	healthyOnly := c.Params.Optional("healthyOnly", strconv.FormatBool(c.B.View.HealthyOnlyByDefault))
	return listRequest{k, sub, strings.EqualFold(healthyOnly, "true")}, cmp.Or(nameErr, portErr, c.checkAgent(k))
}

// list returns the instances of a service to a client, and subscribes the client if it supports pushes over UDP.
func (c call) list(k naming.ServiceKey, sub naming.Subscriber, healthyOnly bool) any {
	switches := c.registry.Switches()
	pushed := c.subscribe(k, sub, switches)
	view := c.registry.EncodedView(k, naming.Selection{Clusters: sub.Clusters, HealthyOnly: healthyOnly})
	if !pushed && c.B.View.ReadersCacheLess {
		view.CacheMillis = wire.Int(switches.DefaultCacheMillis)
	}
	if c.B.View.NamesService {
		view.Name = new(wire.Text(k.Grouped()))
	}
	if c.B.V1.ClassicLists {
		return c.classicList(k, sub, view.ServiceInfo)
	}
	if hasNulls(view.Hosts) {
		return showNulls(view.ServiceInfo)
	}
	return view
}

func v1Statuses(c call) (any, error) {
	text, err := c.Params.Present("key")
	if err != nil {
		return nil, err
	}
	return c.statuses(text)
}

// statuses returns the addresses of a service with their health. The text is a grouped name, or a namespace, ## and a
// grouped name.
func (c call) statuses(text string) (any, error) {
	namespace := c.B.Registration.DefaultNamespace
	grouped := text
	if strings.Contains(text, "##") {
		parts := strings.Split(strings.TrimRight(text, "#"), "##")
		switch {
		case parts[0] == "" && len(parts) == 1:
			return nil, web.Unexpected("Index 0 out of bounds for length 0")
		case len(parts) == 1:
			return nil, web.Unexpected("Index 1 out of bounds for length 1")
		}
		namespace = parts[0]
		grouped = parts[1]
	}
	if err := checkGrouped(grouped); err != nil {
		return nil, err
	}
	if _, ok := c.registry.Service(c.key(namespace, grouped)); !ok && c.B.V1.StatusesNeedService {
		return nil, &naming.Error{Flavour: naming.Checked, Status: http.StatusNotFound, Message: "service: " + grouped + " not found."}
	}
	if _, name, _ := strings.Cut(grouped, "@@"); !c.B.View.StatusesObeyGroup {
		grouped = c.B.Registration.DefaultGroup + "@@" + name
	}
	addresses := []string{}
	for _, host := range c.registry.Hosts(c.key(namespace, grouped)) {
		ip := "null"
		if host.IP != nil {
			ip = string(*host.IP)
		}
		addresses = append(addresses, fmt.Sprintf("%s:%d_%t", ip, host.Port, host.Healthy))
	}
	return web.NoEnvelope{Value: map[string][]string{"ips": addresses}}, nil
}

func v1BatchUpdate(c call) (any, error) { return v1Batch(c, setKeys) }
func v1BatchDelete(c call) (any, error) { return v1Batch(c, removeKeys) }

func v1Batch(c call, how edit) (any, error) {
	grouped, nameErr := c.Params.Required("serviceName")
	_, metadataErr := c.Params.Required("metadata")
	if err := cmp.Or(nameErr, metadataErr); err != nil {
		return nil, err
	}
	if c.B.V1.BatchNeedsTargets {
		return c.classicBatch(grouped, how)
	}
	return c.batch(c.key(c.namespace(), grouped), how)
}
