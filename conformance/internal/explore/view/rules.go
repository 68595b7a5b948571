package view

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/operations/compare"
)

// empty is the value of a property that is null or an empty text. For clients, both are the same as an absent property.
const empty = "null"

// rules chooses the facts of a JSON answer.
type rules struct {
	// isShared leaves out the entries of other users, and the numbers that count them.
	isShared bool
	// user is the user of the run.
	user string
}

func (r rules) flatten(body map[string]any) View {
	isNested := func(name string) bool { return slices.Contains(compare.NestedInSequences, name) }
	return View(compare.Flatten(body, compare.Rules{Enters: isNested, Entry: r.entry, Value: r.value}))
}

func (r rules) value(path, name string, value any) (text string, counts bool) {
	isTotal := r.isShared && !strings.Contains(path, "[")
	switch {
	case !slices.Contains(compare.InSequences, name) || isTotal:
		return "", false
	case value == nil || value == "":
		return empty, true
	case name == "srcUser":
		return r.nameOfAuthor(fmt.Sprint(value)), true
	}

	encoded, _ := json.Marshal(value) // it was JSON
	return string(encoded), true
}

// createdUser matches the users that a run creates on each server, and has the part of the name that is the same on both.
var createdUser = regexp.MustCompile(`^(tck-\w+)-[0-9a-f]{8,12}$`)

// nameOfAuthor returns a name that is the same on both servers if the same caller has written.
func (r rules) nameOfAuthor(user string) string {
	if user == r.user {
		return "the user of the run"
	}
	return createdUser.ReplaceAllString(user, "$1")
}

func (r rules) entry(_ string, _ int, entry any) (string, compare.Detail) {
	name := identify(entry)
	if r.isShared && !strings.Contains(name, OwnName) {
		return "", compare.Ignored
	}
	return name, compare.Whole
}

// identifying tell the entries of a list apart. Sequences need more of them than the sweep, because one item can have several entries.
var identifying = strings.Fields(`connection name clusterName dataId group opType namespace username role resource action`)

// identify returns the name of an entry of a list.
func identify(entry any) string {
	object, isObject := entry.(map[string]any)
	if !isObject {
		return compare.TextOf(entry)
	}

	var parts []string
	if ip, _ := object["ip"].(string); strings.HasPrefix(ip, OwnIP) { // other addresses are those of clients
		parts = append(parts, fmt.Sprintf("%s:%v", ip, object["port"]))
	}
	for _, name := range identifying {
		if text, _ := object[name].(string); text != "" {
			parts = append(parts, strings.TrimSpace(text)) // a database pads the type of a change
		}
	}

	if len(parts) == 0 {
		return "an entry"
	}
	return strings.Join(parts, " ")
}
