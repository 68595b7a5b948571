// Package spring reads properties as Spring Boot does.
package spring

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/magiconair/properties"
	"golang.org/x/text/encoding/charmap"

	"github.com/nacos-tck/nacos-tck/internal/inputfile"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// Properties are values by name, with their placeholders.
type Properties map[string]string

// MaxFile is the size of the largest file with properties, in bytes.
const MaxFile = inputfile.MiB

// Load adds the properties of a file, which override those so far.
func (p Properties) Load(path string) error {
	text, err := ReadText(path)
	if err != nil {
		return err
	}

	settings, err := ParseProperties(path, text)
	maps.Copy(p, settings)
	return err
}

// ParseProperties reads the text of a .properties file. The path is only for errors.
func ParseProperties(path, text string) (Properties, error) {
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text) // the library does not continue a line across CR LF
	settings, err := (&properties.Loader{Encoding: properties.UTF8, DisableExpansion: true}).LoadBytes([]byte(text))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return settings.Map(), nil
}

// withoutSeparators also removes the hyphens of typography, which come from web pages. Spring ignores them in names.
var withoutSeparators = strings.NewReplacer("-", "", "_", "", "\u2010", "", "\u2011", "", "\u2013", "", "\uff0d", "")

// Lookup follows the relaxed binding of Spring Boot: context-path also finds contextPath and context_path, but not the reverse.
func (p Properties) Lookup(name string) (string, bool) {
	if text, found := p[name]; found || name != strings.ToLower(name) {
		return text, found
	}
	name = withoutSeparators.Replace(name)
	for _, key := range slices.Sorted(maps.Keys(p)) {
		if strings.EqualFold(withoutSeparators.Replace(key), name) {
			return p[key], true
		}
	}
	return "", false
}

// Resolve replaces ${name} and ${name:default}, which can be nested, and returns the names that are not defined. It does not use
// our environment, which is not that of the program.
func (p Properties) Resolve(text string) (resolved string, undefined []string) {
	r := resolver{lookup: p.Lookup}
	resolved = r.resolve(text)
	return resolved, r.undefined
}

// ResolveWith replaces placeholders with the values of lookup. Placeholders without a value or a default stay in the text, and
// missing has their names.
func ResolveWith(lookup func(name string) (string, bool), text string) (resolved string, missing []string) {
	r := resolver{lookup: lookup, keepsMissing: true}
	resolved = r.resolve(text)
	return resolved, slices.Compact(r.missing)
}

type resolver struct {
	lookup   func(name string) (string, bool)
	replaced int
	// keepsMissing leaves a placeholder without a value or a default in the text.
	keepsMissing bool
	// undefined are the names without a value, and missing those of them that have no default either.
	undefined, missing []string
}

const maxPlaceholders = 32 // in one property; this ends circular references

func (r *resolver) resolve(text string) string {
	before, rest, _ := strings.Cut(text, "${")
	inner, after, closed := cutOutsideBraces(rest, '}')
	if !closed {
		return text
	}
	name, fallback, hasDefault := cutOutsideBraces(inner, ':')
	if r.replaced++; r.replaced > maxPlaceholders {
		return r.leave(name)
	}
	name = r.resolve(name)
	replacement, found := r.lookup(name)
	if !found {
		replacement = fallback
		r.undefined = append(r.undefined, plaintext.Cut(name, 80))
	}
	if !found && !hasDefault {
		return before + r.leave(name) + r.resolve(after)
	}
	return before + r.resolve(replacement) + r.resolve(after)
}

// leave returns the text for a placeholder without a value.
func (r *resolver) leave(name string) string {
	r.missing = append(r.missing, plaintext.Cut(name, 80))
	if r.keepsMissing {
		return "${" + name + "}"
	}
	return ""
}

func cutOutsideBraces(text string, separator rune) (before, after string, found bool) {
	depth := 0
	for i, c := range text {
		switch {
		case c == separator && depth == 0:
			return text[:i], text[i+1:], true
		case c == '{':
			depth++
		case c == '}':
			depth--
		}
	}
	return text, "", false
}

// ReadText reads and decodes a file of at most MaxFile bytes.
func ReadText(path string) (string, error) {
	content, err := inputfile.Read(path, MaxFile)
	if err != nil {
		return "", err
	}
	return Decode(path, content)
}

// Decode returns the text of a file as PropertyResourceBundle of Java reads it: in UTF-8, or else in ISO 8859-1, in which all bytes
// are valid. So comments in GBK do no harm. The path is only for errors.
func Decode(path string, content []byte) (string, error) {
	text, err := inputfile.Text(path, content)
	if errors.Is(err, inputfile.ErrEncoding) {
		text, err = charmap.ISO8859_1.NewDecoder().String(string(inputfile.ToUTF8(content)))
		return strings.ReplaceAll(text, "\u0085", "\ufffd"), err // YAML would take it for the end of a comment
	}
	return text, err
}

// Canonical returns the form in which Spring compares names: in lower case, without hyphens and underscores.
func Canonical(name string) string { return strings.ToLower(withoutSeparators.Replace(name)) }

// Items returns the value of a property, or else the values of name[0], name[1] and so on.
func (p Properties) Items(name string) []string {
	if text, found := p.Lookup(name); found {
		return []string{text}
	}
	var texts []string
	for i := 0; ; i++ {
		text, found := p.Lookup(fmt.Sprintf("%s[%d]", name, i))
		if !found {
			return texts
		}
		texts = append(texts, text)
	}
}
