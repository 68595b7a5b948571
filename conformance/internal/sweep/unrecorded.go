package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Unrecorded areas have a description, but no recorded answers and no code in the reference server. Only a baseline judges them.

// isCustom reports whether a check is for a user's file.
func isCustom(check string) bool { return strings.HasPrefix(check, operations.CustomArea+".") }

// unrecordedRoutes returns the built-in routes and the user's routes, for all releases.
func (s *Sweep) unrecordedRoutes() (all []*operations.Route) {
	for _, a := range operations.LoadUnrecorded() {
		all = append(all, a.Routes()...)
	}
	if s.options.Described != nil {
		all = append(all, s.options.Described.Routes()...)
	}
	return all
}

// newUnrecordedCases returns the cases of the release by check.
func (s *Sweep) newUnrecordedCases() map[string][]*testcase.Case {
	byCheck := map[string][]*testcase.Case{}
	for _, r := range s.unrecordedRoutes() {
		if !s.line.Serves(r) {
			continue
		}

		cases := s.line.UnrecordedCases(r)
		if s.options.HasLogin && r.Access != testcase.Anybody && !r.ChangesServer {
			cases = append(cases, cases[0].WithoutToken())
		}
		for _, c := range cases {
			byCheck[c.Check()] = append(byCheck[c.Check()], c)
		}
	}
	return byCheck
}

func (s *Sweep) unrecordedScenarios() []engine.Scenario[*fixtures.Target] {
	// A stored run can have the user's scenario, although the file is no longer known.
	all := []engine.Scenario[*fixtures.Target]{s.scenario(&operations.Area{Name: operations.CustomArea}, testcase.NoRisk)}

	for _, r := range s.unrecordedRoutes() {
		risk := testcase.ExamplesOf(r)[0].Risk
		isOfRoute := func(t engine.Scenario[*fixtures.Target]) bool { return t.ID == scenarioOf(r.Area.Name, risk) }
		if !slices.ContainsFunc(all, isOfRoute) {
			all = append(all, s.scenario(r.Area, risk))
		}
	}
	return all
}

func (s *Sweep) unrecordedChecks() (all []engine.Check) {
	for _, r := range s.unrecordedRoutes() {
		all = append(all, s.unrecordedCheck(testcase.ExamplesOf(r)[0]))
	}
	return all
}

func (s *Sweep) unrecordedCheck(example *testcase.Case) engine.Check {
	r := example.Route
	check := s.newCheck(example)
	check.Verify = s.verifyUnrecorded(check.ID)
	check.Diagnose = nil

	rule := &check.Rule
	if example.Risk == testcase.NoRisk {
		rule.Description = fmt.Sprintf("The server should answer all requests for the operation %s as the baseline does.", r.Name)
		rule.Expected = "the answers and effects of the baseline"
		rule.Sources = []reports.Source{{Text: "the baseline"}}
	}

	switch {
	case !s.line.Serves(r):
		rule.NotApplicableReason = "the description of the route is for Nacos " + release.MustRange(r.Area.Releases).String()
	case !s.options.HasOwnStorage:
		rule.Applies = false
		rule.NotApplicableReason = cmp.Or(s.options.Excluded, testcase.NoOwnStorage)
		rule.Obstacle = cmp.Or(s.options.ExcludedBy, reports.ObstacleSetting)
	}
	return check
}

func (s *Sweep) verifyUnrecorded(check string) func(gomega.Gomega, engine.History) {
	return func(_ gomega.Gomega, h engine.History) { judge.VerdictOfUnrecorded(h, s.standard, check) }
}

// CustomChecksOf returns the checks that a stored run had for a user's file. Their verdicts need only the log.
func (s *Sweep) CustomChecksOf(plan reports.Plan) (all []engine.Check) {
	for _, c := range plan.Checks {
		if !isCustom(c.ID) {
			continue
		}

		all = append(all, engine.Check{
			ID: c.ID, Requirement: c.Requirement, Scenarios: c.Reads, Labels: c.Labels, WithFaults: true, Verify: s.verifyUnrecorded(c.ID),
			Rule: engine.Rule{Description: c.Sentence, Expected: c.Expected, Level: c.Level, Tier: "complete", Applies: true},
		})
	}
	return all
}

// customWarning names the user's routes that a run has not tested.
func customWarning(run *reports.Run) []reports.Statement {
	var details []string
	for _, c := range run.Checks {
		isUntested := c.Verdict == reports.Inapplicable && c.Code != reports.AnswersKept && !c.Unselected
		if isUntested && isCustom(c.ID) {
			details = append(details, c.ID+": "+c.Reason)
		}
	}
	if len(details) == 0 {
		return nil
	}

	return []reports.Statement{{
		Topic: "custom-operations", Kind: reports.StatementWarning, Details: details,
		Text: "Some endpoints of --operations were not tested.",
	}}
}
