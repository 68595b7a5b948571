package doctor

import (
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Source of this file: RegistryService, NacosConfiguration, ConfigurationFactory and SpringCloudAlibabaConfiguration of Seata 1.4.2 and 1.6.1.

// readSeataMapping reads as Seata does: first the configuration with all settings, then one that is named after the setting.
func (x *examination) readSeataMapping(ctx context.Context) {
	if x.Library != model.SeataConfigs || x.Mapping.Group == "" || len(x.Configs) == 0 {
		return
	}
	all := x.asSent(x.Configs[0].Config)
	single := api.Config{Namespace: all.Namespace, Group: all.Group, DataID: model.MappingInNacos + x.Mapping.Group}
	_, served := x.readConfig(ctx, all)
	x.Mapping.Cluster = x.Mapping.Format.ValueIn(served.Content, single.DataID)
	if x.Mapping.Cluster != "" {
		return
	}
	isUnreadable := model.AnyFormat.ValueIn(served.Content, single.DataID) != ""
	_, served = x.readConfig(ctx, single)
	x.Mapping.Cluster = served.Content
	if served.NotFound && isUnreadable {
		x.Mapping.WhyMissing = all.DataID + " has " + single.DataID + ", but not in a form that this Seata reads. " +
			"Seata reads data-id since 1.4.2, as properties. Since 1.5 it reads a data id that ends in .yml or .yaml as YAML."
	} else if served.NotFound {
		x.Mapping.WhyMissing = model.ConfigName(single).String() + " is not found, and is no key in " + all.DataID + ". " +
			"seata.config.type is nacos, so a mapping in the files of the application does not count."
		wanted := model.WantedConfig{Config: single, Need: model.Optional}
		isExplained := slices.ContainsFunc(x.Configs, func(c model.WantedConfig) bool { return c.DataID == single.DataID })
		if !isExplained && !x.onlyWithEmptyNamespace(ctx, Note, wanted) {
			x.explainMissing(ctx, Note, wanted)
		}
	}
}

// isKeyOfSeata reports whether a data id is a key in Seata's main configuration. Seata then needs no configuration with that id.
func (x *examination) isKeyOfSeata(ctx context.Context, dataID string) bool {
	if x.Library != model.SeataConfigs || dataID == x.Configs[0].DataID {
		return false
	}
	_, all := x.readConfig(ctx, x.asSent(x.Configs[0].Config))
	return x.Mapping.Format.ValueIn(all.Content, dataID) != ""
}

// seataCluster compares the mapping with the instances of the Seata server. Two different clients may have read them.
func (r *Report) seataCluster(all []*examination) {
	if len(doubtsOfLibrary(all, model.SeataRegistry)) > 0 { // a configuration of the application may have another group or mapping
		return
	}
	var clusters []string
	for _, x := range all {
		if x.Library == model.SeataRegistry {
			clusters = lists.AppendNew(clusters, x.clusters...)
		}
	}
	for _, x := range all {
		switch m := x.Mapping; {
		case m.WhyMissing != "":
			r.addUncertain("seata-cluster", "Seata does not find its server, because the transaction group "+m.Group+" has no cluster.",
				m.WhyMissing, "Add that setting with the cluster of the Seata server, usually default, or correct seata.tx-service-group.")
		case m.Cluster != "" && len(clusters) > 0 && !slices.Contains(clusters, m.Cluster):
			r.addUncertain("seata-cluster", "Seata looks for its server in a cluster without instances.",
				"The transaction group "+m.Group+` has the cluster "`+m.Cluster+`", and the server is in `+lists.Enumerate(clusters)+".",
				"Map the group to the cluster of the server. Upper and lower case count.")
		}
	}
}
