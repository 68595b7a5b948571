package operations

import (
	"regexp"
	"strings"
)

// TakeYields sets the variables that the answer to a step yields. It returns false if the answer lacks a property that a template names.
func (r *Route) TakeYields(body string, v Variables) bool {
	for variable, template := range r.Yields {
		// A property that a release has renamed is written as old|new.
		names := strings.ReplaceAll(regexp.QuoteMeta(r.Area.Expand(template, v)), `\|`, "|")

		// Ids have more digits than a decoded number keeps.
		found := regexp.MustCompile(`"(?:` + names + `)":\s*("[^"]*"|\{[^}]*\}|[^\s,}]+)`).FindStringSubmatch(body)

		if found != nil && found[1] != "null" {
			v[variable] = strings.Trim(found[1], `"`)
		} else if strings.Contains(template, "{") {
			return false
		}
	}
	return true
}
