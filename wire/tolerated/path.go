package tolerated

import (
	"encoding/json"
	"strings"
)

// Decode returns a JSON object whose numbers keep their text. It returns nil for anything else.
func Decode(body string) (object map[string]any) {
	decoder := json.NewDecoder(strings.NewReader(body))
	decoder.UseNumber()
	if decoder.Decode(&object) != nil {
		return nil
	}
	return object
}

// Place is where a message has a property, or should have it.
type Place struct {
	Object map[string]any
	Name   string
}

// Places returns the places of a path in a value of Decode. There are none if the objects around the property are missing.
func Places(value any, path string) (places []Place) {
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			places = append(places, Places(item, path)...)
		}
	case map[string]any:
		name, rest, isNested := strings.Cut(path, ".")
		if isNested {
			return Places(value[name], rest)
		}
		if value != nil {
			return []Place{{Object: value, Name: name}}
		}
	}
	return places
}

// Change returns a message of Nacos with a property in another form. It reports false if the message has no place for the property.
func Change(body, path string, f Form) (changed string, isChanged bool) {
	object := Decode(body)
	places := Places(object, path)
	if len(places) == 0 {
		return body, false
	}

	for _, p := range places {
		if f == Absent {
			delete(p.Object, p.Name)
		} else {
			p.Object[p.Name] = f.write(p.Object[p.Name])
		}
	}

	text, err := json.Marshal(object)
	return string(text), err == nil
}
