// Package sweep sends a fixed list of cases to every route of a server, and compares the answers with those of an official release.
// The cases are derived from the description of the API; docs/reference/sweep.md has the rules.
package sweep

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/nacos-tck/nacos-tck/conformance/client"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/description"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/wire/api"
)

// Area is the area of all checks of the sweep. Their ids begin with the kind of data: "config.sweep.publish.v2".
const Area = "sweep"

// AuthScenario is the scenario that needs a server with authentication.
const AuthScenario = Area + "." + description.AuthArea

// Options describe the server.
type Options struct {
	// Line is its release line.
	Line string
	// Excluded is why no check applies to it, NoLogin why the checks of accounts and callers do not, and NoStorage why the checks of
	// restarts do not. All can be empty.
	Excluded, NoLogin, NoStorage string
	// OtherDatabase is why the checks of data in the database do not apply, or empty.
	OtherDatabase string
	HasConsole    bool
	IsCluster     bool
	Settings      fixtures.Settings
	// MayLeaveData is true if the server ends with the run, or the user allows destructive checks.
	MayLeaveData bool
	// Forbidden has the kinds of writes that would harm the server, each with the reason.
	Forbidden map[string]string
	// Feature reports whether the server has a feature. Only scenarios call it.
	Feature func(name string) fixtures.Support
}

// Sweep is the sweep of one run.
type Sweep struct {
	Options
	*confirmed
	// selected has the cases of the planned checks, by scenario.
	selected map[string][]*testCase
	// intercept lets the generated mutants change requests and answers.
	intercept func(next transport) transport
}

type transport = func(description.Request) api.Answer

// New returns the sweep for a server. Add its Suite to a plan, and pass that plan to Select.
func New(o Options) *Sweep { return &Sweep{Options: o, confirmed: confirmedOn(o.Line)} }

// Select limits the scenarios to the cases of the checks that a plan runs.
func (s *Sweep) Select(plan reports.Plan) {
	s.selected = map[string][]*testCase{}
	for _, c := range plan.Checks {
		if c.Area == Area && c.Applies && c.NotRun == "" {
			s.selected[c.Reads[0]] = append(s.selected[c.Reads[0]], s.byCheck[c.ID]...)
		}
	}
}

const (
	plannedTime = 35 * time.Second
	// timeLimit ends a scenario on a slow server. The checks that lack cases are then inconclusive.
	timeLimit = 5 * time.Minute
)

// Suite returns a scenario for each kind of data, and checks for each route: for its cases, their wording, and its callers.
func (s *Sweep) Suite() engine.Suite[*fixtures.Target] {
	suite := engine.Suite[*fixtures.Target]{Area: Area}
	for _, a := range description.Load().Areas {
		id := Area + "." + a.Name
		suite.Scenarios = append(suite.Scenarios, engine.Scenario[*fixtures.Target]{
			ID: id, Class: engine.Shared, Duration: plannedTime, Waiting: timeLimit,
			Description: fmt.Sprintf("Each route of the area %s gets a fixed list of cases. Those that differ from Nacos are repeated.", a.Name),
			Run: func(ctx context.Context, target *fixtures.Target, rec *engine.Recorder) error {
				return s.newRun(target).record(ctx, s.selected[id], rec)
			},
		})
	}

	for _, r := range description.Load().Routes {
		suite.Checks = append(suite.Checks, s.newCheck(&testCase{route: r}))
		if r.Shows == nil {
			suite.Checks = append(suite.Checks, s.newCheck(&testCase{route: r, isStrict: true}))
		}
		if r.Access != anybody {
			suite.Checks = append(suite.Checks, s.newCheck(&testCase{route: r, class: byCaller}))
		}
	}

	suite.Scenarios = append(suite.Scenarios, s.restartScenario())
	for _, item := range s.storedItems() {
		suite.Checks = append(suite.Checks, s.restartCheck(item))
	}
	return suite
}

// record sends the cases that the server can get, and writes an event for each attempt.
func (r *run) record(ctx context.Context, cases []*testCase, rec *engine.Recorder) error {
	defer r.closeClients()
	ctx, cancel := context.WithTimeout(ctx, timeLimit)
	defer cancel()

	if r.lacksAdministrator(ctx) {
		return engine.NotApplicable("the sweep needs an administrator: name one with --user")
	}

	var protected map[string]bool
	if slices.ContainsFunc(cases, func(c *testCase) bool { return c.class == byCaller }) {
		protected = r.protectedAPIs(ctx)
	}

	var sent []*testCase
	planned := map[string]int{}
	for _, c := range cases {
		isOpen := c.class == byCaller && !protected[c.route.AuthSwitch()]
		if !isOpen && r.obstacleTo(c) == "" && !r.lacksFeatureOf(c) {
			sent = append(sent, c)
			planned[c.check()]++
		}
	}
	rec.Fact(plannedEvent, planned)

	r.sendAll(ctx, sent, func(c *testCase, a *attempt) {
		// The exchanges of all cases would make the log ten times as large.
		if a.isPatient && a.differs(c) {
			for _, x := range a.exchanges {
				rec.Record(reports.KindRequest, c.exchangesEvent(), x.sent, x.received, x.data)
			}
		}

		observed := a.observed
		if !c.isStrict {
			observed.Wording = wording{}
		}
		rec.Fact(c.check(), attemptEvent{Case: c.name, Observed: observed, IsSlow: a.isSlow, Requests: len(a.exchanges)})
	})
	return nil
}

// lacksAdministrator reports whether the server forbids the user of the run to look for an account.
func (r *run) lacksAdministrator(ctx context.Context) bool {
	search := r.steps["search-users"].Request(description.Variables{"id": r.space})
	return api.HTTPAnswer(r.target.HTTPOptions().Send(ctx, search.HTTP(), client.RequestTimeout)).IsForbidden()
}
