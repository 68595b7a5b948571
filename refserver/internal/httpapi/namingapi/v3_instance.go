package namingapi

import (
	"cmp"
	"errors"
	"slices"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

// formKey returns the key of a service in the namespace and group of a form, with defaults for blank ones.
func (c call) formKey(name string) naming.ServiceKey {
	r := c.B.Registration
	return naming.ServiceKey{
		Namespace: c.Params.OrBlank("namespaceId", r.DefaultNamespace), Group: c.Params.OrBlank("groupName", r.DefaultGroup), Name: name,
	}
}

// formService returns the service that a form must name.
func (c call) formService() (naming.ServiceKey, error) {
	name, err := c.Params.Field("serviceName")
	return c.formKey(name), err
}

// v3Instance reads the instance in a v3 request.
func (c call) v3Instance() (naming.ServiceKey, naming.Instance, bool, error) {
	return c.v3InstanceOf(c.registry.Switches().DefaultEphemeral)
}

// consoleInstance reads the instance in a request of the console, where instances are persistent by default.
func (c call) consoleInstance() (naming.ServiceKey, naming.Instance, bool, error) {
	return c.v3InstanceOf(false)
}

// v3InstanceOf reads the instance in a v3 request. Without a parameter, ephemeral has the given default.
func (c call) v3InstanceOf(byDefault bool) (naming.ServiceKey, naming.Instance, bool, error) {
	name, in, ephemeral, err := c.instanceForm(byDefault)
	m, metadataErr := c.parseMetadata(c.Params["metadata"])
	in.Metadata = m.values
	in.Nulls = m.nulls
	return c.formKey(name), in, ephemeral, cmp.Or(err, c.registry.CheckWeight(in.Weight), metadataErr)
}

// v3ClientRegister registers an instance or receives a heartbeat.
func v3ClientRegister(c call) (any, error) {
	name, in, _, err := c.instanceForm(true)
	if m := (*spring.Missing)(nil); err != nil && !errors.As(err, &m) {
		return nil, err
	}
	beats, problem := spring.Boolean.Read(c.Params, "heartBeat", false)
	switch {
	case problem != nil:
		return nil, problem
	case err != nil:
		return nil, err
	case !beats:
		return register(call.v3Instance)(c)
	}
	beat := naming.Beat{IP: in.IP, Port: in.Port, Cluster: in.Cluster, Attributes: c.attributes()}
	code, err := c.registry.Beat(c.formKey(name), beat)
	if err == nil && code == c.B.Heartbeat.CodeUnknown {
		return web.NoEnvelope{Value: web.Envelope{Code: naming.CodeInstanceNotFound, Message: new(web.CodeText(naming.CodeInstanceNotFound))}}, nil
	}
	return c.OK(), err
}

// v3Deregister does not check the weight.
func v3Deregister(c call) (any, error) {
	name, in, ephemeral, formErr := c.instanceForm(c.registry.Switches().DefaultEphemeral)
	_, metadataErr := c.parseMetadata(c.Params["metadata"])
	if err := cmp.Or(formErr, metadataErr); err != nil {
		return nil, err
	}
	return c.OK(), c.registry.Deregister(c.formKey(name), in.IP, in.Port, in.Cluster, ephemeral)
}

// v3Patch always changes weight and enabled, which have default values.
func v3Patch(c call) (any, error) {
	k, in, _, err := c.v3InstanceOf(true)
	if err != nil {
		return nil, err
	}
	p := naming.Patch{Weight: &in.Weight, Enabled: &in.Enabled}
	if m, _ := c.parseMetadata(c.Params["metadata"]); !m.absent && !web.Blank(c.Params["metadata"]) {
		p.Metadata = m.values
	}
	return c.OK(), c.registry.Patch(k, in.Cluster, in.IP, in.Port, p)
}

// v3ListForm reads the form of the instance lists. An empty cluster stands for all.
func (c call) v3ListForm() (k naming.ServiceKey, cluster string, healthyOnly bool, err error) {
	healthyOnly, healthyErr := spring.BoxedBoolean.Bind(c.Params, "instanceListForm", "healthyOnly", c.B.View.HealthyOnlyByDefault)
	k, nameErr := c.formService()
	byDefault := c.B.Registration.DefaultCluster
	if c.B.V3.ListsAllClusters {
		byDefault = ""
	}
	return k, c.Params.OrBlank("clusterName", byDefault), healthyOnly, cmp.Or(healthyErr, nameErr)
}

// v3ClientList lists instances for clients. All release lines ignore healthyOnly.
// Source: nacos 3.0.3 N/controllers/v3/InstanceOpenApiController.java:150-158.
func v3ClientList(c call) (any, error) {
	k, cluster, healthyOnly, err := c.v3ListForm()
	if err != nil {
		return nil, err
	}
	view := c.registry.View(k, naming.Selection{Clusters: cluster, HealthyOnly: healthyOnly && c.B.View.HealthyOnlyByDefault})
	return hostViews(view.Hosts), nil
}

func v3List(c call) (any, error) {
	k, cluster, healthyOnly, err := c.v3ListForm()
	if err != nil {
		return nil, err
	}
	hosts, err := c.clusterHosts(k, cluster)
	if err != nil {
		return nil, err
	}
	return hostViews(slices.DeleteFunc(hosts, func(host wire.Instance) bool { return healthyOnly && c.B.View.HealthyOnly && !bool(host.Healthy) })), nil
}

func v3Detail(c call) (any, error) {
	name, in, _, err := c.instanceForm(true)
	if err != nil {
		return nil, err
	}
	host, err := c.registry.Host(c.formKey(name), in.Cluster, in.IP, in.Port)
	return showHost(host), err
}

// v3SetHealth fails or changes nothing, see naming.Registry.SetHealth.
func v3SetHealth(c call) (any, error) {
	f, err := c.healthForm()
	if err != nil {
		return nil, err
	}
	k := c.formKey(f.name)
	return c.OK(), c.registry.SetHealth(k, k.Grouped(), f.cluster, f.ip, f.port, f.healthy)
}
