package spring

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/internal/java"
)

// Accept has the media types that a client accepts, the preferred ones first.
type Accept []mediaType

type mediaType struct {
	// kind is type/subtype. full also has the parameters, except the quality.
	kind, full string
	quality    float64
}

// anything is the default for clients without an Accept header.
var anything = Accept{{kind: "*/*", full: "*/*"}}

// ParseAccept parses Accept headers. It returns false if a type is malformed.
func ParseAccept(headers []string) (types Accept, ok bool) {
	if len(headers) == 0 || len(headers) == 1 && headers[0] == "*/*" {
		return anything, true
	}
	for part := range strings.SplitSeq(strings.Join(headers, ","), ",") {
		if java.IsBlank(part) {
			continue
		}
		m := mediaType{quality: 1}
		for i, field := range strings.Split(part, ";") {
			field = strings.TrimSpace(field)
			name, value, _ := strings.Cut(field, "=")
			switch {
			case i == 0:
				if field == "*" {
					field = "*/*"
				}
				m.kind = strings.ToLower(field)
				m.full = field
			case name == "q":
				var err error
				if m.quality, err = strconv.ParseFloat(value, 64); err != nil {
					return nil, false
				}
			default:
				m.full += ";" + field
			}
		}
		if major, minor, found := strings.Cut(m.kind, "/"); !found || major == "" || minor == "" {
			return nil, false
		}
		types = append(types, m)
	}
	if len(types) == 0 {
		return anything, true
	}
	slices.SortStableFunc(types, func(a, b mediaType) int {
		if d := cmp.Compare(strings.Count(a.kind, "*/*"), strings.Count(b.kind, "*/*")); d != 0 {
			return d
		}
		return cmp.Compare(b.quality, a.quality)
	})
	return types, true
}

// Negotiate returns the media type of a response, empty if the client accepts none. Text can have any type, JSON only a JSON
// type.
func (a Accept) Negotiate(text bool) string {
	for _, m := range a {
		isJSON := m.kind == "application/json" || strings.HasPrefix(m.kind, "application/") && strings.HasSuffix(m.kind, "+json")
		switch {
		case text && (m.kind == "*/*" || m.kind == "text/*"):
			return "text/plain"
		case m.kind == "*/*", m.kind == "application/*", m.kind == "application/*+json":
			return "application/json"
		case !strings.Contains(m.kind, "*") && (text || isJSON):
			return m.full
		}
	}
	return ""
}

// PrefersHTML reports whether the client prefers HTML to JSON.
func (a Accept) PrefersHTML() bool {
	for _, m := range a {
		switch m.kind {
		case "text/html", "text/*":
			return true
		case "*/*":
			return false
		}
	}
	return false
}
