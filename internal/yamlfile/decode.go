package yamlfile

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// decoder fills structs from nodes and collects the mistakes.
type decoder struct {
	*source
	positions Positions
	fields    map[reflect.Type]map[string]field
	mistakes  []mistake
}

func newDecoder(name, text string) *decoder {
	return &decoder{
		source:    &source{name: name, text: text},
		positions: Positions{file: name, lines: map[string]int{}},
		fields:    map[reflect.Type]map[string]field{},
	}
}

type mistake struct {
	line int
	text string
}

// addError adds a mistake at a node. The path is empty for the whole document.
func (d *decoder) addError(at *yaml.Node, path, format string, args ...any) {
	if len(d.mistakes) > inputfile.MaxMistakes {
		return
	}
	if path != "" {
		path += ": "
	}
	d.mistakes = append(d.mistakes, mistake{at.Line, path + fmt.Sprintf(format, args...)})
}

// decode sets v from a node.
func (d *decoder) decode(n *yaml.Node, path string, v reflect.Value) {
	if n.Anchor != "" || n.Kind == yaml.AliasNode {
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

func (d *decoder) list(n *yaml.Node, path string, v reflect.Value) {
	if n.Kind != yaml.SequenceNode || isTagged(n) {
		d.addError(n, path, "expected a list, found %s: begin each item with -", describe(n))
		return
	}
	v.Set(reflect.MakeSlice(v.Type(), len(n.Content), len(n.Content)))
	for i, item := range n.Content {
		at := path + "[" + strconv.Itoa(i) + "]"
		d.positions.lines[at] = item.Line
		d.decode(item, at, v.Index(i))
		n.Content[i] = nil // the tree of a large file needs more memory than its values
	}
}

// commaList sets a string to the items of a list, with commas between them.
func (d *decoder) commaList(n *yaml.Node, path string, v reflect.Value) {
	var items []string
	mistakesBefore := len(d.mistakes)
	d.decode(n, path, reflect.ValueOf(&items).Elem())

	joined := strings.Join(items, ",")
	if joined == "" && len(d.mistakes) == mistakesBefore {
		d.addError(n, path, "expected a list with values, found none: add one")
	}
	v.SetString(joined)
}

func (d *decoder) structure(n *yaml.Node, path string, v reflect.Value) {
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
		f, known := fields[name]
		if !known {
			keys := strings.Join(namesOf(fields), ", ")
			d.addError(pairs[name].key, path, "expected one of the keys %s, found %q: correct or remove it", keys, shorten(name))
			continue
		}

		decode := d.decode
		if f.hasCommas && pairs[name].value.Kind == yaml.SequenceNode {
			decode = d.commaList
		}
		decode(pairs[name].value, join(path, name), v.FieldByIndex(f.index))
	}
	for _, name := range namesOf(fields) {
		if _, given := pairs[name]; !given && !fields[name].optional {
			d.addError(n, path, "expected the key %q, found none: add it", name)
		}
	}
}

func (d *decoder) stringMap(n *yaml.Node, path string, v reflect.Value) {
	names, pairs := d.keys(n, path)
	if pairs == nil {
		return
	}
	v.Set(reflect.MakeMap(v.Type()))
	for _, name := range names {
		value := reflect.New(v.Type().Elem()).Elem()
		d.decode(pairs[name].value, join(path, name), value)
		v.SetMapIndex(reflect.ValueOf(name), value)
	}
}

type pair struct{ key, value *yaml.Node }

// keys returns the keys of a mapping in their order, and its pairs by key. Keys must be unique strings. It returns nil for other nodes.
func (d *decoder) keys(n *yaml.Node, path string) ([]string, map[string]pair) {
	if n.Kind != yaml.MappingNode || isTagged(n) {
		d.addError(n, path, "expected keys with values, found %s", describe(n))
		return nil, nil
	}
	var names []string
	pairs := make(map[string]pair, len(n.Content)/2)
	for nodes := range slices.Chunk(n.Content, 2) {
		key := nodes[0]
		name, err := text(key)
		switch first, seen := pairs[name]; {
		case key.Tag == mergeTag:
			d.addError(key, path, "expected a key, found << to merge others: write the keys out here")
		case err != nil:
			d.addError(key, path, "expected a text as key, found %s: %v", describe(key), err)
		case seen:
			d.addError(key, path, "expected the key %q once, found it again after line %d: remove one", name, first.key.Line)
		default:
			names = append(names, name)
			pairs[name] = pair{key: key, value: nodes[1]}
		}
	}
	return names, pairs
}

// field is a struct field with a yaml tag.
type field struct {
	index     []int
	optional  bool
	hasCommas bool
}

// fieldsOf returns the fields with a tag, by key. Fields of the outer struct hide those of embedded ones.
func fieldsOf(t reflect.Type) map[string]field {
	fields := map[string]field{}
	for f := range t.Fields() {
		switch tag, tagged := f.Tag.Lookup("yaml"); {
		case f.Anonymous:
			for name, inner := range fieldsOf(f.Type) {
				if _, taken := fields[name]; !taken {
					fields[name] = field{append(slices.Clone(f.Index), inner.index...), inner.optional, inner.hasCommas}
				}
			}
		case tagged && tag != "-":
			name, optional := strings.CutSuffix(tag, ",omitempty")
			fields[name] = field{f.Index, optional, f.Tag.Get("list") == "commas"}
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
