package app

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app/springboot"
	"github.com/nacos-tck/nacos-tck/doctor/internal/lists"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/spring"
	"github.com/nacos-tck/nacos-tck/reports/finding"
)

// failsImportCheck reports whether the starter for configurations stops the application, and adds that.
func (a *application) failsImportCheck() bool {
	check := a.config.own + "import-check.enabled"
	mayBootstrap := a.HasBootstrap || a.certainlyBootstraps() ||
		a.isSet("spring.cloud.bootstrap.enabled") || a.isSet("spring.config.use-legacy-processing")
	if !a.release.since(2021, 0, 4) || !a.dependsOn(configStarter) || mayBootstrap || len(a.imports()) > 0 || a.isOff(a.Main, check) {
		return false
	}
	a.addLack("app-import", "The application does not start, because it imports no configuration from Nacos.",
		"It has spring-cloud-"+configStarter+", but no bootstrap file and no entry nacos: in spring.config.import.",
		"Add spring.config.import: nacos:DATA-ID. If it has no configurations in Nacos, remove the dependency or set "+check+" to false.")
	return true
}

// isSwitchedOff reports whether the application reads no configurations because of a setting, and adds what that does to its imports.
func (a *application) isSwitchedOff() bool {
	setting := a.config.own + "enabled"
	if len(a.imports()) == 0 {
		isOff := a.isOff(a.Main, setting)
		if isOff {
			a.add(finding.Note, "app-settings", "The application reads no configurations from Nacos.", setting+" is false.",
				"Remove the setting if it should.")
		}
		return isOff
	}

	if !a.isOff(a.importEnvironment(), setting) {
		return false
	}

	const next = "Remove that setting, or the entries nacos: in spring.config.import."
	required := lists.Filter(a.imports(), func(entry string) bool { return !strings.HasPrefix(entry, "optional:") })
	if len(required) > 0 {
		a.add(finding.Problem, "app-import", "The application does not start, because it imports from Nacos with the client switched off.",
			setting+" is false, so Spring takes "+required[0]+" for a file that does not exist.", next)
	} else {
		a.addUncertain("app-import", "The application does not get the configurations that it imports.",
			setting+" is false. With Spring Boot 2, an optional entry with parameters such as ?group= also stops the application.", next)
	}
	return true
}

// unreadConfigs looks for settings that name configurations in a way that the application does not follow.
func (a *application) unreadConfigs() {
	hasSetting := func(name string) bool { return hasSettings(a.Main, a.config.own+spring.Canonical(name)) }
	hasList := slices.ContainsFunc(configLists, hasSetting)
	addUnread := a.addUncertain // code may also read configurations, with the address and namespace of the settings
	if a.release != "" && (hasList || hasSetting("file-extension") || hasSetting("prefix")) {
		addUnread = a.addLack
	}

	switch imports := a.imports(); {
	case len(imports) < len(a.importsOf(a.Main)):
		level := finding.Problem
		if a.HasBootstrap && a.readsInBootstrap() { // the application may get all that it needs in that way
			level = finding.Note
		}
		a.add(level, "app-import", "This release of Spring Cloud Alibaba does not import configurations.",
			"It is "+string(a.release)+", and nacos: in spring.config.import needs 2021.0.1.0.",
			"Upgrade it, or name the configurations in bootstrap.yml, in "+a.config.own+"extension-configs.")
	case a.readsInBootstrap() || !a.usesConfigs():
	case len(imports) > 0 && hasList:
		a.add(finding.Note, "app-settings", "Shared and extension configurations are not read together with spring.config.import.",
			"The application has both.", "Add each of them to spring.config.import.")
	case len(imports) > 0:
	case a.release.needsImports():
		addUnread("app-import", "The application reads no configurations from Nacos, because it imports none.",
			"It has Spring Cloud Alibaba "+string(a.release)+". Since 2023.0.1.3, no data ids follow from its name, and shared and "+
				"extension configurations are ignored, also in a bootstrap file.",
			"Name each configuration in spring.config.import, as nacos:DATA-ID.")
	default:
		addUnread("app-import", "The application reads no configurations from Nacos, unless it has further files.",
			"It has no bootstrap file and no entry nacos: in spring.config.import.",
			"Add spring.config.import: nacos:DATA-ID. Before Spring Cloud 2021, move the settings to bootstrap.yml.")
	}
}

// lateSettings returns the settings in files that are read after the client for configurations was created. It returns false if the
// client cannot be created for that reason.
func (a *application) lateSettings(e *springboot.Environment) (late []string, starts bool) {
	for _, name := range a.knownSettings() {
		early, unresolved := e.Get(name)
		switch final, err := a.Main.Get(name); {
		case err != nil || strings.HasPrefix(name, discoveryPrefix):
		case unresolved != nil:
			a.addLack("app-import", "A placeholder gets its value too late for the client of configurations.", "It is in "+name+".",
				a.tooLateAdvice(e))
			return nil, false
		case early != final && !a.isOverridden(e, name):
			late = append(late, name)
		}
	}
	return late, true
}

// reportLate names the late settings, except an address that has its own finding.
func (a *application) reportLate(e *springboot.Environment, late []string) {
	if slices.ContainsFunc(a.Findings, func(f finding.Finding) bool { return f.ID == "app-address" && f.Next == a.tooLateAdvice(e) }) {
		late = lists.Filter(late, func(name string) bool { return !strings.HasSuffix(name, ".server-addr") })
	}
	if len(late) > 0 && a.usesConfigs() {
		a.add(finding.Note, "app-import", "Settings come too late for the client of configurations.", "It starts without "+lists.Enumerate(late)+".",
			a.tooLateAdvice(e))
	}
}

// hasAccount reports whether settings give the client for configurations a user and a password.
func (a *application) hasAccount(e *springboot.Environment) bool {
	return peek(e, a.config.names("username")...) != "" && peek(e, a.config.names("password")...) != ""
}

// isOverridden reports whether a setting for both clients has no effect on that for configurations, which has its own.
func (a *application) isOverridden(e *springboot.Environment, name string) bool {
	return peek(e, a.config.own+strings.TrimPrefix(name, a.config.common)) != ""
}

func (a *application) tooLateAdvice(e *springboot.Environment) string {
	switch e {
	case a.Bootstrap:
		return "Move the settings to bootstrap.yml: this client starts before Spring reads " + a.applicationFiles() + "."
	case a.Bootstrap.BeforeProfileFiles:
		return "Move the settings to bootstrap.yml: its imports come before application.yml and the files of profiles are read."
	}
	return "Move the settings and spring.config.import into one file: the import comes before files such as application-dev.yml are read."
}

// applicationFiles names the files that Spring reads after the bootstrap phase.
func (a *application) applicationFiles() string {
	var names []string
	for _, file := range a.Files {
		if name := filepath.Base(file); strings.HasPrefix(name, "application") {
			names = lists.AppendNew(names, name)
		}
	}
	return cmp.Or(lists.Enumerate(names), "the other files")
}

// notRefreshed names the configurations whose changes the application does not listen to.
func (a *application) notRefreshed(configs []model.WantedConfig) {
	for _, c := range configs {
		if c.WhyNotRefreshed != "" {
			same := lists.Filter(configs, func(other model.WantedConfig) bool { return other.WhyNotRefreshed == c.WhyNotRefreshed })
			var ids []string
			for _, other := range same {
				ids = append(ids, other.DataID)
			}
			a.add(finding.Note, "app-refresh", "The application does not refresh "+lists.Enumerate(ids)+".", c.WhyNotRefreshed,
				"Change that if the application should get changes without a restart.")
		}
	}
}
