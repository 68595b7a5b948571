package compare

import (
	"cmp"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// Facts has the values of an answer by their paths, such as "hosts[{address} 11].weight". A list has the empty value, and each of its
// entries has the number of its copies.
type Facts map[string]string

// Detail says how much of an entry of a list counts.
type Detail int

const (
	Whole     Detail = iota // the entry and its properties
	OnlyCount               // the entry, without its properties
	Ignored
)

// Rules choose the facts of an answer.
type Rules struct {
	// Enters reports whether the content of an object or a list with this name counts. Without the function, all content counts.
	Enters func(name string) bool
	// Entry returns the name of an entry of a list.
	Entry func(list string, index int, entry any) (name string, detail Detail)
	// Value returns the text of a property, and false if the property does not count.
	Value func(path, name string, value any) (text string, counts bool)
	// CountsObjects makes each object a fact, so that an empty one differs from none.
	CountsObjects bool
}

// keyed properties are objects whose keys are data. They count as lists.
var keyed = strings.Fields(`clusterMap lisentersGroupkeyStatus listenersStatus files`)

// Flatten returns the facts of a decoded body.
func Flatten(body map[string]any, rules Rules) Facts {
	f := flattener{rules: rules, facts: Facts{}, values: map[string][]string{}}
	f.addObject("", body)

	// Entries with the same name share their paths. Their values are sorted, so that the order of these entries does not count.
	for path, values := range f.values {
		slices.Sort(values)
		f.facts[path] = strings.Join(slices.Compact(values), "; ")
	}
	return f.facts
}

type flattener struct {
	rules  Rules
	facts  Facts
	values map[string][]string
}

func (f flattener) addObject(parent string, object map[string]any) {
	for name, value := range object {
		path := strings.TrimPrefix(parent+"."+name, ".")
		inner, isObject := value.(map[string]any)
		list, isList := value.([]any)
		enters := f.rules.Enters == nil || f.rules.Enters(name)

		switch {
		case isList && enters:
			f.facts[path] = ""
			f.addList(path, list)
		case isObject && enters && slices.Contains(keyed, name):
			f.facts[path] = ""
			for key, entry := range inner {
				f.addEntry(EntryPath(path, key), key, entry)
			}
		case isObject && enters && name != "metadata":
			if f.rules.CountsObjects {
				f.facts[path] = changes.AnyObject
			}
			f.addObject(path, inner)
		default:
			f.addValue(path, name, value)
		}
	}
}

func (f flattener) addValue(path, name string, value any) {
	if text, counts := f.rules.Value(path, name, value); counts {
		f.values[path] = append(f.values[path], text)
	}
}

func (f flattener) addList(path string, list []any) {
	for i, entry := range list {
		switch name, detail := f.rules.Entry(path, i, entry); detail {
		case Whole:
			f.addEntry(EntryPath(path, name), name, entry)
		case OnlyCount:
			f.facts.Count(EntryPath(path, name), "1")
		}
	}
}

// EntryValue is the name under which an entry has its value, if the entry is no object and has another name.
const EntryValue = "value"

func (f flattener) addEntry(path, name string, entry any) {
	f.facts.Count(path, "1")

	if object, isObject := entry.(map[string]any); isObject {
		f.addObject(path, object)
	} else if text := TextOf(entry); text != name {
		f.values[path+"."+EntryValue] = append(f.values[path+"."+EntryValue], text)
	}
}

// Count adds copies of an entry.
func (f Facts) Count(path, copies string) {
	before, _ := strconv.Atoi(f[path])
	more, _ := strconv.Atoi(copies)
	f[path] = strconv.Itoa(before + more)
}

// EntryPath keeps the last opening bracket for the beginning of the name.
func EntryPath(list, name string) string {
	return list + "[" + strings.ReplaceAll(name, "[", "(") + "]"
}

// IsEntry reports whether a path is that of an entry of a list.
func IsEntry(path string) bool { return strings.HasSuffix(path, "]") && strings.Contains(path, "[") }

// ListOf returns the path of the list that an entry belongs to.
func ListOf(entry string) string { return entry[:strings.LastIndex(entry, "[")] }

// PropertyOf returns the last name in a path.
func PropertyOf(path string) string { return path[strings.LastIndex(path, ".")+1:] }

// identifying properties tell the entries of a list apart. The first list that an entry has a part of is used.
var identifying = [][]string{
	{"ip", "port"}, {"dataId"}, {"username", "role", "resource", "action"}, {"name", "serviceName", "clusterName"}, {"namespace"},
	{"promptKey", "pluginId", "sourceId", "version"},
}

// Identify returns the name of an entry of a list.
func Identify(entry any) string {
	object, isObject := entry.(map[string]any)
	if !isObject {
		return TextOf(entry)
	}

	for i, names := range identifying {
		var parts []string
		for _, name := range names {
			parts = append(parts, TextOf(object[name]))
		}
		if cmp.Or(parts...) == "" {
			continue
		}

		if isAddress := i == 0; !isAddress {
			parts = append(parts, cmp.Or(TextOf(object["group"]), TextOf(object["groupName"])))
		}
		if slices.Contains(names, "dataId") {
			parts = append(parts, cmp.Or(TextOf(object["tenant"]), TextOf(object["namespaceId"])))
		}
		return strings.Join(strings.Fields(strings.Join(parts, " ")), " ")
	}
	return ""
}

// TextOf returns "" for all values that mean nothing to a client, and abbreviates long values.
func TextOf(value any) string {
	const longest = 160
	text, isText := value.(string)
	if !isText && value != nil {
		encoded, _ := json.Marshal(value) // it was JSON
		text = strings.TrimPrefix(string(encoded), "{}")
	}
	return Abbreviate(text, longest)
}

// Abbreviate replaces the end of a text with more bytes than longest by the length and the checksum of that text.
func Abbreviate(text string, longest int) string {
	if len(text) <= longest {
		return text
	}
	return fmt.Sprintf("%s (%d bytes, CRC %08x)", plaintext.Cut(text, longest/2), len(text), crc32.ChecksumIEEE([]byte(text)))
}
