package snapshot

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// namingSwitch is a setting that operators change at run time.
type namingSwitch struct {
	// entry is the name by which it is set, property that by which it is read.
	entry, property string
	// byDefault is the value in all releases from 1.4 to 3.2.
	byDefault string
	// client is the type of client for pushVersion, which has a value for each. renamed is its property in Nacos 3.
	client, renamed string
	// isNew is true if snapshots of the first format lack the switch.
	isNew bool
}

// switches leaves out those that describe a moment, such as overriddenServerStatus, and doubleWriteEnabled, which upgrades change.
var switches = []namingSwitch{
	{entry: "pushCacheMillis", property: "defaultPushCacheMillis", byDefault: "10000"},
	{entry: "defaultCacheMillis", property: "defaultCacheMillis", byDefault: "3000"},
	{entry: "clientBeatInterval", property: "clientBeatInterval", byDefault: "5000"},
	{entry: "distroThreshold", property: "distroThreshold", byDefault: "0.7"},
	{entry: "distro", property: "distroEnabled", byDefault: "true"},
	{entry: "check", property: "healthCheckEnabled", byDefault: "true"},
	{entry: "autoChangeHealthCheckEnabled", property: "autoChangeHealthCheckEnabled", byDefault: "true"},
	{entry: "healthCheckTimes", property: "checkTimes", byDefault: "3"},
	{entry: "pushEnabled", property: "pushEnabled", byDefault: "true"},
	{entry: "lightBeatEnabled", property: "lightBeatEnabled", byDefault: "true"},
	{entry: "sendBeatOnly", property: "sendBeatOnly", byDefault: "false"},
	{entry: "disableAddIP", property: "disableAddIP", byDefault: "false"},
	{entry: "enableStandalone", property: "enableStandalone", byDefault: "true"},
	{entry: "defaultInstanceEphemeral", property: "defaultInstanceEphemeral", byDefault: "true"},
	{entry: "distroServerExpiredMillis", property: "distroServerExpiredMillis", byDefault: "10000"},
	{entry: "serverStatusSynchronizationPeriodMillis", property: "serverStatusSynchronizationPeriodMillis", byDefault: "2000"},
	{entry: "serviceStatusSynchronizationPeriodMillis", property: "serviceStatusSynchronizationPeriodMillis", byDefault: "5000"},
	{entry: "httpHealthParams", property: "httpHealthParams", byDefault: `{"factor":0.85,"max":5000,"min":500}`},
	{entry: "tcpHealthParams", property: "tcpHealthParams", byDefault: `{"factor":0.75,"max":5000,"min":1000}`},
	{entry: "mysqlHealthParams", property: "mysqlHealthParams", byDefault: `{"factor":0.65,"max":3000,"min":2000}`},
	{entry: "masters", property: "masters", isNew: true},
	{entry: "limitedUrlMap", property: "limitedUrlMap", isNew: true},
	pushVersion("java", "Java", "Java", "0.1.0"),
	pushVersion("go", "Go", "Go", "0.1.0"),
	pushVersion("python", "Python", "Python", "0.4.3"),
	pushVersion("c", "C", "C", "1.0.12"),
	pushVersion("csharp", "CSharp", "Csharp", "0.9.0"),
}

const pushVersionEntry = "pushVersion"

func pushVersion(client, oldName, newName, byDefault string) namingSwitch {
	return namingSwitch{
		entry: pushVersionEntry, client: client, property: "push" + oldName + "Version", renamed: "pushVersionOf" + newName,
		byDefault: client + ":" + byDefault, isNew: true,
	}
}

// SwitchKey returns the key of a switch.
func SwitchKey(w seed.Switch) Key {
	key := Key{Kind: Switch, Name: w.Entry}
	if w.Entry == pushVersionEntry {
		key.Member, _, _ = strings.Cut(w.Value, ":")
	}
	return key
}

// valueIn returns the value of the switch in the form in which it is set, "" if the server does not show one.
func (s namingSwitch) valueIn(found map[string]json.RawMessage) string {
	shown := cmp.Or(string(found[s.property]), string(found[s.renamed]), "null")
	var text string
	var list []string
	var statuses map[string]int
	switch {
	case shown == "null":
		return ""
	case s.client != "" && json.Unmarshal([]byte(shown), &text) == nil:
		return s.client + ":" + text
	case json.Unmarshal([]byte(shown), &list) == nil:
		return strings.Join(list, ",")
	case s.entry == "limitedUrlMap" && json.Unmarshal([]byte(shown), &statuses) == nil:
		for _, path := range slices.Sorted(maps.Keys(statuses)) {
			list = append(list, fmt.Sprint(path, ":", statuses[path]))
		}
		return strings.Join(list, ",")
	}
	return canonical(shown)
}

// HasSwitches reports whether the answer of a server shows any switch.
func HasSwitches(found map[string]json.RawMessage) bool {
	return slices.ContainsFunc(switches, func(s namingSwitch) bool { return s.valueIn(found) != "" })
}

// ChangedSwitches returns the switches in the answer of a server that someone has changed, as a dump of the reference server does.
func ChangedSwitches(found map[string]json.RawMessage) (changed []seed.Switch) {
	for _, s := range switches {
		value := s.valueIn(found)
		if value != "" && value != s.byDefault {
			changed = append(changed, seed.Switch{Entry: s.entry, Value: value})
		}
	}

	return changed
}

// DefaultOfSwitch returns the value that a switch has until someone changes it.
func DefaultOfSwitch(key Key) string {
	known, _ := findSwitch(key)
	return known.byDefault
}

// canonical returns JSON in one spelling, and other text as it is.
func canonical(text string) string {
	var value any
	if json.Unmarshal([]byte(text), &value) != nil {
		return strings.TrimSpace(text)
	}
	spelled, _ := json.Marshal(value) // it was JSON
	return string(spelled)
}

// findSwitch returns false for a switch that snapshots do not have.
func findSwitch(key Key) (namingSwitch, bool) {
	i := slices.IndexFunc(switches, func(s namingSwitch) bool { return s.entry == key.Name && s.client == key.Member })
	if i < 0 {
		return namingSwitch{}, false
	}
	return switches[i], true
}
