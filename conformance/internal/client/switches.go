package client

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Switch is a setting of the whole server. Only scenarios of the class Exclusive may change one.
type Switch struct {
	// Entry is the name in requests, Property the name in responses.
	Entry, Property string
}

// Switches that scenarios change.
var (
	HealthCheck      = Switch{Entry: "check", Property: "healthCheckEnabled"}
	HealthCheckTimes = Switch{Entry: "healthCheckTimes", Property: "checkTimes"}
	BeatInterval     = Switch{Entry: "clientBeatInterval", Property: "clientBeatInterval"}
	LightBeatEnabled = Switch{Entry: "lightBeatEnabled", Property: "lightBeatEnabled"}
	PushEnabled      = Switch{Entry: "pushEnabled", Property: "pushEnabled"}
	PushCacheMillis  = Switch{Entry: "pushCacheMillis", Property: "defaultPushCacheMillis"}
	DefaultEphemeral = Switch{Entry: "defaultInstanceEphemeral", Property: "defaultInstanceEphemeral"}
	// ServerStatus is null, or the status that the server has instead of its own within 5 s. While it is DOWN or READ_ONLY, only v2
	// and v3 can change it back.
	ServerStatus = Switch{Entry: "overriddenServerStatus", Property: "overriddenServerStatus"}
)

// SetSwitch sets the switch on this cluster node only. When the scenario has ended, the switch gets its former value back.
func (s *Session) SetSwitch(name string, w Switch, value string) {
	x := s.TrySwitch(name, w, value)
	s.Require(x.Status == http.StatusOK, "the switch %s is needed: setting it to %s is answered %d %q %s", w.Entry, value, x.Status, x.Body, x.Err)
}

// TrySwitch is SetSwitch for values that the server may reject.
func (s *Session) TrySwitch(name string, w Switch, value string) api.Answer {
	s.NeedAdministrator()
	x := s.Send("switches", s.API.GetSwitches())
	former, known := x.Content()[w.Property]
	s.Require(known, "the switch %s is needed: the server shows its switches as %d %q %s", w.Property, x.Status, x.Body, x.Err)
	text := settingOf(former)
	err := s.undoOnceAtEnd("switch "+w.Entry, fmt.Sprintf("set the switch %s to %s", w.Entry, text), s.API.SetSwitch(w.Entry, text))
	s.Require(err == nil, "a change that can be undone is needed: %v", err)
	return s.Send(name, s.API.SetSwitch(w.Entry, value))
}

// settingOf returns the text that sets a switch to a value from the JSON of all switches. An empty text, which servers show after
// null was set, cannot be set itself.
func settingOf(value any) string {
	if text, isText := value.(string); isText && text != "" {
		return text
	} else if isText {
		return "null"
	}
	text, _ := json.Marshal(value) // a value from JSON can be encoded again
	return string(text)
}

// AwaitServiceAtEnd waits at the end until the server responds normally, so that the next scenario finds it as it was. Call it before
// the first change of ServerStatus, which is then undone first.
func (s *Session) AwaitServiceAtEnd() {
	list := s.API.ListInstances(api.Service{Name: s.Name("status")}).HTTPRequest
	s.Cleanup(func(ctx context.Context) {
		for s.http.Do(ctx, list).Status == http.StatusServiceUnavailable {
			time.Sleep(PollInterval)
		}
	})
}
