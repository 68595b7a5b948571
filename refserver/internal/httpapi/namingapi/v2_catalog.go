package namingapi

import (
	"cmp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/wire"
)

func v2CatalogInstances(c call) (any, error) {
	grouped, nameErr := c.Params.Present("serviceName")
	healthy, healthyErr := spring.BoxedBoolean.Read(c.Params, "healthyOnly", false)
	enabled, enabledErr := spring.BoxedBoolean.Read(c.Params, "enabledOnly", false)
	no, size, pageErr := c.PageNumbers()
	if err := cmp.Or(nameErr, healthyErr, enabledErr, pageErr); err != nil {
		return nil, err
	}
	var hosts []wire.Instance
	if !web.Blank(grouped) && !strings.HasSuffix(grouped, "@@") {
		k := key(c.boundNamespace(), grouped)
		if _, ok := c.registry.Service(k); ok {
			hosts = c.registry.Hosts(k)
		}
	}
	first := naming.PageStart(no, size)
	start := min(first, len(hosts))
	end := min(int(int32(first)+int32(size)), len(hosts))
	kept := slices.DeleteFunc(hosts, func(host wire.Instance) bool {
		return c.Params["healthyOnly"] != "" && bool(host.Healthy) != healthy || c.Params["enabledOnly"] != "" && bool(host.Enabled) != enabled
	})
	answer := struct {
		Instances []wire.Instance `json:"instances,omitzero"`
		Count     int             `json:"count"`
	}{Count: len(kept)}
	var err error
	if len(kept) > start { // SubList fails if the filters made the list shorter than end
		answer.Instances, err = naming.SubList(kept, start, end)
	}
	return answer, err
}
