// Package project reads what the files of Maven or Gradle say about a Java application. It runs neither tool and downloads nothing,
// so it knows the dependencies of the project's own modules, but not those of libraries.
package project

import (
	"path/filepath"
	"slices"
	"strings"
)

// Artifact is a dependency or a parent. Version is empty if the build does not name it there.
type Artifact struct {
	Group   string `xml:"groupId"`
	Name    string `xml:"artifactId"`
	Version string `xml:"version"`
}

// Build is that of one module. The zero value is that of an application without build files.
type Build struct {
	// Dependencies are those of the module, of its parents, and of the modules of the project that it depends on.
	Dependencies []Artifact
	// Managed are the artifacts for which the build only names a version. The one that wins is first.
	Managed []Artifact
	// Resources are the folders with the resources of the module, followed by those of the modules that it depends on.
	Resources []string
	// Profiles are the active profiles of Maven.
	Profiles []string
	// Unseen names what can add dependencies or settings without a trace in the files that were read.
	Unseen []string
	// UnseenBOMs names the imported bills of materials from outside the project that can set the version of the Nacos client.
	UnseenBOMs []string
	// Packaging is that in the pom.xml of the module, such as war. It is empty for the default.
	Packaging string
	// Exists is true if the module has a build file.
	Exists bool
	// Filters is true if Maven rewrites resources.
	Filters bool

	// filters has one for each module with resources, that of the application first.
	filters []filter
}

// Read returns the build of the module that a file or folder belongs to. profiles are activated where Maven has profiles with these ids.
func Read(path string, profiles []string) Build {
	dir, err := filepath.Abs(path)
	if err != nil {
		return Build{}
	}
	dir, _, _ = strings.Cut(dir, filepath.FromSlash("/src/main/"))
	if exists(filepath.Join(dir, pomFile)) {
		return readMaven(dir, profiles)
	}
	return readGradle(dir)
}

// DependsOn reports whether the name of a dependency ends with a text.
func (b Build) DependsOn(name string) bool {
	return slices.ContainsFunc(b.Dependencies, func(a Artifact) bool { return strings.HasSuffix(a.Name, name) })
}

// Version returns the version of the first artifact that matches and has one, or "". Dependencies win over managed versions.
func (b Build) Version(matches func(name string) bool) string {
	for _, a := range slices.Concat(b.Dependencies, b.Managed) {
		if matches(a.Name) && a.Version != "" && !strings.Contains(a.Version, "$") {
			return a.Version
		}
	}
	return ""
}

// commonGroups begin the groups of widely used libraries that bring neither settings of Nacos nor bootstrap files.
var commonGroups = []string{
	"ch.qos.logback", "cn.hutool", "com.alibaba", "com.baomidou", "com.fasterxml", "com.github.ben-manes", "com.github.pagehelper",
	"com.github.xiaoymin", "com.google", "com.h2database", "com.mysql", "com.squareup", "commons-", "io.github.openfeign",
	"io.jsonwebtoken", "io.micrometer", "io.netty", "io.projectreactor", "io.springfox", "io.swagger", "jakarta.", "javax.", "junit",
	"mysql", "org.apache", "org.junit", "org.mapstruct", "org.mybatis", "org.postgresql", "org.projectlombok", "org.redisson",
	"org.slf4j", "org.springdoc", "org.springframework", "redis.clients",
}

func (a Artifact) isCommon() bool {
	if a.Group == "" {
		return strings.HasPrefix(a.Name, "spring-")
	}
	return slices.ContainsFunc(commonGroups, func(start string) bool { return strings.HasPrefix(a.Group, start) })
}

func (b *Build) addUnseen(what string) {
	if !slices.Contains(b.Unseen, what) {
		b.Unseen = append(b.Unseen, what)
	}
}
