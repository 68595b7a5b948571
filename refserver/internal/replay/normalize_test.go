package replay

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// volatile are keys whose values differ between two runs against the same server, such as times, ids and ports. They are
// not compared, unless Scenario.Keep names them.
var volatile = set(
	"accessToken", "appName", "checksum", "clientId", "clientPort", "connectionId", "createIp", "createTime", "createUser",
	"gmtCreate", "gmtModified", "id", "instanceId", "lastBeat", "lastHeartBeatTime", "lastModified", "lastModifiedTs",
	"lastRefTime", "lastUpdatedTime", "modifyTime", "nid", "password", "path", "port", "requestId", "srcIp", "src_ip",
	"src_user", "time", "timestamp",
)

// unordered are keys of lists that real servers make from hash sets.
var unordered = set("doms", "ips", "updated", "services", "serviceList", "clusters")

func set(keys ...string) map[string]bool {
	all := map[string]bool{}
	for _, key := range keys {
		all[key] = true
	}
	return all
}

// What stands for values that cannot repeat.
const (
	anyValue    = "<v>"
	anyTime     = "<ts>"
	anyUID      = "<uid>"
	anyAddress  = "<ip>"
	anyConn     = "<conn>"
	nullPointer = "<npe>"
)

// normalizer makes values of one recording comparable with those of another.
type normalizer struct {
	names *strings.Replacer
	keep  map[string]bool
}

func newNormalizer(r *Recording, keep []string) *normalizer {
	uid := r.head.UID
	return &normalizer{strings.NewReplacer(uid, anyUID, addressOf(uid), anyAddress), set(keep...)}
}

// value returns v with placeholders for what cannot repeat, texts that hold JSON parsed, and lists without order sorted.
func (n *normalizer) value(v any) any {
	switch v := v.(type) {
	case map[string]any:
		normal := make(map[string]any, len(v))
		for key, value := range v {
			normal[key] = n.field(key, value)
		}
		return normal
	case []any:
		return n.list(v)
	case string:
		return n.text(v)
	}
	return v
}

func (n *normalizer) field(key string, value any) any {
	if volatile[key] && !n.keep[key] {
		return anyValue
	}
	switch value := value.(type) {
	case string:
		if key == "Allow" { // a set of methods
			methods := strings.Split(value, ",")
			for i := range methods {
				methods[i] = strings.TrimSpace(methods[i])
			}
			slices.Sort(methods)
			return n.value(strings.Join(methods, ","))
		}
	case []any:
		switch {
		case len(value) > 0 && each(value, func(v any) bool { return has(v, "ip") }):
			value = sorted(value, func(v any) string {
				o := v.(map[string]any)
				return fmt.Sprint(o["ip"], " ", o["port"], " ", o["clusterName"], " ", o["ephemeral"])
			})
		case unordered[key] || each(value, isText):
			value = sorted(value, textOf)
		}
		return n.list(value)
	}
	return n.value(value)
}

func (n *normalizer) list(v []any) any {
	normal := make([]any, len(v))
	for i := range v {
		normal[i] = n.value(v[i])
	}
	if len(normal) > 0 && each(normal, func(v any) bool { return has(v, "ip", "clusterName") || has(v, "serviceKey", "changedType") }) {
		return sorted(normal, textOf)
	}
	return normal
}

var (
	nullPointerText = regexp.MustCompile(`Cannot (invoke|read|load|store) .* is null`)
	connectionText  = regexp.MustCompile(`\d{13}_[\d.]+_\d+`)
	timeText        = regexp.MustCompile(`\d{4}-\d\d-\d\d[T ][\d:.+]*|\b\d{13}\b`)
)

func (n *normalizer) text(s string) any {
	s = n.names.Replace(s)
	if strings.HasPrefix(s, "{") || strings.HasPrefix(s, "[") {
		if v, err := parseJSON([]byte(s)); err == nil {
			return n.value(v)
		}
	}
	s = nullPointerText.ReplaceAllString(s, nullPointer)
	s = connectionText.ReplaceAllString(s, anyConn)
	return timeText.ReplaceAllString(s, anyTime)
}

func each(list []any, holds func(any) bool) bool {
	return !slices.ContainsFunc(list, func(v any) bool { return !holds(v) })
}

func isText(v any) bool {
	_, ok := v.(string)
	return ok
}

// has reports whether v is an object with all of the keys.
func has(v any, keys ...string) bool {
	o, ok := v.(map[string]any)
	return ok && !slices.ContainsFunc(keys, func(key string) bool { _, found := o[key]; return !found })
}

// sorted returns list ordered by a text of each value.
func sorted(list []any, by func(any) string) []any {
	return slices.SortedStableFunc(slices.Values(list), func(a, b any) int { return cmp.Compare(by(a), by(b)) })
}

// textOf is v as JSON with sorted keys.
func textOf(v any) string {
	var b strings.Builder
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(v); err != nil {
		return fmt.Sprint(v)
	}
	return strings.TrimSuffix(b.String(), "\n")
}
