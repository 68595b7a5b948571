// Package baseline keeps the whole answers of a run, and finds what a later run answers differently. It sends nothing.
// The status alone is not enough: clients notice a lost property, although the status is still 200.
//
// The status, the code, the text, each property, the order of lists and the headers that clients read all count, also in the reads of
// the effect of a write. A time or the id of a row counts only by its relations (relations.go). masks.go has what is left out. A value
// or an order that varies within the baseline is left out too.
//
// A new mask is a row with "since" in masks.go, and has an example in masks_test.go.
package baseline

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/operations/compare"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Answer is a whole answer, in a form that is the same for every attempt at a case. It has no secrets, and no data of other users.
type Answer struct {
	// Route is the id of the route that has answered: "get-config.v2".
	Route   string          `json:"route"`
	Outcome compare.Outcome `json:"outcome"`
	// Status is 0 over gRPC, and Type is empty over HTTP.
	Status int               `json:"status,omitempty"`
	Type   string            `json:"type,omitempty"`
	Header map[string]string `json:"header,omitempty"`
	// Body is JSON. A body that is plain text is a string there.
	Body json.RawMessage `json:"body,omitempty"`
	// IsPage is true for a part of a list, and IsWrite for the answer to a write.
	IsPage  bool `json:"page,omitempty"`
	IsWrite bool `json:"write,omitempty"`
	// HasTagFilter is true for a search by tags.
	HasTagFilter bool `json:"tagFilter,omitempty"`
	// Offsets has the hours by which times are ahead of the clock of the server, by property. It lacks the offsets that are unknown.
	Offsets map[string]float64 `json:"offsets,omitempty"`
	// Stale is nil except for a read that follows a write without a pause. It counts the tries in which the read has lacked the write, and
	// stands in place of the status and the body.
	Stale *reports.Frequency `json:"stale,omitempty"`
}

// Attempt is what a server has answered in one attempt at a case.
type Attempt struct {
	// IsBlocked is true if the server has not created the data of the case. Answer is then the answer to the step that has failed.
	IsBlocked bool   `json:"blocked,omitempty"`
	Answer    Answer `json:"answer"`
	// Reads show the effect of a write, or are the further pages of a list.
	Reads []Answer `json:"reads,omitempty"`
}

func (a Attempt) answers() []Answer { return append([]Answer{a.Answer}, a.Reads...) }

// String returns the answer for reports.
func (a Answer) String() string {
	const longest = 1500
	if a.Outcome == compare.Unanswered {
		return "no answer"
	}
	if a.Stale != nil {
		return fmt.Sprintf("lacks the write in %d of %d tries", a.Stale.Shown, a.Stale.Of)
	}

	body := string(a.Body)
	var text string
	if strings.HasPrefix(body, `"`) && json.Unmarshal(a.Body, &text) == nil {
		body = text
	}
	return plaintext.Cut(a.status()+" "+body, longest)
}

// status returns the HTTP status, or the payload type.
func (a Answer) status() string {
	switch {
	case a.Outcome == compare.Unanswered:
		return "none"
	case a.Type != "":
		return a.Type
	}
	return strconv.Itoa(a.Status)
}

func (a Answer) operation() string {
	name, _, _ := strings.Cut(a.Route, ".")
	return name
}

func (a Answer) isSame(other Answer) bool {
	return a.Outcome == other.Outcome && a.status() == other.status() && string(a.Body) == string(other.Body) &&
		maps.Equal(a.Header, other.Header) && maps.Equal(a.Offsets, other.Offsets)
}

// WithLastPush returns the answer to a watch with a property that is true if the push with a word has followed.
func WithLastPush(a Answer, word string, hasCome bool) Answer {
	if body, isObject := decodeJSON(string(a.Body)).(map[string]any); isObject {
		body["followed by "+word] = hasCome
		a.Body = encode(body)
	}
	return a
}

// headerPrefix begins the paths of the facts about headers.
const headerPrefix = "header "

// facts returns all facts of the answer, and the names of the entries of each list in their order. With onlyCounts, the entries of lists
// have no names and no content.
func (f *File) facts(a Answer, onlyCounts bool) (facts compare.Facts, orders map[string][]string) {
	orders = map[string][]string{}
	entry := func(list string, index int, entry any) (string, compare.Detail) {
		if onlyCounts {
			return "", compare.OnlyCount
		}

		name := compare.Identify(entry)
		if isHistory(entry) { // its rows have one name
			name = strconv.Itoa(index)
		}
		orders[list] = append(orders[list], name)
		return name, compare.Whole
	}

	rows := f.Rules.masksFor(a)
	facts = compare.Flatten(f.withoutMarked(a), compare.Rules{
		Entry: entry, CountsObjects: true,
		Value: func(_, name string, value any) (string, bool) {
			return string(encode(rows.equivalent(name, value))), true
		},
	})
	for name, value := range a.Header {
		facts[headerPrefix+name] = strconv.Quote(value)
	}
	return facts, orders
}

func isHistory(entry any) bool {
	object, _ := entry.(map[string]any)
	return object["opType"] != nil
}

// encode returns compact JSON with sorted keys, and without escapes for HTML.
func encode(value any) json.RawMessage {
	var text strings.Builder
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	_ = e.Encode(value) // it was JSON
	return json.RawMessage(strings.TrimSpace(text.String()))
}

// haveSameEntries reports whether two lists differ at most in their order.
func haveSameEntries(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}
