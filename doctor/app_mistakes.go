package doctor

import (
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/redact"
	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/internal/suggest"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// knownSettings returns the names that decide where an application connects and what it asks for.
func knownSettings() []string {
	names := []string{commonPrefix + "server-addr", commonPrefix + "username", commonPrefix + "password"}
	for _, name := range []string{"server-addr", "namespace", "group", "username", "password"} {
		names = append(names, discoveryPrefix+name, configPrefix+name)
	}
	return append(names, configPrefix+"file-extension")
}

// misspelledNames looks for settings that Spring ignores without a word: with a wrong letter, or indented wrongly.
func (a *application) misspelledNames() {
	known := knownSettings()
	for _, written := range a.Main.Names() {
		name := spring.Canonical(written)
		if !strings.Contains(name, "nacos") || slices.ContainsFunc(known, func(k string) bool { return spring.Canonical(k) == name }) {
			continue
		}
		meant := filter(known, func(k string) bool { return isMisspelled(name, spring.Canonical(k)) && !a.isSet(k) })
		if len(meant) == 0 || strings.HasSuffix(meant[0], "server-addr") && a.isSet(commonPrefix+"server-addr") {
			continue
		}
		level := Note
		if strings.HasSuffix(meant[0], "server-addr") && !a.isSet(discoveryPrefix+"server-addr") && !a.isSet(configPrefix+"server-addr") {
			level = Problem
		}
		a.add(level, "app-settings", "Spring Cloud Alibaba ignores the setting "+written+".", meant[0]+" is not set.",
			"Correct its name or its indentation: write "+strings.Join(meant, " and ")+".")
	}
}

func (a *application) isSet(name string) bool {
	value, err := a.Main.Get(name)
	return value != "" || err != nil
}

// isMisspelled reports whether a canonical name could be written for a known one.
func isMisspelled(name, known string) bool {
	tail := strings.TrimPrefix(known, "spring.cloud.")
	withoutClient := strings.NewReplacer(".discovery.", ".", ".config.", ".").Replace(known)
	return suggest.Distance(name, known) <= 2 || name == known+"ess" || name == withoutClient ||
		strings.HasSuffix(name, "."+tail) || strings.HasPrefix(name, known+":")
}

// withDefaultServer handles a client without an address. If the other client has one, that was meant.
func (a *application) withDefaultServer(c client, prefix string) (client, bool) {
	c.address.URL = defaultServer
	other := a.get(a.Main, discoveryPrefix+"server-addr", configPrefix+"server-addr", commonPrefix+"server-addr")
	if other == "" || other == defaultServer || other == "localhost:8848" {
		return c, !a.HasProblem()
	}
	next := "Set " + prefix + "server-addr too, or only " + commonPrefix + "server-addr for both clients."
	if a.isSet(prefix+"server-addr") || a.isSet(commonPrefix+"server-addr") {
		next = "Move the address to bootstrap.yml: this client starts before application.yml is read."
	}
	a.add(Problem, "app-address", "One of the two clients of the application connects to "+defaultServer+", not to "+other+".",
		"It does not see "+prefix+"server-addr.", next)
	return c, false
}

// plainAddress matches one server in server-addr, as the Java client accepts it.
var plainAddress = regexp.MustCompile(`^(https?://)?(\[[0-9a-fA-F:.]+\]|[\w.-]+)(:\d+)?$`)

// checkAddress reports whether the servers in server-addr can be examined. It removes repeated ones, and adds the port of clients.
func (a *application) checkAddress(prefix string, address *fixtures.Address) bool {
	var servers []string
	for _, server := range strings.FieldsFunc(address.URL, func(r rune) bool { return r == ',' || r == ';' }) {
		parts := plainAddress.FindStringSubmatch(strings.TrimSpace(server))
		if parts == nil {
			a.add(Problem, "app-address", "The address of the server is not of the form host:port.",
				prefix+"server-addr has "+redact.Command(server)+".",
				"Write only the host and the port, with an ASCII colon and without a path such as /nacos, which clients add themselves. "+
					"In a .properties file, quotes and comments are part of the value.")
			return false
		}
		if parts[3] == "" {
			parts[0] += ":8848"
		}
		servers = appendNew(servers, parts[0])
	}
	address.URL = strings.Join(servers, ",")
	return true
}

// registers reports whether the application registers its service, and adds why not.
func (a *application) registers(own api.Service) bool {
	for _, name := range []string{discoveryPrefix + "register-enabled", "spring.cloud.service-registry.auto-registration.enabled"} {
		if a.isOff(a.Main, name) {
			a.add(Note, "app-settings", "The application does not register.", name+" is false.", "Remove the setting if it should.")
			return false
		}
	}
	if own.Name == "" && a.err == nil {
		a.add(Problem, "app-settings", "The application does not register, because it has no name.", "spring.application.name is not set.",
			"Set it, or "+discoveryPrefix+"service.")
	}
	return own.Name != ""
}

// misplacedConfigSettings looks for settings that are read too late, or not at all. That depends on the dependencies of the
// application, so they are notes.
func (a *application) misplacedConfigSettings(imports []string) {
	hasList := slices.ContainsFunc(configLists, func(list string) bool { return hasSettings(a.Main, configPrefix+spring.Canonical(list)) })
	switch {
	case len(imports) > 0 && hasList:
		a.add(Note, "app-settings", "Shared and extension configurations are not read together with spring.config.import.",
			"The application has both.", "Add each of them to spring.config.import.")
	case len(imports) == 0 && a.Bootstrap == nil:
		a.add(Note, "app-import", "The application reads no configurations from Nacos, unless it has further files.",
			"It has settings below "+configPrefix+"*, but no bootstrap file and no entry nacos: in spring.config.import.",
			"Add spring.config.import: nacos:DATA-ID. Before Spring Cloud 2021, move the settings to bootstrap.yml. "+
				"The data ids that it would then read were examined.")
	case a.readsConfigsEarly(imports):
		for _, name := range filter(knownSettings(), func(name string) bool { return strings.HasPrefix(name, configPrefix) }) {
			if early, _ := a.Bootstrap.Get(name); early == "" && a.isSet(name) {
				a.add(Note, "app-import", "A setting comes too late for the client of configurations.", name+" is not in the bootstrap file.",
					"Move it there.")
			}
		}
	}
}

// publicNamespace returns what the application sends for the namespace public. Since late 2022, Spring Cloud Alibaba sends an
// empty one, because servers before 3.0 need that.
func (a *application) publicNamespace() string {
	if generation(a.options.Client) == 1 {
		return api.DefaultNamespace
	}
	a.add(Note, "public-namespace", "Older releases of Spring Cloud Alibaba do not find configurations with the namespace public.",
		configPrefix+"namespace is public, and servers before 3.0 have them under the empty id.", "Remove the setting.")
	return ""
}
