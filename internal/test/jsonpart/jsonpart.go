// Package jsonpart takes parts out of answers in JSON, for the tests that generate servers with incomplete answers.
//
// A path names a property in all rows of the lists on its way, as in /data/*/state.
package jsonpart

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
)

// The steps of a path that are no properties. A path that ends with eachRow leaves its list empty.
const eachRow, lastRow = "*", "last"

// All returns the sorted paths of the properties, of all rows of each list, and of the last row of each longer list. A text that is no
// JSON has none.
func All(body string) []string {
	paths := map[string]bool{}
	addPaths(paths, "", decode(body))

	return slices.Sorted(maps.Keys(paths))
}

// Properties is All without the rows of lists.
func Properties(body string) []string {
	return slices.DeleteFunc(All(body), func(path string) bool {
		return strings.HasSuffix(path, "/"+eachRow) || strings.HasSuffix(path, "/"+lastRow)
	})
}

// Without returns an answer without the part at a path.
func Without(body, path string) string {
	value := decode(body)
	if value == nil {
		return body
	}

	text, _ := json.Marshal(remove(value, strings.Split(path, "/")[1:])) // it was JSON
	return string(text)
}

// decode returns nil for a text that is no JSON.
func decode(body string) (value any) {
	decoder := json.NewDecoder(strings.NewReader(body))
	decoder.UseNumber()
	if err := decoder.Decode(&value); err != nil {
		return nil
	}

	return value
}

func addPaths(paths map[string]bool, path string, value any) {
	switch value := value.(type) {
	case map[string]any:
		for name, property := range value {
			paths[path+"/"+name] = true
			addPaths(paths, path+"/"+name, property)
		}
	case []any:
		for _, row := range value {
			paths[path+"/"+eachRow] = true
			addPaths(paths, path+"/"+eachRow, row)
		}
		if len(value) > 1 {
			paths[path+"/"+lastRow] = true
		}
	}
}

func remove(value any, path []string) any {
	switch value := value.(type) {
	case map[string]any:
		if property, has := value[path[0]]; has && len(path) > 1 {
			value[path[0]] = remove(property, path[1:])
		} else {
			delete(value, path[0])
		}
	case []any:
		switch {
		case path[0] == lastRow:
			return value[:max(len(value)-1, 0)]
		case len(path) == 1:
			return []any{}
		}
		for i := range value {
			value[i] = remove(value[i], path[1:])
		}
	}

	return value
}
