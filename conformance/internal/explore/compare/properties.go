package compare

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// The properties of JSON that count. All others are ignored: times, ids, checksums of lists, and what no client reads.
var (
	// compared have values that must be equal.
	compared = []string{
		"weight", "healthy", "enabled", "ephemeral", "metadata", "clusterName", "serviceName", "name", "groupName", "namespaceId",
		"clusters", "expression", "protectThreshold", "reachProtectionThreshold", "count", "totalCount", "ipCount", "healthyInstanceCount",
		"clientBeatInterval", "lightBeatEnabled", "instanceHeartBeatInterval", "cacheMillis",
		"content", "md5", "type", "tenant", "desc", "configTags", "appName", "betaIps", "succCount", "skipCount", "srcUser",
		"namespaceShowName", "namespaceDesc", "tokenTtl", "globalAdmin", "result",
	}
	// nested have objects or lists with further properties.
	nested = []string{
		"data", "serviceInfo", "hosts", "list", "instances", "ips", "updated", "clusters", "clusterMap", "healthChecker", "selector",
		"subscribers", "doms", "services", "serviceNames", "serviceList", "pageItems", "changedConfigs",
	}
	// identifying tell the entries of a list apart, so that their order does not count.
	identifying = []string{
		"connection", "name", "clusterName", "dataId", "group", "opType", "namespace", "username", "role", "resource", "action",
	}
)

// walker adds the properties of a JSON value to a view.
type walker struct {
	view View
	// isShared leaves out the entries of other users, and the numbers that count them.
	isShared bool
	// user is the user of the run.
	user string
}

// walk adds a value. The label names the entry that the value is part of.
func (w walker) walk(label string, value any) {
	switch value := value.(type) {
	case map[string]any:
		for name, member := range value {
			w.addMember(label, name, member)
		}
	case []any:
		for _, entry := range value {
			w.addEntry(label, entry)
		}
	}
}

func (w walker) addMember(label, name string, value any) {
	_, isList := value.([]any)
	members, isObject := value.(map[string]any)
	switch {
	case name == "clusterMap":
		for _, cluster := range members {
			w.addEntry(label+name+" ", cluster)
		}
	case isList && slices.Contains(nested, name):
		w.view.add(Entries, label+"the list "+name) // clients tell an empty list from a missing one
		w.walk(label, value)
	case isObject && slices.Contains(nested, name):
		w.walk(label, value)
	case !slices.Contains(compared, name) || w.isShared && label == "":
	case value == nil || value == "": // for clients, both are the same as an absent property
		w.view.add(name)
	case name == "srcUser":
		w.view.add(name, label+w.nameOfAuthor(fmt.Sprint(value)))
	default:
		text, _ := json.Marshal(value) // it was JSON
		w.view.add(name, label+string(text))
	}
}

// createdUser matches the users that a run creates on each server, and has the part of the name that is the same on both.
var createdUser = regexp.MustCompile(`^(tck-\w+)-[0-9a-f]{8,12}$`)

// nameOfAuthor returns a name that is the same on both servers if the same caller has written.
func (w walker) nameOfAuthor(user string) string {
	if user == w.user {
		return "the user of the run"
	}
	return createdUser.ReplaceAllString(user, "$1")
}

func (w walker) addEntry(label string, entry any) {
	id := identify(entry)
	if w.isShared && !strings.Contains(id, OwnName) {
		return
	}
	w.view.add(Entries, label+id)
	w.walk(label+id+": ", entry)
}

// identify returns the name of an entry of a list.
func identify(entry any) string {
	object, isObject := entry.(map[string]any)
	if !isObject {
		return fmt.Sprint(entry)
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
