package app

import (
	"cmp"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// usesBootStarter is false for an application that defines nacos.config.server-addr, for example, only to use it in a placeholder.
func (a *application) usesBootStarter(l model.Library) bool {
	address := l.Prefix + "server-addr"
	return a.hasLibrary(l) || (a.isSet(address) && !a.Main.IsReferredTo(address))
}

// hasOnlyBootStarters reports whether the service and the configuration that the user has named are those of these starters.
func (a *application) hasOnlyBootStarters() bool {
	return (a.usesBootStarter(model.BootConfigs) || a.usesBootStarter(model.BootDiscovery)) && !a.mentionsSpringCloud()
}

// bootClient returns the client of a starter, or false if the application does not use the starter or the client cannot be examined.
func (a *application) bootClient(l model.Library, namedNamespace string) (model.Client, bool) {
	if !a.usesBootStarter(l) {
		return model.Client{}, false
	}
	c, connects := a.libraryClient(l, namedNamespace)
	if c.ClientVersion != "1.2.0" { // its defect with the context path needs Spring Cloud Alibaba
		c.AddLoginDefects(c.WrittenAddress, l == model.BootDiscovery)
	}
	return c, connects
}

// asksBootDiscovery reports whether the named service is looked up with the starter, because Spring Cloud has no client for it.
func (a *application) asksBootDiscovery() bool {
	return a.usesBootStarter(model.BootDiscovery) && !a.usesDiscovery()
}

// bootEntries returns the configurations in nacos.config.data-id or data-ids.
func (a *application) bootEntries() []entry { return a.bootEntriesOf(model.BootConfigs) }

// bootExtensions returns the configurations in nacos.config.ext-config. An item inherits the connection and the namespace, but not the group.
func (a *application) bootExtensions() []entry {
	var all []entry
	for _, item := range a.Main.Objects(model.BootConfigs.Prefix+"ext-config", "data-id", "data-ids") {
		l := model.BootConfigs
		l.Parent = l.Prefix
		l.Prefix = item.Name + "."
		all = append(all, a.bootEntriesOf(l)...)
	}
	return all
}

func (a *application) bootEntriesOf(l model.Library) []entry {
	ids := peek(a.Main, l.Prefix+"data-id", l.Prefix+"data-ids")
	if ids == "" || !a.usesBootStarter(model.BootConfigs) {
		return nil
	}
	var all []entry
	for id := range strings.SplitSeq(ids, ",") {
		e := a.libraryEntry(l, cmp.Or(peek(a.Main, l.Prefix+"group"), api.DefaultGroup), id)
		e.Format = cmp.Or(strings.ToLower(peek(a.Main, l.Prefix+"type")), model.FormatOf(e.DataID), "properties")
		all = append(all, e)
	}
	return all
}

// askedExtensions returns the items of nacos.config.ext-config that the user has named.
func (a *application) askedExtensions() []entry {
	return lists.Filter(a.asked.entries, func(e entry) bool { return e.library.Parent == model.BootConfigs.Prefix })
}

// bootConfigClients returns the clients for configurations. place has the namespace and the group that replace those of the files.
func (a *application) bootConfigClients(place api.Config) []model.Client {
	if a.asksBootConfig() {
		place = a.asked.config
	}
	return append(a.bootConfigClient(place), a.clientsOfEntries(a.askedExtensions())...)
}

// bootConfigClient returns the client for configurations, or none. named is what the user has asked for.
func (a *application) bootConfigClient(named api.Config) []model.Client {
	c, connects := a.bootClient(model.BootConfigs, named.Namespace)
	if !connects {
		return nil
	}

	prefix := model.BootConfigs.Prefix
	ids := a.get(a.Main, prefix+"data-id", prefix+"data-ids")
	if (ids != "" || len(a.askedExtensions()) > 0) && !a.isOn(prefix+"bootstrap.enable") && !a.isOn(prefix+"bootstrap.log-enable") {
		a.addUncertain("app-import", "The application does not read the data ids in its settings, unless its code names them.",
			prefix+"bootstrap.enable is not true.", "Set it to true.")
	}

	a.ignoredContextPath()
	if a.asked.config.DataID == "" {
		a.skipped("the data ids in the code of the application and in " + prefix + "ext-config (--data-id)")
	}

	switch {
	case a.asks(model.BootConfigs):
		a.addLibraryConfigs(&c, a.askedConfigs(model.BootConfigs, c.Namespace)...)
	case named.DataID != "":
		a.addWithoutEntry(&c, cmp.Or(peek(a.Main, prefix+"group"), api.DefaultGroup))
	default:
		for _, e := range a.bootEntries() {
			e.Group = cmp.Or(named.Group, e.Group)
			a.addLibraryConfigs(&c, e.WantedConfig)
		}
	}
	return []model.Client{c}
}

// ignoredContextPath is a note, because the command line or the code can give the client its context path.
func (a *application) ignoredContextPath() {
	path := strings.Trim(peek(a.Main, model.BootConfigs.Prefix+"context-path"), "/")
	if path == "" || path == "nacos" {
		return
	}

	const usualVersion = "0.2" // for a build that shows none
	version := cmp.Or(a.versionOf(model.BootConfigs.Artifact), usualVersion)
	a.addDefects(libraries.BootStarter.DefectsWith(version, libraries.OtherContextPath, path))
}

// bootDiscoveryClient returns the client for services, or none. named is what the user has asked for.
func (a *application) bootDiscoveryClient(named api.Service) []model.Client {
	c, connects := a.bootClient(model.BootDiscovery, named.Namespace)
	if !connects {
		return nil
	}

	prefix := model.BootDiscovery.Prefix
	own := model.WithDefaults(api.Service{
		Namespace: c.Namespace,
		Group:     a.get(a.Main, prefix+"register.group-name"),
		Name:      a.get(a.Main, prefix+"register.service-name", "spring.application.name"),
	})
	switch {
	case !a.isOn(prefix + "auto-register"):
		a.add(finding.Note, "app-settings", "The application does not register, unless its code does so.", prefix+"auto-register is not true.",
			"Set it to true if the application should register. The starter has that setting since 0.2.3.")
	case own.Name == "":
		a.addLack("app-settings", "The application does not start, because it has no name to register.",
			"spring.application.name is not set.", "Set it, or "+prefix+"register.service-name.")
	case a.isResolved(own.Group, own.Name):
		a.registrationObstacles()
		a.addFact("registers %s at %s", model.DescribeService(own), c.Server())
		c.Services = append(c.Services, model.WantedService{
			Service: own, Own: true, Persistent: a.isOff(a.Main, prefix+"register.ephemeral"), MayLack: a.mayLack(model.BootDiscovery.Artifact),
		})
	}

	if named.Name != "" && !a.asksDubbo() {
		named.Namespace = c.Namespace
		if named.Name == own.Name && a.isResolved(own.Group) {
			named.Group = cmp.Or(named.Group, own.Group)
			a.serviceFlagsDiffer(peek(a.Main, prefix+"namespace"), own.Group)
		}
		c.AskFor(model.WithDefaults(named), "")
	}
	return []model.Client{c}
}
