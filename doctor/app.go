package doctor

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/project"
	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// The settings of Spring Cloud Alibaba. Source: NacosDiscoveryProperties, NacosConfigProperties, NacosPropertySourceLocator,
// NacosConfigDataLocationResolver and NacosPropertiesPrefixer in that project.
const (
	commonPrefix    = "spring.cloud.nacos."
	discoveryPrefix = commonPrefix + "discovery."
	configPrefix    = commonPrefix + "config."
)

// prefixes say where the settings of a client are. Some settings can also be below the prefix that both clients have in common.
type prefixes struct{ own, common, purpose string }

var (
	discoveryPrefixes = prefixes{own: discoveryPrefix, common: commonPrefix, purpose: "services"}
	configPrefixes    = prefixes{own: configPrefix, common: commonPrefix, purpose: "configurations"}
	// bootPrefixes are those of the client for configurations in an application without Spring Cloud.
	bootPrefixes = prefixes{own: "spring.nacos.config.", common: "spring.nacos.", purpose: "configurations"}
)

// names returns both names of a setting, the one that wins first.
func (p prefixes) names(setting string) []string {
	return []string{p.own + setting, p.common + setting}
}

// application finds out what the Nacos clients of a Spring application do.
type application struct {
	*spring.Application
	*Report
	options Options
	asked   question
	build   project.Build
	release alibabaRelease
	// clientVersion is that of the Java client, or empty.
	clientVersion string
	config        prefixes
	// unseen names what can give the application settings and dependencies that its files do not show.
	unseen []string
	// placeholders are those without a value, in the settings that were needed.
	placeholders []string
	// lacksAddress is true if the address of a client has such a placeholder.
	lacksAddress bool
	// err is a setting that makes an examination impossible.
	err error
}

func clientsOfApplication(o Options, report *Report) ([]client, error) {
	a, err := loadApplication(o, report)
	if err != nil {
		return nil, err
	}
	a.encodings()
	a.misspelledNames()
	a.misspelledProfile()
	a.pastedCharacters()
	a.wrongValues()
	a.missingScheme()
	a.missingSeataType()
	a.unreadSeataFiles()
	a.assignFlags()
	clients, err := a.clients()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", o.App, err)
	}
	a.doubtClientVersion(clients)
	a.dependencies(clients)
	a.missingValues()
	if variables := a.Variables(); len(variables) > 0 {
		a.state("used the environment variables %s", strings.Join(variables, ", "))
	}
	return clients, nil
}

// loadApplication reads the build and the files, and says what it has found.
func loadApplication(o Options, report *Report) (*application, error) {
	path := o.App
	modules := project.Applications(path)
	if len(modules) > 1 {
		return nil, fmt.Errorf("%s: expected one application, found %d modules: name one of them with --app:\n%s",
			path, len(modules), strings.Join(modules, "\n"))
	}
	if len(modules) == 1 {
		path = modules[0]
	}
	profiles := strings.FieldsFunc(o.Profiles, func(r rune) bool { return r == ',' || r == ' ' })
	build := project.Read(path, profiles)
	loaded, err := spring.Load(path, spring.Options{
		Profiles: profiles, Variables: os.LookupEnv, Classpath: build.Resources, Filter: build.Filter,
	})
	if e, isUndefined := errors.AsType[*spring.UndefinedError](err); isUndefined && e.Property == spring.ActiveProfiles {
		return nil, fmt.Errorf("%s: %w, or name the profile with --profile", o.App, err)
	} else if err != nil {
		return nil, err
	}
	a := &application{Application: loaded, Report: report, options: o}
	if !a.IsPartial { // what follows from a build depends on all files
		a.build = build
	}
	a.examined("settings of the application")
	a.state("read %s", strings.Join(a.Files, ", "))
	if len(a.Profiles) > 0 {
		a.state("profiles %s", strings.Join(a.Profiles, ", "))
	}
	if len(build.Profiles) > 0 {
		a.state("is built with the Maven profiles %s", strings.Join(build.Profiles, ", "))
	}
	a.readVersions()
	a.config = a.prefixesOfConfigs()
	a.unseen = a.unseenSources()
	return a, nil
}

// clients returns the clients that can be examined.
func (a *application) clients() ([]client, error) {
	var clients []client
	if a.mentionsNacos() {
		clients = slices.Concat(a.ownClients(), a.libraryClients())
	} else {
		clients, a.err = a.onlyLibraryClients()
	}
	clients = append(clients, a.borrowedClient(clients)...)
	a.missingEntry()
	a.lostProviders()
	if a.err == nil && a.lacksAddress && len(clients) == 0 {
		return nil, fmt.Errorf("expected the address of a server, found placeholders without a value: %s. %s",
			strings.Join(a.placeholders, ", "), a.placeholderAdvice())
	}
	return clients, a.err
}

// ownClients returns the clients for the configurations and the services of the application itself.
func (a *application) ownClients() []client {
	if a.hasOnlyBootStarters() && a.options.Config.DataID == "" {
		return slices.Concat(a.bootConfigClients(a.options.Config), a.bootDiscoveryClient(a.options.Service), a.dubboClients())
	}
	forConfigs := a.configClient()
	before := len(a.Findings)
	clients := slices.Concat(combine(a.discoveryClient(), forConfigs), a.dubboClients())
	a.overridable = slices.Clone(a.Findings[before:])
	var named api.Service
	if a.asksBootDiscovery() {
		named = a.options.Service
	}
	return slices.Concat(clients, a.bootConfigClients(api.Config{}), a.bootDiscoveryClient(named))
}

func (a *application) mentionsNacos() bool {
	return a.HasProblem() || a.mentionsSpringCloud() || a.usesConfigs() || len(a.dubboRegistries()) > 0 || a.hasOnlyBootStarters() ||
		a.asked.config.DataID != "" || a.asksSeataServer()
}

// mentionsSpringCloud reports whether the files or the build have a client of Spring Cloud Alibaba.
func (a *application) mentionsSpringCloud() bool {
	return hasSettings(a.Main, commonPrefix) || len(a.importsOf(a.Main)) > 0 || a.dependsOn(discoveryStarter) ||
		a.dependsOn(configStarter) || a.addressOfSpringCloud() != ""
}

// addressOfSpringCloud returns the address that one of the clients of Spring Cloud Alibaba has, or "".
func (a *application) addressOfSpringCloud() string {
	return peek(a.Main, slices.Concat(discoveryPrefixes.names("server-addr"), a.config.names("server-addr"))...)
}

// clientWithoutSettings examines the server that the user has named, for an application whose settings are somewhere else.
func (a *application) clientWithoutSettings() ([]client, error) {
	const expected = "settings below " + commonPrefix + "*, spring.nacos.*, nacos.config.*, nacos.discovery.* or dubbo.registry.*"
	if a.options.Address.URL == "" {
		if a.registryLacksScheme() {
			return nil, errors.New("expected the address of a Nacos server, found a registry without a scheme: " + schemeAdvice)
		}
		next := "name the file or --profile that has them, or add the URL"
		if others := a.OtherProfiles("nacos"); len(others) > 0 {
			next = "name one of the profiles " + enumerate(others) + " with --profile, or add the URL"
		}
		if files := a.seataFiles(); len(files) > 0 {
			next += " (doctor does not read " + enumerate(files) + ")"
		}
		return nil, fmt.Errorf("expected %s, found none: %s", expected, next)
	}
	a.addUncertain("app-unresolved", "The files do not say what the application asks Nacos for.", "They have no "+expected+".",
		"Name the values with --namespace, --group, --service, --data-id and --user. "+logAdvice)
	c := clientOfFlags(a.options)
	c.clientVersion = a.clientVersion
	if c.address.User == "" {
		c.doubts = []doubt{{reason: "The application may have an account that doctor has not found.", ids: accountFindings}}
	}
	return []client{c}, nil
}

// combine makes one client of two with the same servers and account. Each list has at most one client.
func combine(forServices, forConfigs []client) []client {
	clients := slices.Concat(forServices, forConfigs)
	if len(clients) == 2 && clients[0].address == clients[1].address {
		clients[0].configs = clients[1].configs
		clients[0].lateAccountAdvice = clients[1].lateAccountAdvice
		clients[0].doubts = slices.Concat(clients[0].doubts, clients[1].doubts)
		return clients[:1]
	}
	return clients
}

func (a *application) state(format string, args ...any) {
	a.Report.Application = append(a.Report.Application, fmt.Sprintf(format, args...))
}

// peek returns the first of the properties that is not empty. Placeholders without a value stay in the text.
func peek(e *spring.Environment, names ...string) string {
	for _, name := range names {
		if value, _ := e.Get(name); value != "" {
			return value
		}
	}
	return ""
}

// get is peek for a value that the examination needs, so that its placeholders are reported.
func (a *application) get(e *spring.Environment, names ...string) string {
	value := strings.TrimSpace(peek(e, names...))
	a.isResolved(value)
	return value
}

// or returns what the user has named, or else reads the properties.
func (a *application) or(named string, e *spring.Environment, names ...string) string {
	if named != "" {
		return named
	}
	return a.get(e, names...)
}

func (a *application) isSet(name string) bool { return peek(a.Main, name) != "" }

func (a *application) isOn(name string) bool { return strings.EqualFold(a.get(a.Main, name), "true") }

func (a *application) isOff(e *spring.Environment, name string) bool {
	return strings.EqualFold(a.get(e, name), "false")
}

// hasSettings reports whether a file has a property below a prefix.
func hasSettings(e *spring.Environment, prefix string) bool {
	return slices.ContainsFunc(e.Names(), func(name string) bool { return strings.HasPrefix(spring.Canonical(name), prefix) })
}

// readVersions takes the versions of Spring Cloud Alibaba and of the Java client from the build.
func (a *application) readVersions() {
	a.release = releaseOf(a.build)
	a.clientVersion = cmp.Or(a.options.Client, javaClientOf(a.build), a.clientOfLibraries())
	if a.release != "" {
		a.state("is built with Spring Cloud Alibaba %s", a.release)
	}
	if a.release.isNewerThanKnown() {
		a.state("is examined as if it had %s, the newest release that doctor knows", newestRelease())
	}
	if a.clientVersion != a.options.Client {
		a.state("has the Java client %s; if not, name it with --client", a.clientVersion)
	}
}
