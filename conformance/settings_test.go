package conformance

import (
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
)

func ruleOf(t *testing.T, target fixtures.Target, id string) engine.Rule {
	t.Helper()
	all, err := suitesFor(&target)
	if err != nil {
		t.Fatal(err)
	}
	for _, suite := range all {
		for _, check := range suite.Checks {
			if check.ID == id {
				return check.Rule
			}
		}
	}
	t.Fatalf("expected the id of a check, found %s", id)
	return engine.Rule{}
}

func TestRulesFollowReleaseAndSettings(t *testing.T) {
	fiveChecks := fixtures.Settings{Changed: map[string]string{"checkTimes": "5"}}
	for _, test := range []struct {
		target        fixtures.Target
		check, reason string
	}{
		{target: fixtures.Target{Release: "2.4.3"}, check: "naming.lifecycle.node-request-refused.grpc"},
		{target: fixtures.Target{Release: "2.4.2"}, check: "naming.lifecycle.node-request-refused.grpc", reason: "Nacos 2.4.2"},
		{target: fixtures.Target{Line: "2.5", Settings: fiveChecks}, check: "naming.health.three-successes.late", reason: "checkTimes=5"},
		{target: fixtures.Target{Line: "2.5", Settings: fiveChecks}, check: "naming.health.closed-port-unhealthy.closed"},
		{
			target: fixtures.Target{Line: "2.5", Settings: fixtures.Settings{FunctionMode: "config"}},
			check:  "naming.health.closed-port-unhealthy.closed", reason: "functionMode=config",
		},
	} {
		rule := ruleOf(t, test.target, test.check)
		if rule.Applies != (test.reason == "") || !strings.Contains(rule.NotApplicableReason, test.reason) {
			t.Errorf("%s: expected the reason %q, found %q", test.check, test.reason, rule.NotApplicableReason)
		}
	}
}
