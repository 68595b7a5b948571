package app

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/doctor/internal/app/project"
	"github.com/nacos-tck/nacos-tck/doctor/internal/libraries"
	"github.com/nacos-tck/nacos-tck/internal/release"
)

// alibabaRelease is a version of Spring Cloud Alibaba, such as 2021.0.5.0. It is empty if the build files do not say.
type alibabaRelease string

// since and before are both false for an unknown release.
func (r alibabaRelease) since(least ...int) bool {
	if r == "2021.1" { // it came before 2021.0.1.0
		r = "2020.0"
	}
	return r != "" && libraries.IsAtLeast(string(r), least...)
}

func (r alibabaRelease) before(least ...int) bool { return r != "" && !r.since(least...) }

func (r alibabaRelease) defects(when libraries.Situation) []libraries.Defect {
	return libraries.Alibaba.Defects(string(r), when)
}

// alwaysBootstraps is true for the releases that need no dependency to read bootstrap files.
func (r alibabaRelease) alwaysBootstraps() bool { return r.before(2020) }

// needsOwnAddress is true for the release whose client for configurations reads only its own server-addr, and has no default for it.
func (r alibabaRelease) needsOwnAddress() bool { return r.since(2, 1) && r.before(2, 1, 1) }

// lacksGroup is true for the releases whose client for services reads neither a group nor the address that both clients have in common.
func (r alibabaRelease) lacksGroup() bool {
	return libraries.IsAmong(string(r), libraries.EarlyAlibaba)
}

// needsExtension is true for the releases that do not read the name of the application as a data id without an extension. They are
// those without a group. Source: NacosPropertySourceLocator.
func (r alibabaRelease) needsExtension() bool { return r.lacksGroup() }

// lacksImports is true for the releases that do not know nacos: in spring.config.import.
func (r alibabaRelease) lacksImports() bool { return r.before(2021, 0, 1) }

// needsImports is true for the releases that read neither the shared and extension configurations, nor those that follow from the
// name of the application.
func (r alibabaRelease) needsImports() bool { return r.since(2023, 0, 1, 3) }

// keepsPublic is true for the releases that send the namespace public as it is written. Later ones send an empty one.
func (r alibabaRelease) keepsPublic() bool {
	return r.before(2, 2, 10) || (r.since(2020) && r.before(2021, 0, 5))
}

// javaClients has the version of nacos-client that each release brings, and with it the later releases of its branch up to the next row.
// The newest release is last. Source: spring-cloud-alibaba-dependencies of these releases.
var javaClients = []struct{ release, client string }{
	{"0.1.1", "0.6.2"},
	{"0.1.2", "1.0.0"},
	{"0.2.0", "0.3.0"},
	{"0.2.1", "0.6.2"},
	{"0.2.2", "1.0.0"},
	{"0.9.0", "1.0.0"},
	{"1.5.1", "1.1.4"},
	{"2.0.0", "1.1.1"},
	{"2.0.1", "1.1.4"},
	{"2.0.2", "1.2.1"},
	{"2.0.3", "1.3.3"},
	{"2.1.0", "1.1.1"},
	{"2.1.1", "1.1.4"},
	{"2.1.2", "1.2.1"},
	{"2.1.3", "1.3.3"},
	{"2.1.4", "1.4.1"},
	{"2.2.0", "1.1.4"},
	{"2.2.1", "1.2.1"},
	{"2.2.2", "1.3.2"},
	{"2.2.3", "1.3.3"},
	{"2.2.4", "1.4.1"},
	{"2.2.6", "1.4.2"},
	{"2.2.7", "2.0.3"},
	{"2.2.8", "2.1.0"},
	{"2.2.10", "2.2.0"},
	{"2021.1", "1.4.1"},
	{"2021.0.1", "1.4.2"},
	{"2021.0.4", "2.0.4"},
	{"2021.0.5", "2.2.0"},
	{"2022.0.0", "2.2.1"},
	{"2023.0.1", "2.3.2"},
	{"2023.0.1.3", "2.4.2"},
	{"2023.0.3.4", "2.4.3"},
	{"2025.0.0", "3.0.3"},
	{"2025.1.0.0", "3.1.1"},
}

func newestRelease() string { return javaClients[len(javaClients)-1].release }

func (r alibabaRelease) isNewerThanKnown() bool {
	return slices.Compare(release.Numbers(string(r)), release.Numbers(newestRelease())) > 0
}

// javaClient returns the version of nacos-client that the release brings, or "".
func (r alibabaRelease) javaClient() string {
	numbers := release.Numbers(string(r))
	for _, row := range slices.Backward(javaClients) {
		known := release.Numbers(row.release)
		isOfBranch := len(numbers) >= 2 && slices.Equal(numbers[:2], known[:2])
		if r.isNewerThanKnown() || (isOfBranch && slices.Compare(numbers, known) >= 0) {
			return row.client
		}
	}
	return ""
}

// releaseOf returns the release that a build names for a starter, or else for the bill of materials.
func releaseOf(b project.Build) alibabaRelease {
	version := b.Version(func(name string) bool {
		return strings.HasSuffix(name, configStarter) || strings.HasSuffix(name, discoveryStarter) || name == configLibrary ||
			name == "spring-cloud-alibaba-dependencies"
	})
	if len(release.Numbers(version)) < 2 { // such as a range
		return ""
	}
	return alibabaRelease(version)
}

// javaClientOf returns the version of nacos-client, or "" if the build replaces it with an unknown one.
func javaClientOf(b project.Build) string {
	const artifact = "nacos-client"
	if own := b.Version(func(name string) bool { return name == artifact }); libraries.Major(own) > 0 {
		return own
	}
	if b.DependsOn(artifact) {
		return ""
	}
	return releaseOf(b).javaClient()
}
