package coreapi

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
)

// target is an instance in the format of Prometheus.
type target struct {
	Targets [1]string         `json:"targets"`
	Labels  map[string]string `json:"labels"`
}

const clusterLabel = "__meta_clusterName"

var labelName = strings.NewReplacer(".", "_", "-", "_")

// prometheusTargets lists instances, sorted by cluster.
// Source: nacos 2.5.1 prometheus/src/main/java/com/alibaba/nacos/prometheus/controller/PrometheusController.java,
// utils/PrometheusUtils.java, filter/PrometheusAuthFilter.java.
func prometheusTargets(c call) (any, error) {
	// The filter of Nacos is registered for one path, and not for the paths below it. Measured on 2.5.1 and 3.2.2.
	isGuarded := c.Variable == "" || c.B.Auth.GuardsAll
	if isGuarded && !c.Auth.AdmitsBasic(c.Request) {
		c.ErrorPage(http.StatusForbidden, "Access Denied")
		return web.AlreadyWritten{}, nil
	}
	// The variable is NAMESPACE or NAMESPACE/service/SERVICE.
	namespace, service, oneService := strings.Cut(c.Variable, "/service/")
	all := []target{}
	for _, space := range c.Registry.Namespaces() {
		if namespace != "" && space != namespace {
			continue
		}
		for _, key := range c.Registry.Services(space) {
			if oneService && key.Name != service {
				continue
			}
			for _, in := range c.Registry.Hosts(key) {
				labels := map[string]string{clusterLabel: string(*in.ClusterName)}
				for name, value := range in.Metadata {
					labels[labelName.Replace(name)] = string(value)
				}
				all = append(all, target{[1]string{string(*in.IP) + ":" + strconv.Itoa(int(in.Port))}, labels})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b target) int { return cmp.Compare(a.Labels[clusterLabel], b.Labels[clusterLabel]) })
	return web.TypedBody{Kind: "application/json;charset=UTF-8", Body: web.Encode(all)}, nil
}
