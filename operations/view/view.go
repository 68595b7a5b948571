// Package view reduces an answer to the part that is the same on all correct servers. Recordings and event logs store such views.
package view

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Answer is the part of an answer that is the same on all correct servers.
type Answer struct {
	Outcome compare.Outcome `json:"outcome"`
	Facts   compare.Facts   `json:"facts,omitempty"`
	// IsOfOtherAPI is true for a read that stands in for the recorded read. Only their Items can be compared.
	IsOfOtherAPI bool `json:"otherAPI,omitempty"`
}

// Present is the value of a property that must only exist.
const Present = "any value"

// OutcomeOf returns what the answer to a route says about its request.
func OutcomeOf(r *operations.Route, a api.Answer) compare.Outcome {
	return compare.OutcomeOf(a, compare.Decode(a.Body), r.IsWrite())
}

// Reader makes the view of one answer.
type Reader struct {
	Route *operations.Route
	// Names replaces the random names of an attempt by their variables.
	Names *strings.Replacer
	// ShowsEffect is true for a read after a write. IsPage is true for a part of a list, of which only the length counts.
	ShowsEffect, IsPage bool
}

// Read returns the view of an answer.
func (v Reader) Read(a api.Answer) Answer {
	body := compare.Decode(v.Names.Replace(unzip(a.Body)))
	result := compare.OutcomeOf(a, body, v.Route.IsWrite())
	if result != compare.Accepted {
		return Answer{Outcome: result}
	}

	if v.Route.Shows != nil {
		facts := compare.Facts{}
		for _, name := range *v.Route.Shows {
			if find(body, name) != nil {
				facts[name] = Present
			}
		}
		return Answer{Outcome: compare.Accepted, Facts: facts}
	}

	// The words with which a server acknowledges a write belong to the strict tier.
	if _, hasDetails := body[compare.WholeBody].(map[string]any); v.Route.IsWrite() && !hasDetails {
		delete(body, compare.WholeBody)
	}
	if code, _ := body["code"].(float64); code <= http.StatusOK {
		delete(body, "code")
	}
	return Answer{Outcome: compare.Accepted, Facts: compare.Flatten(body, compare.Rules{Entry: v.entry, Value: v.value})}
}

// unzip returns the files of an archive as JSON, and any other body unchanged.
func unzip(body string) string {
	files, isArchive := compare.Unzip(body)
	if !isArchive {
		return body
	}

	// Scenarios test the metadata, by importing it.
	maps.DeleteFunc(files, func(name, _ string) bool { return strings.HasPrefix(name, ".") })
	encoded, _ := json.Marshal(map[string]any{"files": files})
	return string(encoded)
}

// find returns the first property with a name at any depth, nil if there is none.
func find(value any, name string) any {
	inner, _ := value.([]any)
	if object, isObject := value.(map[string]any); isObject {
		if object[name] != nil {
			return object[name]
		}
		inner = slices.Collect(maps.Values(object))
	}

	for _, part := range inner {
		if found := find(part, name); found != nil {
			return found
		}
	}
	return nil
}

func (v Reader) value(path, name string, value any) (text string, counts bool) {
	text = compare.TextOf(value)
	switch name {
	case "configTags":
		text = compare.SortedList(text, ",")
	case "opType": // a database pads it
		text = strings.TrimSpace(text)
	case "grayRule":
		text = compare.TextOf(compare.Decode(text))
	}

	switch {
	case v.Route.ShowsOthers && !strings.Contains(path, "["): // totals count the data of others
		return "", false
	case slices.Contains(compare.Stored, name), slices.Contains(compare.Echoed, name) && strings.Contains(text, "{id}"):
		return text, true
	case v.ShowsEffect || text == "":
		return "", false
	case slices.Contains(compare.Derived, name):
		return text, true
	}
	return Present, slices.Contains(compare.Required, name)
}

func (v Reader) entry(_ string, index int, entry any) (string, compare.Detail) {
	name := compare.Identify(entry)
	isOwn := strings.Contains(name, "{id}") || strings.Contains(name, "{address}")

	switch {
	case v.Route.ShowsOthers && !isOwn:
		return "", compare.Ignored
	case v.Route.Ordered:
		return strconv.Itoa(index), compare.Whole
	case v.IsPage:
		return "", compare.OnlyCount
	}
	return name, compare.Whole
}

// HasData reports whether a view shows an item, and does not only repeat the request.
func (v Answer) HasData() bool {
	for path, value := range v.Facts {
		if compare.IsEntry(path) || (value != "" && slices.Contains(compare.Stored, compare.PropertyOf(path))) {
			return true
		}
	}
	return false
}

// Items returns what all versions of the API show alike: the entries of a list of instances, or the content of a configuration.
func (v Answer) Items() Answer {
	const list, content = "hosts", "content"

	items := Answer{Outcome: v.Outcome, Facts: compare.Facts{list: ""}}
	for path, value := range v.Facts {
		_, entry, isOfEntry := strings.Cut(path, "[")

		switch {
		case isOfEntry:
			items.Facts[list+"["+entry] = value
		case value == "" || value == "null": // v1 serves the bare content, whose view cannot tell these two apart
		case path == compare.WholeBody || compare.PropertyOf(path) == content:
			items.Facts[content] = value
		}
	}
	return items
}

// ShowsSameData does not count how a server says that it has no such item.
func (v Answer) ShowsSameData(other Answer) bool {
	return (!v.HasData() && !other.HasData()) || maps.Equal(v.Facts, other.Facts)
}

// IsNull reports whether the answer has nothing but an empty body, or null as its data.
func (v Answer) IsNull() bool {
	value, exists := v.Facts[compare.WholeBody]
	return exists && value == "" && len(v.Facts) == 1
}

// MayList reports whether an entry belongs to a list that the view has. Other lists are additions of the server.
func (v Answer) MayList(entry string) bool {
	_, hasList := v.Facts[compare.ListOf(entry)]
	return hasList || v.Facts[entry] != ""
}
