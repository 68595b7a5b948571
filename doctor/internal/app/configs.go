package app

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app/springboot"
	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// prefixesOfConfigs returns where the application has the settings for configurations. That depends on whether it has the starter of
// Spring Cloud, or only the library below it. If the build does not say, the files do.
func (a *application) prefixesOfConfigs() prefixes {
	switch {
	case a.dependsOn(configStarter) || a.release.before(2023, 0, 1, 3):
		return configPrefixes
	case a.build.DependsOn(configLibrary) && len(a.build.Unseen) == 0:
		return bootPrefixes
	case hasSettings(a.Main, ConfigPrefix):
		return configPrefixes
	case hasSettings(a.Main, bootPrefixes.own) || (a.isSet(bootPrefixes.common+"server-addr") && len(a.imports()) > 0):
		return bootPrefixes
	}
	return configPrefixes
}

// configClient returns the client for configurations, or none.
func (a *application) configClient() []model.Client {
	switch {
	case a.isSwitchedOff() || (!a.usesConfigs() && !a.dependsOn(configStarter)):
		a.skipped("configurations of Spring Cloud, which the application has no settings for or has switched off")
		return nil
	case a.failsImportCheck():
		return nil
	}

	a.unreadConfigs()
	e := a.configEnvironment()
	late, starts := a.lateSettings(e)
	if !starts {
		return nil
	}

	c, connects := a.connection(e, a.config)
	a.reportLate(e, late)
	if !a.hasAccount(e) && a.hasAccount(a.Main) {
		c.LateAccountAdvice = a.tooLateAdvice(e)
	}

	base := a.configPlace(e, a.options.Config)
	if a.isResolved(base.Namespace) {
		c.Namespace = base.Namespace
	}

	c.Configs = lists.Filter(a.wantedConfigs(e, base), func(w model.WantedConfig) bool { return a.isResolved(w.Namespace, w.Group, w.DataID) })
	verb := "reads"
	if (len(a.imports()) == 0 && !a.readsInBootstrap()) || (base.DataID != "" && a.lacksEntry()) {
		verb = "would read"
	}

	for i, wanted := range c.Configs {
		a.addFact("%s %s at %s", verb, model.ConfigName(wanted.Config), c.Server())
		if a.isOff(e, a.config.own+"refresh-enabled") {
			c.Configs[i].WhyNotRefreshed = a.config.own + "refresh-enabled is false."
		}
	}

	a.notRefreshed(c.Configs)
	if !connects {
		return nil
	}
	return []model.Client{c}
}

// configPlace completes what the user has named with the namespace and the group of the client.
func (a *application) configPlace(e *springboot.Environment, named api.Config) api.Config {
	place := named
	place.Namespace = a.namedOrGet(named.Namespace, e, a.configNames("namespace")...)
	place.Group = cmp.Or(a.namedOrGet(named.Group, e, a.configNames("group")...), api.DefaultGroup)
	if place.Namespace == api.DefaultNamespace && named.Namespace == "" {
		place.Namespace = a.publicNamespace()
	}
	return place
}

// hasSpringConfigs reports whether the application has, or may have, the client of Spring Cloud for configurations.
func (a *application) hasSpringConfigs() bool {
	return len(a.importsOf(a.Main)) > 0 || hasSettings(a.Main, a.config.own) || a.dependsOn(configStarter) ||
		peek(a.Bootstrap, commonPrefix+"server-addr") != ""
}

// usesConfigs reports whether the files or the user ask for configurations. The starter also connects without that.
func (a *application) usesConfigs() bool {
	return len(a.importsOf(a.Main)) > 0 || hasSettings(a.Main, a.config.own) || a.options.Config.DataID != ""
}

// certainlyBootstraps reports whether the application has a bootstrap phase, even if it has no file for it.
func (a *application) certainlyBootstraps() bool {
	return a.release.alwaysBootstraps() || a.build.DependsOn(bootstrapStarter)
}

// readsInBootstrap reports whether the application reads the shared and extension configurations, and those that follow from its
// name. Beside imports, a bootstrap file alone does not show that.
func (a *application) readsInBootstrap() bool {
	return !a.release.needsImports() && (a.certainlyBootstraps() || (a.HasBootstrap && len(a.imports()) == 0))
}

// configEnvironment returns the settings with which the client is created. There is only one, so its first use decides.
func (a *application) configEnvironment() *springboot.Environment {
	switch {
	case !a.readsInBootstrap() && len(a.imports()) > 0:
		return a.importEnvironment()
	case !a.readsInBootstrap():
		return a.Main
	case len(a.imports()) > 0 && len(a.importsOf(a.Bootstrap.BeforeProfileFiles)) > 0:
		return a.Bootstrap.BeforeProfileFiles
	}
	return a.Bootstrap
}

// importEnvironment returns the settings that Spring knows when it comes to the first import from Nacos.
func (a *application) importEnvironment() *springboot.Environment {
	for _, e := range []*springboot.Environment{a.Bootstrap.BeforeProfileFiles, a.Bootstrap, a.Main.BeforeProfileFiles} {
		if len(a.importsOf(e)) > 0 {
			return e
		}
	}
	return a.Main
}

// configNames returns the names of a setting of the client, the one that wins first.
func (a *application) configNames(setting string) []string {
	if len(a.imports()) > 0 && !a.readsInBootstrap() {
		return a.config.names(setting)
	}
	return []string{a.config.own + setting}
}

// wantedConfigs returns the configuration that the user has named, or else all.
func (a *application) wantedConfigs(e *springboot.Environment, base api.Config) []model.WantedConfig {
	switch {
	case base.DataID == "":
		return a.configsOfFiles(e, base)
	case a.lacksEntry():
		return []model.WantedConfig{{Config: base, Format: cmp.Or(model.FormatOf(base.DataID), a.fileExtension(e))}}
	}
	return a.askedConfigs(model.Library{}, base.Namespace)
}

func (a *application) fileExtension(e *springboot.Environment) string {
	return cmp.Or(a.get(e, a.configNames("file-extension")...), "properties")
}

// configsOfFiles returns what the application reads. If the release is unknown, that includes what it would read with a bootstrap file.
func (a *application) configsOfFiles(e *springboot.Environment, base api.Config) []model.WantedConfig {
	extension := a.fileExtension(e)
	all := a.importedConfigs(base, extension)
	if a.usesConfigs() && (a.readsInBootstrap() || (a.release == "" && len(a.imports()) == 0)) {
		all = slices.Concat(all, a.listedConfigs(e, base), a.namedConfigs(e, base, extension))
	}
	for i := range all {
		all[i].IsPropertySource = true
	}
	return all
}

// imports returns the entries of spring.config.import that the application gets from Nacos.
func (a *application) imports() []string {
	if a.release.lacksImports() {
		return nil
	}
	return a.importsOf(a.Main)
}

func (a *application) importsOf(e *springboot.Environment) []string {
	all, _ := e.ListOfAll(springboot.Imports) // placeholders without a value stay in the entries
	return lists.Filter(all, isImportFromNacos)
}

func isImportFromNacos(location string) bool {
	return strings.HasPrefix(strings.TrimPrefix(location, "optional:"), "nacos:")
}

// importedConfigs reads entries such as optional:nacos:orders.yml?group=shop.
func (a *application) importedConfigs(base api.Config, extension string) []model.WantedConfig {
	var all []model.WantedConfig
	for _, entry := range a.imports() {
		location, isOptional := strings.CutPrefix(entry, "optional:")
		dataID, parameters, _ := strings.Cut(strings.TrimPrefix(strings.TrimPrefix(location, "nacos:"), "/"), "?")
		if dataID == "" || strings.Contains(dataID, "/") {
			a.add(finding.Problem, "app-settings", "An entry of spring.config.import has no valid data id.", "It is "+entry+".",
				"Write nacos:DATA-ID, or nacos:DATA-ID?group=GROUP. The address and the namespace are below "+a.config.own+"*.")
			continue
		}
		query, _ := url.ParseQuery(parameters) // Spring also ignores what it cannot read
		if query.Has("namespace") {
			a.add(finding.Note, "app-settings", "The namespace in an entry of spring.config.import is ignored.", "It is "+entry+".",
				"Set "+a.config.own+"namespace: all configurations of an application are in one namespace.")
		}
		c := model.WantedConfig{
			Config: api.Config{Namespace: base.Namespace, Group: cmp.Or(query.Get("group"), base.Group), DataID: dataID},
			Format: cmp.Or(model.FormatOf(dataID), extension),
		}
		if query.Has("refreshEnabled") && !strings.EqualFold(query.Get("refreshEnabled"), "true") {
			c.WhyNotRefreshed = "The entry in spring.config.import has refreshEnabled=" + query.Get("refreshEnabled") + "."
		}
		if isOptional {
			c.Need = model.Optional
		}
		all = append(all, c)
	}
	return all
}

var configLists = []string{"shared-configs", "shared-dataids", "extension-configs", "ext-config"}

// listedConfigs returns the shared and extension configurations, also under their former names. They have neither the group nor the
// extension of the application.
func (a *application) listedConfigs(e *springboot.Environment, base api.Config) []model.WantedConfig {
	var all []model.WantedConfig
	for _, list := range configLists {
		for _, item := range e.Objects(a.config.own+list, "data-id", "group", "refresh") {
			if item.Fields["data-id"] == "" {
				a.addLack("app-settings", "The application does not start, because a shared or an extension configuration has no data id.",
					item.Name+".data-id is not set.", "Set it, or correct its name or its indentation.")
				continue
			}
			c := api.Config{Namespace: base.Namespace, Group: cmp.Or(item.Fields["group"], api.DefaultGroup), DataID: item.Fields["data-id"]}
			all = append(all, model.WantedConfig{
				Config: c, Format: cmp.Or(model.FormatOf(c.DataID), "properties"),
				WhyNotRefreshed: a.whyNotRefreshed(e, item), GroupAdvice: a.groupAdvice(list),
			})
		}
	}
	return all
}

// groupAdvice says how to set the group of an item in one of configLists.
func (a *application) groupAdvice(list string) string {
	rule := "Shared and extension configurations do not inherit " + a.config.own + "group. "
	if list == "shared-dataids" {
		return rule + "Those in shared-dataids are always in " + api.DefaultGroup + ": publish it there, or move it to ext-config with a group."
	}
	return rule + "Set group beside data-id in its item of " + list + "."
}

// whyNotRefreshed returns "" if the application listens to a shared or an extension configuration.
func (a *application) whyNotRefreshed(e *springboot.Environment, item springboot.Object) string {
	refreshable, _ := e.List(a.config.own + "refreshable-dataids") // a placeholder matches no data id
	switch {
	case len(item.Ignored) > 0:
		return item.Name + " itself has a value, so Spring ignores its " + strings.Join(item.Ignored, " and ") + ". " +
			"The data id belongs in " + item.Name + ".data-id."
	case strings.EqualFold(item.Fields["refresh"], "true") || slices.Contains(refreshable, item.Fields["data-id"]):
		return ""
	}
	return "A shared or an extension configuration is refreshed only if its item has refresh: true."
}

// namedConfigs returns the configurations that follow from the name of the application and its profiles.
func (a *application) namedConfigs(e *springboot.Environment, base api.Config, extension string) []model.WantedConfig {
	name := a.namedOrGet(a.get(e, a.config.own+"prefix", a.config.own+"name"), a.Main, "spring.application.name")
	if name == "" {
		if len(a.imports()) == 0 {
			a.addLack("app-settings", "The application has no name, from which its data ids follow.", "spring.application.name is not set.",
				"Set it, or "+a.config.own+"prefix.")
		}
		return nil
	}

	var ids []string
	if !a.release.needsExtension() {
		ids = append(ids, name)
	}

	ids = append(ids, name+"."+extension)
	for _, profile := range a.Profiles {
		ids = append(ids, name+"-"+profile+"."+extension)
	}

	var all []model.WantedConfig
	for _, base.DataID = range ids {
		all = append(all, model.WantedConfig{Config: base, Need: model.Implicit, Format: extension})
	}
	return all
}

// publicNamespace returns what the application sends for the namespace public. Later releases send an empty one, because servers
// before 3.0 need that.
func (a *application) publicNamespace() string {
	if a.release.keepsPublic() || libraries.Major(a.clientVersion) == 1 {
		return api.DefaultNamespace
	}
	if a.release == "" {
		a.add(finding.Note, "public-namespace", "Older releases of Spring Cloud Alibaba do not find configurations with the namespace public.",
			a.config.own+"namespace is public, and servers before 3.0 have them under the empty id.", "Remove the setting.")
	}
	return ""
}
