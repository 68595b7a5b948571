// Package checkid knows how the ids of requirements and checks begin, and in which order the checks were added.
//
// checks.txt only grows: its length is the version of the catalogue that expectations files record.
package checkid

import (
	"strings"
	"sync"
)

// naming begins the ids of the areas into which the naming module is divided.
const naming = "naming."

// prefixes has those of the ids in the catalogue: "naming.heartbeat." and "config.".
var prefixes = sync.OnceValue(func() map[string]bool {
	found := map[string]bool{}
	for _, id := range ordered() {
		found[prefixOf(id)] = true
	}
	return found
})

// prefixOf returns "" for an id without a dot.
func prefixOf(id string) string {
	rest := strings.TrimPrefix(id, naming)
	return id[:len(id)-len(rest)+strings.Index(rest, ".")+1]
}

// Prefix returns the start of all ids of an area. That is its own name, as in "config.", unless the catalogue has the area below
// naming, as in "naming.heartbeat.".
func Prefix(area string) string {
	if prefix := naming + area + "."; prefixes()[prefix] {
		return prefix
	}
	return area + "."
}

// IsFull reports whether an id, or the start of some ids, begins as those of the catalogue do.
func IsFull(id string) bool { return strings.HasPrefix(id, naming) || prefixes()[prefixOf(id)] }
