package spring

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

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

	dirs      []string
	variables func(string) (string, bool)
	used      map[string]bool
}

// Variables returns the names of the environment variables that have given a value so far.
func (a *Application) Variables() []string { return slices.Sorted(maps.Keys(a.used)) }

var (
	// extensions end with the one that wins.
	extensions = []string{".yaml", ".yml", ".properties"}
	usualName  = regexp.MustCompile(`^(?:application|bootstrap)(?:-(.+))?\.(?:ya?ml|properties)$`)
)

// Load reads the files of an application. path is their folder, that of the project, or one of them. A file with an unusual name is
// read alone. profiles replace spring.profiles.active, as does the name of a file such as application-dev.yml. variables is
// like os.LookupEnv.
func Load(path string, profiles []string, variables func(string) (string, bool)) (*Application, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, fmt.Errorf("expected an application.yml, bootstrap.yml or application.properties, or their folder: %w", err)
	}
	a := &Application{variables: variables, used: map[string]bool{}}
	var alone []string
	switch name := usualName.FindStringSubmatch(filepath.Base(path)); {
	case info.IsDir():
		resources := filepath.Join(path, "src", "main", "resources")
		a.dirs = []string{resources, filepath.Join(resources, "config"), path, filepath.Join(path, "config")}
	case name == nil:
		alone = []string{path}
		a.IsPartial = true
	default:
		a.dirs = []string{filepath.Dir(path), filepath.Join(filepath.Dir(path), "config")}
		if name[1] != "" && len(profiles) == 0 {
			profiles = []string{name[1]}
		}
	}
	if a.Bootstrap, err = a.load("bootstrap", nil, nil, profiles); err != nil {
		return nil, err
	}
	a.HasBootstrap = len(a.Files) > 0
	if a.Main, err = a.load("application", alone, a.Bootstrap.sources, profiles); err != nil {
		return nil, err
	}
	if len(a.Files) == 0 {
		return nil, fmt.Errorf("%s: expected files such as application.yml or bootstrap.yml there or in src/main/resources, found none: "+
			"name one of the files", path)
	}
	return a, nil
}

// load reads the files with a base name, and those of the profiles that they activate. They override the defaults.
func (a *Application) load(base string, files []string, defaults []Properties, chosen []string) (*Environment, error) {
	environment := func(documents []Properties, applies func(Properties) bool) *Environment {
		sources := slices.DeleteFunc(slices.Clone(documents), func(p Properties) bool { return !applies(p) })
		slices.Reverse(sources)
		return &Environment{sources: append(sources, defaults...), variables: a.variables, used: a.used}
	}
	documents, err := a.read(append(files, a.find(base)...))
	if err != nil {
		return nil, err
	}
	unconditional := environment(documents, func(p Properties) bool { return len(p.condition()) == 0 })
	if a.Profiles, err = activeProfiles(unconditional, chosen); err != nil {
		return nil, err
	}
	profiles := a.Profiles
	if len(profiles) == 0 {
		name, _ := unconditional.lookup("spring.profiles.default")
		profiles = []string{cmp.Or(name, "default")}
	}
	isActive := func(p Properties) bool { return p.appliesTo(profiles) }
	before := environment(documents, isActive)
	for _, profile := range profiles {
		more, err := a.read(a.find(base + "-" + profile))
		if err != nil {
			return nil, err
		}
		documents = append(documents, more...)
	}
	complete := environment(documents, isActive)
	complete.BeforeProfileFiles = before
	return complete, nil
}

// find returns the files with a name, the one that wins last.
func (a *Application) find(name string) []string {
	var files []string
	for _, dir := range a.dirs {
		for _, extension := range extensions {
			if path := filepath.Join(dir, name+extension); isFile(path) {
				files = append(files, path)
			}
		}
	}
	return files
}

func isFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && !info.IsDir()
}

// read returns the documents of the files, each followed by those of the files that it imports. It reads a file only once.
func (a *Application) read(files []string) ([]Properties, error) {
	var all []Properties
	for _, path := range files {
		if slices.Contains(a.Files, path) {
			continue
		}
		a.Files = append(a.Files, path)
		documents, err := readDocuments(path)
		if err != nil {
			return nil, err
		}
		for _, document := range documents {
			imported, err := a.read(document.importedFiles(filepath.Dir(path)))
			if err != nil {
				return nil, err
			}
			if condition := document.condition(); len(condition) > 0 {
				for _, p := range imported {
					p["spring.config.activate.on-profile"] = strings.Join(condition, ",")
				}
			}
			all = slices.Concat(all, []Properties{document}, imported)
		}
	}
	return all, nil
}

var locationPrefix = regexp.MustCompile(`^(optional:)?(classpath:/?|file:)?`)

// importedFiles returns the files in spring.config.import that exist here.
func (p Properties) importedFiles(dir string) []string {
	var files []string
	for location := range strings.SplitSeq(strings.Join(p.items("spring.config.import"), ","), ",") {
		path := locationPrefix.ReplaceAllString(strings.TrimSpace(location), "")
		if !filepath.IsAbs(path) {
			path = filepath.Join(dir, path)
		}
		if slices.Contains(extensions, filepath.Ext(path)) && isFile(path) {
			files = append(files, path)
		}
	}
	return files
}

var (
	// mavenPlaceholder matches @name@ at the start of a value, which the build replaces.
	mavenPlaceholder = regexp.MustCompile(`(?m)((?::\s|=|^\s*-\s)\s*["']?)@([\w.-]+)@`)
	// documentSeparator splits a file of properties.
	documentSeparator = regexp.MustCompile(`(?m)^[#!]---\r?$`)
)

func readDocuments(path string) ([]Properties, error) {
	text, err := readText(path)
	if err != nil {
		return nil, err
	}
	text = mavenPlaceholder.ReplaceAllString(text, "${1}$${$2}")
	switch strings.ToLower(filepath.Ext(path)) {
	case ".yml", ".yaml":
		return ParseYAML(path, text)
	case ".properties":
	default:
		return nil, fmt.Errorf("%s: expected a file that ends with .yml, .yaml or .properties, or a folder: name such a file", path)
	}
	var documents []Properties
	for _, part := range documentSeparator.Split(text, -1) {
		document, err := parseProperties(path, part)
		if err != nil {
			return nil, err
		}
		documents = append(documents, document)
	}
	return documents, nil
}
