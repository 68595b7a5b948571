package doctor

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// build is the text of the files of Maven or Gradle, of a module and the modules above it. It does not have the dependencies of
// dependencies, so what follows from it are notes.
type build string

var buildComments = regexp.MustCompile(`(?s:<!--.*?-->)|(?m:^\s*//.*)`)

// readBuild returns "" unless the file is in src/main/resources of a project.
func readBuild(file string) build {
	path, _ := filepath.Abs(file) // without a working directory, there is no project
	dir, _, found := strings.Cut(path, filepath.FromSlash("/src/main/resources/"))
	var text strings.Builder
	for ; found && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		found = false
		for _, name := range []string{"pom.xml", "build.gradle", "build.gradle.kts"} {
			if content, err := inputfile.Read(filepath.Join(dir, name), inputfile.MiB); err == nil {
				text.Write(buildComments.ReplaceAll(content, nil))
				found = true
			}
		}
	}
	return build(text.String())
}

func (b build) has(artifact string) bool { return strings.Contains(string(b), artifact) }

// alibabaVersion matches the version of Spring Cloud Alibaba or a property of Maven for it, after an artifact or in a property.
var alibabaVersion = regexp.MustCompile(`(?i)cloud[.-](?:starter-)?alibaba[\w.-]*(?:</artifactId>\s*<version>|:|>)(\$\{[\w.-]+\}|\d[\w.]*)`)

// version returns that of Spring Cloud Alibaba, or "".
func (b build) version() string {
	found := alibabaVersion.FindStringSubmatch(string(b))
	if found == nil {
		return ""
	}
	if name, isProperty := strings.CutPrefix(found[1], "${"); isProperty {
		_, rest, _ := strings.Cut(string(b), "<"+strings.TrimSuffix(name, "}")+">")
		value, _, _ := strings.Cut(rest, "<")
		return strings.TrimSpace(value)
	}
	return found[1]
}

// dependencies compares the build with what the clients need.
func (a *application) dependencies(clients []client) {
	b := readBuild(a.Files[0])
	usesBootstrap := a.Bootstrap != nil && hasSettings(a.Bootstrap, commonPrefix)
	if b == "" {
		a.skipped("the dependencies and the command line of the application")
		if usesBootstrap {
			a.skipped("whether it reads its bootstrap file, which since Spring Cloud 2020 needs spring-cloud-starter-bootstrap")
		}
		return
	}
	a.examined("build files")
	a.skipped("the indirect dependencies and the command line of the application")
	lacks := func(artifact, effect string) {
		if !b.has(artifact) {
			a.add(Note, "app-dependency", effect, "Its build files do not name "+artifact+".", "Add it, unless another dependency brings it.")
		}
	}
	readsConfigs := slices.ContainsFunc(clients, func(c client) bool { return len(c.configs) > 0 })
	if readsConfigs {
		lacks("starter-alibaba-nacos-config", "The application may lack the client for configurations.")
	}
	if hasSettings(a.Main, discoveryPrefix) {
		lacks("starter-alibaba-nacos-discovery", "The application may lack the client for services.")
	}
	version := b.version()
	if usesBootstrap && (version == "" || isAtLeast(version, 2020)) {
		lacks("spring-cloud-starter-bootstrap", "The bootstrap file may not be read: since Spring Cloud 2020, that needs a dependency.")
	}
	if usesBootstrap && readsConfigs && len(a.imports()) == 0 && isAtLeast(version, 2023, 0, 1, 3) {
		a.add(Note, "app-import", "This release of Spring Cloud Alibaba may not read the configurations that a bootstrap file names.",
			"It is "+version+". Users report that since 2023.0.1.3.", "Name them in spring.config.import of application.yml.")
	}
}
