package conformance

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/checkid"
)

// TestShippedExpectationsAreCurrent checks that the files name existing features and checks, and give reasons.
func TestShippedExpectationsAreCurrent(t *testing.T) {
	suites, err := Suites("2.5")
	if err != nil {
		t.Fatal(err)
	}
	var checks []string
	for _, suite := range suites {
		for _, check := range suite.Checks {
			checks = append(checks, check.ID)
		}
	}
	files, err := filepath.Glob("../fixtures/expectations/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("expected files in fixtures/expectations, found %v %v", files, err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			known, err := fixtures.LoadExpectations(file)
			if err != nil {
				t.Fatal(err)
			}
			if err := known.Unmatched(checks); err != nil {
				t.Error(err)
			}
			for _, e := range known.Known {
				if strings.HasPrefix(e.Reason, "observed") || e.Link == "" {
					t.Errorf("%s: expected why the target does so and where that can be read, found %q and %q", e.Checks[0], e.Reason, e.Link)
				}
			}
		})
	}
}

// TestDefectsAreExpected checks that the files of Nacos releases list the checks that fail because of their defects.
func TestDefectsAreExpected(t *testing.T) {
	areas, err := requirements.Load()
	if err != nil {
		t.Fatal(err)
	}
	files, err := filepath.Glob("../fixtures/expectations/nacos-*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("expected files of Nacos releases, found %v %v", files, err)
	}
	for _, file := range files {
		version := strings.TrimSuffix(strings.TrimPrefix(filepath.Base(file), "nacos-"), ".yaml")
		known, err := fixtures.LoadExpectations(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range requirements.Defects(areas) {
			if !d.Affects(version) || !slices.Contains(d.SimulatedIn, fixtures.LineOf(version)) { // others may not show in every run
				continue
			}
			for _, check := range d.Checks {
				if slices.Contains(checkid.Since(known.Catalogue), check) {
					continue // it is newer than the file
				}
				if !slices.ContainsFunc(known.Reports(), func(e reports.Expectation) bool { return e.Covers(check) }) {
					t.Errorf("%s: expected %s, which fails because of the defect %s", filepath.Base(file), check, d.ID)
				}
			}
		}
	}
}
