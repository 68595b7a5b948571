package suggest_test

import (
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/internal/plaintext/suggest"
)

func TestNearest(t *testing.T) {
	names := []string{"heartbeat", "lifecycle", "naming.heartbeat.interval.v1", "naming.heartbeat.interval.v2"}
	for typed, want := range map[string][]string{
		"hartbeat":                      {"heartbeat"},
		"naming.heartbeat.intervall.v1": {"naming.heartbeat.interval.v1", "naming.heartbeat.interval.v2"},
		"":                              nil,
		"quite different":               nil,
	} {
		if got := suggest.Nearest(typed, names, 3); !slices.Equal(got, want) {
			t.Errorf("%q: expected %q, found %q", typed, want, got)
		}
	}
}
