package baseline

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// masker applies the masks to one answer.
type masker struct {
	reader  Reader
	masks   maskList
	isError bool
	// serverTime is zero if it is unknown.
	now, serverTime time.Time

	marks   Marks
	offsets map[string]float64
}

// property is a value of an object. The path tells it from the other values of the answer.
type property struct {
	path, name string
	value      any
	parent     *parent
}

// parent is an object whose properties are being masked, in the order of their names.
type parent struct {
	path           string
	values, masked map[string]any
	times          []namedTime
}

// omitted is the replacement that removes a property.
type omitted struct{}

// value returns a value without secrets and without what varies.
func (m *masker) value(path, name string, value any) any {
	switch value := value.(type) {
	case map[string]any:
		return m.object(path, value)
	case []any:
		return m.list(path, value)
	case json.Number:
		return m.number(value)
	case string:
		return m.text(name, value)
	}
	return value
}

func (m *masker) object(path string, values map[string]any) map[string]any {
	object := &parent{path: path, values: values, masked: make(map[string]any, len(values))}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		value := m.property(property{path: path + "." + name, name: name, value: values[name], parent: object})
		if value != (omitted{}) {
			object.masked[m.parts(name)] = value
		}
	}
	return object.masked
}

func (m *masker) property(p property) any {
	for _, row := range m.masks {
		if row.property == nil || !row.isForProperty(p.name) {
			continue
		}

		replacement, applies := row.property(m, p)
		if applies {
			return replacement
		}
	}
	return m.value(p.path, p.name, p.value)
}

func (m *masker) number(number json.Number) json.Number {
	for _, row := range m.masks {
		if row.number != nil {
			number = row.number(number)
		}
	}
	return number
}

func (m *masker) text(name, text string) string {
	const longest = 600
	if strings.HasPrefix(text, `{"`) && json.Valid([]byte(text)) {
		return compare.Abbreviate(string(encode(m.value("."+name+"[]", name, decodeJSON(text)))), longest)
	}

	for _, row := range m.masks {
		if row.text != nil {
			text = row.text(m, text)
		}
	}
	return compare.Abbreviate(m.parts(text), longest)
}

// parts replaces the tokens, ids and addresses in a text.
func (m *masker) parts(text string) string {
	if !strings.ContainsAny(text, "0123456789") {
		return text
	}

	for _, row := range m.masks {
		if row.part != nil {
			text = row.part(text)
		}
	}
	return text
}

func (m *masker) list(path string, list []any) []any {
	masked := []any{}
	hasOthers := false

	for _, entry := range list {
		if m.masks.has(entriesOfOthers) && m.isOfOthers(entry) {
			hasOthers = true
			continue
		}
		masked = append(masked, m.value(compare.EntryPath(path, compare.Identify(entry)), "", entry))
	}

	for _, row := range m.masks {
		if row.sort != nil {
			slices.SortFunc(masked, row.sort)
		}
	}

	if hasOthers && !m.reader.ShowsOthers && !m.reader.IsAboutServer {
		masked = append(masked, ofOthers)
	}
	return masked
}

// itemProperties are those that only the entries for stored items have.
var itemProperties = []string{"dataId", "username", "role", "namespace", "serviceName", "groupName"}

func (m *masker) isOfOthers(entry any) bool {
	if m.reader.hasOnlyOwnData() || (m.reader.Entries == BuiltInEntries && m.isBuiltIn(entry)) {
		return false
	}

	object, isObject := entry.(map[string]any)
	isItem := slices.ContainsFunc(itemProperties, func(name string) bool { return object[name] != nil })
	isName := !isObject && m.reader.ShowsOthers
	return (isItem || isName) && !mentionsAttempt(string(encode(entry)))
}

func (m *masker) isBuiltIn(entry any) bool {
	const adminRole = "ROLE_ADMIN"
	object, isObject := entry.(map[string]any)
	if !isObject {
		return entry == adminRole
	}

	isAdministrator := object["username"] == m.reader.User && (object["role"] == nil || object["role"] == adminRole)
	return isAdministrator || object["namespace"] == "" || object["namespace"] == api.DefaultNamespace
}
