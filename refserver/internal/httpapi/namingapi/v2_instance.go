package namingapi

import (
	"cmp"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// normalize returns a key as v2 uses it: without a separator in the name and the text after it.
func normalize(k naming.ServiceKey) (naming.ServiceKey, error) {
	if err := refuseBlank(k); err != nil {
		return k, err
	}
	if strings.ReplaceAll(k.Name, "@@", "") == "" {
		return k, web.Unexpected("Index 1 out of bounds for length 1")
	}
	return key(k.Namespace, k.Group+"@@"+k.Name), nil
}

// refuseBlank rejects services with a blank name or group.
func refuseBlank(k naming.ServiceKey) error {
	switch {
	case web.Blank(k.Name):
		return naming.InvalidArgument("Param 'serviceName' is illegal, serviceName is blank")
	case web.Blank(k.Group):
		return naming.InvalidArgument("Param 'groupName' is illegal, groupName is blank")
	}
	return nil
}

// instanceForm reads the instance form of v2 and v3, without the metadata. The name is that of the service. Without a
// parameter, ephemeral has the given default.
func (c call) instanceForm(byDefault bool) (name string, in naming.Instance, ephemeral bool, err error) {
	const object = "instanceForm"
	p, r := c.Params, c.B.Registration
	port, portErr := spring.Integer.Bind(p, object, "port", 0)
	weight, weightErr := spring.BoxedDouble.Bind(p, object, "weight", r.DefaultWeight)
	healthy, healthyErr := spring.BoxedBoolean.Bind(p, object, "healthy", r.DefaultHealthy)
	enabled, enabledErr := spring.BoxedBoolean.Bind(p, object, "enabled", r.DefaultEnabled)
	ephemeral, kindErr := spring.BoxedBoolean.Bind(p, object, "ephemeral", byDefault)
	name, nameErr := p.Field("serviceName")
	ip, ipErr := p.Field("ip")
	if !r.NeedsAddress {
		ipErr = nil
	}
	err = cmp.Or(portErr, weightErr, healthyErr, enabledErr, kindErr, nameErr, ipErr)
	if err == nil && r.NeedsPort {
		err = requireField(p, "port", "Integer")
	}
	in = naming.Instance{
		IP: ip, Port: port, Weight: weight, Healthy: healthy, Enabled: enabled, Cluster: p.OrBlank("clusterName", r.DefaultCluster),
	}
	return name, in, ephemeral, err
}

// v2Instance reads the instance in a v2 request.
func (c call) v2Instance() (k naming.ServiceKey, in naming.Instance, ephemeral bool, err error) {
	name, in, ephemeral, formErr := c.instanceForm(c.registry.Switches().DefaultEphemeral)
	m, metadataErr := c.parseMetadata(c.Params["metadata"])
	in.Metadata = m.values
	in.Nulls = m.nulls
	k, keyErr := normalize(c.formKey(name))
	err = cmp.Or(formErr, c.registry.CheckWeight(in.Weight), metadataErr, keyErr)
	if err == nil && c.B.Registration.IDOverV2 {
		in.ID, err = c.registry.InstanceID(in, k.Grouped())
	}
	return k, in, ephemeral, err
}

// readInstance reads the instance in a request, with its service and whether it is ephemeral.
type readInstance = func(call) (naming.ServiceKey, naming.Instance, bool, error)

func register(read readInstance) web.Serve[call] {
	return func(c call) (any, error) {
		k, in, ephemeral, err := read(c)
		if err != nil {
			return nil, err
		}
		return c.OK(), c.registry.Register(k, in, ephemeral, c.attributes())
	}
}

func deregister(read readInstance) web.Serve[call] {
	return func(c call) (any, error) {
		k, in, ephemeral, err := read(c)
		if err != nil {
			return nil, err
		}
		return c.OK(), c.registry.Deregister(k, in.IP, in.Port, in.Cluster, ephemeral)
	}
}

func v2Register(c call) (any, error) {
	k, in, ephemeral, err := c.v2Instance()
	if err != nil {
		return nil, err
	}
	if k.IsUnnamed() && !c.B.Services.AcceptsNameless {
		return c.OK(), nil // a service without a name would break lists
	}
	return c.OK(), c.registry.Register(k, in, ephemeral, c.attributes())
}

func update(read readInstance) web.Serve[call] {
	return func(c call) (any, error) {
		k, in, ephemeral, err := read(c)
		if err := cmp.Or(err, c.refuseNull(k)); err != nil {
			return nil, err
		}
		return c.OK(), c.registry.Update(k, in, ephemeral)
	}
}

// paramKinds has the Java types of parameters that are not strings.
var paramKinds = map[string]string{"port": "Integer", "weight": "Double", "enabled": "Boolean"}

// requireParams rejects a request without one of the parameters. Only strings can be blank.
func (c call) requireParams(names ...string) error {
	for _, name := range names {
		kind := cmp.Or(paramKinds[name], "String")
		if value, ok := c.Params[name]; !ok || kind != "String" && web.Blank(value) {
			return &spring.Missing{Name: name, Kind: kind, Empty: ok}
		}
	}
	return nil
}

func v2Patch(c call) (any, error) {
	p := c.Params
	port, portErr := spring.Integer.Required(p, "port")
	weight, weightErr := spring.BoxedDouble.Required(p, "weight")
	enabled, enabledErr := spring.BoxedBoolean.Required(p, "enabled")
	patch, metadataErr := c.metadataPatch()
	err := cmp.Or(c.requireParams("serviceName", "ip"), portErr, weightErr, enabledErr, c.requireParams("metadata"),
		checkGrouped(p["serviceName"]), metadataErr, c.registry.CheckWeight(weight))
	if err != nil {
		return nil, err
	}
	patch.Weight = &weight
	patch.Enabled = &enabled
	k := key(c.boundNamespace(), p["serviceName"])
	err = c.registry.Patch(k, p.Or("cluster", c.B.Registration.DefaultCluster), p["ip"], port, patch)
	return web.NoEnvelope{Value: c.OK()}, err
}

// metadataPatch returns a change of the metadata, or an empty one if the parameter is blank.
func (c call) metadataPatch() (p naming.Patch, err error) {
	if text := c.Params["metadata"]; !web.Blank(text) {
		m, err := c.parseMetadata(text)
		return naming.Patch{Metadata: m.values}, err
	}
	return p, nil
}

func v2Detail(c call) (any, error) {
	port, portErr := spring.Integer.Read(c.Params, "port", 0)
	k, keyErr := normalize(c.paramKey(c.Params["serviceName"]))
	if err := cmp.Or(c.requireParams("serviceName", "ip", "port"), portErr, keyErr); err != nil {
		return nil, err
	}
	in, err := c.registry.Find(k, c.Params.Or("clusterName", c.B.Registration.DefaultCluster), c.Params["ip"], port)
	return struct {
		Service string `json:"serviceName"`
		instanceDetail
	}{k.Grouped(), detail(in)}, err
}

func (c call) v2ListRequest() (listRequest, error) {
	port, portErr := spring.Integer.Read(c.Params, "port", 0)
	healthyOnly, healthyErr := spring.BoxedBoolean.Read(c.Params, "healthyOnly", c.B.View.HealthyOnlyByDefault)
	k, keyErr := normalize(c.paramKey(c.Params["serviceName"]))
	sub := naming.Subscriber{
		Clusters: c.Params["clusterName"], App: c.Params["app"], Agent: c.Agent(), IP: c.Params["ip"], Port: port,
	}
	return listRequest{k, sub, healthyOnly}, cmp.Or(c.requireParams("serviceName"), portErr, healthyErr, keyErr)
}

// boundBeat reads the heartbeat in a v2 request. It requires a service name but does not check it.
func (c call) boundBeat() (beatRequest, error) {
	port, portErr := spring.Integer.Read(c.Params, "port", 0)
	b, err := c.readBeat(c.Params.Or("clusterName", c.B.Registration.DefaultCluster), c.Params["ip"])
	if b.full == nil {
		b.port = port
	}

	b.namespace = c.boundNamespace()
	b.grouped = c.Params["serviceName"]
	return b, cmp.Or(c.requireParams("serviceName"), portErr, err)
}

func (c call) v2BeatRequest() (beatRequest, error) {
	b, err := c.boundBeat()
	if c.B.Heartbeat.NeedsGroupedName {
		err = cmp.Or(err, checkGrouped(b.grouped))
	}
	return b, err
}

func v2Statuses(c call) (any, error) { return c.statuses(c.Variable) }

func v2BatchUpdate(c call) (any, error) { return v2Batch(c, setKeys) }
func v2BatchDelete(c call) (any, error) { return v2Batch(c, removeKeys) }

func v2Batch(c call, how edit) (any, error) {
	name, nameErr := c.Params.Field("serviceName")
	_, metadataErr := c.Params.Field("metadata")
	k, keyErr := normalize(c.formKey(name))
	if err := cmp.Or(nameErr, metadataErr, keyErr); err != nil {
		return nil, err
	}
	return c.batch(k, how)
}
