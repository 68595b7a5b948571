package preflight

import (
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// value is a property with its placeholders replaced. Variables that the files do not define have their defaults.
type value struct {
	name, text string
	isSet      bool
	// doubt says why the server may see another text.
	doubt string
}

// property returns the first of the names that is set, even to nothing.
func (u upgrade) property(names ...string) value {
	if u.Home == nil {
		return value{name: names[0], doubt: noHome}
	}
	v := value{name: names[0]}
	if u.Home.moreProperties {
		v.doubt = "may be set in properties that were not examined"
	}
	for _, name := range names {
		if text, found := u.Home.lookup(name); found {
			r := resolver{home: u.Home}
			v.name, v.text, v.isSet = name, strings.TrimSpace(r.resolve(text)), true
			for _, variable := range r.undefined {
				u.variables[variable], v.doubt = true, "depends on the variable "+variable
			}
			break
		}
	}
	return v
}

func (v value) is(texts ...string) truth {
	if v.doubt != "" {
		return maybe
	}
	return truthOf(slices.Contains(texts, strings.ToLower(v.text)))
}

// isOn follows StringToBooleanConverter of Spring.
func (v value) isOn(byDefault bool) truth {
	if v.text == "" && v.doubt == "" {
		return truthOf(byDefault)
	}
	return v.is("true", "on", "yes", "1")
}

// judge is the result of a probe. It does not show the text, which can be a secret.
func (v value) judge(wrong bool, complaint string) (truth, string) {
	if v.doubt == noHome || wrong && v.doubt != "" {
		return maybe, v.name + " " + v.doubt
	}
	return truthOf(wrong), v.name + " " + complaint
}

var withoutSeparators = strings.NewReplacer("-", "", "_", "")

// lookup follows the relaxed binding of Spring Boot: context-path also finds contextPath and context_path, but not the reverse.
func (h *Home) lookup(name string) (string, bool) {
	if text, found := h.Properties[name]; found || name != strings.ToLower(name) {
		return text, found
	}
	name = withoutSeparators.Replace(name)
	for _, key := range slices.Sorted(maps.Keys(h.Properties)) {
		if strings.EqualFold(withoutSeparators.Replace(key), name) {
			return h.Properties[key], true
		}
	}
	return "", false
}

// resolver replaces ${name} and ${name:default}, which can be nested. It does not use our environment, which is not the server's.
type resolver struct {
	home      *Home
	replaced  int
	undefined []string
}

const maxPlaceholders = 32 // in one property; this ends circular references

func (r *resolver) resolve(text string) string {
	before, rest, _ := strings.Cut(text, "${")
	inner, after, closed := cutOutsideBraces(rest, '}')
	if !closed {
		return text
	}
	if r.replaced++; r.replaced > maxPlaceholders {
		return ""
	}
	name, fallback, _ := cutOutsideBraces(inner, ':')
	name = r.resolve(name)
	replacement, found := r.home.lookup(name)
	if !found {
		replacement, r.undefined = fallback, append(r.undefined, plaintext.Cut(name, 80))
	}
	return before + r.resolve(replacement) + r.resolve(after)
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
