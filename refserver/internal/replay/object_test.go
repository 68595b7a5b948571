package replay

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/goccy/go-yaml"
)

// object is a YAML or JSON object that keeps the order of its keys, so that requests are sent as they are written.
type object []member

type member struct {
	key   string
	value any
}

// with returns o with one key set, in its place when o has it.
func (o object) with(key string, value any) object {
	changed := make(object, 0, len(o)+1)
	found := false
	for _, m := range o {
		if m.key == key {
			m.value, found = value, true
		}
		changed = append(changed, m)
	}
	if !found {
		changed = append(changed, member{key, value})
	}
	return changed
}

// UnmarshalYAML implements yaml.InterfaceUnmarshaler.
func (o *object) UnmarshalYAML(decode func(any) error) error {
	var content yaml.MapSlice
	if err := decode(&content); err != nil {
		return err
	}
	*o = ordered(content).(object)
	return nil
}

// ordered replaces the maps of the YAML package. A key that a merge (<<) brought is replaced by a later one.
func ordered(v any) any {
	switch v := v.(type) {
	case yaml.MapSlice:
		o := make(object, 0, len(v))
		for _, item := range v {
			o = o.with(fmt.Sprint(item.Key), ordered(item.Value))
		}
		return o
	case []any:
		list := make([]any, len(v))
		for i := range v {
			list[i] = ordered(v[i])
		}
		return list
	}
	return v
}

// MarshalJSON implements json.Marshaler.
func (o object) MarshalJSON() ([]byte, error) { return []byte(jsonText(o)), nil }

// jsonText is v as JSON with a space after each comma and colon. The recorded requests were sent in this form, and the
// limits of some servers count every byte.
func jsonText(v any) string {
	var b strings.Builder
	writeJSON(&b, v)
	return b.String()
}

func writeJSON(b *strings.Builder, v any) {
	switch v := v.(type) {
	case object:
		b.WriteByte('{')
		for i, m := range v {
			if i > 0 {
				b.WriteString(", ")
			}
			writeJSON(b, m.key)
			b.WriteString(": ")
			writeJSON(b, m.value)
		}
		b.WriteByte('}')
	case []any:
		b.WriteByte('[')
		for i := range v {
			if i > 0 {
				b.WriteString(", ")
			}
			writeJSON(b, v[i])
		}
		b.WriteByte(']')
	default:
		var scalar bytes.Buffer
		encoder := json.NewEncoder(&scalar)
		encoder.SetEscapeHTML(false)
		if err := encoder.Encode(v); err != nil {
			panic(fmt.Sprintf("replay: %T in a scenario: %v", v, err)) // YAML has no value that JSON lacks, but for NaN and infinity
		}
		b.Write(bytes.TrimSuffix(scalar.Bytes(), []byte("\n")))
	}
}
