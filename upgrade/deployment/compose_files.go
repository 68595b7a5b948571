package deployment

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
)

// servicesIn returns the services of one Compose file as they are written, with their lines.
func servicesIn(content string) *yaml.Node {
	documents, err := yamlfile.Documents("", content)
	if err != nil || len(documents) == 0 {
		return &yaml.Node{}
	}
	return field(documents[0], "services")
}

// locate records in which files the servers are defined.
func (p *project) locate(servers []*Node, files []types.ConfigFile) {
	for _, file := range files {
		name := p.relative(file.Filename)
		services := servicesIn(string(file.Content))
		if p.hasAddedLine {
			services = &yaml.Node{} // its lines are not the lines of the user's file
		}

		for _, n := range servers {
			n.Definition.parts = append(n.Definition.parts, part{name, field(services, n.Name)})
			if p.needsFileOptions {
				n.Definition.Files = append(n.Definition.Files, name)
			}
		}
	}
}

// nameFilesBeside records the Compose files in the folder of the project that were not read, and concern a server.
func (p *project) nameFilesBeside(servers []*Node, files []types.ConfigFile) {
	stem := strings.TrimSuffix(p.file, filepath.Ext(p.file))
	entries, _ := os.ReadDir(p.dir) // a folder that cannot be listed has nothing to name

	for _, entry := range entries {
		name := entry.Name()
		if !yamlName.MatchString(name) || isAmong(filepath.Join(p.dir, name), files) {
			continue
		}

		content, _ := readText(filepath.Join(p.dir, name), maxDefinition)
		if !isCompose(content) {
			continue
		}

		services := servicesIn(content)
		for _, n := range servers {
			n.OtherFiles = append(n.OtherFiles, name)

			same := field(services, n.Name)
			isComplete := lineOf(same, "image")+lineOf(same, "build") > 0
			if !same.IsZero() && (!isComplete || strings.HasPrefix(name, stem)) {
				n.Definition.Overrides = append(n.Definition.Overrides, name)
			}
		}
	}
}

// isAmong reports whether a path is one of some files, or whether these files include or extend it.
func isAmong(path string, files []types.ConfigFile) bool {
	name := regexp.QuoteMeta(strings.ToValidUTF8(filepath.Base(path), ""))
	mention := regexp.MustCompile(`(?m)^[^#\n]*[\s"'\[](\./)?` + name + `["']?\s*($|[,\]}#])`)

	return slices.ContainsFunc(files, func(f types.ConfigFile) bool { return f.Filename == path || mention.Match(f.Content) })
}
