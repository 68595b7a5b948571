package doctor

import (
	"cmp"
	"strings"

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
	return cmp.Or(strings.TrimSpace(peek(a.Main, seataRegistry.prefix+"application")), "seata-server")
}

func (a *application) asksSeataServer() bool {
	return a.seataUsesNacos("registry") && withDefaults(a.asked.service).Name == a.seataServer()
}

// seataRegistryClient returns the client with which Seata finds its server, or none.
func (a *application) seataRegistryClient() []client {
	if !a.seataUsesNacos("registry") {
		return nil
	}
	var named api.Service
	if a.asksSeataServer() {
		named = a.asked.service
	}
	c, connects := a.libraryClient(seataRegistry, named.Namespace)
	if !connects {
		return nil
	}
	c.addLoginAtPort80(c.writtenAddress)
	group, isKnown := a.seataRegistryGroup()
	if !isKnown && named.Group == "" {
		const reason = "The default group is SEATA_GROUP in Seata 1.3 to 1.6 and DEFAULT_GROUP in others, and the build shows no version."
		a.addUncertain("app-unresolved", "Seata may look for its server in another group.", reason, "Set "+seataRegistry.prefix+"group.")
		c.doubts = append(c.doubts, doubt{reason: reason, ids: missingServiceFindings})
	}
	a.addCalledService(&c, api.Service{Namespace: c.namespace, Group: cmp.Or(named.Group, group), Name: a.seataServer()},
		"Set "+seataRegistry.prefix+"application to the name under which the Seata server registers, if that differs. ")
	if named.Name != "" && len(c.services) > 0 {
		c.services[0].isOptional = false
		a.serviceFlagsDiffer(peek(a.Main, seataRegistry.prefix+"namespace"), group)
	}
	c.mapping = a.mappingOfFiles()
	return []client{c}
}

// seataEntries returns the configuration with all settings of Seata, and then that with the mapping of the transaction group.
func (a *application) seataEntries() []entry {
	if !a.seataUsesNacos("config") {
		return nil
	}
	group := cmp.Or(peek(a.Main, seataConfigs.prefix+"group"), seataGroup)
	all := a.libraryEntry(seataConfigs, group, peek(a.Main, seataConfigs.prefix+"data-id"))
	if all.DataID == "" { // Seata can also have each of its settings in a separate configuration
		all.DataID = "seata.properties"
		all.need = implicit
	}
	if a.transactionGroup() == "" {
		return []entry{all}
	}
	return []entry{all, a.libraryEntry(seataConfigs, group, mappingInNacos+a.transactionGroup())}
}

// seataConfigClient returns the client with which Seata reads its settings, or none. Its first configuration is that with all settings.
func (a *application) seataConfigClient() []client {
	var named api.Config
	if a.asksSeataConfig() {
		named = a.asked.config
	}
	hasNames := named.DataID != "" || a.isSet(seataConfigs.prefix+"data-id") || a.transactionGroup() != ""
	if !a.seataUsesNacos("config") || !hasNames && a.mentionsNacos() {
		return nil
	}
	c, connects := a.libraryClient(seataConfigs, named.Namespace)
	if !connects {
		return nil
	}
	all := a.seataEntries()[0]
	all.Group = cmp.Or(named.Group, all.Group)
	if all.DataID != named.DataID {
		a.addLibraryConfigs(&c, all.wantedConfig)
		if len(c.configs) == 0 { // it has a placeholder, and may hold the mapping
			return []client{c}
		}
	}
	a.addLibraryConfigs(&c, a.askedConfigs(seataConfigs, c.namespace)...)
	if named.DataID != "" && a.lacksEntry() {
		a.addWithoutEntry(&c, all.Group)
	}
	c.mapping.group = a.transactionGroup()
	c.mapping.format = a.seataFormatOf(all.DataID)
	return []client{c}
}

// seataFiles returns the files in Seata's own format.
func (a *application) seataFiles() []string {
	return filter([]string{"registry.conf", "file.conf"}, a.HasFile)
}

func (a *application) unreadSeataFiles() {
	if files := a.seataFiles(); len(files) > 0 {
		a.skipped("the settings of Seata in " + strings.Join(files, " and "))
	}
}

// missingSeataType looks for settings of Nacos that Seata does not use, because the default type is file.
func (a *application) missingSeataType() {
	if a.isOff(a.Main, "seata.enabled") || len(a.seataFiles()) > 0 {
		return
	}
	for _, prefix := range []string{"seata.registry.", "seata.config."} {
		if a.isSet(prefix+"nacos.server-addr") && !a.isSet(prefix+"type") {
			a.addUncertain("app-settings", uncertainTitle+"Seata ignores the settings below "+prefix+"nacos.*.",
				prefix+"type is not set.", "Set it to nacos.")
		}
	}
}
