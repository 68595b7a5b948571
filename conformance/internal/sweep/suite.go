// Package sweep sends a fixed list of cases to every route of a server, and compares the answers with those of an official release, or
// with those of a baseline. The cases are derived from the description of the API; docs/reference/sweep.md has the rules.
package sweep

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/baseline"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Area is the area of all checks of the sweep. Their ids begin with the kind of data: "config.sweep.publish.v2".
const Area = "sweep"

// harmful is in the ids of the scenarios and checks with the cases that can spoil a server.
const harmful = "harmful"

func scenarioOf(area string, isHarmful bool) string {
	if isHarmful {
		return Area + "." + area + "-" + harmful
	}
	return Area + "." + area
}

// NeedsLogin reports whether a scenario needs a server with authentication.
func NeedsLogin(scenario string) bool {
	return scenario == scenarioOf(description.AuthArea, false) || scenario == scenarioOf(description.AuthArea, true)
}

// ReadsLog reports whether a scenario reads what the other cases have left in the log of their server.
func ReadsLog(scenario string) bool { return scenario == requestsScenario || scenario == jobsScenario }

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
	// HasLogin is true if the run logs in to its first server.
	HasLogin bool
	// HasLog is true if the run can read the errors in the log of the server.
	HasLog    bool
	IsCluster bool
	Settings  fixtures.Settings
	// IsStarted is true if the server ends with the run. MayLeaveData is true then, and if the user allows destructive checks.
	IsStarted, MayLeaveData bool
	// Forbidden has the kinds of writes that would harm the server, each with the reason.
	Forbidden map[string]string
	// Feature reports whether the server has a feature. Only scenarios call it.
	Feature func(name string) fixtures.Support

	// Answers gets the whole answers of the run. Without it, only the cases with recorded answers are sent.
	Answers *baseline.File
	// Baseline has the answers of an earlier run, or is nil. It needs Answers.
	Baseline *baseline.File
}

// Sweep is the sweep of one run.
type Sweep struct {
	Options
	*standard
	// selected has the cases of the planned checks, by scenario. planned has the ids of those checks.
	selected map[string][]*testCase
	planned  map[string]bool
	// checksums has the results of stepsOf.
	checksums sync.Map
	// intercept lets the generated mutants change requests and answers.
	intercept func(next transport) transport
}

type transport = func(description.Request) response

// New returns the sweep for a server. Add its Suite to a plan, and pass that plan to Select.
func New(o Options) *Sweep {
	if o.IsUnselected {
		return &Sweep{Options: o, standard: emptyStandard(o.Subject)}
	}
	return &Sweep{Options: o, standard: standardFor(o.Subject)}
}

// MayBeSelected reports whether the selectors of a run can match a check of the sweep. A run without selectors has all checks.
func MayBeSelected(selectors []string) bool {
	prefixes := []string{Area}
	for _, a := range description.Load().Areas {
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
func (s *Sweep) casesOf(check string) []*testCase {
	if !s.keepsAnswers() {
		return s.byCheck[check]
	}
	return slices.Concat(s.byCheck[check], s.unjudged()[check])
}

// Select limits the scenarios to the cases of the checks that a plan runs.
func (s *Sweep) Select(plan reports.Plan) {
	s.selected = map[string][]*testCase{}
	s.planned = map[string]bool{}
	for _, c := range plan.Checks {
		if c.Area == Area && c.Applies && c.NotRun == "" {
			s.planned[c.ID] = true
			s.selected[c.Reads[0]] = append(s.selected[c.Reads[0]], s.casesOf(c.ID)...)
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
	areas := description.Load().Areas
	for _, a := range areas {
		suite.Scenarios = append(suite.Scenarios, s.scenario(a, false))
	}

	suite.Scenarios = append(suite.Scenarios, s.restartScenario())
	suite.Scenarios = append(suite.Scenarios, s.settingScenarios()...)
	suite.Scenarios = append(suite.Scenarios, s.logScenarios()...)
	suite.Scenarios = append(suite.Scenarios, s.oldDataScenarios()...)
	// Destructive scenarios run in the order of their suites. Names spoil a server for good, so they come last.
	for _, a := range slices.Backward(areas) {
		suite.Scenarios = append(suite.Scenarios, s.scenario(a, true))
	}

	for _, r := range description.Load().Routes {
		for _, example := range examplesOf(r) {
			suite.Checks = append(suite.Checks, s.newCheck(example))
		}
	}
	for _, item := range s.storedItems() {
		suite.Checks = append(suite.Checks, s.restartCheck(item))
	}
	suite.Checks = append(suite.Checks, s.settingChecks()...)
	suite.Checks = append(suite.Checks, s.manyConfigsCheck())
	suite.Checks = append(suite.Checks, s.logChecks()...)
	suite.Checks = append(suite.Checks, s.oldDataChecks()...)
	return suite
}

// examplesOf returns a case without data for each check of a route.
func examplesOf(r *description.Route) []*testCase {
	if r.ChangesServer {
		return []*testCase{{route: r, isHarmful: true}}
	}

	examples := []*testCase{{route: r}}
	if r.Shows == nil {
		examples = append(examples, &testCase{route: r, isStrict: true})
	}
	if r.Access != anybody {
		examples = append(examples, &testCase{route: r, class: byCaller})
	}

	namesItem := func(key string) bool { return r.Area.Parameters[key].NamesItem() }
	if r.IsWrite() && slices.ContainsFunc(r.Parameters, namesItem) {
		examples = append(examples, &testCase{route: r, isHarmful: true})
	}
	return examples
}

func (s *Sweep) scenario(a *description.Area, isHarmful bool) engine.Scenario[*fixtures.Target] {
	id := scenarioOf(a.Name, isHarmful)
	scenario := engine.Scenario[*fixtures.Target]{
		ID: id, Class: engine.Shared, Need: engine.NeedsCPU, Duration: plannedTime, Waiting: s.timeLimit(),
		Cases:       func() int { return s.countAttempts(s.selected[id]) },
		Description: fmt.Sprintf("Each route of the area %s gets a fixed list of cases. Those that differ from Nacos are repeated.", a.Name),
		Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
			return s.newRun(target).record(ctx, s.selected[id], rec)
		},
	}

	if isHarmful {
		scenario.Class = engine.Destructive
		scenario.Last = true
		scenario.Duration = 10 * time.Second
		scenario.Description = fmt.Sprintf("The routes of the area %s get the cases that can spoil a server, such as blank names.", a.Name)
	}
	return scenario
}

// countAttempts returns how many attempts the cases need if none differs.
func (s *Sweep) countAttempts(cases []*testCase) int {
	cases = slices.DeleteFunc(slices.Clone(cases), func(c *testCase) bool { return s.obstacleTo(c) != "" })
	if !s.keepsAnswers() {
		return len(cases)
	}

	further := s.newRun(nil).newCollector(nil, nil).furtherRounds(cases)
	return len(cases) + len(slices.Concat(further...))
}

// record sends the cases that the server can get, and writes an event for each attempt.
func (r *run) record(ctx context.Context, cases []*testCase, rec *engine.Recorder) error {
	defer r.closeClients()
	ctx, cancel := context.WithTimeout(ctx, r.timeLimit())
	defer cancel()

	if r.lacksAdministrator(ctx) {
		return engine.NotApplicable("the sweep needs an administrator: name one with --user")
	}

	cases = r.casesToSend(ctx, cases)
	planned := map[string]int{}
	for _, c := range cases {
		if r.isJudged(c) {
			planned[c.check()]++
		}
	}
	rec.Fact(plannedEvent, planned)
	rec.Fact(subjectEvent, r.Subject)

	record := func(c *testCase, a *attempt) { a.writeEvents(c, rec) }
	if !r.keepsAnswers() {
		r.repeatDiffering(ctx, r.round(ctx, cases, false, record), record)
		return nil
	}

	col := r.newCollector(record, func(_ *testCase, a *attempt) { a.writeCount(rec) })

	for _, together := range inPhases(cases) {
		col.sendAll(ctx, together)
	}

	rec.Fact(errorsEvent, col.errors(cases))
	col.writeComparisons(cases, rec)
	return nil
}

// writeComparisons records the comparison of each check, if the run has a baseline.
func (col *collector) writeComparisons(cases []*testCase, rec *engine.Recorder) {
	if col.run.Baseline == nil {
		return
	}

	col.run.Answers.InheritOrders(col.run.Baseline)
	comparisons := col.comparisons(cases)
	for _, check := range slices.Sorted(maps.Keys(comparisons)) {
		rec.Fact(comparedEvent(check), comparisons[check])
	}
}

func (s *Sweep) isJudged(c *testCase) bool { return len(s.recorded[c.id()]) > 0 }

// casesToSend returns the cases that the server can get. The ordinary requests come first, so that a slow server gets at least those.
func (r *run) casesToSend(ctx context.Context, cases []*testCase) []*testCase {
	var protected map[string]bool
	if slices.ContainsFunc(cases, func(c *testCase) bool { return c.class == byCaller }) {
		protected = r.protectedAPIs(ctx)
	}

	cases = slices.DeleteFunc(slices.Clone(cases), func(c *testCase) bool {
		isOpen := c.class == byCaller && !protected[c.route.AuthSwitch()]
		return isOpen || r.obstacleTo(c) != "" || r.lacksFeatureOf(c)
	})
	slices.SortStableFunc(cases, func(a, b *testCase) int { return cmp.Compare(a.rank(), b.rank()) })
	return cases
}

// rank is smaller for the cases that matter more.
func (c *testCase) rank() int {
	switch {
	case c.name == ordinaryCase:
		return 0
	case c.isKnown:
		return 1
	}
	return 2
}

// writeEvents records an attempt.
func (a *attempt) writeEvents(c *testCase, rec *engine.Recorder) {
	if !a.isJudged(c) {
		a.writeCount(rec)
		return
	}

	// The exchanges of all cases would make the log ten times as large.
	_, isCompared := a.inBaseline(c)
	if a.isLost || (a.waitsLong && !isCompared && a.differs(c)) {
		for _, x := range a.exchanges {
			rec.Record(reports.KindRequest, c.exchangesEvent(), x.sent, x.received, x.data)
		}
	}

	observed := a.observed
	if !c.isStrict {
		observed.Wording.Text = ""
	}
	rec.CountCase()
	rec.Fact(c.check(), attemptEvent{
		Case: c.name, Observed: observed, IsSlow: a.isSlow, IsLost: a.provesLoss(), Requests: len(a.exchanges),
		HasBaseline: a.Baseline != nil && c.hasWholeAnswers(), IsCompared: isCompared, HasChanged: isCompared && a.differs(c),
	})
}

// writeCount records an attempt that no check evaluates, for the load of the run.
func (a *attempt) writeCount(rec *engine.Recorder) {
	rec.CountCase()
	rec.Fact("further attempt", struct {
		Requests int `json:"requests"`
	}{len(a.exchanges)})
}

// lacksAdministrator reports whether the server forbids the user of the run to look for an account.
func (r *run) lacksAdministrator(ctx context.Context) bool {
	search := r.steps["search-users"].Request(description.Variables{"id": r.space})
	return api.HTTPAnswer(r.target.HTTPOptions().Send(ctx, search.HTTP(), client.RequestTimeout)).IsForbidden()
}

// OptionsOf returns the options for the checks of a recorded run. They exclude nothing.
func OptionsOf(log *reports.Log) Options {
	hasOldData := slices.ContainsFunc(log.Plan.Checks, func(c reports.PlannedCheck) bool {
		return c.Applies && slices.Contains(c.Reads, OldDataScenario)
	})

	return Options{
		Subject: Subject{Release: log.Header.Line}, HasLogin: hadLogin(log.Plan), IsStarted: hasOldData,
		HasConsole: true, HasLog: true, MayLeaveData: true, Answers: baseline.New(),
	}
}
