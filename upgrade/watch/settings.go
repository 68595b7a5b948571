package watch

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/members"
)

const quotaCheck = "isCapacityLimitCheck"

// shownProperties has the properties that newer releases show in their state, by their names there. A wrong value may have no effect
// while the run lasts: a shorter retention deletes the history only later.
var shownProperties = map[string]string{
	"datasource_platform":   "spring.sql.init.platform",
	"auth_system_type":      "nacos.core.auth.system.type",
	"config_retention_days": "nacos.config.retention.days",
	"maxContent":            "maxContent",
	"defaultMaxSize":        "defaultMaxSize",
	"defaultGroupQuota":     "defaultGroupQuota",
	"defaultClusterQuota":   "defaultClusterQuota",
	quotaCheck:              quotaCheck,
}

// settings has the values of properties, by the address of the node and the name of the property.
type settings map[string]map[string]string

func readSettings(ctx context.Context, nodes []*fixtures.Target) settings {
	all := settings{}
	for _, node := range nodes {
		all[node.HTTP] = map[string]string{}
		for name, value := range members.State(ctx, node.HTTPOptions()) {
			if property := shownProperties[name]; property != "" && value != nil {
				all[node.HTTP][property] = fmt.Sprint(value)
			}
		}
	}
	return all
}

func (s settings) enforceQuotas() bool {
	for _, properties := range s {
		if properties[quotaCheck] == "true" {
			return true
		}
	}
	return false
}

// changesSince has one line for each change, with all nodes that have it. It leaves out what only one of the releases shows.
func (s settings) changesSince(before settings) (lines []string) {
	nodesWith := map[string][]string{}
	for node, properties := range s {
		for name, value := range properties {
			if old, wasShown := before[node][name]; wasShown && old != value {
				change := fmt.Sprintf("%s was %q, is %q", name, old, value)
				nodesWith[change] = append(nodesWith[change], node)
			}
		}
	}
	for _, change := range slices.Sorted(maps.Keys(nodesWith)) {
		lines = append(lines, change+" at "+some(nodesWith[change]))
	}
	return lines
}
