package springboot

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// Imports is the property with further locations of properties.
const Imports = "spring.config.import"

const maxDocuments = 500 // each one is compared with all others

// document is a part of a file.
type document struct {
	spring.Properties
	// dir is the folder of the file.
	dir string
	// isFollowed is true once the files that the document imports were read.
	isFollowed bool
}

// loader collects the documents of the bootstrap files, or those of the application files.
type loader struct {
	*Application
	defaults []spring.Properties
	// documents end with the one that wins.
	documents []*document
	// profiles is empty as long as they are not known.
	profiles []string
}

func (l *loader) isActive(d *document) bool {
	if platform, _ := d.Lookup("spring.config.activate.on-cloud-platform"); platform != "" && !strings.EqualFold(platform, l.platform()) {
		return false
	}
	return len(conditionOf(d.Properties)) == 0 || len(l.profiles) > 0 && appliesTo(d.Properties, l.profiles)
}

// platformVariables has the environment variables from which Spring concludes where it runs. Source: CloudPlatform.
var platformVariables = [][2]string{
	{"VCAP_APPLICATION", "cloud_foundry"},
	{"DYNO", "heroku"},
	{"KUBERNETES_SERVICE_HOST", "kubernetes"},
	{"NOMAD_ALLOC_ID", "nomad"},
}

func (l *loader) platform() string {
	all := &Environment{variables: l.options.Variables, used: l.used}
	for _, d := range l.documents {
		all.sources = append(all.sources, d.Properties)
	}
	if name, isSet := all.lookup("spring.main.cloud-platform"); isSet {
		return strings.ReplaceAll(name, "-", "_")
	}
	for _, pair := range platformVariables {
		if _, isSet := all.variable(pair[0]); isSet {
			return pair[1]
		}
	}
	return "none"
}

// environment returns what the active documents say so far.
func (l *loader) environment() *Environment {
	e := &Environment{variables: l.options.Variables, used: l.used}
	if len(l.options.Profiles) > 0 {
		e.arguments = spring.Properties{ActiveProfiles: strings.Join(l.options.Profiles, ",")}
	}
	for _, d := range slices.Backward(l.documents) {
		if l.isActive(d) {
			e.sources = append(e.sources, d.Properties)
		}
	}
	e.sources = append(e.sources, l.defaults...)
	return e
}

// add reads files that win over all others so far, and what they import.
func (l *loader) add(files []string) error {
	if err := l.insert(len(l.documents), files); err != nil {
		return err
	}
	return l.followImports()
}

// insert puts the documents of files at a position. As in Spring, a file is read only once.
func (l *loader) insert(position int, files []string) error {
	for _, path := range files {
		path = shortPath(path)
		if slices.Contains(l.Files, path) {
			continue
		}
		l.Files = append(l.Files, path)
		parts, err := l.readDocuments(path)
		if err != nil {
			return err
		}
		if len(l.documents)+len(parts) > maxDocuments {
			return fmt.Errorf("%s: %w", path, inputfile.Exceeded("at most %d documents in all files", maxDocuments))
		}
		for _, part := range parts {
			l.documents = slices.Insert(l.documents, position, &document{Properties: part, dir: filepath.Dir(path)})
			position++
		}
	}
	return nil
}

// followImports reads the files that the active documents import. An imported file wins over the document that imports it.
func (l *loader) followImports() error {
	for {
		i := slices.IndexFunc(l.documents, func(d *document) bool { return !d.isFollowed && l.isActive(d) })
		if i < 0 {
			return nil
		}
		d := l.documents[i]
		d.isFollowed = true
		var files []string
		for _, location := range l.fileImports(d) {
			path := l.locate(location, d.dir)
			if path != "" {
				files = append(files, path)
			} else if !strings.HasPrefix(location, "optional:") {
				l.MissingImports = append(l.MissingImports, location)
			}
		}
		if err := l.insert(i+1, files); err != nil {
			return err
		}
	}
}

// addVariantsOfImports reads files such as nacos-dev.yml for an import of nacos.yml. They win over the files without a profile.
func (l *loader) addVariantsOfImports() error {
	var files []string
	for _, d := range l.documents {
		if !d.isFollowed {
			continue
		}
		for _, location := range l.fileImports(d) {
			extension := filepath.Ext(location)
			for _, profile := range l.profiles {
				if path := l.locate(strings.TrimSuffix(location, extension)+"-"+profile+extension, d.dir); path != "" {
					files = append(files, path)
				}
			}
		}
	}
	return l.add(files)
}

// fileImports returns the entries of spring.config.import in a document that name files.
func (l *loader) fileImports(d *document) []string {
	locations, _ := l.environment().split(Imports, d.Items(Imports)...) // a location with a placeholder counts as missing
	return slices.DeleteFunc(locations, func(location string) bool {
		scheme, _, hasScheme := strings.Cut(strings.TrimPrefix(location, "optional:"), ":")
		isFile := !hasScheme || scheme == "classpath" || scheme == "file"
		return !isFile || !slices.Contains(extensions, filepath.Ext(location))
	})
}

// locate returns the path of an imported file, or "" if it does not exist. dir is the folder of the file with the import.
func (l *loader) locate(location, dir string) string {
	location = strings.TrimPrefix(location, "optional:")
	if name, isResource := strings.CutPrefix(location, "classpath:"); isResource {
		return firstFile(l.options.Classpath, name)
	}
	name := strings.TrimPrefix(location, "file:")
	if filepath.IsAbs(name) {
		return firstFile([]string{""}, name)
	}
	return firstFile(slices.Concat([]string{dir}, l.options.Classpath), name)
}
