package spring

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
)

const (
	maxYAML  = 256 * inputfile.KiB
	maxNodes = 200_000 // aliases can multiply them
)

// ParseYAML returns the properties of each document, such as "a.b[0].c". name is that of the file in errors.
func ParseYAML(name, text string) ([]Properties, error) {
	return ParseYAMLWithConversions(name, text, map[string]bool{})
}

// ParseYAMLWithConversions is ParseYAML that adds each value that differs from its written form to converted.
func ParseYAMLWithConversions(name, text string, converted map[string]bool) ([]Properties, error) {
	if len(text) > maxYAML {
		return nil, fmt.Errorf("%s: %w", name, inputfile.Exceeded("at most %s of YAML", inputfile.Size(maxYAML)))
	}
	roots, err := yamlfile.Documents(name, text)
	if err != nil {
		return nil, err
	}
	var documents []Properties
	f := flattener{file: name, anchors: map[*yaml.Node]Properties{}, converted: converted}
	for _, root := range roots {
		document := Properties{}
		for key, value := range f.flatten(root) {
			document[strings.TrimPrefix(key, ".")] = value
		}
		documents = append(documents, document)
	}
	return documents, f.err
}

// flattener turns trees into properties. Their names are relative to the node: "" for a scalar, ".key" or "[0]".
type flattener struct {
	file      string
	anchors   map[*yaml.Node]Properties
	converted map[string]bool
	nodes     int
	err       error
}

func (f *flattener) flatten(n *yaml.Node) Properties {
	flat := Properties{}
	switch n.Kind {
	case yaml.MappingNode:
		flat = f.mapping(n)
	case yaml.SequenceNode:
		for i, item := range n.Content {
			f.add(flat, fmt.Sprintf("[%d]", i), item)
		}
	case yaml.AliasNode:
		anchored, complete := f.anchors[n.Alias]
		if !complete {
			f.fail(n, "expected an anchor before the alias, found the alias inside its value: remove it")
		}
		return anchored
	default:
		text := scalarText(n)
		flat[""] = text
		if text != n.Value && text != "" {
			f.converted[text] = true
		}
	}
	if n.Anchor != "" {
		f.anchors[n] = flat
	}
	return flat
}

// mapping refuses a key that is there twice, as Spring does.
func (f *flattener) mapping(n *yaml.Node) Properties {
	merged := Properties{}
	own := Properties{}
	lines := map[string]int{}
	for pair := range slices.Chunk(n.Content, 2) {
		key := pair[0]
		value := pair[1]
		if key.Tag == "!!merge" {
			f.merge(merged, value)
			continue
		}
		name := f.flatten(key)[""]
		if key.Kind == yaml.ScalarNode {
			name = key.Value
		}
		if line, seen := lines[name]; seen {
			f.fail(key, fmt.Sprintf("expected the key %q once, found it again after line %d: remove one", name, line))
		}
		lines[name] = key.Line
		f.add(own, "."+name, value)
	}
	maps.Copy(merged, own)
	return merged
}

func (f *flattener) fail(at *yaml.Node, message string) {
	if f.err == nil {
		f.err = fmt.Errorf("%s:%d: %s", f.file, at.Line, message)
	}
}

func (f *flattener) add(to Properties, prefix string, node *yaml.Node) {
	for name, value := range f.flatten(node) {
		if f.nodes++; f.nodes > maxNodes {
			f.err = fmt.Errorf("%s: %w", f.file, inputfile.Exceeded("at most %d values, with those of aliases", maxNodes))
			return
		}
		to[prefix+name] = value
	}
}

// merge adds the mappings after the key "<<". Of several, the first one wins.
func (f *flattener) merge(to Properties, node *yaml.Node) {
	if node.Kind != yaml.SequenceNode {
		f.add(to, "", node)
		return
	}
	for _, mapping := range slices.Backward(node.Content) {
		f.add(to, "", mapping)
	}
}
