package doctor

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// configClient returns the client for configurations, or none.
func (a *application) configClient() []client {
	switch {
	case a.isOff(a.Main, configPrefix+"enabled") || !a.usesConfigs() && !a.build.dependsOn(configStarter):
		a.skipped("configurations, which the application has no settings for or has switched off")
		return nil
	case a.failsImportCheck():
		return nil
	}
	a.unreadConfigs()
	e := a.configEnvironment()
	if !a.seesSettings(e) {
		return nil
	}
	c, connects := a.connection(e, configPrefix)
	base := a.options.Config
	base.Namespace = a.or(base.Namespace, e, a.configNames("namespace")...)
	base.Group = cmp.Or(a.or(base.Group, e, a.configNames("group")...), api.DefaultGroup)
	if base.Namespace == api.DefaultNamespace && a.options.Config.Namespace == "" {
		base.Namespace = a.publicNamespace()
	}
	c.namespace = base.Namespace
	c.configs = a.wantedConfigs(e, base)
	verb := "reads"
	if len(a.imports()) == 0 && !a.HasBootstrap && !a.certainlyBootstraps() {
		verb = "would read"
	}
	for _, wanted := range c.configs {
		a.state("%s %s at %s", verb, config(wanted.Config), c.address.URL)
	}
	if !connects {
		return nil
	}
	return []client{c}
}

// usesConfigs reports whether the files or the user ask for configurations. The starter also connects without that.
func (a *application) usesConfigs() bool {
	return len(a.importsOf(a.Main)) > 0 || hasSettings(a.Main, configPrefix) || a.options.Config.DataID != ""
}

// certainlyBootstraps reports whether the application has a bootstrap phase, even if it has no file for it.
func (a *application) certainlyBootstraps() bool {
	return a.release.alwaysBootstraps() || a.build.dependsOn(bootstrapStarter)
}

// readsInBootstrap reports whether the application reads the shared and extension configurations, and those that follow from its
// name. Beside imports, a bootstrap file alone does not show that.
func (a *application) readsInBootstrap() bool {
	return !a.release.needsImports() && (a.certainlyBootstraps() || a.HasBootstrap && len(a.imports()) == 0)
}

// configEnvironment returns the settings with which the client is created. There is only one, so its first use decides.
func (a *application) configEnvironment() *spring.Environment {
	e := a.Main
	if a.readsInBootstrap() || len(a.imports()) > 0 && len(a.importsOf(a.Bootstrap)) > 0 {
		e = a.Bootstrap
	}
	if len(a.imports()) > 0 && hasImport(e.BeforeProfileFiles) {
		return e.BeforeProfileFiles
	}
	return e
}

// hasImport is also true for an import that cannot be read yet, because of a placeholder.
func hasImport(e *spring.Environment) bool {
	all, err := e.ListOfAll("spring.config.import")
	return err != nil || slices.ContainsFunc(all, isImportFromNacos)
}

// configNames returns the names of a setting of the client, the one that wins first.
func (a *application) configNames(setting string) []string {
	if len(a.imports()) > 0 && !a.readsInBootstrap() {
		return []string{configPrefix + setting, commonPrefix + setting}
	}
	return []string{configPrefix + setting}
}

// wantedConfigs returns what the application reads. If the release is unknown, that includes what it would read with a bootstrap file.
func (a *application) wantedConfigs(e *spring.Environment, base api.Config) []wantedConfig {
	extension := cmp.Or(a.get(e, a.configNames("file-extension")...), "properties")
	if base.DataID != "" {
		return []wantedConfig{{Config: base, format: cmp.Or(formatOf(base.DataID), extension)}}
	}
	all := a.importedConfigs(base, extension)
	if a.usesConfigs() && (a.readsInBootstrap() || a.release == "" && len(a.imports()) == 0) {
		all = slices.Concat(all, a.listedConfigs(e, base), a.namedConfigs(e, base, extension))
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

func (a *application) importsOf(e *spring.Environment) []string {
	all, err := e.ListOfAll("spring.config.import")
	a.err = cmp.Or(a.err, err)
	return filter(all, isImportFromNacos)
}

func isImportFromNacos(location string) bool {
	return strings.HasPrefix(strings.TrimPrefix(location, "optional:"), "nacos:")
}

// importedConfigs reads entries such as optional:nacos:orders.yml?group=shop.
func (a *application) importedConfigs(base api.Config, extension string) []wantedConfig {
	var all []wantedConfig
	for _, entry := range a.imports() {
		location, isOptional := strings.CutPrefix(entry, "optional:")
		dataID, parameters, _ := strings.Cut(strings.TrimPrefix(strings.TrimPrefix(location, "nacos:"), "/"), "?")
		if dataID == "" || strings.Contains(dataID, "/") {
			a.add(Problem, "app-settings", "An entry of spring.config.import has no valid data id.", "It is "+entry+".",
				"Write nacos:DATA-ID, or nacos:DATA-ID?group=GROUP. The address and the namespace are below "+configPrefix+"*.")
			continue
		}
		query, _ := url.ParseQuery(parameters) // Spring also ignores what it cannot read
		if query.Has("namespace") {
			a.add(Note, "app-settings", "The namespace in an entry of spring.config.import is ignored.", "It is "+entry+".",
				"Set "+configPrefix+"namespace: all configurations of an application are in one namespace.")
		}
		c := wantedConfig{
			Config: api.Config{Namespace: base.Namespace, Group: cmp.Or(query.Get("group"), base.Group), DataID: dataID},
			format: cmp.Or(formatOf(dataID), extension),
		}
		if isOptional {
			c.need = optional
		}
		all = append(all, c)
	}
	return all
}

var configLists = []string{"shared-configs", "shared-dataids", "extension-configs", "ext-config"}

// listedConfigs returns the shared and extension configurations, also under their former names. They have neither the group nor the
// extension of the application.
func (a *application) listedConfigs(e *spring.Environment, base api.Config) []wantedConfig {
	var all []wantedConfig
	for _, list := range configLists {
		items, err := e.Objects(configPrefix+list, "data-id", "group")
		a.err = cmp.Or(a.err, err)
		for _, item := range items {
			c := api.Config{Namespace: base.Namespace, Group: cmp.Or(item["group"], api.DefaultGroup), DataID: item["data-id"]}
			all = append(all, wantedConfig{Config: c, format: cmp.Or(formatOf(c.DataID), "properties")})
		}
	}
	return all
}

// namedConfigs returns the configurations that follow from the name of the application and its profiles.
func (a *application) namedConfigs(e *spring.Environment, base api.Config, extension string) []wantedConfig {
	name := a.or(a.get(e, configPrefix+"prefix", configPrefix+"name"), a.Main, "spring.application.name")
	if name == "" {
		if len(a.imports()) == 0 {
			a.add(Problem, "app-settings", "The application has no name, from which its data ids follow.", "spring.application.name is not set.",
				"Set it, or "+configPrefix+"prefix.")
		}
		return nil
	}
	ids := []string{name, name + "." + extension}
	for _, profile := range a.Profiles {
		ids = append(ids, name+"-"+profile+"."+extension)
	}
	var all []wantedConfig
	for _, base.DataID = range ids {
		all = append(all, wantedConfig{Config: base, need: implicit, format: extension})
	}
	return all
}

// publicNamespace returns what the application sends for the namespace public. Later releases send an empty one, because servers
// before 3.0 need that.
func (a *application) publicNamespace() string {
	if a.release.keepsPublic() || generation(a.clientVersion) == 1 {
		return api.DefaultNamespace
	}
	if a.release == "" {
		a.add(Note, "public-namespace", "Older releases of Spring Cloud Alibaba do not find configurations with the namespace public.",
			configPrefix+"namespace is public, and servers before 3.0 have them under the empty id.", "Remove the setting.")
	}
	return ""
}
