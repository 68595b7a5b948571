package sequence

import (
	"slices"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// neighbourParams has the parameters of the other instances of a batch, for each value of the argument "others". With the instance of
// the step, the share of healthy instances is at or near the protect threshold 0.5.
var neighbourParams = map[string][]map[string]string{
	"":          {nil},
	"unhealthy": {{healthy: "false"}},
	// One of two is healthy, but two of three with the disabled one.
	"disabled": {{healthy: "false"}, {enabled: "false"}},
	// Four of five are healthy, but one of two in the cluster a.
	"clusters": {nil, nil, {"clusterName": "a"}, {"clusterName": "a", healthy: "false"}},
	// 66 of 131 are healthy, one of them without weight. That is more than a page or a round limit.
	"many": slices.Concat(
		[]map[string]string{{weight: "0"}},
		make([]map[string]string, 64),
		slices.Repeat([]map[string]string{{healthy: "false"}}, 65),
	),
}

// neighbours returns the other instances of a batch.
func (c Call) neighbours() (all []api.Instance) {
	for n, params := range neighbourParams[c.With[others]] {
		all = append(all, api.Instance{Service: c.service(), IP: c.IPs[1], Port: Ports[1] + n, Params: params})
	}
	return all
}
