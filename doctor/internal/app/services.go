package app

import (
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app/springboot"
	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/reports/finding"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// discoveryClient returns the client of Spring Cloud for services, or none.
func (a *application) discoveryClient() []model.Client {
	e := a.Main
	wanted := a.options.Service
	if wanted.Name != "" && (a.asksDubbo() || a.asksBootDiscovery()) {
		wanted.Group = ""
		wanted.Name = ""
	}

	if a.isOff(e, discoveryPrefix+"enabled") || a.isOff(e, "spring.cloud.discovery.enabled") {
		level := finding.Note
		if wanted.Name != "" {
			level = finding.Problem
		}
		a.add(level, "app-settings", "Discovery is switched off.", discoveryPrefix+"enabled or spring.cloud.discovery.enabled is false.",
			"Remove the setting if the application should register, or find services.")
		return nil
	}

	if !a.usesDiscovery() && wanted.Name == "" {
		a.skipped("services of Spring Cloud, for which the application has no settings")
		return nil
	}

	a.discoveryDefects()
	a.onlyReactiveDiscovery()
	c, connects := a.connection(e, discoveryPrefixes)
	wanted.Namespace = a.namedOrGet(wanted.Namespace, e, discoveryPrefix+"namespace")
	wanted.Group = a.namedOrGet(wanted.Group, e, discoveryPrefix+"group")
	if a.isResolved(wanted.Namespace, wanted.Group) {
		c.Namespace = wanted.Namespace
		a.addServices(&c, wanted)
	}

	if !connects {
		return nil
	}
	return []model.Client{c}
}

// discoveryDefects looks for settings that do not work with the release of the starter or of the client.
func (a *application) discoveryDefects() {
	group := peek(a.Main, discoveryPrefix+"group")
	if group != "" && group != api.DefaultGroup {
		a.addDefects(libraries.Alibaba.DefectsWith(string(a.release), libraries.OtherGroup, group))
	}

	if a.isSet(commonPrefix+"server-addr") && !a.isSet(discoveryPrefix+"server-addr") {
		a.addDefects(a.release.defects(libraries.OnlyCommonAddress))
	}

	const loadCache = discoveryPrefix + "naming-load-cache-at-start"
	if a.isOn(loadCache) {
		a.addDefects(libraries.JavaClient.DefectsWith(a.clientVersion, libraries.LoadsCacheAtStart, loadCache))
	}
}

// onlyReactiveDiscovery looks for a setting that is harmless only in a reactive application, such as a gateway.
func (a *application) onlyReactiveDiscovery() {
	const setting = "spring.cloud.discovery.blocking.enabled"
	if a.isOff(a.Main, setting) {
		a.add(finding.Note, "app-settings", "Only reactive code finds services: DiscoveryClient does not ask Nacos.", setting+" is false.",
			"Remove the setting, unless the application is reactive.")
	}
}

// usesDiscovery reports whether the application has, or may have, the client of Spring Cloud for services.
func (a *application) usesDiscovery() bool {
	if hasSettings(a.Main, discoveryPrefix) || a.isSet(discoveryPrefix+"server-addr") || a.dependsOn(discoveryStarter) {
		return true
	}
	lacksStarter := a.build.Exists && len(a.build.Unseen) == 0
	return a.isSet(commonPrefix+"server-addr") && !lacksStarter
}

// addServices adds the service that the application registers, and the one that the user asks for.
func (a *application) addServices(c *model.Client, wanted api.Service) {
	own := wanted
	own.Name = a.get(a.Main, discoveryPrefix+"service", "spring.application.name")
	group := strings.TrimSpace(peek(a.Main, discoveryPrefix+"group"))
	if wanted.Name != "" && model.WithDefaults(wanted).Name != own.Name && len(springboot.Placeholders(group)) == 0 {
		own.Group = group // --group is that of the other service
	}

	own = model.WithDefaults(own)
	if a.registers(own) && a.isResolved(own.Name) {
		a.hiddenInstance()
		a.registrationObstacles()
		a.secondRegistry()
		a.invalidInstance()
		a.nameIsNoHost(own.Name, false)
		a.addFact("registers %s at %s", model.DescribeService(own), c.Server())
		c.Services = append(c.Services, model.WantedService{
			Service: own, Own: true, Persistent: a.isOff(a.Main, discoveryPrefix+"ephemeral"), MayLack: a.mayLack("spring-cloud-" + discoveryStarter),
		})
	}

	if wanted.Name != "" {
		c.AskFor(model.WithDefaults(wanted), a.adviceForRoutes())
		a.serviceFlagsDiffer(peek(a.Main, discoveryPrefix+"namespace"), group)
		a.nameIsNoHost(model.WithDefaults(wanted).Name, true)
	} else if a.asked.service.Name == "" {
		a.addRoutes(c, wanted)
		a.skipped("the services that the code of the application calls (--service)")
	}
}

// hiddenInstance looks for settings with which the application registers an instance that no client uses.
func (a *application) hiddenInstance() {
	const (
		title = "Clients do not use the instance of the application."
		next  = "Remove the setting if they should."
	)
	if a.isOff(a.Main, discoveryPrefix+"instance-enabled") {
		a.add(finding.Note, "app-settings", title, discoveryPrefix+"instance-enabled is false.", next)
	}
	if weight := peek(a.Main, discoveryPrefix+"weight"); weight == "0" || weight == "0.0" {
		a.add(finding.Note, "app-settings", title, discoveryPrefix+"weight is 0.", next)
	}
}

// registers reports whether the application registers its service, and adds why not.
func (a *application) registers(own api.Service) bool {
	for _, name := range []string{discoveryPrefix + "register-enabled", "spring.cloud.service-registry.auto-registration.enabled"} {
		if a.isOff(a.Main, name) {
			a.add(finding.Note, "app-settings", "The application does not register.", name+" is false.", "Remove the setting if it should.")
			return false
		}
	}
	if own.Name == "" {
		a.addLack("app-settings", "The application does not register, because it has no name.", "spring.application.name is not set.",
			"Set it, or "+discoveryPrefix+"service.")
	}
	return own.Name != ""
}
