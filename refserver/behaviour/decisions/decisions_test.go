package decisions

import (
	"slices"
	"testing"

	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
)

func all(t *testing.T) []Area {
	t.Helper()
	areas, err := All()
	if err != nil {
		t.Fatal(err)
	}
	return areas
}

func find(t *testing.T, id string) Decision {
	t.Helper()
	for _, area := range all(t) {
		for _, d := range area.Decisions {
			if d.ID == id {
				return d
			}
		}
	}
	t.Fatalf("no decision %s", id)
	return Decision{}
}

func TestEveryDecisionIsExplained(t *testing.T) {
	for _, area := range all(t) {
		if area.About == "" {
			t.Errorf("area %s: expected a comment at its type, found none", area.Name)
		}
		for _, d := range area.Decisions {
			if d.About == "" || d.Source == "" {
				t.Errorf("%s: expected a comment with a meaning and a source, found %q and %q", d.ID, d.About, d.Source)
			}
		}
	}
}

func TestValuesAndProofs(t *testing.T) {
	d := find(t, "Heartbeat.Timeout")
	if d.Values[behaviour.Line25] != "15s" || d.Differs(behaviour.Lines()...) {
		t.Errorf("expected 15s on every line, found %v", d.Values)
	}
	if !slices.Contains(d.Requirements, "naming.heartbeat.unhealthy-after-timeout") {
		t.Errorf("expected the timeout to be proven by its requirement, found %v", d.Requirements)
	}
	if v := find(t, "Server.Version"); !v.Differs(behaviour.Line14, behaviour.Line25) {
		t.Errorf("expected the lines to differ in their versions, found %v", v.Values)
	}
}

// TestDecisionsOfNamingAreProven requires a mutant for each of them, or the reason why no check depends on it.
func TestDecisionsOfNamingAreProven(t *testing.T) {
	naming := []string{
		"Heartbeat", "HealthChecks", "Registration", "Deregister", "Services", "Metadata", "View", "Push", "Datagrams", "Cleaning", "Connections", "Watch",
		"Requests", "HTTP", "V1", "Texts",
	}
	for _, area := range all(t) {
		if !slices.Contains(naming, area.Name) {
			continue
		}
		for _, d := range area.Decisions {
			if reason := whyUnchecked(d.ID); (reason == "") == (len(d.Requirements) == 0) {
				t.Errorf("%s: expected either a mutant or a reason in unchecked.go, found %v and %q", d.ID, d.Requirements, reason)
			}
		}
	}
}
