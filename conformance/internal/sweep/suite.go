// Package sweep sends a fixed list of cases to every route of a server, and compares the answers with those of an official release, or
// with those of a baseline. The cases are derived from the description of the API.
//
// Each route has a check for its cases, such as config.sweep.publish.v2. The strict check config.sweep.wording.publish-v2 has its
// statuses, codes and texts, and auth.sweep.callers.publish-v2 has its request from other callers.
//
// This package assembles the scenarios and checks. operations/testcase makes the cases, send sends them, aging lets data age,
// operations/view reduces the answers, and judge decides.
//
// A recording is compared loosely, to be fair to other implementations. A baseline comes from the same server, so its answers are
// compared whole, and a case needs no recording.
//
// For the classes of inputs, operations/classes.go generates the values and testcase/inputs.go the cases. send/inputs.go reads them
// back around one shared restart.
//
// The properties of items relate several requests. testcase/life_cycles.go makes the cases that write, from the types of items in the
// description, and testcase/read_properties.go the cases that only read.
package sweep

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/aging"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/judge"
	"github.com/nacos-tck/nacos-tck/conformance/internal/sweep/send"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/operations"
	"github.com/nacos-tck/nacos-tck/operations/baseline"
	"github.com/nacos-tck/nacos-tck/operations/routes"
	"github.com/nacos-tck/nacos-tck/operations/testcase"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// Area is the area of all checks of the sweep.
const Area = testcase.Area

func scenarioOf(area string, risk testcase.Risk) string {
	if risk == testcase.SpoilsServer {
		return Area + "." + area + "-" + testcase.Harmful
	}
	return Area + "." + area
}

// NeedsLogin reports whether a scenario needs a server with authentication.
func NeedsLogin(scenario string) bool {
	return scenario == scenarioOf(operations.AuthArea, testcase.NoRisk) || scenario == scenarioOf(operations.AuthArea, testcase.SpoilsServer)
}

// ReadsLog reports whether a scenario reads what the other cases have left in the log of their server.
func ReadsLog(scenario string) bool { return scenario == requestsScenario || scenario == jobsScenario }

// Subject says which recordings hold for a server, and how closely.
type Subject = judge.Subject

// Round has the suspects that a run repeats.
type Round = judge.Round

// Options describe the server.
type Options struct {
	Subject Subject
	// IsUnselected is true if no check of the sweep will run. The checks then have no cases, which take long to load.
	IsUnselected bool
	// Excluded is why no check applies to it, NoLogin why the checks of accounts and callers do not, and NoStorage why the checks of
	// restarts do not. All can be empty.
	Excluded, NoLogin, NoStorage string
	// ExcludedBy is Excluded for programs. It may be empty.
	ExcludedBy reports.Obstacle
	// NoDatabase is why the checks of data in the database do not apply, or empty.
	NoDatabase string
	HasConsole bool
	// Jars have the code of the server, if it is a distribution.
	Jars []string
	// HasLogin is true if the run logs in to its first server.
	HasLogin bool
	// HasLog is true if the run can read the errors in the log of the server.
	HasLog    bool
	IsCluster bool
	Settings  fixtures.Settings
	// IsStarted is true if the server ends with the run. MayLeaveData is true then, and if the user allows destructive checks.
	IsStarted, MayLeaveData bool
	// HasOwnStorage is true for a single server whose data ends with the run.
	HasOwnStorage bool
	// Forbidden has the kinds of writes that would harm the server, each with the reason.
	Forbidden map[string]string
	// Feature reports whether the server has a feature. Only scenarios call it.
	Feature func(name string) fixtures.Support

	// Described has the operations of the user, or is nil.
	Described *operations.Area
	// Answers gets the whole answers of the run. Without it, only the cases with recorded answers are sent.
	Answers *baseline.File
	// Baseline has the answers of an earlier run, or is nil. It needs Answers.
	Baseline *baseline.File
	// ToolVersion is the release of this program.
	ToolVersion string
	// Round limits some checks to their suspects, and repeats those. It needs Baseline. It is nil in a main run.
	Round *Round
	// Widespread has the changes that many routes are known to share: from the main run, or from the accepted changes.
	Widespread []changes.Replacement
	// TriesBothOrders is for a run that must see each failure that a race can have by its order.
	TriesBothOrders bool
}

// Sweep is the sweep of one run.
type Sweep struct {
	options    Options
	line       *testcase.Line
	standard   *judge.Standard
	deployment *testcase.Deployment
	oracle     *judge.Oracle
	// selected has the cases of the planned checks, by scenario. planned has the ids of those checks.
	selected map[string][]*testcase.Case
	planned  map[string]bool
	// unrecorded returns the cases of the unrecorded areas by check.
	unrecorded func() map[string][]*testcase.Case
	// inputs returns the cases of InputsScenario by check.
	inputs func() map[string][]*testcase.Case
	// properties returns the cases of the properties of items by check.
	properties func() map[string][]*testcase.Case
	// declared returns the routes in the jars, or nil.
	declared func() (*routes.List, error)
	// intercept lets the generated mutants change requests and answers.
	intercept func(next send.Transport) send.Transport
}

// New returns the sweep for a server. Add its Suite to a plan, and pass that plan to Select.
func New(o Options) *Sweep {
	load := judge.StandardFor
	if o.IsUnselected {
		load = judge.EmptyStandard
	}
	return newSweep(o, load(o.Subject))
}

func newSweep(o Options, standard *judge.Standard) *Sweep {
	d := &testcase.Deployment{
		Line: standard.Line, HasConsole: o.HasConsole, IsCluster: o.IsCluster, Settings: o.Settings,
		IsStarted: o.IsStarted, MayLeaveData: o.MayLeaveData, HasOwnStorage: o.HasOwnStorage, Forbidden: o.Forbidden, Feature: o.Feature,
		HasWays: o.Baseline == nil || len(o.Baseline.Ways.Tried) > 0,
	}

	oracle := &judge.Oracle{Standard: standard, Baseline: o.Baseline, Deployment: d, ToolVersion: o.ToolVersion}
	oracle.AssumeWidespread(o.Widespread)
	if o.Round != nil {
		oracle.Round = *o.Round
	}

	s := &Sweep{options: o, line: standard.Line, standard: standard, deployment: d, oracle: oracle}
	s.declared = sync.OnceValues(o.readRoutes)
	s.unrecorded = sync.OnceValue(s.newUnrecordedCases)
	s.inputs = sync.OnceValue(s.newInputCases)
	s.properties = sync.OnceValue(func() map[string][]*testcase.Case { return s.propertyCasesOf(s.line) })
	return s
}

// Widespread returns the changes that many routes have shown so far, with those of the options.
func (s *Sweep) Widespread() []changes.Replacement { return s.oracle.Widespread() }

func (s *Sweep) newRun(target *fixtures.Target) *send.Run {
	r := send.NewRun(target, s.deployment, s.oracle, s.options.Answers)
	r.TriesBothOrders = s.options.TriesBothOrders
	r.Intercept = s.intercept
	return r
}

// MayBeSelected reports whether the selectors of a run can match a check of the sweep. A run without selectors has all checks.
func MayBeSelected(selectors []string) bool {
	prefixes := []string{Area, operations.CustomArea + "." + Area}
	for _, a := range slices.Concat(operations.Load().Areas, operations.LoadUnrecorded()) {
		prefixes = append(prefixes, a.Name+"."+Area)
	}

	for selector := range strings.SplitSeq(strings.Join(selectors, ","), ",") {
		selector = strings.TrimSpace(selector)
		for _, prefix := range prefixes {
			if strings.HasPrefix(prefix, selector) || strings.HasPrefix(selector, prefix) {
				return true
			}
		}
	}
	return false
}

// casesOf returns the cases that this run has for a check.
func (s *Sweep) casesOf(check string) []*testcase.Case {
	if !s.keepsAnswers() {
		return s.standard.ByCheck[check]
	}
	if check == testcase.EnoughRightsCheck || check == testcase.MissingRightCheck {
		return s.rightsCases(check)
	}
	return slices.Concat(s.standard.ByCheck[check], s.standard.Unjudged()[check], s.unrecorded()[check], s.inputs()[check], s.properties()[check])
}

// Select limits the scenarios to the cases of the checks that a plan runs.
func (s *Sweep) Select(plan reports.Plan) {
	s.selected = map[string][]*testcase.Case{}
	s.planned = map[string]bool{}
	for _, c := range plan.Checks {
		if c.Area == Area && c.Applies && c.NotRun == "" {
			s.planned[c.ID] = true
			cases := slices.DeleteFunc(slices.Clone(s.casesOf(c.ID)), s.oracle.IsLeftOut)
			s.selected[c.Reads[0]] = append(s.selected[c.Reads[0]], cases...)
		}
	}

	if s.keepsAnswers() && s.options.Round == nil {
		s.options.Answers.HasOtherPaths = s.hasOtherPaths()
	}
	if s.options.Round != nil && s.options.IsStarted {
		s.addBlankUsers()
	}
}

// addBlankUsers gives the repetition of harmful cases the users that the main run has created before those cases.
func (s *Sweep) addBlankUsers() {
	scenario := scenarioOf(operations.AuthArea, testcase.SpoilsServer)
	for _, r := range operations.Find("create-user") {
		example := &testcase.Case{Route: r, Risk: testcase.SpoilsServer}
		hasRun := s.options.Baseline == nil || s.options.Baseline.Verdicts[example.Check()] != ""

		for _, c := range testcase.InPhases(s.casesOf(example.Check()), false)[0] {
			if hasRun && !slices.Contains(s.selected[scenario], c) {
				s.selected[scenario] = append(s.selected[scenario], c)
			}
		}
	}
}

const plannedTime = 35 * time.Second

// timeLimit ends a scenario on a slow server. The checks that lack cases are then inconclusive.
func (s *Sweep) timeLimit() time.Duration {
	if s.keepsAnswers() {
		return 20 * time.Minute
	}
	return 5 * time.Minute
}

// Suite returns a scenario for each kind of data, and checks for each route: for its cases, their wording, and its callers.
func (s *Sweep) Suite() engine.Suite[*fixtures.Target] {
	suite := engine.Suite[*fixtures.Target]{Area: Area}
	areas := operations.Load().Areas
	for _, a := range areas {
		suite.Scenarios = append(suite.Scenarios, s.scenario(a, testcase.NoRisk))
	}

	suite.Scenarios = append(suite.Scenarios, s.propertiesScenario(), s.restartScenario(), s.routesScenario())
	suite.Scenarios = append(suite.Scenarios, s.settingScenarios()...)
	suite.Scenarios = append(suite.Scenarios, s.logScenarios()...)
	suite.Scenarios = append(suite.Scenarios, s.oldDataScenarios()...)
	suite.Scenarios = append(suite.Scenarios, s.unrecordedScenarios()...)
	// Destructive scenarios run in the order of their suites. Names spoil a server for good, so they come last.
	for _, a := range slices.Backward(areas) {
		suite.Scenarios = append(suite.Scenarios, s.scenario(a, testcase.SpoilsServer))
	}
	suite.Scenarios = append(suite.Scenarios, s.inputsScenario())

	for _, r := range operations.Load().Routes {
		for _, example := range testcase.ExamplesOf(r) {
			suite.Checks = append(suite.Checks, s.newCheck(example))
		}
	}
	for _, item := range s.line.StoredItems() {
		suite.Checks = append(suite.Checks, s.restartCheck(item))
	}
	suite.Checks = append(suite.Checks, s.settingChecks()...)
	suite.Checks = append(suite.Checks, s.manyConfigsCheck(), s.routesCheck())
	suite.Checks = append(suite.Checks, s.rightsChecks()...)
	suite.Checks = append(suite.Checks, s.logChecks()...)
	suite.Checks = append(suite.Checks, s.oldDataChecks()...)
	suite.Checks = append(suite.Checks, s.unrecordedChecks()...)
	suite.Checks = append(suite.Checks, s.inputChecks()...)
	suite.Checks = append(suite.Checks, s.propertyChecks()...)
	return suite
}

func (s *Sweep) scenario(a *operations.Area, risk testcase.Risk) engine.Scenario[*fixtures.Target] {
	id := scenarioOf(a.Name, risk)
	scenario := engine.Scenario[*fixtures.Target]{
		ID: id, Class: engine.Shared, Need: engine.NeedsCPU, Duration: plannedTime, Waiting: s.timeLimit(),
		Cases:       func() int { return s.newRun(nil).CountAttempts(s.selected[id]) },
		Description: fmt.Sprintf("Each route of the area %s gets a fixed list of cases. Those that differ from Nacos are repeated.", a.Name),
		Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
			return s.record(ctx, target, s.selected[id], rec)
		},
	}

	if risk == testcase.SpoilsServer {
		scenario.Class = engine.Destructive
		scenario.Last = true
		scenario.Duration = 10 * time.Second
		scenario.Description = fmt.Sprintf("The routes of the area %s get the cases that can spoil a server, such as blank names.", a.Name)
	}
	return scenario
}

// OptionsOf returns the options for the checks of a recorded run. They exclude nothing.
func OptionsOf(log *reports.Log) Options {
	hasOldData := slices.ContainsFunc(log.Plan.Checks, func(c reports.PlannedCheck) bool {
		return c.Applies && slices.Contains(c.Reads, aging.Scenario)
	})

	return Options{
		Subject: Subject{Release: log.Header.Line}, HasLogin: hadLogin(log.Plan), IsStarted: hasOldData,
		HasConsole: true, HasLog: true, MayLeaveData: true, HasOwnStorage: true, Answers: baseline.New(),
		Jars: []string{"the jars of the recorded run"}, // only scenarios open them
	}
}

// record sends cases within the time limit.
func (s *Sweep) record(ctx context.Context, target *fixtures.Target, cases []*testcase.Case, rec *engine.Recorder) error {
	ctx, cancel := context.WithTimeout(ctx, s.timeLimit())
	defer cancel()

	return s.newRun(target).Record(ctx, cases, s.options.Subject, rec)
}

func (s *Sweep) keepsAnswers() bool { return s.options.Answers != nil }
