package requirements

import (
	"slices"
	"strings"
	"testing"
)

func TestChangesNameTheirRelease(t *testing.T) {
	changes, err := Changes("2.2.3", "2.5.1")
	if err != nil {
		t.Fatal(err)
	}
	i := slices.IndexFunc(changes, func(c Change) bool { return c.Requirement.ID == "naming.lifecycle.node-request-refused" })
	if i < 0 || changes[i].Since != "2.4.3" {
		t.Errorf("expected the change of 2.4.3 among %d", len(changes))
	}
	if first, last := changes[0].Requirement.Tier, changes[len(changes)-1].Requirement.Tier; first != Core || last != Strict {
		t.Errorf("expected core first and strict last, found %s and %s", first, last)
	}
	if same, _ := Changes("2.5", "2.5.1"); len(same) > 0 {
		t.Errorf("expected no change between a line and its release, found %d", len(same))
	}
}

// TestEveryMustHasAReason: the specification demands it, or clients depend on it.
func TestEveryMustHasAReason(t *testing.T) {
	areas, err := Load()
	if err != nil {
		t.Fatal(err)
	}
	for _, area := range areas {
		for _, r := range area.Requirements {
			isSpecified := slices.ContainsFunc(r.Sources, func(source string) bool { return strings.Contains(source, "§") })
			if strings.HasPrefix(r.ID, "naming.") && r.Level == "MUST" && r.Tier != Core && !isSpecified {
				t.Errorf("%s: expected a rule of the specification or tier core; otherwise write should", r.ID)
			}
		}
	}
}
