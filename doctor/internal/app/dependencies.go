package app

import (
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app/project"
	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
)

// The ends of the names of artifacts.
const (
	configStarter    = "starter-alibaba-nacos-config"
	discoveryStarter = "starter-alibaba-nacos-discovery"
	bootstrapStarter = "spring-cloud-starter-bootstrap"
	// configLibrary is the client for configurations without Spring Cloud.
	configLibrary       = "spring-alibaba-nacos-config"
	LoadBalancerStarter = "spring-cloud-starter-loadbalancer"
)

var (
	webServer   = regexp.MustCompile(`starter-(web|gateway|jersey|data-rest|netflix-zuul|dubbo)`)
	gateway     = regexp.MustCompile(`starter-gateway`)
	springCloud = regexp.MustCompile(`^spring-cloud-`)
)

func (a *application) dependsOnAny(names *regexp.Regexp) bool {
	return slices.ContainsFunc(a.build.Dependencies, func(d project.Artifact) bool { return names.MatchString(d.Name) })
}

// dependsOn reports whether the build has an artifact. Up to 2.2.0, the code of a starter was in an artifact without that word.
func (a *application) dependsOn(artifact string) bool {
	return a.build.DependsOn(artifact) || a.build.DependsOn(strings.Replace(artifact, "starter-alibaba", "cloud-alibaba", 1))
}

// checkDependencies compares the build with what the clients need.
func (a *application) checkDependencies(clients []model.Client) {
	a.bootstrapFile()
	if !a.build.Exists {
		a.skipped("the dependencies, the code and the command line of the application")
		return
	}

	a.examined("build files")
	a.skipped("the dependencies of libraries, the code and the command line of the application")
	readsConfigs := slices.ContainsFunc(clients, func(c model.Client) bool { return len(c.Configs) > 0 && c.Library.Name == "" })
	if readsConfigs && a.usesConfigs() && !a.build.DependsOn(configLibrary) {
		a.needs(configStarter, "The application may lack the client for configurations.")
	}
	if hasSettings(a.Main, discoveryPrefix) {
		a.needs(discoveryStarter, "The application may lack the client for services.")
	}
	if a.dependsOn(discoveryStarter) && !a.dependsOnAny(webServer) {
		a.needs("spring-boot-starter-web", "The application may lack a web server, without which it does not register.")
	}
	if a.build.Packaging == "pom" {
		a.addUncertain("app-dependency", "Maven does not copy the resources of this module, so the application may start without its files.",
			"Its pom.xml has the packaging pom.", "Remove that element, unless the module is only a parent of others.")
	}

	a.loadBalancer()
	a.mismatchedVersions()
	a.conflictingLibraries()
}

// conflictingLibraries looks for dependencies that do harm in any version. Source: alibaba/nacos#4049 and #7707.
func (a *application) conflictingLibraries() {
	if a.build.DependsOn("nacos-config") && a.build.DependsOn("nacos-naming") { // the module builds a whole server
		return
	}

	hasClient := false
	for _, d := range a.build.Dependencies {
		switch {
		case d.Name == "nacos-client" || strings.Contains(d.Name, "starter-alibaba-nacos"):
			hasClient = true
		case d.Name == "nacos-api" && !hasClient && libraries.Major(a.clientVersion) > 1: // the first one on the class path wins
			a.addUncertain("app-dependency", "The Java client may fail to connect, with NoSuchMethodError for RequestGrpc.",
				"The build has nacos-api before nacos-client, which has other classes of the same names.",
				"Remove nacos-api, unless the client has the classifier pure.")
		case d.Group == "com.alibaba.nacos" && (d.Name == "nacos-config" || d.Name == "nacos-naming"):
			a.addUncertain("app-dependency", "The application depends on a part of the Nacos server, which is no client.",
				"The build has "+d.Group+":"+d.Name+".", "Replace it with a starter or with nacos-client.")
		case d.Name == "spring-cloud-starter-netflix-ribbon":
			a.addDefects(a.release.defects(libraries.HasRibbon))
		}
	}
}

// needs adds a note if the build does not name an artifact. Another dependency may bring it.
func (a *application) needs(artifact, effect string) {
	if !a.dependsOn(artifact) {
		a.addUncertain("app-dependency", effect, "Its build files do not name "+artifact+".", "Add it, unless another dependency brings it.")
	}
}

// bootstrapFile finds out whether the settings in a bootstrap file count.
func (a *application) bootstrapFile() {
	defects := a.release.defects(libraries.HasBootstrapFile)
	switch {
	case !hasSettings(a.Bootstrap, commonPrefix) || a.release.alwaysBootstraps():
	case len(defects) > 0:
		a.addDefects(defects)
	case a.build.Exists:
		a.needs(bootstrapStarter, "The bootstrap file may not be read: since Spring Cloud 2020, that needs a dependency.")
	default:
		a.skipped("whether it reads its bootstrap file, which since Spring Cloud 2020 needs " + bootstrapStarter)
	}
}

// loadBalancer looks for calls by the name of a service. Since Spring Cloud 2020, the starter for services brings no load balancer.
func (a *application) loadBalancer() {
	if a.release.before(2020) || !a.usesDiscovery() || a.build.DependsOn(LoadBalancerStarter) || a.build.DependsOn("cloud-loadbalancer") {
		return
	}

	hasRoutes := slices.ContainsFunc(a.Main.Names(), func(name string) bool {
		value := peek(a.Main, name)
		isLocator := strings.HasSuffix(name, ".discovery.locator.enabled") && value == "true"
		return strings.HasPrefix(name, "spring.cloud.gateway.") && (strings.HasPrefix(value, "lb:") || isLocator)
	})
	isGateway := a.dependsOnAny(gateway)
	callsService := a.options.Service.Name != "" && !a.asksDubbo() && (a.release != "" || a.dependsOnAny(springCloud))

	switch {
	case hasRoutes && isGateway && a.release != "":
		a.addLack("app-dependency", "The gateway answers 503 for its lb:// routes, because it has no load balancer.",
			"Its build files do not name "+LoadBalancerStarter+".", "Add it: since Spring Cloud 2020, the starter for services does not bring it.")
	case hasRoutes || isGateway || a.build.DependsOn("starter-openfeign") || callsService:
		a.needs(LoadBalancerStarter, "The application may lack a load balancer, without which it cannot call a service by its name.")
	}
}
