package namingapi

import (
	"cmp"
	"net/http"

	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
)

// serviceForm reads the form of a service, without its metadata and selector.
func (c call) serviceForm() (k naming.ServiceKey, threshold float32, ephemeral bool, err error) {
	const object = "serviceForm"
	ephemeral, kindErr := spring.BoxedBoolean.Bind(c.Params, object, "ephemeral", false)
	number, thresholdErr := spring.BoxedFloat.Bind(c.Params, object, "protectThreshold", 0)
	k, nameErr := c.formService()
	return k, float32(number), ephemeral, cmp.Or(kindErr, thresholdErr, nameErr)
}

// v2Form reads the form of a service.
func (c call) v2Form() (k naming.ServiceKey, m naming.ServiceMetadata, ephemeral bool, err error) {
	k, threshold, ephemeral, formErr := c.serviceForm()
	m, err = c.serviceParams()
	m.ProtectThreshold = threshold
	return k, m, ephemeral, cmp.Or(formErr, err)
}

func v2CreateService(c call) (any, error) {
	k, m, ephemeral, err := c.v2Form()
	if err != nil {
		return nil, err
	}
	return c.OK(), c.registry.CreateService(k, ephemeral && c.B.Services.CreateTakesKind, m)
}

func v2UpdateService(c call) (any, error) {
	k, m, _, err := c.v2Form()
	if err != nil {
		return nil, err
	}
	return c.OK(), c.registry.UpdateService(k, m)
}

// paramKey returns the key of a service in the namespace and group of the request, with defaults for empty ones.
func (c call) paramKey(name string) naming.ServiceKey {
	return naming.ServiceKey{Namespace: c.boundNamespace(), Group: c.Params.Or("groupName", c.B.Registration.DefaultGroup), Name: name}
}

// v2ServiceKey returns the key of the service in a request.
func (c call) v2ServiceKey() (naming.ServiceKey, error) {
	name, err := c.Params.Present("serviceName")
	k := c.paramKey(name)
	return k, cmp.Or(err, c.refuseUnnamed(k))
}

// refuseUnnamed rejects a blank name or group, unless such a service exists.
func (c call) refuseUnnamed(k naming.ServiceKey) error {
	if _, ok := c.registry.Service(k); ok {
		return nil
	}
	return refuseBlank(k)
}

func v2DeleteService(c call) (any, error) {
	k, err := c.v2ServiceKey()
	if err != nil {
		return nil, err
	}
	return c.OK(), c.registry.DeleteService(k)
}

func v2Service(c call) (any, error) {
	k, err := c.v2ServiceKey()
	if err != nil {
		return nil, err
	}
	d, ok := c.registry.Service(k)
	if !ok && c.B.Services.GetUnknownFails {
		return nil, c.serviceMissing(k)
	}
	view := serviceDetail{
		Namespace: &k.Namespace, Name: k.Name, Group: k.Group, Clusters: map[string]*clusterDetail{},
		Metadata: d.Metadata.Metadata, Threshold: java.Float(d.Metadata.ProtectThreshold),
		Selector: showSelectorV2(d.Metadata.Selector), Ephemeral: &d.Ephemeral,
	}
	if c.B.API.LosesHosts && len(d.Clusters) > 0 {
		return nil, web.Unexpected(`Cannot invoke "java.util.List.iterator()" because the return value of "com.alibaba.nacos.api.naming.pojo.maintainer.ClusterInfo.getHosts()" is null`)
	}
	for _, name := range d.Clusters {
		settings := d.Cluster(name)
		view.Clusters[name] = &clusterDetail{Name: &name, Checker: showChecker(settings.Checker), Metadata: settings.Metadata}
	}
	return view, nil
}

func v2ServiceList(c call) (any, error) {
	no, noErr := spring.Integer.Read(c.Params, "pageNo", 1)
	size, sizeErr := spring.Integer.Read(c.Params, "pageSize", 20)
	k := c.paramKey("")
	names, namesErr := c.serviceNames(k.Namespace, k.Group)
	count, page, pageErr := naming.ServicePage(c.B.Services, names, no, min(size, 500))
	return map[string]any{"count": count, "services": page}, cmp.Or(noErr, sizeErr, namesErr, pageErr)
}

func v2SetSwitch(c call) (any, error) {
	debug, debugErr := spring.Boolean.BindStrict(c.Params, "updateSwitchForm", "debug", false)
	entry, entryErr := c.Params.Field("entry")
	value, valueErr := c.Params.Field("value")
	if err := cmp.Or(debugErr, entryErr, valueErr); err != nil {
		return nil, err
	}
	if err := c.registry.SetSwitch(entry, value, debug); err != nil {
		return nil, failure.NewChecked(http.StatusInternalServerError, naming.CodeServerError, "%s", err)
	}
	return c.OK(), nil
}

// healthForm is the form that sets the health of an instance.
type healthForm struct {
	name, cluster, ip string
	port              int
	healthy           bool
}

func (c call) healthForm() (healthForm, error) {
	const object = "updateHealthForm"
	p := c.Params
	healthy, healthyErr := spring.BoxedBoolean.Bind(p, object, "healthy", false)
	port, portErr := spring.Integer.Bind(p, object, "port", 0)
	name, nameErr := p.Field("serviceName")
	ip, ipErr := p.Field("ip")
	err := cmp.Or(healthyErr, portErr, requireField(p, "healthy", "Boolean"), nameErr, ipErr, requireField(p, "port", "Integer"))
	return healthForm{name, p.OrBlank("clusterName", c.B.Registration.DefaultCluster), ip, port, healthy}, err
}

func v2SetHealth(c call) (any, error) {
	f, err := c.healthForm()
	given := c.formKey(f.name)
	k, keyErr := normalize(given)
	if err := cmp.Or(err, keyErr); err != nil {
		return nil, err
	}
	return c.OK(), c.registry.SetHealth(k, given.Grouped(), f.cluster, f.ip, f.port, f.healthy)
}

// requireField rejects a form without a field that is not a string.
func requireField(p web.Params, name, kind string) error {
	if web.Blank(p[name]) {
		return &spring.Missing{Name: name, Kind: kind, Form: true}
	}
	return nil
}
