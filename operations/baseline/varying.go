package baseline

import (
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/operations/compare"
)

// Varying is a property whose value the user has excluded from the comparison. Its type and its presence still count.
type Varying struct {
	// Property is a name, or the end of a path of names such as "metadata.host". A path passes through lists.
	Property string
	// Operations has the names of operations or the ids of routes. Without any, the entry is for all answers.
	Operations []string
	Reason     string
}

func (v Varying) isFor(a Answer) bool {
	return len(v.Operations) == 0 || slices.Contains(v.Operations, a.operation()) || slices.Contains(v.Operations, a.Route)
}

// replace replaces each value of the property within a decoded value, which has the path. A list of values keeps its length.
func (v Varying) replace(path string, value any, by func(any) any) any {
	switch value := value.(type) {
	case []any:
		for i := range value {
			value[i] = v.replace(path, value[i], by)
		}
		return value
	case map[string]any:
		for name := range value {
			value[name] = v.replace(path+"."+name, value[name], by)
		}
	}

	isCode := slices.Contains(codeProperties, strings.TrimPrefix(path, "."))
	if isCode || !strings.HasSuffix(path, "."+v.Property) {
		return value
	}
	return by(value)
}

// withoutMarked decodes an answer, and leaves only the types of the properties that the user has marked.
func (f *File) withoutMarked(a Answer) map[string]any {
	body := compare.Decode(string(a.Body))
	for _, v := range f.marked {
		if v.isFor(a) {
			v.replace("", body, typeOnly)
		}
	}
	return body
}

// marksTime reports whether the user has marked a time of an answer.
func (f *File) marksTime(a Answer, name string) bool {
	return slices.ContainsFunc(f.marked, func(v Varying) bool {
		return compare.PropertyOf(v.Property) == name && len(v.valuesIn(a)) > 0
	})
}

func (v Varying) valuesIn(a Answer) (values []any) {
	if !v.isFor(a) {
		return nil
	}

	v.replace("", compare.Decode(string(a.Body)), func(value any) any {
		values = append(values, value)
		return value
	})
	return values
}

const (
	anyText    = "{a text}"
	anyBoolean = "{a boolean}"
)

// maskedNumber matches the texts that the reader writes in place of a time or an id without quotes.
var maskedNumber = whole(`\{(row|time|time in \w*seconds)(, .*)?\}`)

// typeOnly returns what stands for all values of a type. It leaves null and objects as they are.
func typeOnly(value any) any {
	switch value := value.(type) {
	case bool:
		return anyBoolean
	case float64:
		return anyNumber
	case string:
		if maskedNumber.MatchString(value) {
			return anyNumber
		}
		if !slices.Contains([]string{anyNumber, anyBoolean, anyList, anyObject}, value) {
			return anyText
		}
	}
	return value
}

// registryProperties have what the cases of the AI registry write.
var registryProperties = strings.Fields(`description bizTags commitMsg scope skillMd template`)

// isUserData reports whether a property has what a case has written, or what follows from that.
func isUserData(property string) bool {
	name := compare.PropertyOf(property)
	return slices.Contains(slices.Concat(compare.Stored, compare.Derived, compare.Echoed, registryProperties), name)
}

// mayVary reports whether an entry for the property would hide the change, and would not be too broad.
func (c Change) mayVary() bool {
	name := compare.PropertyOf(c.Path)
	isProperty := c.Kind == OfValue && len(Varying{Property: name}.valuesIn(c.After)) > 0
	if !isProperty || isUserData(name) {
		return false
	}

	// The facts of lists, objects and absent properties are no JSON, and so have no type here.
	typeOf := func(value string) string {
		text, _ := typeOnly(compare.Decode(`{"value":` + value + `}`)["value"]).(string)
		return text
	}
	return typeOf(c.Old) != "" && typeOf(c.Old) == typeOf(c.New)
}
