// Package checkid knows how the ids of requirements and checks begin, and in which order the checks were added.
package checkid

import (
	"slices"
	"strings"
)

const naming = "naming"

// modules are the areas that are not part of naming. Their ids begin with their own name.
var modules = []string{"config", "auth", "namespace", "ops", "lock"}

// Prefix returns the start of all ids of an area: "naming.heartbeat." or "config.".
func Prefix(area string) string {
	if slices.Contains(modules, area) {
		return area + "."
	}
	return naming + "." + area + "."
}

// IsFull reports whether an id has the prefix of an area.
func IsFull(id string) bool {
	first, _, found := strings.Cut(id, ".")
	return found && (first == naming || slices.Contains(modules, first))
}
