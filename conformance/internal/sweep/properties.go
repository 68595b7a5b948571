package sweep

import (
	"cmp"
	"context"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

const propertiesScenario = Area + ".properties"

// duties has what each property demands of a server.
var duties = map[testcase.Property]string{
	testcase.AtOnce:    "show a write to the very next request",
	testcase.Apart:     "keep two items apart that differ in one part of their key",
	testcase.NoRemains: "leave nothing of a deleted item",
	testcase.LifeCycle: "create, change and delete each variant of an item",
}

func (s *Sweep) propertiesScenario() engine.Scenario[*fixtures.Target] {
	return engine.Scenario[*fixtures.Target]{
		ID: propertiesScenario, Class: engine.Shared, Need: engine.NeedsCPU, Duration: plannedTime, Waiting: s.timeLimit(),
		Cases:       func() int { return s.newRun(nil).CountAttempts(s.selected[propertiesScenario]) },
		Description: "Each kind of item is created, changed and deleted, also beside a twin. Reads follow each write, at once and after a pause.",
		Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
			return s.record(ctx, target, s.selected[propertiesScenario], rec)
		},
	}
}

// areasOfItems returns the built-in areas and the user's area, for all releases.
func (s *Sweep) areasOfItems() []*operations.Area {
	all := slices.Concat(operations.Load().Areas, operations.LoadUnrecorded())
	if s.options.Described != nil {
		all = append(all, s.options.Described)
	}
	return all
}

func (s *Sweep) propertyCasesOf(line *testcase.Line) map[string][]*testcase.Case {
	byCheck := map[string][]*testcase.Case{}
	for _, a := range s.areasOfItems() {
		for _, c := range line.PropertyCases(a) {
			byCheck[c.Check()] = append(byCheck[c.Check()], c)
		}
	}
	return byCheck
}

// propertyChecks returns the same checks for all releases. The newest line has cases for each of them.
func (s *Sweep) propertyChecks() (all []engine.Check) {
	lines := release.Lines()
	ofNewest := s.propertyCasesOf(testcase.NewLine(lines[len(lines)-1]))

	for _, a := range s.areasOfItems() {
		for _, t := range a.ItemTypes {
			for _, p := range testcase.PropertiesOfItems {
				if len(ofNewest[p.CheckOf(a, t)]) > 0 {
					all = append(all, s.propertyCheck(p, a, t))
				}
			}
		}
	}
	return all
}

func (s *Sweep) propertyCheck(p testcase.Property, a *operations.Area, t *operations.ItemType) engine.Check {
	id := p.CheckOf(a, t)
	check := s.comparingCheck(propertiesScenario, id, duties[p]+", as far as the baseline does")
	check.Verify = s.verifyUnrecorded(id)
	s.limitToCases(&check, a, s.properties()[id], "this kind of item")
	return check
}

// limitToCases excludes a check that only a baseline judges, if the server gets none of its cases. subject is what they are about.
func (s *Sweep) limitToCases(check *engine.Check, a *operations.Area, cases []*testcase.Case, subject string) {
	reason, obstacle := s.obstacleToCases(a, cases, subject)

	rule := &check.Rule
	if reason != "" && (rule.Applies || obstacle == reports.ObstacleRelease) {
		rule.Applies = false
		rule.NotApplicableReason = reason
		rule.Obstacle = obstacle
	}
}

func (s *Sweep) obstacleToCases(a *operations.Area, cases []*testcase.Case, subject string) (string, reports.Obstacle) {
	isAllowed := func(c *testcase.Case) bool { return s.deployment.ObstacleTo(c) == "" }

	switch {
	case len(cases) == 0:
		return "Nacos " + s.line.Version + " lacks " + subject, reports.ObstacleRelease
	case !slices.ContainsFunc(cases, isAllowed):
		return s.deployment.ObstacleTo(cases[0]), reports.ObstacleSetting
	case a.Name == operations.AuthArea && !s.options.HasLogin:
		return cmp.Or(s.options.NoLogin, "the check needs a server with a login"), reports.ObstacleNoLogin
	}
	return "", ""
}
