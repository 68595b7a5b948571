package checkid

import "testing"

func TestPrefix(t *testing.T) {
	for area, want := range map[string]string{"heartbeat": "naming.heartbeat.", "config": "config."} {
		if got := Prefix(area); got != want || !IsFull(got+"rule") {
			t.Errorf("%s: expected the prefix %q of a full id, found %q", area, want, got)
		}
	}
	if !IsFull("naming.heartbeat") {
		t.Error("expected the start of all ids of an area to be full")
	}
	if got := Prefix("ai"); got != "ai." {
		t.Errorf("expected a new area to begin its ids with its own name, found %q", got)
	}
	for _, id := range []string{"config", "config-replicated.v1", "heartbeat.default-interval"} {
		if IsFull(id) {
			t.Errorf("%s: expected an id without a prefix", id)
		}
	}
}
