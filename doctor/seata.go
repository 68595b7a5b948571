package doctor

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Source of this file: RegistryService, NacosConfiguration, ConfigurationFactory and SpringCloudAlibabaConfiguration of Seata 1.4.2 and 1.6.1.

const (
	mappingInNacos = "service.vgroupMapping."
	mappingInFiles = "seata.service.vgroup-mapping."
)

// seataMapping leads from the transaction group of an application to the only cluster in which Seata looks for its server.
type seataMapping struct {
	// group and cluster are empty if they are unknown.
	group, cluster string
	// whyMissing is a sentence if the group is known to have no cluster.
	whyMissing string
	// format is that of the configuration with all settings.
	format seataFormat
}

// transactionGroup returns "" if the files do not show the group.
func (a *application) transactionGroup() string {
	group := peek(a.Main, "seata.tx-service-group", "spring.cloud.alibaba.seata.tx-service-group")
	version := a.versionOf(seataRegistry.artifact, "seata-all")
	switch {
	case len(spring.Placeholders(group)) > 0:
		return ""
	case version != "" && !isAtLeast(version, 1, 1): // the mapping had another name
		return ""
	case group == "" && hasSettings(a.Main, "seata.store."): // the application is the Seata server
		return ""
	case group != "" || !a.hasLibrary(seataRegistry):
		return group
	case isAtLeast(version, 1, 5) || version == "" && a.release.since(2021, 0, 4):
		return "default_tx_group"
	case version != "" && a.isSet("spring.application.name"):
		return peek(a.Main, "spring.application.name") + "-seata-service-group"
	}
	return ""
}

// mappingOfFiles returns the mapping of an application whose Seata has no other source of settings.
func (a *application) mappingOfFiles() seataMapping {
	m := seataMapping{group: a.transactionGroup()}
	source := cmp.Or(peek(a.Main, "seata.config.type"), "file")
	if m.group == "" || !strings.EqualFold(source, "file") {
		return seataMapping{}
	}
	mayBeElsewhere := len(a.seataFiles()) > 0 || a.mayHaveDefaultMapping(m.group)
	if mayBeElsewhere && !hasSettings(a.Main, spring.Canonical(mappingInFiles)) {
		return seataMapping{}
	}
	m.cluster = a.get(a.Main, mappingInFiles+strings.ToLower(m.group))
	if !a.isResolved(m.cluster) {
		return seataMapping{}
	}
	if m.cluster == "" {
		m.whyMissing = mappingInFiles + m.group + " is not set."
	}
	return m
}

// readSeataMapping reads as Seata does: first the configuration with all settings, then one that is named after the setting.
func (x *examination) readSeataMapping(ctx context.Context) {
	if x.library != seataConfigs || x.mapping.group == "" || len(x.configs) == 0 {
		return
	}
	all := x.asSent(x.configs[0].Config)
	single := api.Config{Namespace: all.Namespace, Group: all.Group, DataID: mappingInNacos + x.mapping.group}
	_, served := x.readConfig(ctx, all)
	x.mapping.cluster = x.mapping.format.valueIn(served.Content, single.DataID)
	if x.mapping.cluster != "" {
		return
	}
	isUnreadable := anyFormat.valueIn(served.Content, single.DataID) != ""
	_, served = x.readConfig(ctx, single)
	x.mapping.cluster = served.Content
	if served.NotFound && isUnreadable {
		x.mapping.whyMissing = all.DataID + " has " + single.DataID + ", but not in a form that this Seata reads. " +
			"Seata reads data-id since 1.4.2, as properties. Since 1.5 it reads a data id that ends in .yml or .yaml as YAML."
	} else if served.NotFound {
		x.mapping.whyMissing = config(single).String() + " is not found, and is no key in " + all.DataID + ". " +
			"seata.config.type is nacos, so a mapping in the files of the application does not count."
		wanted := wantedConfig{Config: single, need: optional}
		isExplained := slices.ContainsFunc(x.configs, func(c wantedConfig) bool { return c.DataID == single.DataID })
		if !isExplained && !x.onlyWithEmptyNamespace(ctx, Note, wanted) {
			x.explainMissing(ctx, Note, wanted)
		}
	}
}

// isKeyOfSeata reports whether a data id is a key in Seata's main configuration. Seata then needs no configuration with that id.
func (x *examination) isKeyOfSeata(ctx context.Context, dataID string) bool {
	if x.library != seataConfigs || dataID == x.configs[0].DataID {
		return false
	}
	_, all := x.readConfig(ctx, x.asSent(x.configs[0].Config))
	return x.mapping.format.valueIn(all.Content, dataID) != ""
}

// valueIn returns a setting of a configuration, or "". A text that is not valid in the format has no settings.
func (f seataFormat) valueIn(content, name string) string {
	switch f {
	case anyFormat:
		return cmp.Or(asYAML.valueIn(content, name), asProperties.valueIn(content, name))
	case asYAML:
		if documents, _ := spring.ParseYAML("", content); len(documents) > 0 {
			return documents[0][name]
		}
	case asProperties:
		settings, _ := spring.ParseProperties("", content)
		return settings[name]
	case notRead:
	}
	return ""
}

// seataCluster compares the mapping with the instances of the Seata server. Two different clients may have read them.
func (r *Report) seataCluster(all []*examination) {
	if len(doubtsOfLibrary(all, seataRegistry)) > 0 { // a configuration of the application may have another group or mapping
		return
	}
	var clusters []string
	for _, x := range all {
		if x.library == seataRegistry {
			clusters = appendNew(clusters, x.clusters...)
		}
	}
	for _, x := range all {
		switch m := x.mapping; {
		case m.whyMissing != "":
			r.addUncertain("seata-cluster", "Seata does not find its server, because the transaction group "+m.group+" has no cluster.",
				m.whyMissing, "Add that setting with the cluster of the Seata server, usually default, or correct seata.tx-service-group.")
		case m.cluster != "" && len(clusters) > 0 && !slices.Contains(clusters, m.cluster):
			r.addUncertain("seata-cluster", "Seata looks for its server in a cluster without instances.",
				"The transaction group "+m.group+` has the cluster "`+m.cluster+`", and the server is in `+enumerate(clusters)+".",
				"Map the group to the cluster of the server. Upper and lower case count.")
		}
	}
}
