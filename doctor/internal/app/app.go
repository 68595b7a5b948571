// Package app finds out from the files of a Java application which Nacos clients it has, and what is wrong with its settings.
// It sends no request: package doctor examines the servers for these clients.
//
// The rules about frameworks are complete. For other causes, "nacos-tck client watch" shows what the application really does.
package app

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app/project"
	"github.com/nacos-tck/nacos-tck/doctor/internal/app/springboot"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Options say which application to examine.
type Options struct {
	model.Flags
	// Path is a configuration file, a folder with such files, or the folder of a project.
	Path string
	// Profiles are the active profiles of Spring and of Maven, separated by commas.
	Profiles string
}

// application finds out what the Nacos clients of a Spring application do.
type application struct {
	*springboot.Application
	*Result
	options Options
	asked   question
	build   project.Build
	release alibabaRelease
	// clientVersion is the version of the Java client, or empty.
	clientVersion string
	config        prefixes
	// unseen names what can give the application settings and dependencies that its files do not show.
	unseen []string
	// placeholders lists the placeholders without a value in the settings that were needed.
	placeholders []string
	// lacksAddress is true if the address of a client has such a placeholder.
	lacksAddress bool
	// usesSeataConf is true if the settings of Seata come from registry.conf.
	usesSeataConf bool
	// err is a setting that makes an examination impossible.
	err error
}

// Examine reads the files of an application. It returns an error if they cannot be read, or name no server.
func Examine(o Options) (*Result, error) {
	a, err := loadApplication(o)
	if err != nil {
		return nil, err
	}

	a.checkEncodings()
	a.checkSpelling()
	a.checkProfileSpelling()
	a.checkPastedCharacters()
	a.checkValues()
	a.checkDubboScheme()
	a.checkSeataType()
	a.unreadSeataFiles()

	a.assignFlags()
	clients, err := a.clients()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", o.Path, err)
	}

	a.doubtClientVersion(clients)
	a.checkDependencies(clients)
	a.reportPlaceholders()
	if variables := a.Variables(); len(variables) > 0 {
		a.addFact("used the environment variables %s", strings.Join(variables, ", "))
	}

	a.Clients = clients
	return a.Result, nil
}

// loadApplication reads the build and the files, and says what it has found.
func loadApplication(o Options) (*application, error) {
	path := o.Path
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
	loaded, err := springboot.Load(path, springboot.Options{
		Profiles: profiles, Variables: os.LookupEnv, Classpath: build.Resources, Filter: build.Filter,
	})
	if e, isUndefined := errors.AsType[*springboot.UndefinedError](err); isUndefined && e.Property == springboot.ActiveProfiles {
		return nil, fmt.Errorf("%s: %w, or name the profile with --profile", o.Path, err)
	} else if err != nil {
		return nil, err
	}

	a := &application{Application: loaded, Result: &Result{}, options: o}
	if !a.IsPartial { // what follows from a build depends on all files
		a.build = build
	}

	a.examined("settings of the application")
	a.addFact("read %s", strings.Join(a.Files, ", "))
	if len(a.Profiles) > 0 {
		a.addFact("profiles %s", strings.Join(a.Profiles, ", "))
	}
	if len(build.Profiles) > 0 {
		a.addFact("is built with the Maven profiles %s", strings.Join(build.Profiles, ", "))
	}

	a.readVersions()
	a.readSeataConf()
	a.config = a.prefixesOfConfigs()
	a.unseen = a.unseenSources()
	return a, nil
}

// clients returns the clients that can be examined.
func (a *application) clients() ([]model.Client, error) {
	var clients []model.Client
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
func (a *application) ownClients() []model.Client {
	if a.hasOnlyBootStarters() && a.options.Config.DataID == "" {
		return slices.Concat(a.bootConfigClients(a.options.Config), a.bootDiscoveryClient(a.options.Service), a.dubboClients())
	}
	forConfigs := a.configClient()
	before := len(a.Findings)
	clients := slices.Concat(combine(a.discoveryClient(), forConfigs), a.dubboClients())
	a.Overridable = slices.Clone(a.Findings[before:])
	var named api.Service
	if a.asksBootDiscovery() {
		named = a.options.Service
	}
	return slices.Concat(clients, a.bootConfigClients(api.Config{}), a.bootDiscoveryClient(named))
}

func (a *application) mentionsNacos() bool {
	return a.hasProblem() || a.mentionsSpringCloud() || a.usesConfigs() || len(a.dubboRegistries()) > 0 || a.hasOnlyBootStarters() ||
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
func (a *application) clientWithoutSettings() ([]model.Client, error) {
	const expected = "settings below " + commonPrefix + "*, spring.nacos.*, nacos.config.*, nacos.discovery.* or dubbo.registry.*"
	if a.options.Address.URL == "" {
		if a.registryLacksScheme() {
			return nil, errors.New("expected the address of a Nacos server, found a registry without a scheme: " + schemeAdvice)
		}
		next := "name the file or --profile that has them, or add the URL"
		if others := a.OtherProfiles("nacos"); len(others) > 0 {
			next = "name one of the profiles " + lists.Enumerate(others) + " with --profile, or add the URL"
		}
		if files := a.seataFiles(); len(files) > 0 {
			next += " (doctor does not read " + lists.Enumerate(files) + ")"
		}
		return nil, fmt.Errorf("expected %s, found none: %s", expected, next)
	}

	a.addUncertain("app-unresolved", "The files do not say what the application asks Nacos for.", "They have no "+expected+".",
		"Name the values with --namespace, --group, --service, --data-id and --user. "+model.LogAdvice)
	c := model.ClientOfFlags(a.options.Flags)
	c.ClientVersion = a.clientVersion
	if c.Address.User == "" {
		c.Doubts = []model.Doubt{{Reason: "The application may have an account that doctor has not found.", IDs: model.AccountFindings}}
	}
	return []model.Client{c}, nil
}

// combine makes one client of two with the same servers and account. Each list has at most one client.
func combine(forServices, forConfigs []model.Client) []model.Client {
	clients := slices.Concat(forServices, forConfigs)
	if len(clients) == 2 && clients[0].Address == clients[1].Address {
		clients[0].Configs = clients[1].Configs
		clients[0].LateAccountAdvice = clients[1].LateAccountAdvice
		clients[0].Doubts = slices.Concat(clients[0].Doubts, clients[1].Doubts)
		return clients[:1]
	}
	return clients
}

// readVersions takes the versions of Spring Cloud Alibaba and of the Java client from the build.
func (a *application) readVersions() {
	a.release = releaseOf(a.build)
	a.clientVersion = cmp.Or(a.options.Client, javaClientOf(a.build), a.clientOfLibraries())
	if a.release != "" {
		a.addFact("is built with Spring Cloud Alibaba %s", a.release)
	}
	if a.release.isNewerThanKnown() {
		a.addFact("is examined as if it had %s, the newest release that doctor knows", newestRelease())
	}
	if a.clientVersion != a.options.Client {
		a.addFact("has the Java client %s; if not, name it with --client", a.clientVersion)
	}
}
