// Package yamlfile reads YAML files that users write. It is stricter than YAML libraries: it ignores no keys and converts no
// values, and its errors contain the line, what was expected, what was found and what to do.
package yamlfile

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// MaxSize is the limit in bytes for files that people write by hand.
const MaxSize = 4 * inputfile.MiB

const (
	maxDepth = 100
	// mostDocuments is one more than a file may have.
	mostDocuments = 2
)

// Positions has the line numbers of list items.
type Positions struct {
	file  string
	lines map[string]int
}

// Of returns the position of a list item such as users[0] as "file:line: users[0]", or only the path for data without a file.
// Other paths get no line.
func (p Positions) Of(path string) string {
	if line, known := p.lines[path]; known {
		return p.file + ":" + strconv.Itoa(line) + ": " + path
	}
	if p.file != "" {
		return p.file + ": " + path
	}
	return path
}

// Decode reads the content b of a file into a struct; name is the file name in errors. The yaml tags of the fields are the keys,
// and keys without omitempty are required. Fields can be structs, slices, maps of strings, pointers to these, strings,
// booleans and numbers. A string field accepts numbers and booleans and keeps their spelling. With the tag list:"commas",
// it also accepts a list, and joins the items with commas.
//
// The error has a line for each mistake, in the order of the file.
func Decode(name string, b []byte, into any) (Positions, error) {
	text, err := inputfile.Text(name, b)
	if err != nil {
		return Positions{}, err
	}

	// The library needs several hundred times the size of a document that is all on one line, as programs write JSON.
	if first, _, _ := strings.Cut(text, "\n"); len(first) > MaxSize {
		return Positions{}, fmt.Errorf("%s:1: %w", name, inputfile.Exceeded("a first line of at most %s", inputfile.Size(MaxSize)))
	}

	d := newDecoder(name, text)
	documents, err := d.documents(mostDocuments)
	if err != nil {
		return Positions{}, err
	}
	return d.positions, d.decodeDocuments(documents, reflect.ValueOf(into).Elem())
}

func (d *decoder) decodeDocuments(documents []*yaml.Node, v reflect.Value) error {
	switch {
	case len(documents) == 0:
		keys := strings.Join(namesOf(fieldsOf(v.Type())), ", ")
		return d.errorAt(1, "expected some of the keys %s, found an empty file: add one, or write {} for none", keys)
	case len(documents) > 1:
		return d.errorAt(documents[1].Line, "expected one document, found a second one after ---: put it into another file")
	}
	d.decode(documents[0].Content[0], "", v)
	slices.SortStableFunc(d.mistakes, func(a, b mistake) int {
		return cmp.Or(cmp.Compare(a.line, b.line), cmp.Compare(a.text, b.text))
	})
	var all []error
	for _, m := range d.mistakes {
		all = append(all, d.errorAt(m.line, "%s", m.text))
	}
	return inputfile.Join(all)
}

// Marshal returns a file that [Decode] reads as the same value.
func Marshal(value any) ([]byte, error) {
	var root yaml.Node
	if err := root.Encode(value); err != nil {
		return nil, err
	}
	quoteControls(&root)
	return yaml.Dump(&root, yaml.WithIndent(2), yaml.WithCompactSeqIndent(false), yaml.WithLineWidth(-1), yaml.WithQuotePreference(yaml.QuoteDouble))
}
