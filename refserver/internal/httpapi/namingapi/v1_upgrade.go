package namingapi

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/spring"
	"github.com/nacos-tck/nacos-tck/refserver/internal/httpapi/web"
	"github.com/nacos-tck/nacos-tck/refserver/internal/naming"
	"github.com/nacos-tck/nacos-tck/refserver/internal/upgrade"
)

// upgradeCreateService creates a service, by default of the same kind as instances.
func upgradeCreateService(c call) (any, error) {
	return c.v1CreateService(c.flag("ephemeral", c.registry.Switches().DefaultEphemeral))
}

type upgradeMetric struct {
	name  string
	value any
}

// upgradeMetrics compares the data model of 1.x with that of 2.x. The response is a table or JSON, both as text.
func upgradeMetrics(c call) (any, error) {
	asJSON, err := spring.Boolean.Read(c.Params, "json", false)
	if err != nil {
		return nil, err
	}
	var members []string
	var table strings.Builder
	for _, m := range c.upgradeMetrics() {
		members = append(members, fmt.Sprintf("%s:%s", web.Encode(m.name), web.Encode(m.value)))
		format := "%-30s = %v\n"
		if _, number := m.value.(int); number {
			format = "%-30s = %5d\n"
		}
		fmt.Fprintf(&table, format, m.name, m.value)
	}
	if asJSON {
		return web.TextBody("{" + strings.Join(members, ",") + "}"), nil
	}
	return web.TextBody(table.String()), nil
}

func (c call) upgradeMetrics() []upgradeMetric {
	c.registry.RebuildViews()
	p := upgrade.ProgressOf(c.upgrade, c.registry)
	t := c.registry.Totals()
	persistent := map[naming.ServiceKey]int{}
	for _, s := range c.registry.ServiceStates() {
		if instances, known := p.New[s.Key]; known && !s.Ephemeral {
			persistent[s.Key] = instances
		}
	}
	owned := maps.Clone(p.Old)
	maps.DeleteFunc(owned, func(key naming.ServiceKey, _ int) bool { return c.cluster != nil && !c.registry.Owns(key.Grouped()) })
	return []upgradeMetric{
		{"upgraded", p.Upgraded}, {"isAll20XVersion", p.AllNew},
		{"isDoubleWriteEnabled", c.registry.DoubleWrites()}, {"doubleWriteDelayTaskCount", p.Waiting},
		{"serviceCountV1", len(p.Old)}, {"instanceCountV1", sum(p.Old)},
		{"serviceCountV2", len(p.New)}, {"instanceCountV2", sum(p.New)}, {"subscribeCountV2", t.Subscriptions},
		{"responsibleServiceCountV1", len(owned)}, {"responsibleInstanceCountV1", sum(owned)},
		{"ephemeralServiceCountV2", len(p.New) - len(persistent)}, {"persistentServiceCountV2", len(persistent)},
		{"ephemeralInstanceCountV2", sum(p.New) - sum(persistent)}, {"persistentInstanceCountV2", sum(persistent)},
		{"service.V1.not.in.V2", missing(p.Old, p.New)}, {"service.V2.not.in.V1", missing(p.New, p.Old)},
	}
}

func sum(instances map[naming.ServiceKey]int) (total int) {
	for _, n := range instances {
		total += n
	}
	return total
}

// missing returns the services of one data model that another one does not have, each on a line.
func missing(services, in map[naming.ServiceKey]int) string {
	var names []string
	for key := range services {
		if _, there := in[key]; !there {
			names = append(names, key.Namespace+"##"+key.Grouped())
		}
	}
	slices.Sort(names)
	return strings.Join(names, "\n")
}
