package app

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// settingsOf returns where a library has its settings.
func settingsOf(l model.Library) prefixes {
	return prefixes{own: l.Prefix, common: cmp.Or(l.Parent, l.Prefix)}
}

// sentinelDataID matches the setting with the data id of a data source, and has its prefix.
var sentinelDataID = regexp.MustCompile(`^(spring\.cloud\.sentinel\.datasource\.[^.]+\.nacos\.)data-?[iI]d$`)

const seataGroup = "SEATA_GROUP"

func (a *application) libraryClients() []model.Client {
	return slices.Concat(a.clientsOfEntries(a.sentinelEntries()), a.seataRegistryClient(), a.seataConfigClient(), a.dubboStores())
}

// onlyLibraryClients returns the clients of an application whose files show none for its own services and configurations.
func (a *application) onlyLibraryClients() ([]model.Client, error) {
	before := len(a.Findings)
	clients := a.libraryClients()
	isExplained := len(a.Findings) > before || len(a.placeholders) > 0
	hasURL := a.options.Address.URL != ""
	service := a.options.Service.Name
	for i, c := range clients {
		if unseen := slices.Concat(a.unseen, a.seataFiles()); c.WrittenAddress == "" && len(unseen) > 0 {
			clients[i].Doubts = append(clients[i].Doubts, model.Doubt{Reason: "The address of the server may come from " + lists.Enumerate(unseen) + "."})
		}
	}

	if (len(clients) == 0 && (hasURL || !isExplained)) || (hasURL && service != "") {
		ofFlags, err := a.clientWithoutSettings()
		return append(clients, ofFlags...), err
	}

	const title = "The files show only the clients of libraries."
	if service != "" {
		a.addUncertain("app-unresolved", title, "None of them looks for "+service+", so it was not examined.",
			"To examine it, add the URL of the server, with --namespace and --group.")
	}

	if others := a.OtherProfiles("nacos"); len(a.Profiles) == 0 && len(others) > 0 {
		a.addUncertain("app-unresolved", title, "Profiles that are not active mention Nacos: "+lists.Enumerate(others)+".",
			"If the application runs with one of them, name it with --profile.")
	}

	a.skipped("services and configurations of the application itself, for which it has no settings")
	return clients, nil
}

// libraryEntry returns a configuration without which the application starts.
func (a *application) libraryEntry(l model.Library, group, dataID string) entry {
	namespace := peek(a.Main, settingsOf(l).names("namespace")...)
	c := api.Config{Namespace: strings.TrimSpace(namespace), Group: strings.TrimSpace(group), DataID: strings.TrimSpace(dataID)}
	return entry{library: l, WantedConfig: model.WantedConfig{Config: c, Need: model.Optional}}
}

// sentinelEntries returns the data sources from which Sentinel reads rules.
func (a *application) sentinelEntries() []entry {
	var all []entry
	for _, name := range a.Main.Names() {
		parts := sentinelDataID.FindStringSubmatch(name)
		if parts == nil || a.isOff(a.Main, "spring.cloud.sentinel.enabled") {
			continue
		}
		l := model.Library{Name: "Sentinel", Prefix: parts[1], Artifact: "sentinel-datasource-nacos", IsAuxiliary: true}
		all = append(all, a.libraryEntry(l, cmp.Or(peek(a.Main, l.Prefix+"group-id"), api.DefaultGroup), peek(a.Main, name)))
	}
	return all
}

// clientsOfEntries returns a client for each entry.
func (a *application) clientsOfEntries(entries []entry) []model.Client {
	var clients []model.Client
	for _, e := range entries {
		var named api.Config
		if a.asks(e.library) {
			named = a.asked.config
		}
		c, connects := a.libraryClient(e.library, named.Namespace)
		if !connects {
			continue
		}
		if a.asks(e.library) {
			a.addLibraryConfigs(&c, a.askedConfigs(e.library, c.Namespace)...)
		} else {
			a.addLibraryConfigs(&c, e.WantedConfig)
		}
		clients = append(clients, c)
	}
	return clients
}

// libraryClient returns a client with the address, the account and the namespace of a library, or false if it cannot be examined.
// A namespace that the user has named replaces that of the files.
func (a *application) libraryClient(l model.Library, namedNamespace string) (model.Client, bool) {
	c := model.Client{Address: a.options.Address, ClientVersion: a.clientVersion, Library: l, AccountSettings: l.Prefix + "username and password"}
	if a.usesSeataConf && l.Artifact == model.SeataRegistry.Artifact {
		c.Doubts = append(c.Doubts, model.Doubt{Reason: "These settings are in " + seataConf + ", which a starter for Seata would replace."})
	} else if !a.hasLibrary(l) {
		if a.build.Exists && len(a.build.Unseen) == 0 {
			a.needs(l.Artifact, "The settings below "+l.Prefix+"* may have no effect.")
			return c, false
		}
		c.Doubts = append(c.Doubts, model.Doubt{Reason: "These settings count only if the application has " + l.Artifact + "."})
	}

	a.readAccount(&c, a.Main, settingsOf(l))
	c.Namespace = a.namedOrGet(namedNamespace, a.Main, settingsOf(l).names("namespace")...)
	c.WrittenAddress = cmp.Or(c.Address.URL, peek(a.Main, settingsOf(l).names("server-addr")...))
	if c.Address.URL == "" {
		c.Address.ContextPath = cmp.Or(a.namedOrGet(c.Address.ContextPath, a.Main, settingsOf(l).names("context-path")...), "/nacos")
		c.Address.URL = a.libraryServers(l)
	}
	return c, c.Address.URL != "" && a.isResolved(c.Namespace, c.Address.ContextPath)
}

// hasLibrary reports whether the build names a library, or the starter of Spring Cloud Alibaba that brings Seata.
func (a *application) hasLibrary(l model.Library) bool {
	return a.build.DependsOn(l.Artifact) || (l.Artifact == model.SeataRegistry.Artifact && a.build.DependsOn("alibaba-seata"))
}

// libraryServers returns the servers of a library with their ports, or "" if they are unknown or wrong.
func (a *application) libraryServers(l model.Library) string {
	setting := l.Prefix + "server-addr"
	written := a.get(a.Main, settingsOf(l).names("server-addr")...)
	other := a.addressOfSpringCloud()
	switch {
	case !a.isResolved(written):
		a.lacksAddress = true
		return ""
	case peek(a.Main, settingsOf(l).names("endpoint")...) != "":
		a.skipped("the client of " + l.Name + ", which asks an address server")
		return ""
	case written != "":
		return a.withPorts(setting, written)
	case other == "" || isDefaultServer.MatchString(other):
		return defaultServer
	}

	a.addUncertain("app-address", model.UncertainTitle+l.Name+" does not connect to "+redact.Command(other)+".", setting+" is not set.",
		"Set it: "+l.Name+" has its own client, which does not get the settings of Spring Cloud.")
	return ""
}

// addLibraryConfigs adds configurations in the namespace of the client.
func (a *application) addLibraryConfigs(c *model.Client, configs ...model.WantedConfig) {
	for _, wanted := range configs {
		if wanted.DataID == "" || !a.isResolved(wanted.Group, wanted.DataID) {
			continue
		}
		wanted.Namespace = c.Namespace
		if wanted.Need != model.Implicit {
			a.addFact("reads %s at %s, with the client of %s", model.ConfigName(wanted.Config), c.Server(), c.Library.Name)
		}
		c.Configs = append(c.Configs, wanted)
	}
}
