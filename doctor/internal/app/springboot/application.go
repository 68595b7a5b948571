// Package springboot finds and combines the files of an application as Spring Boot does: profiles, imports and variables.
package springboot

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// ActiveProfiles is the property that names the profiles of an application.
const ActiveProfiles = "spring.profiles.active"

// Options say how an application is built and started.
type Options struct {
	// Profiles are the value of spring.profiles.active on the command line.
	Profiles []string
	// Variables is like os.LookupEnv.
	Variables func(name string) (string, bool)
	// Classpath has the folders with resources. Of several files with one name, Spring reads the first.
	Classpath []string
	// Filter changes the text of a resource as the build does. It may be nil.
	Filter func(path, text string) string
}

// Application has the properties in the files of a Spring Boot application.
type Application struct {
	// Main is what the application sees. Bootstrap is what Spring Cloud sees before it starts the application.
	Main, Bootstrap *Environment
	// HasBootstrap is true if there is a bootstrap file. Without one, Bootstrap has only the environment variables.
	HasBootstrap bool
	// Profiles are the active ones, none by default.
	Profiles []string
	// Files are those that were read.
	Files []string
	// IsPartial is true if a file was read alone, so that the application may have further ones.
	IsPartial bool
	// MissingImports are the files that spring.config.import requires and that were not found.
	MissingImports []string
	// EncodingErrors name the YAML files that Spring cannot decode. Their settings were read nevertheless.
	EncodingErrors []error

	options Options
	// workDir is the folder in which the application starts. It may be empty.
	workDir   string
	used      map[string]bool
	converted map[string]bool
	// inactive has the documents whose condition does not hold.
	inactive []spring.Properties
}

// Variables returns the names of the environment variables that have given a value so far.
func (a *Application) Variables() []string { return slices.Sorted(maps.Keys(a.used)) }

// IsConverted reports whether YAML has made the value from another text in the files, as it makes "83" from 0123.
func (a *Application) IsConverted(value string) bool { return a.converted[value] }

var usualName = regexp.MustCompile(`^(?:application|bootstrap)(?:-(.+))?\.(?:ya?ml|properties)$`)

// IsUsualName reports whether Spring reads a file with this name without being told, at least for some profile.
func IsUsualName(name string) bool { return usualName.MatchString(name) }

// Load reads the files of an application. path is their folder, that of the module, or one of them. A file with an unusual name is
// read alone. The name of a file such as application-dev.yml is the default for o.Profiles.
func Load(path string, o Options) (*Application, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, fmt.Errorf("expected an application.yml, bootstrap.yml or application.properties, or their folder: %w", err)
	}
	a := &Application{options: o, used: map[string]bool{}, converted: map[string]bool{}}
	var alone []string
	switch name := usualName.FindStringSubmatch(filepath.Base(path)); {
	case info.IsDir():
		a.workDir = path
		a.options.Classpath = slices.Concat(o.Classpath, []string{filepath.Join(path, "src", "main", "resources"), path})
	case name == nil:
		alone = []string{path}
		a.IsPartial = true
		a.options.Classpath = []string{filepath.Dir(path)}
	default:
		if !isInAny(path, o.Classpath) {
			a.options.Classpath = slices.Concat([]string{filepath.Dir(path)}, o.Classpath)
		}
		if name[1] != "" && len(o.Profiles) == 0 {
			a.options.Profiles = []string{name[1]}
		}
	}
	if a.Bootstrap, err = a.load(a.find("bootstrap"), "bootstrap", nil); err != nil {
		return nil, err
	}
	a.HasBootstrap = len(a.Files) > 0
	if a.Main, err = a.load(append(alone, a.find("application")...), "application", a.Bootstrap.sources); err != nil {
		return nil, err
	}
	if len(a.Files) == 0 && len(a.profileFiles()) == 0 {
		return nil, fmt.Errorf("%s: expected files such as application.yml or bootstrap.yml there or in src/main/resources, found none: "+
			"name one of the files", path)
	}
	return a, nil
}

// load reads some files, and then those of the active profiles that begin with base. They override the defaults.
//
// It has the steps of ConfigDataEnvironment in Spring Boot: the profiles follow from the documents without a condition, and only
// then are the other documents, their imports and the files of profiles considered.
func (a *Application) load(files []string, base string, defaults []spring.Properties) (*Environment, error) {
	l := &loader{Application: a, defaults: defaults}
	if err := l.add(files); err != nil {
		return nil, err
	}
	var err error
	if a.Profiles, err = activeProfiles(l.environment()); err != nil {
		return nil, err
	}
	l.profiles = a.Profiles
	if len(l.profiles) == 0 {
		name, _ := l.environment().lookup("spring.profiles.default")
		l.profiles = []string{cmp.Or(name, "default")}
	}
	if err := l.followImports(); err != nil {
		return nil, err
	}
	before := l.environment()
	if err := l.addVariantsOfImports(); err != nil {
		return nil, err
	}
	for _, profile := range l.profiles {
		if err := l.add(a.find(base + "-" + profile)); err != nil {
			return nil, err
		}
	}
	for _, d := range l.documents {
		if !l.isActive(d) {
			a.inactive = append(a.inactive, d.Properties)
		}
	}
	complete := l.environment()
	complete.BeforeProfileFiles = before
	return complete, nil
}

// OtherProfiles returns the profiles that are not active, and whose files or documents contain a word.
func (a *Application) OtherProfiles(word string) []string {
	var profiles []string
	for _, document := range a.inactive {
		if strings.Contains(fmt.Sprint(document), word) {
			profiles = append(profiles, conditionOf(document)...)
		}
	}
	for _, path := range a.profileFiles() {
		if text, _ := spring.ReadText(path); strings.Contains(text, word) { // a file that is not active may be unreadable
			profiles = append(profiles, usualName.FindStringSubmatch(filepath.Base(path))[1])
		}
	}
	slices.Sort(profiles)
	return slices.DeleteFunc(slices.Compact(profiles), func(name string) bool { return slices.Contains(a.Profiles, name) })
}
