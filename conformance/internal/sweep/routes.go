package sweep

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/routes"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
)

const (
	routesScenario    = Area + ".routes"
	routesRequirement = "ops." + Area + ".routes"
	routesCheck       = routesRequirement + ".declared"
	routesEvent       = "routes of the build"
)

// routesResult is the data of routesEvent.
type routesResult struct {
	Routes int `json:"routes"`
	// Problem says why the jars could not be read.
	Problem string `json:"problem,omitempty"`
	// IsInBaseline is true if the run has a baseline with routes.
	IsInBaseline bool `json:"inBaseline,omitempty"`
	// Comparison is nil without a baseline.
	Comparison *reports.BaselineComparison `json:"comparison,omitempty"`
}

// describedRoutes returns all routes with a description.
func (s *Sweep) describedRoutes() []*operations.Route {
	return slices.Concat(operations.Load().Routes, s.unrecordedRoutes())
}

// readRoutes returns nil for a server without jars.
func (o Options) readRoutes() (*routes.List, error) {
	if len(o.Jars) == 0 {
		return nil, nil
	}
	return routes.Read(o.Jars)
}

// earlierRoutes returns nil unless the run has a baseline with routes.
func (s *Sweep) earlierRoutes() *routes.List {
	if s.options.Baseline == nil {
		return nil
	}
	return s.options.Baseline.Routes
}

// Describe adds the routes of the build to the header of a main run, with the warnings about them. Call it after Select.
func (s *Sweep) Describe(h *reports.Header) {
	if len(s.planned) == 0 || s.options.Round != nil {
		return
	}

	list, err := s.declared()
	if err != nil {
		text := fmt.Sprintf("The endpoints of the build were not read: %v. Repair or remove that file.", err)
		h.Statements = append(h.Statements, reports.Statement{Topic: "routes-not-read", Kind: reports.StatementWarning, Text: text})
	}
	if list == nil {
		return
	}

	h.Routes = s.withChecks(list)
	if s.earlierRoutes() == nil || !s.planned[routesCheck] {
		return
	}

	if _, unprotected := list.Changes(s.earlierRoutes()); len(unprotected) > 0 {
		h.Statements = append(h.Statements, reports.Statement{
			Topic: "unprotected-routes", Kind: reports.StatementWarning, Details: unprotected,
			Text: "New endpoints declare no permission. Add @Secured to their handlers, unless anybody may call them.",
		})
	}
}

// withChecks returns each method and path of a build once, with the checks of its ordinary requests.
func (s *Sweep) withChecks(list *routes.List) (all []reports.Route) {
	checks := map[string][]string{}
	for _, r := range s.describedRoutes() {
		if found, exists := list.Find(r.Method(), r.Request(testcase.FixedNames).Path); exists {
			checks[found.Name()] = append(checks[found.Name()], testcase.ExamplesOf(r)[0].Check())
		}
	}

	for _, r := range list.Routes {
		all = append(all, reports.Route{Name: r.Name(), Checks: checks[r.Name()]})
	}
	return slices.CompactFunc(all, func(a, b reports.Route) bool { return a.Name == b.Name })
}

func (s *Sweep) routesScenario() engine.Scenario[*fixtures.Target] {
	return engine.Scenario[*fixtures.Target]{
		ID: routesScenario, Class: engine.Shared, Duration: time.Second, Waiting: s.timeLimit(),
		Description: "The routes and their permissions are read from the jars of the build. No request is sent.",
		Run: func(_ context.Context, _ *fixtures.Target, rec *engine.Recorder) error {
			rec.Fact(routesEvent, s.keepRoutes())
			return nil
		},
	}
}

// keepRoutes gives the routes to the next baseline, and compares them.
func (s *Sweep) keepRoutes() routesResult {
	result := routesResult{IsInBaseline: s.earlierRoutes() != nil}
	list, err := s.declared()
	if err != nil {
		result.Problem = err.Error()
		return result
	}

	s.options.Answers.Routes = list
	result.Routes = len(list.Routes)

	switch {
	case result.IsInBaseline:
		differences, _ := list.Changes(s.earlierRoutes())
		result.Comparison = &reports.BaselineComparison{Differences: differences}
	case s.options.Baseline != nil:
		result.Comparison = &reports.BaselineComparison{NotInBaseline: 1}
	}
	return result
}

func (s *Sweep) routesCheck() engine.Check {
	rule := engine.Rule{
		Description: "The build should declare the routes of the baseline, with the same permissions.",
		Expected:    "the routes and permissions of the baseline", Level: reports.Should, Tier: "complete", Sources: s.sources(),
	}

	switch {
	case !s.keepsAnswers():
		rule.NotApplicableReason = onlyInGates
	case len(s.options.Jars) == 0:
		rule.NotApplicableReason = "the check reads the jars of Nacos: use --dist"
		if s.earlierRoutes() != nil { // the flags have changed, and not the server
			rule.Obstacle = reports.ObstacleSetting
		}
	default:
		rule.Applies = true
	}

	return engine.Check{
		ID: routesCheck, Requirement: routesRequirement, Scenarios: []string{routesScenario}, WithFaults: true, Rule: rule, Verify: verifyRoutes,
	}
}

// verifyRoutes leaves the differences to the comparison with the baseline, where the user can accept each of them.
func verifyRoutes(g gomega.Gomega, h engine.History) {
	event, exists := h.Named(routesEvent).First()
	g.Expect(exists).To(gomega.BeTrue())

	result := judge.Decode[routesResult](event)
	if result.Comparison != nil {
		h.ReportComparison(*result.Comparison)
	}

	switch {
	case !result.IsInBaseline:
		h.Decide(reports.Inapplicable, reports.AnswersKept, cmp.Or(result.Problem, "no baseline has routes; the routes of this run can be a baseline"))
	case result.Problem != "":
		h.Decide(reports.Inconclusive, "undecided", result.Problem)
	default:
		h.Decide(reports.Pass, "", fmt.Sprintf("%d routes", result.Routes))
	}
}
