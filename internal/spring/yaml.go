package spring

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/yamlfile"
)

const (
	maxYAML  = 256 * inputfile.KiB
	maxNodes = 200_000 // aliases can multiply them
)

// ParseYAML returns the properties of each document, such as "a.b[0].c". name is that of the file in errors.
func ParseYAML(name, text string) ([]Properties, error) {
	if len(text) > maxYAML {
		return nil, fmt.Errorf("%s: %w", name, inputfile.Exceeded("at most %s of YAML", inputfile.Size(maxYAML)))
	}
	roots, err := yamlfile.Documents(name, text)
	if err != nil {
		return nil, err
	}
	var documents []Properties
	f := flattener{file: name, anchors: map[string]Properties{}}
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
	file    string
	anchors map[string]Properties
	nodes   int
	err     error
}

func (f *flattener) flatten(node ast.Node) Properties {
	flat := Properties{}
	switch n := node.(type) {
	case *ast.MappingNode:
		own := Properties{}
		for _, pair := range n.Values {
			if pair.Key.IsMergeKey() {
				f.merge(flat, pair.Value)
			} else {
				f.add(own, "."+pair.Key.GetToken().Value, pair.Value)
			}
		}
		maps.Copy(flat, own)
	case *ast.SequenceNode:
		for i, item := range n.Values {
			f.add(flat, fmt.Sprintf("[%d]", i), item)
		}
	case *ast.AnchorNode:
		flat = f.flatten(n.Value)
		f.anchors[n.Name.GetToken().Value] = flat
	case *ast.AliasNode:
		anchored, known := f.anchors[n.Value.GetToken().Value]
		if !known && f.err == nil {
			f.err = fmt.Errorf("%s:%d: expected an anchor for the alias, found none: put a text that begins with * in quotes",
				f.file, n.GetToken().Position.Line)
		}
		return anchored
	case *ast.TagNode:
		if scalar, is := n.Value.(ast.ScalarNode); is && n.Start.Value == "!!str" {
			return Properties{"": scalar.GetToken().Value}
		}
		return f.flatten(n.Value)
	case *ast.LiteralNode:
		flat[""] = n.Value.Value
	case *ast.NullNode, nil:
		flat[""] = ""
	default:
		flat[""] = scalarText(n.GetToken())
	}
	return flat
}

func (f *flattener) add(to Properties, prefix string, node ast.Node) {
	for name, value := range f.flatten(node) {
		if f.nodes++; f.nodes > maxNodes {
			f.err = fmt.Errorf("%s: %w", f.file, inputfile.Exceeded("at most %d values, with those of aliases", maxNodes))
			return
		}
		to[prefix+name] = value
	}
}

// merge adds the mappings after the key "<<". Of several, the first one wins.
func (f *flattener) merge(to Properties, node ast.Node) {
	list, isList := node.(*ast.SequenceNode)
	if !isList {
		f.add(to, "", node)
		return
	}
	for _, mapping := range slices.Backward(list.Values) {
		f.add(to, "", mapping)
	}
}

var (
	wholeNumber = regexp.MustCompile(`^[-+]?(0[0-7_]+|0x[0-9a-fA-F_]+|[1-9][0-9_]*)$`)
	fraction    = regexp.MustCompile(`^[0-9]{1,7}\.[0-9]+$`)
	truthValues = map[string]string{"yes": "true", "on": "true", "true": "true", "no": "false", "off": "false", "false": "false"}
)

// scalarText returns what an application gets for a scalar. Spring reads YAML 1.1, so that without quotes the namespace 007 is
// "7", and the password 1.10 is "1.1".
func scalarText(t *token.Token) string {
	if t.Type == token.SingleQuoteType || t.Type == token.DoubleQuoteType {
		return t.Value
	}
	if truth, is := truthValues[strings.ToLower(t.Value)]; is {
		return truth
	}
	if n, err := strconv.ParseInt(t.Value, 0, 64); err == nil && wholeNumber.MatchString(t.Value) {
		return strconv.FormatInt(n, 10)
	}
	if fraction.MatchString(t.Value) {
		whole, decimals, _ := strings.Cut(t.Value, ".")
		return whole + "." + decimals[:max(1, len(strings.TrimRight(decimals, "0")))]
	}
	return t.Value
}
