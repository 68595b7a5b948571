package springboot

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// extensions end with the one that wins.
var extensions = []string{".yaml", ".yml", ".properties"}

// searchPlaces returns where Spring looks for files, the place that wins last. Each place is a list of folders, of which the first
// one with a file counts.
func (a *Application) searchPlaces() [][]string {
	if a.IsPartial {
		return nil
	}
	var below []string
	for _, dir := range a.options.Classpath {
		below = append(below, filepath.Join(dir, "config"))
	}
	places := [][]string{a.options.Classpath, below}
	if a.workDir != "" {
		places = append(places, []string{a.workDir}, []string{filepath.Join(a.workDir, "config")})
	}
	return places
}

// find returns the files with a name and any extension, the one that wins last.
func (a *Application) find(name string) []string {
	var files []string
	for _, dirs := range a.searchPlaces() {
		for _, extension := range extensions {
			if path := firstFile(dirs, name+extension); path != "" {
				files = append(files, path)
			}
		}
	}
	return files
}

// FindFile returns the path of a file in the folders that Spring searches, or "".
func (a *Application) FindFile(name string) string {
	return firstFile(slices.Concat(a.searchPlaces()...), name)
}

// profileFiles returns the files of all profiles, such as application-dev.yml.
func (a *Application) profileFiles() []string {
	var files []string
	for _, dir := range slices.Concat(a.searchPlaces()...) {
		entries, _ := os.ReadDir(dir) // most places do not exist
		for _, entry := range entries {
			if name := usualName.FindStringSubmatch(entry.Name()); name != nil && name[1] != "" {
				files = append(files, filepath.Join(dir, entry.Name()))
			}
		}
	}
	return files
}

// firstFile returns the path of a file in the first folder that has it, or "".
func firstFile(dirs []string, name string) string {
	for _, dir := range dirs {
		path := filepath.Join(dir, name)
		if info, err := os.Stat(path); err == nil && !info.IsDir() {
			return path
		}
	}
	return ""
}

func isInAny(path string, dirs []string) bool {
	return slices.ContainsFunc(dirs, func(dir string) bool {
		return shortPath(filepath.Dir(path)) == shortPath(dir) || shortPath(filepath.Dir(path)) == shortPath(filepath.Join(dir, "config"))
	})
}

// shortPath returns the same text for all spellings of a path. It is relative if the file is below the working directory.
func shortPath(path string) string {
	absolute, err := filepath.Abs(path)
	if err != nil {
		return path
	}
	here, _ := os.Getwd() // without one, Rel fails
	if relative, err := filepath.Rel(here, absolute); err == nil && filepath.IsLocal(relative) {
		return relative
	}
	return absolute
}

var (
	// buildPlaceholder matches @name@ at the start of a value or of a part of it. The build should have replaced it.
	buildPlaceholder = regexp.MustCompile(`(?m)(^|[\s=:"'/.,-])(@[\w.-]+@)`)
	// documentSeparator splits a file of properties.
	documentSeparator = regexp.MustCompile(`(?m)^[#!]---\r?$`)
)

func (a *Application) readDocuments(path string) ([]spring.Properties, error) {
	extension := strings.ToLower(filepath.Ext(path))
	if !slices.Contains(extensions, extension) {
		return nil, fmt.Errorf("%s: expected a file that ends with .yml, .yaml or .properties, or a folder: name such a file", path)
	}
	content, err := inputfile.Read(path, spring.MaxFile)
	if err != nil {
		return nil, err
	}
	text, err := spring.Decode(path, content)
	if err != nil {
		return nil, err
	}
	if a.options.Filter != nil {
		text = a.options.Filter(path, text)
	}
	text = buildPlaceholder.ReplaceAllString(text, "${1}$${${2}}")
	if extension == ".properties" { // Spring reads them as ISO 8859-1, in which all bytes are valid
		return parsePropertyDocuments(path, text)
	}
	if _, err := inputfile.Text(path, content); err != nil {
		a.EncodingErrors = append(a.EncodingErrors, err)
	}
	return spring.ParseYAMLWithConversions(path, text, a.converted)
}

func parsePropertyDocuments(path, text string) ([]spring.Properties, error) {
	var documents []spring.Properties
	for _, part := range documentSeparator.Split(text, -1) {
		document, err := spring.ParseProperties(path, part)
		if err != nil {
			return nil, err
		}
		documents = append(documents, document)
	}
	return documents, nil
}
