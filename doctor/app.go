package doctor

import (
	"cmp"
	"errors"
	"fmt"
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
	build   build
	release alibabaRelease
	// clientVersion is that of the Java client, or empty.
	clientVersion string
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
	a.readVersions()
	a.misspelledNames()
	a.pastedCharacters()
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

// readVersions takes the versions of Spring Cloud Alibaba and of the Java client from the build files.
func (a *application) readVersions() {
	if !a.IsPartial { // what follows from a release depends on all files
		a.build = readBuild(a.Files[0])
	}
	a.release = a.build.release()
	a.clientVersion = cmp.Or(a.options.Client, a.build.javaClient())
	if a.release != "" {
		a.state("is built with Spring Cloud Alibaba %s", a.release)
	}
	if a.clientVersion != a.options.Client {
		a.state("has the Java client %s; if not, name it with --client", a.clientVersion)
	}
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
		address.User = ""
		address.Password = ""
		address.AccessKey = a.or(address.AccessKey, e, prefix+"access-key")
		address.SecretKey = a.or(address.SecretKey, e, prefix+"secret-key")
	}
	c := client{
		address: address, clientVersion: a.clientVersion,
		accountSettings: commonPrefix + "username and password, or those below " + strings.TrimSuffix(prefix, "."),
	}
	servers := a.or(address.URL, e, prefix+"server-addr", commonPrefix+"server-addr")
	if a.release.lacksLogin() {
		c.loginDefects = []loginDefect{{
			effect: "Spring Cloud Alibaba " + string(a.release) + " has no settings for a user and a password, and ignores them.",
			next:   "Upgrade it to 2.1.4 or 2.2.5, or later. A newer nacos-client alone does not help.",
		}}
	} else {
		c.addLoginDefects(servers, prefix == discoveryPrefix)
	}
	if address.URL != "" {
		return c, true
	}
	c.address.ContextPath = cmp.Or(a.or(address.ContextPath, e, prefix+"context-path"), "/nacos")
	c.address.URL = servers
	if a.get(e, prefix+"endpoint") != "" {
		a.err = cmp.Or(a.err, fmt.Errorf("%sendpoint: expected server-addr, found an address server: add the URL of a Nacos server", prefix))
	}
	if c.address.URL == "" {
		return a.withDefaultServer(c, e, prefix)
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
	wanted.Namespace = a.or(wanted.Namespace, e, discoveryPrefix+"namespace")
	wanted.Group = a.or(wanted.Group, e, discoveryPrefix+"group")
	c.namespace = wanted.Namespace
	own := withDefaults(api.Service{
		Namespace: wanted.Namespace, Group: wanted.Group, Name: a.get(e, discoveryPrefix+"service", "spring.application.name"),
	})
	if a.registers(own) {
		a.hiddenInstance(e)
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
