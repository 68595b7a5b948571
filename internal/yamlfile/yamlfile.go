// Package yamlfile reads YAML files that users write. It is stricter than YAML libraries: it ignores no keys and converts no
// values, and its errors contain the line, what was expected, what was found and what to do.
package yamlfile

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/token"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
)

// MaxSize is the limit in bytes for files that people write by hand.
const MaxSize = 4 * inputfile.MiB

const (
	maxDepth   = 100
	maxRepeats = 10_000
)

// Positions has the line numbers of list items.
type Positions struct {
	file  string
	lines map[string]int
}

// Of returns the position of a list item such as users[0] as "file:line: users[0]", or only the path for data without a file.
func (p Positions) Of(path string) string {
	if line, known := p.lines[path]; known {
		return p.file + ":" + strconv.Itoa(line) + ": " + path
	}
	return path
}

// Decode reads the content b of a file into a struct; name is the file name in errors. The yaml tags of the fields are the keys,
// and keys without omitempty are required. Fields can be structs, slices, maps of strings, pointers to these, strings,
// booleans and numbers. A string field accepts numbers and booleans and keeps their spelling.
//
// The error has a line for each mistake, in the order of the file. The tree of a file needs many times its size, so a large file is
// refused as soon as one of its prefixes has mistakes.
func Decode(name string, b []byte, into any) (Positions, error) {
	for _, n := range prefixes(b) {
		if err := CheckPrefix(name, b[:n], into); err != nil {
			return Positions{}, err
		}
	}
	text, err := Text(name, b)
	if err != nil {
		return Positions{}, err
	}
	d := newDecoder(name, text)
	return d.positions, d.decodeFile(reflect.ValueOf(into).Elem())
}

// prefixes adds the first place that looks like deep nesting to the usual prefixes: there, every byte would be a token. It is only
// a guess, because it knows nothing of quotes.
func prefixes(b []byte) []int {
	lengths := slices.Collect(inputfile.Prefixes(len(b)))
	brackets, dashes := 0, 0
	for i, c := range b {
		switch c {
		case '[', '{':
			brackets++
		case ']', '}':
			brackets = max(0, brackets-1)
		case '-':
			dashes++
		case ' ':
		default:
			dashes = 0
		}
		if brackets+dashes > maxRepeats {
			lengths = append(lengths, i)
			break
		}
	}
	slices.Sort(lengths)
	return lengths
}

// CheckPrefix returns the mistakes that every file with this prefix has. It uses only the type of into.
func CheckPrefix(name string, prefix []byte, into any) error {
	text, err := prefixText(name, prefix)
	if err != nil {
		return err
	}
	d := newDecoder(name, text)
	d.prefix = true
	return d.decodeFile(reflect.New(reflect.TypeOf(into).Elem()).Elem())
}

func (d *decoder) decodeFile(v reflect.Value) error {
	root, err := d.document()
	if err != nil || root == nil && d.prefix {
		return err
	}
	if root == nil {
		keys := strings.Join(namesOf(fieldsOf(v.Type())), ", ")
		return d.errorAt(1, "expected some of the keys %s, found an empty file: add one, or write {} for none", keys)
	}
	d.decode(root, "", v)
	slices.SortStableFunc(d.mistakes, func(a, b mistake) int {
		return cmp.Or(cmp.Compare(a.line, b.line), cmp.Compare(a.text, b.text))
	})
	var all []error
	for _, m := range d.mistakes {
		all = append(all, d.errorAt(m.line, "%s", m.text))
	}
	return inputfile.Join(all)
}

// document returns the only document, or nil for an empty file.
func (d *decoder) document() (root ast.Node, err error) {
	tokens, err := d.tokens()
	if err != nil {
		return nil, err
	}
	documents, err := parser.CreateGroupedTokens(tokens)
	if y, ok := errors.AsType[yaml.Error](err); ok && y.GetToken() != nil {
		return nil, d.syntaxError(y.GetToken().Position.Line, y.GetMessage())
	} else if err != nil {
		return nil, d.syntaxError(1, strings.Join(strings.Fields(err.Error()), " "))
	}
	for _, document := range documents {
		line := document.Line()
		body := slices.DeleteFunc(document.Group.Tokens, func(t *parser.Token) bool {
			return t.Type() == token.DocumentHeaderType || t.Type() == token.DocumentEndType
		})
		if len(body) == 0 {
			continue
		}
		if body[0].Type() == token.DirectiveType {
			if !isValidDirective(tokens[slices.Index(tokens, body[0].RawToken()):]) {
				return nil, d.syntaxError(line, "the line is not a directive such as %YAML 1.2")
			}
			continue
		}
		if root != nil {
			return nil, d.errorAt(line, "expected one document, found a second one after ---: put it into another file")
		}
		if root, err = d.tree(body); err != nil {
			return nil, err
		}
	}
	return root, nil
}

func (d *decoder) syntaxError(line int, message string) error {
	return d.errorAt(line, "expected YAML, found a mistake: %.200s", message)
}

func (d *decoder) errorAt(line int, format string, args ...any) error {
	return fmt.Errorf("%s:%d: %w%s", d.positions.file, line, fmt.Errorf(format, args...), d.hint(line))
}

// lookalike matches the start of a line up to the value. It includes spaces and colons that only look like those of YAML,
// because they were copied from a web page or typed with a Chinese keyboard.
var lookalike = regexp.MustCompile(`^[\s\p{Zs}]*(?:-[\s\p{Zs}]+)*(?:["']?[\w.-]+["']?(?::\p{Zs}|：))?`)

// hint explains a mistake that is caused by invisible differences between characters.
func (d *decoder) hint(line int) string {
	if d.lines == nil {
		d.lines = strings.Split(d.text, "\n")
	}
	if line < 1 || line > len(d.lines) {
		return ""
	}
	start := lookalike.FindString(fmt.Sprintf("%.1000s", d.lines[line-1]))
	indent := start[:len(start)-len(strings.TrimLeft(start, " \t"))]
	for _, r := range start {
		switch {
		case r == '：':
			return " (the colon after the key is the full-width one, U+FF1A: type an ASCII colon and a space)"
		case r > ' ' && strings.ContainsRune("\u00a0\u3000", r) || r >= '\u2000' && r <= '\u200a' || r == '\u202f':
			return fmt.Sprintf(" (the line has U+%04X in place of a space, which looks like one: type a space)", r)
		}
	}
	if strings.Contains(indent, "\t") {
		return " (the line is indented by a tab: use spaces)"
	}
	return ""
}
