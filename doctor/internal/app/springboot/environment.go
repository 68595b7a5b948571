package springboot

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/spring"
)

// Environment has the properties of an application from all its sources.
type Environment struct {
	// BeforeProfileFiles lacks files such as application-dev.yml, which Spring reads after the imports of application.yml.
	BeforeProfileFiles *Environment

	// arguments are those of the command line, which win over everything else.
	arguments spring.Properties
	// sources begin with the one that wins.
	sources []spring.Properties
	// variables are those of the operating system, which win over all files. used has the names of those that were found.
	variables func(name string) (string, bool)
	used      map[string]bool
}

// UndefinedError means that a property has placeholders without a value. Those of the build have the form @name@.
type UndefinedError struct {
	Property     string
	Placeholders []string
}

func (e *UndefinedError) Error() string {
	var variables []string
	for _, name := range e.Placeholders {
		variables = append(variables, VariableFor(name))
	}
	return fmt.Sprintf("%s: expected a value for %s, found none: set the environment variable %s",
		e.Property, strings.Join(e.Placeholders, " and "), strings.Join(variables, " and "))
}

var placeholder = regexp.MustCompile(`\$\{([^{}]+)\}`)

// Placeholders returns the names of the placeholders that have stayed in a value of an Environment, because they have no value.
func Placeholders(value string) []string {
	var names []string
	for _, parts := range placeholder.FindAllStringSubmatch(value, -1) {
		names = append(names, parts[1])
	}
	return names
}

// VariableFor returns the usual name of the environment variable that gives a value to a placeholder.
func VariableFor(placeholder string) string { return variableNames(placeholder)[1] }

// variableNames returns the names that a property can have in the environment of the operating system.
func variableNames(name string) []string {
	name = strings.Trim(name, "@")
	upper := strings.ToUpper(strings.ReplaceAll(name, ".", "_"))
	return []string{name, strings.ReplaceAll(upper, "-", "_"), strings.ReplaceAll(upper, "-", "")}
}

// variable returns a value that wins over the files.
func (e *Environment) variable(name string) (string, bool) {
	if text, found := e.arguments[name]; found {
		return text, true
	}
	for _, variable := range variableNames(name) {
		if text, found := e.variables(variable); found {
			e.used[variable] = true
			return text, true
		}
	}
	return "", false
}

func (e *Environment) lookup(name string) (string, bool) {
	if text, found := e.variable(name); found {
		return text, true
	}
	for _, source := range e.sources {
		if text, found := source.Lookup(name); found {
			return text, true
		}
	}
	return "", false
}

// Get returns a property with its placeholders replaced, or "" if it is not set. Its error is an *UndefinedError, with
// which it returns as much as it could resolve. The same holds for lists.
func (e *Environment) Get(name string) (string, error) {
	text, _ := e.lookup(name)
	return e.resolve(name, text)
}

// AddDefaults adds properties that count where no other source has a value.
func (e *Environment) AddDefaults(defaults spring.Properties) {
	e.sources = append(slices.Clip(e.sources), defaults)
}

// Has reports whether a property is set, even to an empty value.
func (e *Environment) Has(name string) bool {
	_, isSet := e.lookup(name)
	return isSet
}

func (e *Environment) resolve(name, text string) (string, error) {
	text, missing := spring.ResolveWith(e.lookup, text)
	if len(missing) > 0 {
		return text, &UndefinedError{Property: name, Placeholders: missing}
	}
	return text, nil
}

// List returns the items of a list, which is written with indexes or with commas. Lists of several sources are not merged.
func (e *Environment) List(name string) ([]string, error) {
	if text, found := e.variable(name); found {
		return e.split(name, text)
	}
	for _, source := range e.sources {
		if texts := source.Items(name); len(texts) > 0 {
			return e.split(name, texts...)
		}
	}
	return nil, nil
}

// ListOfAll is List with the items of all sources, as for spring.config.import.
func (e *Environment) ListOfAll(name string) ([]string, error) {
	var texts []string
	for _, source := range slices.Backward(e.sources) {
		texts = append(texts, source.Items(name)...)
	}
	if text, found := e.variable(name); found {
		texts = append(texts, text)
	}
	return e.split(name, texts...)
}

func (e *Environment) split(name string, texts ...string) ([]string, error) {
	var items []string
	var first error
	for _, text := range texts {
		resolved, err := e.resolve(name, text)
		first = cmp.Or(first, err)
		for item := range strings.SplitSeq(resolved, ",") {
			if item = strings.TrimSpace(item); item != "" {
				items = append(items, item)
			}
		}
	}
	return items, first
}

// Object is an item of a list of objects.
type Object struct {
	// Name is that of the item, such as list[0].
	Name   string
	Fields map[string]string
	// Ignored are the fields that Spring does not bind, because the item itself has a value.
	Ignored []string
}

// Objects returns the items of a list of objects. If an item itself has a value, that is the value of the first field.
// Placeholders without a value stay in the fields.
func (e *Environment) Objects(name string, fields ...string) []Object {
	var objects []Object
	for _, source := range e.sources {
		for i := 0; ; i++ {
			object := e.object(source, fmt.Sprintf("%s[%d]", name, i), fields)
			if len(object.Fields) == 0 {
				break
			}
			objects = append(objects, object)
		}
		if len(objects) > 0 {
			return objects
		}
	}
	texts, _ := e.List(name) // the texts show what is missing
	for _, text := range texts {
		objects = append(objects, Object{Name: name, Fields: map[string]string{fields[0]: text}})
	}
	return objects
}

func (e *Environment) object(source spring.Properties, item string, fields []string) Object {
	object := Object{Name: item, Fields: map[string]string{}}
	own, _ := source.Lookup(item)
	if own != "" {
		object.Fields[fields[0]], _ = e.resolve(item, own)
	}
	for _, field := range fields {
		text, found := source.Lookup(item + "." + field)
		switch {
		case found && own != "":
			object.Ignored = append(object.Ignored, field)
		case found:
			object.Fields[field], _ = e.resolve(item, text)
		}
	}
	return object
}

// IsReferredTo reports whether a placeholder in the files names a property.
func (e *Environment) IsReferredTo(name string) bool {
	start := "${" + spring.Canonical(name)
	for _, source := range e.sources {
		for _, text := range source {
			if text = spring.Canonical(text); strings.Contains(text, start+"}") || strings.Contains(text, start+":") {
				return true
			}
		}
	}
	return false
}

// Names returns the sorted names of the properties in files, as they are written.
func (e *Environment) Names() []string {
	all := spring.Properties{}
	for _, source := range e.sources {
		maps.Copy(all, source)
	}
	return slices.Sorted(maps.Keys(all))
}
