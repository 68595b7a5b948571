package match

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// WithPart requires the text in the canonical form of the response: a line "Name: value" for each header, then the body. JSON has
// no white space there, and sorted properties.
func (a *ResponseMatcher) WithPart(text string) *ResponseMatcher {
	return a.Satisfying("a response with "+text, func(x Answer) bool { return strings.Contains(x.canonical(), text) })
}

// WithoutPart is the opposite of WithPart.
func (a *ResponseMatcher) WithoutPart(text string) *ResponseMatcher {
	return a.Satisfying("a response without "+text, func(x Answer) bool { return !strings.Contains(x.canonical(), text) })
}

func (a Answer) canonical() string {
	var b strings.Builder
	for _, name := range slices.Sorted(maps.Keys(a.Header)) {
		fmt.Fprintf(&b, "%s: %s\n", name, a.Header[name])
	}
	var body any
	if json.Unmarshal([]byte(a.Body), &body) != nil {
		return b.String() + a.Body
	}
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(body) // a value from JSON can be encoded again
	return b.String()
}
