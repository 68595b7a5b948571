package replay

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

func TestRecordingsEqualThemselves(t *testing.T) {
	library, _ := open(t)
	for _, version := range testenv.Some(t, library.Versions(), 3) {
		for name, r := range library.recordings[version] {
			if differences, err := Compare(r, r); err != nil || len(differences) > 0 {
				t.Errorf("%s %s: expected no difference, found %v, %v", version, name, differences, err)
			}
		}
	}
}

func TestCompareFindsWhatChanged(t *testing.T) {
	library, _ := open(t)
	for what, c := range map[string]struct{ scenario, old, changed, difference string }{
		"status":       {"v1-beat", `"status": 200`, `"status": 500`, ".status: 200 ≠ 500"},
		"header":       {"cfg-v1-beta", `"hdr": {"isBeta": "true"`, `"hdr": {"isBeta": "false"`, `.hdr.isBeta: "true" ≠ "false"`},
		"body":         {"v1-beat", `\"lightBeatEnabled\":true`, `\"lightBeatEnabled\":false`, ".body.lightBeatEnabled: true ≠ false"},
		"content type": {"v1-beat", `"contentType": "application/json"`, `"contentType": "text/plain"`, `.contentType: "application/json" ≠ "text/plain"`},
		"duration":     {"cfg-lp-hold-times", `"took": 10.0079`, `"took": 8.4`, "took 10.0079 ≠ 8.4"},
		"change":       {"silent-instance", `["8080_false"]`, `["8080_true"]`, `values[1][0]: "8080_false" ≠ "8080_true"`},
		"time":         {"silent-instance", `"by": 15.664`, `"by": 22`, `time 15.664 ≠ 22 for ["8080_false"]`},
		"push":         {"subscribe-push", `"type": "NotifySubscriberRequest"`, `"type": "SetupAckRequest"`, `seen[0].type: "NotifySubscriberRequest" ≠ "SetupAckRequest"`},
		"lost push":    {"udp-push-basic", `"seen": [`, `"seen": [], "was": [`, "seen: 2 items ≠ 0 items"},
		"closed":       {"silent-client", `"bytes": 30}`, `"closed": true}`, "closed at [] ≠ [34.47]"},
		"step":         {"v1-beat", `{"step": "3"`, `{"step": "3a"`, "missing"},
	} {
		t.Run(what, func(t *testing.T) {
			expected := library.Recording("2.5.1", c.scenario)
			changed := *expected
			changed.lines = bytes.Replace(expected.lines, []byte(c.old), []byte(c.changed), 1)
			differences, err := Compare(expected, &changed)
			if err != nil || len(differences) == 0 || differences[0].What != c.difference {
				t.Errorf("expected %q, found %v, %v", c.difference, differences, err)
			}
		})
	}
}

// TestReplayFindsFaultsOfTheServer replays recordings against servers that do one thing otherwise.
func TestReplayFindsFaultsOfTheServer(t *testing.T) {
	library, _ := open(t)
	for scenario, c := range map[string]struct {
		change     func(*behaviour.Behaviour)
		difference string
	}{
		"silent-instance": {func(b *behaviour.Behaviour) { b.Heartbeat.Expires = false }, "values: 3 items ≠ 2 items"},
		"v1-beat":         {func(b *behaviour.Behaviour) { b.Heartbeat.LightBeatResets = true }, ".body"},
		"subscribe-push":  {func(b *behaviour.Behaviour) { b.Push.Delay += 700 * time.Millisecond }, "push time"},
	} {
		t.Run(scenario, func(t *testing.T) {
			b, err := behaviour.ForLine(behaviour.Line25)
			if err != nil {
				t.Fatal(err)
			}
			c.change(&b)
			group := Group{"2.5.1", "", Plain, []*Scenario{library.scenario(scenario)}}
			result := replayEmbedded(t, b, group)[0]
			if result.Err != nil {
				t.Fatal(result.Err)
			}
			differences, err := Compare(library.Recording("2.5.1", scenario), result.Recording)
			if err != nil || len(differences) == 0 || !strings.HasPrefix(differences[0].What, c.difference) {
				t.Errorf("expected %q, found %v, %v", c.difference, differences, err)
			}
		})
	}
}
