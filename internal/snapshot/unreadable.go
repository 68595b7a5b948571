package snapshot

import (
	"fmt"
	"strings"
)

// NoLongerShown counts the items of the first snapshot that the servers did not show for the second one: "1 of 561 configurations".
// It is empty for none.
func NoLongerShown(before, after Snapshot) string {
	all := map[Kind]int{}
	unread := map[Kind]int{}
	now := after.items()
	for key, was := range before.withoutAIRegistry(nil).items() {
		all[key.Kind] += was.count
		if _, found := now[key]; !found && key.Kind != Access && !wasRead(after.about(), key) {
			unread[key.Kind] += was.count
		}
	}
	var parts []string
	for _, kind := range Kinds() {
		if unread[kind] > 0 {
			parts = append(parts, fmt.Sprint(unread[kind], " of ", kind.Count(all[kind])))
		}
	}
	return strings.Join(parts, ", ")
}
