package namingapi

import (
	"cmp"
	"net/http"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// v20Key returns the service of a request and its grouped name.
func (c call) v20Key() (naming.ServiceKey, string, error) {
	grouped := c.Params["serviceName"]
	return key(c.boundNamespace(), grouped), grouped, checkGrouped(grouped)
}

// earlyInstance reads the instance in a request. The parameters metadata and ephemeral are required.
func (c call) earlyInstance() (k naming.ServiceKey, in naming.Instance, ephemeral bool, err error) {
	p, r := c.Params, c.B.Registration
	port, portErr := spring.Integer.Read(p, "port", 0)
	healthy, healthyErr := spring.BoxedBoolean.Read(p, "healthy", r.DefaultHealthy)
	weight, weightErr := spring.BoxedDouble.Read(p, "weight", r.DefaultWeight)
	enabled, enabledErr := spring.BoxedBoolean.Read(p, "enabled", r.DefaultEnabled)
	ephemeral, kindErr := spring.BoxedBoolean.Read(p, "ephemeral", c.registry.Switches().DefaultEphemeral)
	if _, given := p["ephemeral"]; !given { // it can be empty
		kindErr = &spring.Missing{Name: "ephemeral", Kind: "Boolean"}
	}
	k, _, keyErr := c.v20Key()
	m, metadataErr := c.parseMetadata(p["metadata"])
	in = naming.Instance{
		IP: p["ip"], Port: port, Cluster: p.Or("cluster", r.DefaultCluster), Healthy: healthy, Weight: weight, Enabled: enabled,
		Metadata: m.values, Nulls: m.nulls,
	}
	return k, in, ephemeral, cmp.Or(c.requireParams("serviceName", "ip", "port"), portErr, healthyErr, weightErr, enabledErr,
		c.requireParams("metadata"), kindErr, keyErr, c.registry.CheckWeight(weight), metadataErr)
}

func earlyUpdate(c call) (any, error) {
	k, in, ephemeral, err := c.earlyInstance()
	if err != nil {
		return nil, err
	}
	return c.OK(), c.registry.Update(k, in, ephemeral)
}

// earlyPatch changes weight, enabled and metadata, which are all required.
func earlyPatch(c call) (any, error) {
	port, portErr := spring.Integer.Read(c.Params, "port", 0)
	weight, weightErr := spring.BoxedDouble.Read(c.Params, "weight", 0)
	enabled, enabledErr := spring.BoxedBoolean.Read(c.Params, "enabled", false)
	k, _, keyErr := c.v20Key()
	patch, metadataErr := c.metadataPatch()
	err := cmp.Or(c.requireParams("serviceName", "ip", "port", "weight", "enabled", "metadata"), portErr, weightErr, enabledErr, keyErr,
		metadataErr, c.registry.CheckWeight(weight))
	if err != nil {
		return nil, err
	}
	patch.Weight = &weight
	patch.Enabled = &enabled
	return c.OK(), c.registry.Patch(k, c.Params.Or("cluster", c.B.Registration.DefaultCluster), c.Params["ip"], port, patch)
}

func earlyDetail(c call) (any, error) {
	port, portErr := spring.Integer.Read(c.Params, "port", 0)
	k, grouped, keyErr := c.v20Key()
	if err := cmp.Or(c.requireParams("serviceName", "ip", "port"), portErr, keyErr); err != nil {
		return nil, err
	}
	return c.findInstance(k, grouped, c.Params.Or("clusterName", c.B.Registration.DefaultCluster), c.Params["ip"], port)
}

func (c call) earlyListRequest() (listRequest, error) {
	udpPort, portErr := spring.Integer.Read(c.Params, "udpPort", 0)
	healthyOnly, healthyErr := spring.BoxedBoolean.Read(c.Params, "healthyOnly", false)
	k, _, keyErr := c.v20Key()
	sub := naming.Subscriber{
		Clusters: c.Params["clusters"], App: c.Params["app"], Agent: c.Agent(), IP: c.Params["clientIP"], Port: udpPort,
	}
	return listRequest{k, sub, healthyOnly}, cmp.Or(c.requireParams("serviceName"), portErr, healthyErr, keyErr)
}

func (c call) earlyBeatRequest() (beatRequest, error) {
	b, err := c.boundBeat()
	return b, cmp.Or(err, checkGrouped(b.grouped))
}

func earlyBatch(e edit) func(call) (any, error) {
	return func(c call) (any, error) {
		if err := c.requireParams("serviceName", "metadata"); err != nil {
			return nil, err
		}
		k, _, _ := c.v20Key() // the name is not checked
		return c.batch(k, e)
	}
}

// earlyService serves an operation of the later v2 for the service in the path.
func earlyService(serve func(call) (any, error)) func(call) (any, error) {
	return func(c call) (any, error) {
		c.Params["serviceName"] = c.Variable
		result, err := serve(c)
		if r, ok := result.(web.NoEnvelope); ok {
			result = r.Value
		}
		if text, ok := result.(web.TextBody); ok {
			result = string(text)
		}
		return web.RestResult{Code: http.StatusOK, Data: result}, err
	}
}

// earlyServiceParams reads the key and the metadata of a service.
func (c call) earlyServiceParams() (naming.ServiceKey, naming.ServiceMetadata, error) {
	threshold, thresholdErr := spring.Float.Read(c.Params, "protectThreshold", 0)
	m, err := c.serviceParams()
	m.ProtectThreshold = float32(threshold)
	return c.paramKey(c.Variable), m, cmp.Or(thresholdErr, err)
}

func earlyCreate(c call) (any, error) {
	ephemeral, kindErr := spring.Boolean.Read(c.Params, "ephemeral", false)
	k, m, err := c.earlyServiceParams()
	if err := cmp.Or(kindErr, err); err != nil {
		return nil, err
	}
	return c.OK(), c.registry.CreateService(k, ephemeral && c.B.Services.CreateTakesKind, m)
}

func earlyChange(c call) (any, error) {
	k, m, err := c.earlyServiceParams()
	if err != nil {
		return nil, err
	}
	return c.OK(), c.registry.UpdateService(k, m)
}

func earlyServiceList(c call) (any, error) {
	count, page, err := c.pageOfNames()
	if err != nil {
		return nil, err
	}
	return web.RestResult{Code: http.StatusOK, Data: map[string]any{"count": count, "services": page}}, nil
}
