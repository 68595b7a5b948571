package seed

import (
	"bufio"
	"encoding/base64"
	"fmt"
	"io"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Write writes a seed as YAML that Parse reads as the same seed. It does not use the encoder of the YAML library, which builds a tree
// of the whole seed in memory, and whose choice of styles can change with its version.
func (s Seed) Write(out io.Writer) error {
	w := &writer{Writer: bufio.NewWriter(out), keys: map[reflect.Type][]key{}}
	if s.IsZero() && s.Snapshot == nil {
		w.print("{}\n")
	}
	w.fields(reflect.ValueOf(s), "", "")
	return w.Flush()
}

type writer struct {
	*bufio.Writer
	// keys has those of each struct that has been written, because a large seed would spend most of its time on reading tags.
	keys map[reflect.Type][]key
}

// print leaves errors to Flush.
func (w *writer) print(texts ...string) {
	for _, text := range texts {
		_, _ = w.WriteString(text)
	}
}

// key is a field of a struct that has a name in YAML.
type key struct {
	index      int
	name       string
	isOptional bool
}

func (w *writer) keysOf(t reflect.Type) []key {
	if w.keys[t] != nil {
		return w.keys[t]
	}
	for f := range t.Fields() {
		if tag, isTagged := f.Tag.Lookup("yaml"); isTagged {
			name, isOptional := strings.CutSuffix(tag, ",omitempty")
			w.keys[t] = append(w.keys[t], key{index: f.Index[0], name: name, isOptional: isOptional})
		}
	}
	return w.keys[t]
}

// fields writes the fields of a struct. Its first line starts with first, the others with indent.
func (w *writer) fields(v reflect.Value, first, indent string) {
	for _, k := range w.keysOf(v.Type()) {
		value := v.Field(k.index)
		if k.isOptional && omitted(value) || k.name == "content" && isHashed(v) {
			continue
		}
		w.print(first, k.name, ":")
		first = indent
		w.value(value, indent)
	}
}

func isHashed(v reflect.Value) bool {
	c, isConfig := reflect.TypeAssert[Config](v)
	return isConfig && c.ContentHash != ""
}

// omitted reports whether an optional value is left out. Only nil maps are, not empty ones.
func omitted(v reflect.Value) bool {
	return v.Kind() == reflect.Slice && v.Len() == 0 || v.IsZero()
}

// value writes a value after its key or dash, with the final newline.
func (w *writer) value(v reflect.Value, indent string) {
	switch v.Kind() {
	case reflect.Pointer:
		w.value(v.Elem(), indent)
	case reflect.Struct:
		w.print("\n")
		w.fields(v, indent+"  ", indent+"  ")
	case reflect.Slice:
		w.print("\n")
		for _, item := range v.Seq2() {
			if item.Kind() == reflect.Struct {
				w.fields(item, indent+"  - ", indent+"    ")
				continue
			}
			w.print(indent, "  -")
			w.value(item, indent+"  ")
		}
	case reflect.Map:
		w.texts(v, indent)
	case reflect.String:
		w.text(v.String(), indent)
	case reflect.Float32, reflect.Float64:
		w.print(" ", decimal(v.Float(), v.Type().Bits()), "\n")
	default: // int and bool
		fmt.Fprintf(w, " %v\n", v)
	}
}

func (w *writer) texts(v reflect.Value, indent string) {
	if v.Len() == 0 {
		w.print(" {}\n")
		return
	}
	w.print("\n")
	names := v.MapKeys()
	slices.SortFunc(names, func(a, b reflect.Value) int { return strings.Compare(a.String(), b.String()) })
	for _, name := range names {
		w.print(indent, "  ", scalar(name.String()), ":")
		w.value(v.MapIndex(name), indent+"  ")
	}
}

// text writes a string as a block if possible, otherwise on one line.
func (w *writer) text(s, indent string) {
	if !isBlock(s) {
		w.print(" ", scalar(s), "\n")
		return
	}
	style := " |-\n"
	lines, ended := strings.CutSuffix(s, "\n")
	if ended {
		style = " |\n"
	}
	w.print(style)
	for line := range strings.SplitSeq(lines, "\n") {
		if line != "" {
			line = indent + "  " + line
		}
		w.print(line, "\n")
	}
}

// isBlock reports whether a string has several lines and can be written as a block without invisible characters.
func isBlock(s string) bool {
	if !strings.Contains(s, "\n") || strings.ContainsRune(" \t\n", rune(s[0])) || strings.HasSuffix(s, "\n\n") || !utf8.ValidString(s) {
		return false
	}
	for line := range strings.SplitSeq(s, "\n") {
		if strings.HasSuffix(line, " ") || strings.HasSuffix(line, "\t") {
			return false
		}
		if strings.ContainsFunc(line, func(r rune) bool { return r != '\t' && !unicode.IsPrint(r) }) {
			return false
		}
	}
	return true
}

// scalar returns a string on one line: plain if it is unambiguous, as base64 if it is not valid UTF-8, otherwise in quotes.
func scalar(s string) string {
	switch {
	case !utf8.ValidString(s):
		return "!!binary " + base64.StdEncoding.EncodeToString([]byte(s))
	case isPlain(s):
		return s
	}
	return strconv.Quote(s)
}

// isPlain reports whether all versions of YAML read an unquoted string as this string.
func isPlain(s string) bool {
	for i, r := range s {
		letter := r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z'
		if !letter && (i == 0 || (r < '0' || r > '9') && !strings.ContainsRune(" -_./@", r)) {
			return false
		}
	}
	if strings.HasSuffix(s, " ") {
		return false
	}
	words := []string{"", "null", "true", "false", "yes", "no", "on", "off", "y", "n"}
	return !slices.Contains(words, strings.ToLower(s))
}

// Numbers between least and most are written without exponent.
const least, most = 1e-6, 1e15

// decimal returns a number in YAML.
func decimal(f float64, bits int) string {
	switch {
	case math.IsNaN(f):
		return ".nan"
	case math.IsInf(f, 0):
		return strings.TrimPrefix(strconv.FormatFloat(f, 'g', -1, 64)[:1], "+") + ".inf"
	}
	if size := math.Abs(f); size != 0 && (size < least || size > most) {
		digits, exponent, _ := strings.Cut(strconv.FormatFloat(f, 'e', -1, bits), "e")
		if !strings.Contains(digits, ".") {
			digits += ".0"
		}
		return digits + "e" + exponent
	}
	return strconv.FormatFloat(f, 'f', -1, bits)
}
