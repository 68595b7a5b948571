package app

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/doctor/internal/model"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// bootRange says that the releases of a starter from since on are made for Spring Boot from least on, and before limit.
type bootRange struct{ since, least, limit string }

var (
	// bootOfAlibaba is for Spring Cloud Alibaba. Source: the version notes of that project.
	bootOfAlibaba = []bootRange{
		{since: "0.2", least: "2.0", limit: "2.1"},
		{since: "0.9", least: "2.1", limit: "2.4"},
		{since: "1.5", least: "1.5", limit: "2.0"},
		{since: "2.0", least: "2.0", limit: "2.4"},
		{since: "2021", least: "2.4", limit: "3.0"},
		{since: "2022", least: "3.0", limit: "4.0"},
		{since: "2025.1", least: "4.0", limit: "5.0"},
	}
	// bootOfStarters is for nacos-spring-boot-project. Source: alibaba/nacos#4554, #6620 and #10511.
	bootOfStarters = []bootRange{
		{since: "0.2", least: "2.0", limit: "2.4"},
		{since: "0.2.8", least: "2.0", limit: "3.0"},
		{since: "0.3", least: "3.0", limit: "4.0"},
	}
)

// versionOf returns the version that the build names for one of the artifacts, or "".
func (a *application) versionOf(artifacts ...string) string {
	version := a.build.Version(func(name string) bool { return slices.Contains(artifacts, name) })
	if len(release.Numbers(version)) < 2 { // such as a range
		return ""
	}
	return version
}

func (a *application) bootVersion() string {
	return a.versionOf("spring-boot-starter-parent", "spring-boot-dependencies")
}

// mismatchedVersions looks for libraries that were not made for each other. Some of these pairs work, so all findings are notes.
func (a *application) mismatchedVersions() {
	if !a.release.isNewerThanKnown() && (a.dependsOn(configStarter) || a.dependsOn(discoveryStarter)) {
		a.compareWithBoot("Spring Cloud Alibaba", string(a.release), bootOfAlibaba)
	}

	for _, l := range []model.Library{model.BootConfigs, model.BootDiscovery} {
		if a.hasLibrary(l) {
			a.compareWithBoot(l.Artifact, a.versionOf(l.Artifact), bootOfStarters)
		}
	}

	a.mismatchedJackson()
	javaClient := javaClientOf(a.build)
	for _, part := range []string{"nacos-api", "nacos-common"} {
		version := a.versionOf(part)
		if a.build.DependsOn(part) && version != "" && javaClient != "" && version != javaClient {
			a.addUncertain("app-dependency", "The Java client may fail with ClassNotFoundException or NoSuchMethodError.",
				fmt.Sprintf("The build has nacos-client %s, but %s %s.", javaClient, part, version), "Remove "+part+", or give it the same version.")
		}
	}
}

func (a *application) compareWithBoot(starter, version string, ranges []bootRange) {
	boot := a.bootVersion()
	if version == "" || boot == "" {
		return
	}

	reaches := func(version, least string) bool { return libraries.IsAtLeast(version, release.Numbers(least)...) }
	for _, r := range slices.Backward(ranges) {
		if !reaches(version, r.since) {
			continue
		}
		if !reaches(boot, r.least) || reaches(boot, r.limit) {
			a.addUncertain("app-dependency", "The starter is not made for this Spring Boot. It may fail, or do nothing without an error.",
				fmt.Sprintf("The build has Spring Boot %s. %s %s is for Spring Boot since %s and before %s.", boot, starter, version, r.least, r.limit),
				"Use the release of "+starter+" that is made for Spring Boot "+strings.TrimSuffix(boot, ".RELEASE")+".")
		}
		return
	}
}

// mismatchedJackson looks for a jackson-databind that needs classes of jackson-core 2.15. Source: alibaba/nacos#12593.
func (a *application) mismatchedJackson() {
	databind := a.versionOf("jackson-databind")
	core := a.versionOf("jackson-core", "jackson-bom")
	boot := a.bootVersion()
	hasOldCore := boot != "" && !libraries.IsAtLeast(boot, 3, 1)
	if core != "" {
		hasOldCore = !libraries.IsAtLeast(core, 2, 15)
	}
	if libraries.IsAtLeast(databind, 2, 15) && hasOldCore {
		a.addUncertain("app-dependency", "The Java client may be unable to read JSON, such as the answer to its login.",
			"The build has jackson-databind "+databind+", and it seems to have a jackson-core before 2.15.",
			"Give all modules of Jackson one version, for example with jackson-bom.")
	}
}
