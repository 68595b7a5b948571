package deployment

import (
	"cmp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// ComposeService is the kind of a definition in a Compose file. The other kinds are the workloads of Kubernetes.
const ComposeService = "service"

// Definition says where the user has defined a server.
type Definition struct {
	// Kind is empty for a folder, and for a file of variables.
	Kind string
	// Dir is the absolute path of a Compose project, or of an unpacked release.
	Dir string
	// Files are the Compose files that the user must name with -f.
	Files []string
	// Overrides are files beside the Compose files that were not read, and seem to change the same service.
	Overrides []string

	// Image is the name in the definition, which differs from the image of the node if a Dockerfile builds it.
	Image                string
	Namespace, Container string
	// Replicas is 0 if it is not known.
	Replicas int

	// parts has the service or the container in each file. The last part wins.
	parts []part
}

type part struct {
	file    string
	mapping *yaml.Node
}

// IsDefined reports whether the node is from a Compose file or a manifest, which show all its variables and mounts.
func (n *Node) IsDefined() bool { return n.Definition.Kind != "" }

// Position is a place in the files of the user. Its line is 0 if that is not known, or does not exist yet.
type Position struct {
	File string `json:"file"`
	Line int    `json:"line,omitempty"`
	// Within names a part of the file, such as "environment of nacos".
	Within string `json:"within,omitempty"`
}

// userFile is a file of properties or variables, under the name by which the user knows it.
type userFile struct {
	name, content string
	isSecret      bool
}

// KeyPosition returns the place of a key of the service or the container.
func (n *Node) KeyPosition(key string) Position {
	at := Position{File: "the definition of the container", Within: key}
	if n.Name != "" {
		at.Within += " of " + n.Name
	}

	for _, p := range slices.Backward(n.Definition.parts) {
		at.File = p.file
		at.Line = lineOf(p.mapping, key)
		if at.Line > 0 {
			break
		}
	}
	return at
}

// lineOf finds a name among the keys of a mapping, or among the items NAME=VALUE or {name: NAME} of a list.
func lineOf(collection *yaml.Node, name string) (line int) {
	collection = cmp.Or(collection.Alias, collection)

	for i, item := range collection.Content {
		isValue := collection.Kind == yaml.MappingNode && i%2 == 1
		key, _, _ := strings.Cut(cmp.Or(item.Value, field(item, "name").Value), "=")
		if !isValue && key == name {
			line = item.Line
		}
	}
	return line
}

// VariablePosition returns where a variable is set, or where it belongs. The format makes a line for that place of a name and a value.
func (n *Node) VariablePosition(name string) (at Position, format string) {
	key := "env"
	if n.Definition.Kind == ComposeService {
		key = "environment"
	}

	at = n.KeyPosition(key)
	at.Line = 0
	format = "%s=%s"

	for _, p := range slices.Backward(n.Definition.parts) {
		variables := field(p.mapping, key)
		if line := lineOf(variables, name); line > 0 {
			return Position{File: p.file, Line: line, Within: at.Within}, n.formatIn(variables)
		}
		if p.file == at.File {
			format = n.formatIn(variables)
		}
	}

	// A variable from an anchor or from "extends" has the file of the service, and no line in the service.
	v := n.Variables[name]
	isInherited := slices.ContainsFunc(n.Definition.parts, func(p part) bool { return p.file == v.File })
	if v.File != "" && !v.IsImplicit && !isInherited {
		return n.SettingPosition(v.File, name), "%s=%s"
	}
	return at, format
}

func (n *Node) formatIn(variables *yaml.Node) string {
	switch {
	case n.Definition.Kind != ComposeService:
		return "- {name: %s, value: %q}"
	case cmp.Or(variables.Alias, variables).Kind == yaml.SequenceNode:
		return "- %s=%s"
	}
	return "%s: %q"
}

// SettingPosition returns the last line that sets a name in a file. The file is the Place of a Value.
func (n *Node) SettingPosition(file, name string) Position {
	source := n.userFiles[file]
	at := Position{File: cmp.Or(source.name, file)}

	for i, line := range strings.Split(source.content, "\n") {
		found := assignedName.FindStringSubmatch(line)
		if found != nil && spring.Canonical(found[1]) == spring.Canonical(name) {
			at.Line = i + 1
		}
	}
	return at
}
