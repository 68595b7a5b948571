package yamlfile

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml/ast"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// decoder fills structs from nodes and collects the mistakes.
type decoder struct {
	positions Positions
	text      string
	prefix    bool     // whether text is only the start of the file
	lines     []string // of text, from the first mistake on
	fields    map[reflect.Type]map[string]field
	mistakes  []mistake
}

func newDecoder(name, text string) *decoder {
	return &decoder{positions: Positions{file: name, lines: map[string]int{}}, text: text, fields: map[reflect.Type]map[string]field{}}
}

type mistake struct {
	line int
	text string
}

// addError adds a mistake at a node. The path is empty for the whole document.
func (d *decoder) addError(at ast.Node, path, format string, args ...any) {
	if len(d.mistakes) > inputfile.MaxMistakes {
		return
	}
	if path != "" {
		path += ": "
	}
	d.mistakes = append(d.mistakes, mistake{lineOf(at), path + fmt.Sprintf(format, args...)})
}

func lineOf(n ast.Node) int {
	if t := n.GetToken(); t != nil && t.Position != nil {
		return t.Position.Line
	}
	return 1
}

// decode sets v from a node.
func (d *decoder) decode(n ast.Node, path string, v reflect.Value) {
	switch n.(type) {
	case cutOff:
		return
	case *ast.AnchorNode, *ast.AliasNode:
		d.addError(n, path, "expected a value, found an anchor or a reference to one: write the value out")
		return
	}
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		d.decode(n, path, v.Elem())
	case reflect.Struct:
		d.structure(n, path, v)
	case reflect.Slice:
		d.list(n, path, v)
	case reflect.Map:
		d.stringMap(n, path, v)
	default:
		d.scalar(n, path, v)
	}
}

func (d *decoder) list(n ast.Node, path string, v reflect.Value) {
	sequence, ok := n.(*ast.SequenceNode)
	if !ok {
		d.addError(n, path, "expected a list, found %s: begin each item with -", describe(n))
		return
	}
	v.Set(reflect.MakeSlice(v.Type(), len(sequence.Values), len(sequence.Values)))
	for i, item := range sequence.Values {
		at := path + "[" + strconv.Itoa(i) + "]"
		d.positions.lines[at] = lineOf(item)
		d.decode(item, at, v.Index(i))
	}
}

func (d *decoder) structure(n ast.Node, path string, v reflect.Value) {
	names, pairs := d.keys(n, path)
	if pairs == nil {
		return
	}
	fields := d.fields[v.Type()]
	if fields == nil {
		fields = fieldsOf(v.Type())
		d.fields[v.Type()] = fields
	}
	for _, name := range names {
		pair := pairs[name]
		f, known := fields[name]
		if !known {
			keys := strings.Join(namesOf(fields), ", ")
			d.addError(pair.Key, path, "expected one of the keys %s, found %q: correct or remove it", keys, shorten(name))
			continue
		}
		d.decode(pair.Value, join(path, name), v.FieldByIndex(f.index))
	}
	for _, name := range namesOf(fields) {
		if pairs[name] == nil && !fields[name].optional && !d.prefix {
			d.addError(n, path, "expected the key %q, found none: add it", name)
		}
	}
}

func (d *decoder) stringMap(n ast.Node, path string, v reflect.Value) {
	names, pairs := d.keys(n, path)
	if pairs == nil {
		return
	}
	v.Set(reflect.MakeMap(v.Type()))
	for _, name := range names {
		pair := pairs[name]
		value := reflect.New(v.Type().Elem()).Elem()
		d.decode(pair.Value, join(path, name), value)
		v.SetMapIndex(reflect.ValueOf(name), value)
	}
}

// keys returns the keys of a mapping in their order, and its pairs by key. Keys must be unique strings. It returns nil for other nodes.
func (d *decoder) keys(n ast.Node, path string) ([]string, map[string]*ast.MappingValueNode) {
	var pairs []*ast.MappingValueNode
	switch n := n.(type) {
	case *ast.MappingNode:
		pairs = n.Values
	case *ast.MappingValueNode:
		pairs = []*ast.MappingValueNode{n}
	default:
		d.addError(n, path, "expected keys with values, found %s", describe(n))
		return nil, nil
	}
	var names []string
	seen := map[string]*ast.MappingValueNode{}
	for _, pair := range pairs {
		name, err := text(pair.Key)
		switch {
		case pair.Key.Type() == ast.MergeKeyType:
			d.addError(pair.Key, path, "expected a key, found << to merge others: write the keys out here")
		case err != nil:
			d.addError(pair.Key, path, "expected a text as key, found %s: %v", describe(pair.Key), err)
		case seen[name] != nil:
			d.addError(pair.Key, path, "expected the key %q once, found it again after line %d: remove one", name, lineOf(seen[name].Key))
		default:
			names = append(names, name)
			seen[name] = pair
		}
	}
	return names, seen
}

// field is a struct field with a yaml tag.
type field struct {
	index    []int
	optional bool
}

// fieldsOf returns the fields with a tag, by key. Fields of the outer struct hide those of embedded ones.
func fieldsOf(t reflect.Type) map[string]field {
	fields := map[string]field{}
	for f := range t.Fields() {
		switch tag, tagged := f.Tag.Lookup("yaml"); {
		case f.Anonymous:
			for name, inner := range fieldsOf(f.Type) {
				if _, taken := fields[name]; !taken {
					fields[name] = field{append(slices.Clone(f.Index), inner.index...), inner.optional}
				}
			}
		case tagged:
			name, optional := strings.CutSuffix(tag, ",omitempty")
			fields[name] = field{f.Index, optional}
		}
	}
	return fields
}

func namesOf(fields map[string]field) []string {
	return slices.Sorted(maps.Keys(fields))
}

func join(path, name string) string {
	if path == "" {
		return name
	}
	return path + "." + name
}
