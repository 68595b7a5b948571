package requirements

import (
	"slices"
	"strings"
	"testing"
)

func TestRemediesClaimOnlyWhatRunsHaveShown(t *testing.T) {
	const notRun = "; no run has confirmed that."
	for _, test := range []struct{ version, defect, want string }{
		{"3.0.3", "accounts-open-by-default", "Fixed in 3.2.4."},
		{"3.3.0-SNAPSHOT", "accounts-open-by-default", "The manual says that 3.3.0 fixes it" + notRun},
		{"3.1.0", "list-without-cluster-incomplete", "Fixed in 3.2.1."},
		{"2.5.1", "public-is-another-namespace", "Fixed in 2.5.2."},
		{"2.5.5", "public-listener-loops", "Fixed in 3.0.0."},
		{"3.0.3", "beat-renews-other-service", "It ends with 3.2.0, which no longer serves this API."},
		{"3.2.4", "password-change-needs-client-switch", "No known release fixes it."},
	} {
		known, err := KnownDefects(test.version)
		i := slices.IndexFunc(known, func(d KnownDefect) bool { return d.ID == test.defect })
		if err != nil || i < 0 {
			t.Errorf("%s: expected the defect %s, found none (%v)", test.version, test.defect, err)
		} else if found := known[i].Remedy(); found != test.want {
			t.Errorf("%s on %s: expected %q, found %q", test.defect, test.version, test.want, found)
		}
	}
}

func TestNoFixIsStatedForAReleaseThatWasNotRun(t *testing.T) {
	for _, r := range releases {
		known, _ := KnownDefects(r.Version)
		for _, d := range known {
			for _, later := range releases {
				if !later.Recorded && d.Remedy() == "Fixed in "+later.Version+"." {
					t.Errorf("%s on %s: found %q", d.ID, r.Version, d.Remedy())
				}
			}
		}
	}
}

// TestADefectThatOutlastsV1IsFixedAndNotRemoved: its requirement has only a check over v1, and the defect is in v3.
func TestADefectThatOutlastsV1IsFixedAndNotRemoved(t *testing.T) {
	r := Requirement{ID: "x.one", Checks: []string{"x.one.v1"}}
	if found := r.Remedy(Defect{Versions: []string{"2.2.0..3.2.1"}}); found != "Fixed in 3.2.2." {
		t.Errorf("expected the fix in 3.2.2, found %q", found)
	}
}

func TestMayRemainIn(t *testing.T) {
	announced := Defect{Versions: []string{"3.0.0..3.2.2"}}
	notExamined := Defect{Versions: []string{"2.2"}, FixUnknown: true}
	for version, want := range map[string][2]bool{
		"2.0.4": {false, false}, "2.2.3": {false, false}, "2.5.1": {false, true}, "3.2.2": {false, true}, "3.2.3": {true, true},
		"3.2.4": {false, true}, "3.3.0": {false, true}, "unknown": {false, false},
	} {
		if found := [2]bool{announced.MayRemainIn(version), notExamined.MayRemainIn(version)}; found != want {
			t.Errorf("%s: expected %v, found %v", version, want, found)
		}
	}
}

func TestValuesWithoutARunAreUnconfirmed(t *testing.T) {
	r, err := Find("auth.unknown-user-status")
	if err != nil {
		t.Fatal(err)
	}
	for version, want := range map[string]bool{"1.4.8": false, "2.5.5": false, "3.2.3": false, "3.2.4": false, "3.3.0-SNAPSHOT": false, "3.3.0": true} {
		if found := r.On(version).Unconfirmed; found != want {
			t.Errorf("%s: expected %v, found %v", version, want, found)
		}
	}
	changes, _ := Changes("3.2.2", "3.3.0")
	i := slices.IndexFunc(changes, func(c Change) bool { return c.Requirement.ID == r.ID })
	if i < 0 || !changes[i].Unconfirmed || !strings.Contains(changes[i].After, "no run has confirmed") {
		t.Errorf("expected an unconfirmed change, found %+v", changes)
	}
}
