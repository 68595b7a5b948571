package sweep

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/conformance/internal/compare"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

const (
	accepted   = compare.Accepted
	refused    = compare.Refused
	forbidden  = compare.Forbidden
	noRoute    = compare.NoRoute
	unanswered = compare.Unanswered
)

// view is the part of an answer that is the same on all correct servers.
type view struct {
	Outcome compare.Outcome `json:"outcome"`
	Facts   compare.Facts   `json:"facts,omitempty"`
}

// present is the value of a property that must only exist.
const present = "any value"

func outcomeOf(r *description.Route, a api.Answer) compare.Outcome {
	return compare.OutcomeOf(a, compare.Decode(a.Body), r.IsWrite())
}

// viewer makes the view of one answer.
type viewer struct {
	route *description.Route
	// names replaces the random names of an attempt by their variables.
	names *strings.Replacer
	// showsEffect is true for a read after a write. isPage is true for a part of a list, of which only the length counts.
	showsEffect, isPage bool
}

func (v viewer) view(a api.Answer) view {
	body := compare.Decode(v.names.Replace(unzip(a.Body)))
	result := compare.OutcomeOf(a, body, v.route.IsWrite())
	if result != accepted {
		return view{Outcome: result}
	}

	if v.route.Shows != nil {
		facts := compare.Facts{}
		for _, name := range *v.route.Shows {
			if find(body, name) != nil {
				facts[name] = present
			}
		}
		return view{accepted, facts}
	}

	// The words with which a server acknowledges a write belong to the strict tier.
	if _, hasDetails := body[compare.WholeBody].(map[string]any); v.route.IsWrite() && !hasDetails {
		delete(body, compare.WholeBody)
	}
	if code, _ := body["code"].(float64); code <= http.StatusOK {
		delete(body, "code")
	}
	return view{accepted, compare.Flatten(body, compare.Rules{Entry: v.entry, Value: v.value})}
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

func (v viewer) value(path, name string, value any) (text string, counts bool) {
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
	case v.route.ShowsOthers && !strings.Contains(path, "["): // totals count the data of others
		return "", false
	case slices.Contains(compare.Stored, name), slices.Contains(compare.Echoed, name) && strings.Contains(text, "{id}"):
		return text, true
	case v.showsEffect || text == "":
		return "", false
	case slices.Contains(compare.Derived, name):
		return text, true
	}
	return present, slices.Contains(compare.Required, name)
}

func (v viewer) entry(_ string, index int, entry any) (string, compare.Detail) {
	name := compare.Identify(entry)
	isOwn := strings.Contains(name, "{id}") || strings.Contains(name, "{address}")

	switch {
	case v.route.ShowsOthers && !isOwn:
		return "", compare.Ignored
	case v.route.Ordered:
		return strconv.Itoa(index), compare.Whole
	case v.isPage:
		return "", compare.OnlyCount
	}
	return name, compare.Whole
}

// hasData reports whether a view shows an item, and does not only repeat the request.
func (v view) hasData() bool {
	for path, value := range v.Facts {
		if compare.IsEntry(path) || (value != "" && slices.Contains(compare.Stored, compare.PropertyOf(path))) {
			return true
		}
	}
	return false
}

// showsSameData does not count how a server says that it has no such item.
func (v view) showsSameData(other view) bool {
	return (!v.hasData() && !other.hasData()) || maps.Equal(v.Facts, other.Facts)
}
