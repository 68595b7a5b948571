package project

import (
	"path/filepath"
	"regexp"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

var (
	gradleFiles = []string{"build.gradle", "build.gradle.kts"}
	// notDependency matches the lines that name an artifact without making it a dependency of the application.
	notDependency = regexp.MustCompile(`(?m)^\s*(//|exclude\b|test[A-Z]).*`)
	// coordinates matches "group:name" or "group:name:version".
	coordinates = regexp.MustCompile(`["']([\w.-]+):([\w.-]+)(?::([^"'\s]+))?["']`)
)

// readGradle finds the artifacts that are written out in the scripts of a module, and of the folders above it.
func readGradle(dir string) Build {
	own, isModule := gradleArtifacts(dir)
	if !isModule {
		return Build{}
	}
	b := Build{
		Exists:       true,
		Dependencies: own,
		Resources:    []string{resourcesOf(dir)},
		Unseen:       []string{"the scripts of Gradle"},
	}
	for isModule && dir != filepath.Dir(dir) {
		dir = filepath.Dir(dir)
		var above []Artifact
		above, isModule = gradleArtifacts(dir)
		b.Managed = append(b.Managed, above...) // a script above the module may mean other modules
	}
	return b
}

func gradleArtifacts(dir string) (artifacts []Artifact, isModule bool) {
	for _, name := range gradleFiles {
		script, err := inputfile.Read(filepath.Join(dir, name), inputfile.MiB)
		if err != nil {
			continue
		}
		isModule = true
		for _, parts := range coordinates.FindAllStringSubmatch(notDependency.ReplaceAllString(string(script), ""), -1) {
			artifacts = append(artifacts, Artifact{Group: parts[1], Name: parts[2], Version: parts[3]})
		}
	}
	return artifacts, isModule
}
