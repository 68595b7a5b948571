package sweep

import (
	"cmp"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// describedCases returns the cases of the first check of each described route, without the cases that the catalogue forbids to send.
func (s *Sweep) describedCases() (all []*testcase.Case) {
	for _, r := range s.describedRoutes() {
		all = append(all, s.casesOf(testcase.ExamplesOf(r)[0].Check())...)
	}
	return all
}

// rightsCases returns the cases of a check of rightsChecks.
func (s *Sweep) rightsCases(check string) []*testcase.Case {
	return slices.DeleteFunc(testcase.RightsCases(s.describedCases()), func(c *testcase.Case) bool { return c.Check() != check })
}

// rightsChecks returns the checks for users with narrow rights, apart from the check that needs a further server.
func (s *Sweep) rightsChecks() []engine.Check {
	scenario := scenarioOf(operations.AuthArea, testcase.NoRisk)
	all := []engine.Check{
		s.comparingCheck(scenario, testcase.EnoughRightsCheck, "answer a user whose rights are just enough as in the baseline"),
		s.comparingCheck(scenario, testcase.MissingRightCheck, "answer a user who lacks one right as in the baseline"),
	}

	example := &testcase.Case{Route: s.line.Steps["login"], Class: testcase.ByCaller, Origin: testcase.Extra}
	for i := range all {
		all[i].Verify = s.verifyUnrecorded(all[i].ID)

		rule := &all[i].Rule
		if !rule.Applies {
			continue
		}

		rule.NotApplicableReason = cmp.Or(s.options.NoLogin, s.options.NoDatabase, s.deployment.ObstacleTo(example))
		rule.Applies = rule.NotApplicableReason == ""
		if s.options.NoLogin != "" {
			rule.Obstacle = reports.ObstacleNoLogin
		}
	}
	return all
}
