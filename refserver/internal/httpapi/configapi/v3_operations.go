package configapi

import (
	"cmp"
	"maps"

	"github.com/nacos-tck/nacos-tck/refserver/internal/config"
	"github.com/nacos-tck/nacos-tck/refserver/internal/failure"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/wire"
)

// v3DerbyImport rejects imports into the embedded database, as Nacos does by default.
func v3DerbyImport(c call) (any, error) {
	if !c.HasParts() {
		return nil, web.Unexpected("Current request is not a multipart request")
	}
	return unsuccessful(failure.CodeServerError, derbyOff, nil), nil
}

// v3ClientMetrics returns the copies of a configuration that the clients at an address have.
func v3ClientMetrics(c call) (any, error) {
	ip, err := c.Params.Present("ip")
	if err != nil {
		return nil, err
	}
	all, p := c.configs, c.Params
	if err := cmp.Or(all.CheckTenant(p["namespaceId"]), all.CheckNames(p.OptionalText("dataId"), p.OptionalText("groupName"))); err != nil {
		return nil, err
	}
	key := config.Key{Namespace: all.Namespace(p["namespaceId"]), Group: p["groupName"], DataID: p["dataId"]}
	return c.clientCopies(ip, key), nil
}

// clientCopies asks the clients at an address for their copies of a configuration.
func (c call) clientCopies(ip string, key config.Key) map[string]any {
	name := wire.Text(key.GroupKey())
	copies := map[string]any{}
	for _, metrics := range c.configMetrics(ip, []wire.MetricsKey{{Type: wire.MetricsCache, Key: name}, {Type: wire.MetricsSnapshot, Key: name}}) {
		maps.Copy(copies, metrics)
	}
	return copies
}

// v3ClusterMetrics returns the same for all servers of the cluster. Its data is the whole envelope of v3ClientMetrics.
// Source: nacos 3.0.3 config/src/main/java/com/alibaba/nacos/config/server/controller/v3/MetricsControllerV3.java:94-180.
func v3ClusterMetrics(c call) (any, error) {
	metrics, err := v3ClientMetrics(c)
	if !c.B.V3.TellsCompleteMetrics {
		return web.Success(metrics), err
	}
	return struct {
		web.Envelope
		Complete bool `json:"complete"`
	}{web.Success(metrics), true}, err
}
