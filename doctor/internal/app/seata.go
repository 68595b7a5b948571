package app

import (
	"cmp"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app/springboot"
	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// seataUsesNacos reports whether Nacos is the "registry" or the "config" of Seata.
func (a *application) seataUsesNacos(part string) bool {
	return !a.isOff(a.Main, "seata.enabled") && strings.EqualFold(peek(a.Main, "seata."+part+".type"), "nacos")
}

func (a *application) seataServer() string {
	if a.seataIsBefore(1, 2) {
		return "serverAddr" // the name was a constant
	}
	return cmp.Or(strings.TrimSpace(peek(a.Main, model.SeataRegistry.Prefix+"application")), "seata-server")
}

func (a *application) asksSeataServer() bool {
	return a.seataUsesNacos("registry") && model.WithDefaults(a.asked.service).Name == a.seataServer()
}

// seataRegistryClient returns the client with which Seata finds its server, or none.
func (a *application) seataRegistryClient() []model.Client {
	if !a.seataUsesNacos("registry") {
		return nil
	}

	var named api.Service
	if a.asksSeataServer() {
		named = a.asked.service
	}

	c, connects := a.libraryClient(model.SeataRegistry, named.Namespace)
	if !connects {
		return nil
	}

	c.AddLoginAtPort80(c.WrittenAddress)
	group, isKnown := a.seataRegistryGroup()
	if !isKnown && named.Group == "" {
		const reason = "The default group is SEATA_GROUP in Seata 1.3 to 1.6 and DEFAULT_GROUP in others, and the build shows no version."
		a.addUncertain("app-unresolved", "Seata may look for its server in another group.", reason, "Set "+model.SeataRegistry.Prefix+"group.")
		c.Doubts = append(c.Doubts, model.Doubt{Reason: reason, IDs: model.MissingServiceFindings})
	}

	a.addCalledService(&c, api.Service{Namespace: c.Namespace, Group: cmp.Or(named.Group, group), Name: a.seataServer()},
		"Set "+model.SeataRegistry.Prefix+"application to the name under which the Seata server registers, if that differs. ")
	if named.Name != "" && len(c.Services) > 0 {
		c.Services[0].IsOptional = false
		a.serviceFlagsDiffer(peek(a.Main, model.SeataRegistry.Prefix+"namespace"), group)
	}

	c.Mapping = a.mappingOfFiles()
	return []model.Client{c}
}

// seataEntries returns the configuration with all settings of Seata, and then that with the mapping of the transaction group.
func (a *application) seataEntries() []entry {
	if !a.seataUsesNacos("config") {
		return nil
	}

	group := cmp.Or(peek(a.Main, model.SeataConfigs.Prefix+"group"), seataGroup)
	all := a.libraryEntry(model.SeataConfigs, group, peek(a.Main, model.SeataConfigs.Prefix+"data-id"))
	if all.DataID == "" { // Seata can also have each of its settings in a separate configuration
		all.DataID = "seata.properties"
		all.Need = model.Implicit
	}

	if a.transactionGroup() == "" {
		return []entry{all}
	}
	return []entry{all, a.libraryEntry(model.SeataConfigs, group, model.MappingInNacos+a.transactionGroup())}
}

// seataConfigClient returns the client with which Seata reads its settings, or none. Its first configuration is that with all settings.
func (a *application) seataConfigClient() []model.Client {
	var named api.Config
	if a.asksSeataConfig() {
		named = a.asked.config
	}

	hasNames := named.DataID != "" || a.isSet(model.SeataConfigs.Prefix+"data-id") || a.transactionGroup() != ""
	if !a.seataUsesNacos("config") || (!hasNames && a.mentionsNacos()) {
		return nil
	}

	c, connects := a.libraryClient(model.SeataConfigs, named.Namespace)
	if !connects {
		return nil
	}

	all := a.seataEntries()[0]
	all.Group = cmp.Or(named.Group, all.Group)
	if all.DataID != named.DataID {
		a.addLibraryConfigs(&c, all.WantedConfig)
		if len(c.Configs) == 0 { // it has a placeholder, and may hold the mapping
			return []model.Client{c}
		}
	}

	a.addLibraryConfigs(&c, a.askedConfigs(model.SeataConfigs, c.Namespace)...)
	if named.DataID != "" && a.lacksEntry() {
		a.addWithoutEntry(&c, all.Group)
	}

	c.Mapping.Group = a.transactionGroup()
	c.Mapping.Format = a.seataFormatOf(all.DataID)
	return []model.Client{c}
}

// seataFiles returns the files in Seata's own format that doctor has not read.
func (a *application) seataFiles() []string {
	return lists.Filter([]string{seataConf, "file.conf"}, func(name string) bool {
		wasRead := name == seataConf && a.usesSeataConf
		return a.FindFile(name) != "" && !wasRead
	})
}

func (a *application) unreadSeataFiles() {
	if files := a.seataFiles(); len(files) > 0 {
		a.skipped("the settings of Seata in " + strings.Join(files, " and "))
	}
}

// checkSeataType looks for settings of Nacos that Seata does not use, because the default type is file.
func (a *application) checkSeataType() {
	if a.isOff(a.Main, "seata.enabled") || a.usesSeataConf || len(a.seataFiles()) > 0 {
		return
	}
	for _, prefix := range []string{"seata.registry.", "seata.config."} {
		if a.isSet(prefix+"nacos.server-addr") && !a.isSet(prefix+"type") {
			a.addUncertain("app-settings", model.UncertainTitle+"Seata ignores the settings below "+prefix+"nacos.*.",
				prefix+"type is not set.", "Set it to nacos.")
		}
	}
}

const mappingInFiles = "seata.service.vgroup-mapping."

// transactionGroup returns "" if the files do not show the group.
func (a *application) transactionGroup() string {
	group := peek(a.Main, "seata.tx-service-group", "spring.cloud.alibaba.seata.tx-service-group")
	version := a.seataVersion()
	switch {
	case len(springboot.Placeholders(group)) > 0:
		return ""
	case version != "" && !libraries.IsAtLeast(version, 1, 1): // the mapping had another name
		return ""
	case group == "" && hasSettings(a.Main, "seata.store."): // the application is the Seata server
		return ""
	case group != "" || !a.hasLibrary(model.SeataRegistry) || a.usesSeataConf: // only the starter has a default
		return group
	case libraries.IsAtLeast(version, 1, 5):
		return "default_tx_group"
	case version != "" && a.isSet("spring.application.name"):
		return peek(a.Main, "spring.application.name") + "-seata-service-group"
	}
	return ""
}

// mappingOfFiles returns the mapping of an application whose Seata has no other source of settings.
func (a *application) mappingOfFiles() model.SeataMapping {
	m := model.SeataMapping{Group: a.transactionGroup()}
	source := cmp.Or(peek(a.Main, "seata.config.type"), "file")
	if m.Group == "" || !strings.EqualFold(source, "file") {
		return model.SeataMapping{}
	}

	mayBeElsewhere := a.usesSeataConf || len(a.seataFiles()) > 0 || a.mayHaveDefaultMapping(m.Group)
	if mayBeElsewhere && !hasSettings(a.Main, spring.Canonical(mappingInFiles)) {
		return model.SeataMapping{}
	}

	m.Cluster = a.get(a.Main, mappingInFiles+strings.ToLower(m.Group))
	if !a.isResolved(m.Cluster) {
		return model.SeataMapping{}
	}
	if m.Cluster == "" {
		m.WhyMissing = mappingInFiles + m.Group + " is not set."
	}
	return m
}
