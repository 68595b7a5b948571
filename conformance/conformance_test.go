package conformance

import (
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

func TestSuitesAndCatalogueAgree(t *testing.T) {
	for _, line := range fixtures.Lines() {
		for _, check := range checksOf(t, line) {
			if r := check.Rule; r.Description == "" || r.Applies != (r.NotApplicableReason == "") || r.Applies && r.Expected == "" {
				t.Errorf("line %s: %s: expected a description, and an expected value or the reason for having none, found %+v", line, check.ID, r)
			}
		}
	}
}

func checksOf(t *testing.T, line string) map[string]engine.Check {
	t.Helper()
	suites, err := Suites(line)
	if err != nil {
		t.Fatal(err)
	}
	checks := map[string]engine.Check{}
	for _, suite := range suites {
		for _, check := range suite.Checks {
			checks[check.ID] = check
		}
	}
	return checks
}

func TestReasonsForNotApplying(t *testing.T) {
	for _, test := range []struct{ line, check, want string }{
		{"1.4", "naming.lifecycle.registration-visible.v1-list", ""},
		{"1.4", "naming.lifecycle.registration-visible.v2-list", "the check does not apply to line 1.4: http.v2 is not served by default"},
		{"2.0", "naming.lifecycle.one-kind-per-service.grpc", "the check does not apply to line 2.0: grpc.batch is not served by default"},
		{"2.0", "naming.lifecycle.instance-id.v1", ""},
		{"2.0", "naming.lifecycle.instance-id.grpc", "the check does not apply to line 2.0: ip#port#cluster#group@@service over v1, no id over gRPC"},
		{"1.4", "naming.lifecycle.cluster-move-replaces.v1", "the requirement does not apply to line 1.4: two hosts, one in each cluster"},
		{"1.4", "naming.heartbeat.listed-while-unhealthy.v1", "the requirement is not tested on line 1.4: not verified against a real server of this line yet"},
		{"1.4", "naming.lifecycle.set-up.grpc", "the requirement does not apply to line 1.4: grpc is not served by default"},
		{"3.0", "naming.lifecycle.registration-visible.v1-list", ""},
		{"3.0", "naming.lifecycle.registration-visible.v1-detail", "the check does not apply to line 3.0: http.v1.admin is not served by default"},
		{"3.0", "naming.lifecycle.service-create.v1", "the check does not apply to line 3.0: http.v1.admin is not served by default"},
	} {
		if check, found := checksOf(t, test.line)[test.check]; !found || check.Rule.NotApplicableReason != test.want {
			t.Errorf("line %s: %s: expected the reason %q, found %q", test.line, test.check, test.want, check.Rule.NotApplicableReason)
		}
	}
	if _, err := Suites("2.1"); err == nil || !strings.Contains(err.Error(), `found "2.1": Nacos 2.1 belongs to line 2.0`) {
		t.Errorf("expected an error for an unknown line, found: %v", err)
	}
}

func TestDifferencesBetweenSuitesAndCatalogueAreErrors(t *testing.T) {
	areas := []requirements.Area{{Name: "x", Requirements: []requirements.Requirement{{
		ID: "naming.x.one", Checks: []string{"naming.x.one.v1"}, Lines: map[string]requirements.Value{"2.5": {Expected: "so"}},
	}}}}
	for name, test := range map[string]struct {
		checks []engine.Check
		want   string
	}{
		"the same checks": {[]engine.Check{{ID: "naming.x.one.v1", Requirement: "naming.x.one"}}, ""},
		"a check that the catalogue does not list": {
			[]engine.Check{{ID: "naming.x.one.v2", Requirement: "naming.x.one"}}, `check naming.x.one.v2 is for requirement "naming.x.one", the catalogue lists it under ""`,
		},
		"a check under another requirement": {
			[]engine.Check{{ID: "naming.x.one.v1", Requirement: "naming.x.two"}}, `is for requirement "naming.x.two", the catalogue lists it under "naming.x.one"`,
		},
		"a check that no suite has": {nil, "requirement naming.x.one lists check naming.x.one.v1, which no suite has"},
		"a feature that the catalogue does not list": {
			[]engine.Check{{ID: "naming.x.one.v1", Requirement: "naming.x.one", Features: []string{"http.v9"}}}, `check naming.x.one.v1 needs the feature "http.v9"`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			err := addRules([]Suite{{Area: "x", Checks: test.checks}}, areas, "2.5")
			if (err != nil) != (test.want != "") || err != nil && !strings.Contains(err.Error(), test.want) {
				t.Errorf("expected an error with %q, found: %v", test.want, err)
			}
		})
	}
}
