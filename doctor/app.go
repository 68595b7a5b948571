package doctor

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"os"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The settings of Spring Cloud Alibaba. Source: NacosDiscoveryProperties, NacosConfigProperties, NacosPropertySourceLocator and
// NacosConfigDataLocationResolver in that project.
const (
	commonPrefix    = "spring.cloud.nacos."
	discoveryPrefix = commonPrefix + "discovery."
	configPrefix    = commonPrefix + "config."
	defaultServer   = "127.0.0.1:8848"
)

// application finds out what the two clients of a Spring Cloud Alibaba application do.
type application struct {
	*spring.Application
	*Report
	options Options
	// err is the first property that could not be read.
	err error
}

func clientsOfApplication(o Options, report *Report) ([]client, error) {
	loaded, err := spring.Load(o.App, strings.FieldsFunc(o.Profiles, func(r rune) bool { return r == ',' || r == ' ' }), os.LookupEnv)
	if e, isUndefined := errors.AsType[*spring.UndefinedError](err); isUndefined && e.Property == "spring.profiles.active" {
		return nil, fmt.Errorf("%s: %w, or name the profile with --profile", o.App, err)
	} else if err != nil {
		return nil, err
	}
	a := &application{Application: loaded, Report: report, options: o}
	a.examined("settings of the application")
	a.state("read %s", strings.Join(a.Files, ", "))
	if len(a.Profiles) > 0 {
		a.state("profiles %s", strings.Join(a.Profiles, ", "))
	}
	a.misspelledNames()
	if !a.mentionsNacos() && o.Address.URL == "" {
		return nil, fmt.Errorf("%s: expected settings below %s*, found none: name the file or --profile that has them, or add the URL",
			o.App, commonPrefix)
	}
	clients := combine(slices.Concat(a.discoveryClient(), a.configClient()))
	a.dependencies(clients)
	if variables := a.Variables(); len(variables) > 0 {
		a.state("used the environment variables %s", strings.Join(variables, ", "))
	}
	if a.err != nil {
		return nil, fmt.Errorf("%s: %w", o.App, a.err)
	}
	return clients, nil
}

// combine makes one client of two with the same servers and account.
func combine(clients []client) []client {
	if len(clients) == 2 && clients[0].address == clients[1].address {
		clients[0].configs = clients[1].configs
		return clients[:1]
	}
	return clients
}

func (a *application) state(format string, args ...any) {
	a.Report.Application = append(a.Report.Application, fmt.Sprintf(format, args...))
}

// get returns the first of the properties that is not empty.
func (a *application) get(e *spring.Environment, names ...string) string {
	for _, name := range names {
		value, err := e.Get(name)
		if a.err = cmp.Or(a.err, err); value != "" {
			return strings.TrimSpace(value)
		}
	}
	return ""
}

// or returns what the user has named, or else reads the properties, which may need variables.
func (a *application) or(named string, e *spring.Environment, names ...string) string {
	if named != "" {
		return named
	}
	return a.get(e, names...)
}

func (a *application) isOff(e *spring.Environment, name string) bool {
	return strings.EqualFold(a.get(e, name), "false")
}

// hasSettings reports whether a file has a property below a prefix.
func hasSettings(e *spring.Environment, prefix string) bool {
	return slices.ContainsFunc(e.Names(), func(name string) bool { return strings.HasPrefix(spring.Canonical(name), prefix) })
}

func (a *application) mentionsNacos() bool {
	return a.HasProblem() || hasSettings(a.Main, commonPrefix) || len(a.imports()) > 0 ||
		a.get(a.Main, discoveryPrefix+"server-addr", commonPrefix+"server-addr") != ""
}

// connection returns a client with the address and account below a prefix, or false if it cannot connect.
func (a *application) connection(e *spring.Environment, prefix string) (client, bool) {
	address := a.options.Address
	if address.AccessKey == "" {
		address.User = a.or(address.User, e, prefix+"username", commonPrefix+"username")
		address.Password = a.or(address.Password, e, prefix+"password", commonPrefix+"password")
	}
	if address.User != "" && address.Password == "" && a.err == nil {
		a.add(Note, "app-settings", "The application has a user without a password.", prefix+"password is empty.", "Set it, or remove the user.")
	}
	if address.User == "" || address.Password == "" {
		address.User, address.Password = "", ""
		address.AccessKey, address.SecretKey = a.or(address.AccessKey, e, prefix+"access-key"), a.or(address.SecretKey, e, prefix+"secret-key")
	}
	c := client{address: address, accountSettings: commonPrefix + "username and password, or those below " + strings.TrimSuffix(prefix, ".")}
	if address.URL != "" {
		return c, true
	}
	c.address.ContextPath = cmp.Or(a.or(address.ContextPath, e, prefix+"context-path"), "/nacos")
	c.address.URL = a.get(e, prefix+"server-addr", commonPrefix+"server-addr")
	if a.get(e, prefix+"endpoint") != "" {
		a.err = cmp.Or(a.err, fmt.Errorf("%sendpoint: expected server-addr, found an address server: add the URL of a Nacos server", prefix))
	}
	if c.address.URL == "" {
		return a.withDefaultServer(c, prefix)
	}
	return c, a.checkAddress(prefix, &c.address)
}

// discoveryClient returns the client for services, or none.
func (a *application) discoveryClient() []client {
	e, wanted := a.Main, a.options.Service
	if a.isOff(e, discoveryPrefix+"enabled") || a.isOff(e, "spring.cloud.discovery.enabled") {
		level := Note
		if wanted.Name != "" {
			level = Problem
		}
		a.add(level, "app-settings", "Discovery is switched off.", discoveryPrefix+"enabled or spring.cloud.discovery.enabled is false.",
			"Remove the setting if the application should register, or find services.")
		return nil
	}
	hasAddress := a.or(a.options.Address.URL, e, discoveryPrefix+"server-addr", commonPrefix+"server-addr") != ""
	if !hasAddress && !hasSettings(e, discoveryPrefix) && wanted.Name == "" {
		a.skipped("services, for which the application has no settings")
		return nil
	}
	c, connects := a.connection(e, discoveryPrefix)
	wanted.Namespace, wanted.Group = a.or(wanted.Namespace, e, discoveryPrefix+"namespace"), a.or(wanted.Group, e, discoveryPrefix+"group")
	c.namespace = wanted.Namespace
	own := withDefaults(api.Service{
		Namespace: wanted.Namespace, Group: wanted.Group, Name: a.get(e, discoveryPrefix+"service", "spring.application.name"),
	})
	if a.registers(own) {
		a.state("registers %s at %s", describeService(own), c.address.URL)
		c.services = append(c.services, wantedService{Service: own, own: true, persistent: a.isOff(e, discoveryPrefix+"ephemeral")})
	}
	if wanted.Name != "" {
		c.services = append(c.services, wantedService{Service: withDefaults(wanted)})
	} else {
		a.skipped("the services that the application calls (--service)")
	}
	if !connects {
		return nil
	}
	return []client{c}
}

// configClient returns the client for configurations, or none. It reads those in spring.config.import, or else those that follow from
// the bootstrap files.
func (a *application) configClient() []client {
	e, imports := a.Main, a.imports()
	if a.readsConfigsEarly(imports) {
		e = a.Bootstrap
	}
	isUsed := len(imports) > 0 || hasSettings(a.Main, configPrefix) || a.options.Config.DataID != ""
	if a.isOff(a.Main, configPrefix+"enabled") || !isUsed {
		a.skipped("configurations, which the application has no settings for or has switched off")
		return nil
	}
	a.misplacedConfigSettings(imports)
	c, connects := a.connection(e, configPrefix)
	base := a.options.Config
	base.Namespace = a.or(base.Namespace, e, configPrefix+"namespace")
	base.Group = cmp.Or(a.or(base.Group, e, configPrefix+"group"), api.DefaultGroup)
	if base.Namespace == api.DefaultNamespace && a.options.Config.Namespace == "" {
		base.Namespace = a.publicNamespace()
	}
	c.namespace = base.Namespace
	extension := cmp.Or(a.get(e, configPrefix+"file-extension"), "properties")
	switch {
	case base.DataID != "":
		c.configs = []wantedConfig{{Config: base, isYAML: isYAML(base.DataID)}}
	case len(imports) > 0:
		c.configs = a.importedConfigs(base, imports)
	default:
		c.configs = slices.Concat(a.listedConfigs(e, base), a.namedConfigs(e, base, extension))
	}
	for i, wanted := range c.configs {
		if !strings.Contains(wanted.DataID, ".") {
			c.configs[i].isYAML = isYAML("." + extension)
		}
		a.state("reads %s at %s", config(wanted.Config), c.address.URL)
	}
	if !connects {
		return nil
	}
	return []client{c}
}

// readsConfigsEarly reports whether the client for configurations starts with the bootstrap file, and so sees only that.
func (a *application) readsConfigsEarly(imports []string) bool {
	return a.Bootstrap != nil && (len(imports) == 0 || len(a.importsOf(a.Bootstrap)) > 0)
}

func (a *application) imports() []string { return a.importsOf(a.Main) }

// importsOf returns the entries of spring.config.import that are for Nacos.
func (a *application) importsOf(e *spring.Environment) []string {
	all, err := e.ListOfAll("spring.config.import")
	a.err = cmp.Or(a.err, err)
	return filter(all, func(location string) bool {
		return strings.HasPrefix(strings.TrimPrefix(location, "optional:"), "nacos:")
	})
}

// importedConfigs reads entries such as optional:nacos:orders.yml?group=shop.
func (a *application) importedConfigs(base api.Config, imports []string) []wantedConfig {
	var all []wantedConfig
	for _, entry := range imports {
		location, isOptional := strings.CutPrefix(entry, "optional:")
		dataID, parameters, _ := strings.Cut(strings.TrimPrefix(strings.TrimPrefix(location, "nacos:"), "/"), "?")
		if dataID == "" || strings.Contains(dataID, "/") {
			a.add(Problem, "app-settings", "An entry of spring.config.import has no valid data id.", "It is "+entry+".",
				"Write nacos:DATA-ID, or nacos:DATA-ID?group=GROUP. The address and the namespace are below "+configPrefix+"*.")
			continue
		}
		query, _ := url.ParseQuery(parameters) // Spring also ignores what it cannot read
		c := wantedConfig{Config: api.Config{Namespace: base.Namespace, Group: cmp.Or(query.Get("group"), base.Group), DataID: dataID}}
		c.isYAML = isYAML(dataID)
		if isOptional {
			c.need = optional
		}
		all = append(all, c)
	}
	return all
}

// listedConfigs returns the shared and extension configurations, also under their former names. They do not have the group of the
// application.
func (a *application) listedConfigs(e *spring.Environment, base api.Config) []wantedConfig {
	var all []wantedConfig
	for _, list := range configLists {
		items, err := e.Objects(configPrefix+list, "data-id", "group")
		a.err = cmp.Or(a.err, err)
		for _, item := range items {
			c := api.Config{Namespace: base.Namespace, Group: cmp.Or(item["group"], api.DefaultGroup), DataID: item["data-id"]}
			all = append(all, wantedConfig{Config: c, isYAML: isYAML(c.DataID)})
		}
	}
	return all
}

var configLists = []string{"shared-configs", "shared-dataids", "extension-configs", "ext-config"}

// namedConfigs returns the configurations that follow from the name of the application and its profiles.
func (a *application) namedConfigs(e *spring.Environment, base api.Config, extension string) []wantedConfig {
	name := a.or(a.get(e, configPrefix+"prefix", configPrefix+"name"), a.Main, "spring.application.name")
	if name == "" {
		a.add(Problem, "app-settings", "The application has no name, from which its data ids follow.", "spring.application.name is not set.",
			"Set it, or "+configPrefix+"prefix.")
		return nil
	}
	ids := []string{name, name + "." + extension}
	for _, profile := range a.Profiles {
		ids = append(ids, name+"-"+profile+"."+extension)
	}
	var all []wantedConfig
	for _, base.DataID = range ids {
		all = append(all, wantedConfig{Config: base, need: implicit, isYAML: isYAML(base.DataID)})
	}
	return all
}
