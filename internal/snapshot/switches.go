package snapshot

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/refserver/seed"
)

// namingSwitch is a setting that operators change at run time.
type namingSwitch struct {
	// entry is the name by which it is set, property that by which it is read.
	entry, property string
	// byDefault is the value in all releases from 1.4 to 3.1.
	byDefault string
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
}

// readSwitches keeps those that someone has changed, as a dump of the reference server does.
func (r *reader) readSwitches(ctx context.Context) {
	var found map[string]json.RawMessage
	r.unread(seed.Unread{Part: partSwitches}, r.get(ctx, r.version.GetSwitches(), &found))
	for _, s := range switches {
		if value := canonical(string(found[s.property])); value != "" && value != "null" && value != s.byDefault {
			r.state.Switches = append(r.state.Switches, seed.Switch{Entry: s.entry, Value: value})
		}
	}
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

// defaultOf returns the default of a switch, false for one that snapshots do not have.
func defaultOf(entry string) (string, bool) {
	i := slices.IndexFunc(switches, func(s namingSwitch) bool { return s.entry == entry })
	if i < 0 {
		return "", false
	}
	return switches[i].byDefault, true
}
