// Package suite has the scenarios and checks for the requirements of clients.
//
// A race may show in some runs only, so a pass does not prove that a library has none. No scenario has a listener that removes
// listeners in its callback. Pushes over UDP go to the address that the client names, which must be reachable on this machine.
package suite

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/clients/internal/harness"
	"github.com/nacos-tck/nacos-tck/clients/internal/trace"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Scenario is what happens to a client, with the checks that read its trace.
type Scenario struct {
	// ID begins with an area: "redo.cut".
	ID          string
	Description string
	// Duration is how long a correct client takes.
	Duration time.Duration
	// IsSlow leaves the scenario out of default runs.
	IsSlow bool
	Needs  needs
	// Since is the oldest release line whose servers it can use. It gets these in a run on an older line.
	Since  string
	Run    func(*harness.Env)
	Checks []Check
}

// Check is a variant of a requirement.
type Check struct {
	// ID lacks the prefix "client.": "redo.instances.cut".
	ID string
	// Needs are in addition to those of the scenario.
	Needs  needs
	Verify Verify
}

// Verify evaluates a trace. The same trace must always give the same result.
type Verify = func(*trace.Trace) trace.Result

// Scenarios returns all scenarios.
func Scenarios() []Scenario {
	return slices.Concat(
		[]Scenario{firstCallsScenario()},
		effectScenarios(),
		connectingScenarios(),
		pushScenarios(),
		reconnectionScenarios(),
		outageScenarios(),
		faultScenarios(),
		[]Scenario{hostNamesScenario()},
		addressScenarios(),
		redoScenarios(),
		heartbeatScenarios(),
		discoveryScenarios(),
		selectionScenarios(),
		configScenarios(),
		listenerScenarios(),
		cacheScenarios(),
		authenticationScenarios(),
		isolationScenarios(),
		closingScenarios(),
		exitScenarios(),
		stateScenarios(),
		unusualScenarios(),
		argumentScenarios(),
		[]Scenario{concurrencyScenario()},
	)
}

// Suite is an area for the engine.
type Suite = engine.Suite[harness.Lease]

// ApplicationArea is the area of the catalogue whose checks are in package watch.
const ApplicationArea = "application"

// Idle is the mark from which checks take a client as left alone.
const Idle = idle

// Load joins the scenarios and the catalogue. It fails if they do not have the same checks.
func Load() ([]Suite, error) {
	unused, err := Rules()
	if err != nil {
		return nil, err
	}
	var suites []Suite
	suiteOf := func(id string) *Suite {
		area, _, _ := strings.Cut(id, ".")
		if i := slices.IndexFunc(suites, func(s Suite) bool { return s.Area == area }); i >= 0 {
			return &suites[i]
		}
		suites = append(suites, Suite{Area: area})
		return &suites[len(suites)-1]
	}
	var problems []error
	for _, scenario := range Scenarios() {
		own := suiteOf(scenario.ID)
		own.Scenarios = append(own.Scenarios, scenario.ForEngine())
		listed := slices.DeleteFunc(scenario.Invariants(), func(c Check) bool { return !unused[c.ID].Applies })
		for _, check := range slices.Concat(scenario.Checks, listed) {
			rule, isListed := unused[check.ID]
			if !isListed {
				problems = append(problems, fmt.Errorf("scenario %s has the check %s, which the catalogue lacks", scenario.ID, check.ID))
			}
			delete(unused, check.ID)
			own := suiteOf(check.ID)
			own.Checks = append(own.Checks, check.ForEngine(rule, scenario))
		}
	}
	for _, id := range slices.Sorted(maps.Keys(unused)) {
		if !strings.HasPrefix(id, ApplicationArea+".") {
			problems = append(problems, fmt.Errorf("the catalogue has the check %s, which no scenario has", id))
		}
	}
	if err := errors.Join(problems...); err != nil {
		return nil, fmt.Errorf("scenarios and catalogue of clients disagree:\n%w", err)
	}
	return suites, nil
}

// Rules returns the requirements of the catalogue by Check.ID.
func Rules() (map[string]engine.Rule, error) {
	areas, err := requirements.LoadForClients()
	rules := map[string]engine.Rule{}
	for _, area := range areas {
		for _, r := range area.Requirements {
			value := r.ForClient()
			rule := engine.Rule{
				Description: r.Description, Violation: r.Violation, Level: reports.Level(r.Level), Tier: string(r.Tier),
				Expected: value.Expected, Window: engine.Window(value.Window), Values: value.Values, Applies: true,
			}
			for _, source := range r.Sources {
				text, url := requirements.Link(source)
				rule.Sources = append(rule.Sources, reports.Source{Text: text, URL: url})
			}
			for _, check := range r.Checks {
				rules[strings.TrimPrefix(check, requirements.ClientPrefix)] = rule
			}
		}
	}
	return rules, err
}

// longestWait is how much longer than planned a scenario may take with a client that is slow or wrong.
const longestWait = 5 * time.Minute

// ForEngine returns the scenario as the engine runs it.
func (s Scenario) ForEngine() engine.Scenario[harness.Lease] {
	scenario := engine.Scenario[harness.Lease]{
		ID: s.ID, Description: s.Description, Class: engine.Shared, Duration: s.Duration, Waiting: longestWait, Repeatable: true,
		Features: s.Needs.features(),
		Run: func(ctx context.Context, lease harness.Lease, rec *engine.Recorder) error {
			if lease.Broken == nil && !slices.ContainsFunc(s.Checks, func(c Check) bool { return c.Needs.areMetBy(lease.Library) }) {
				return nil // the engine reports what each check lacks
			}

			if isOlder(lease.Line, s.Since) {
				lease.Line = s.Since
			}
			return harness.Run(ctx, lease, rec, func(e *harness.Env) {
				s.Run(e)
				awaitAnswers(e)
			})
		},
	}
	if s.IsSlow {
		scenario.Group = "slow"
	}
	return scenario
}

// isOlder compares two release lines. No line is older than "".
func isOlder(line, than string) bool {
	lines := release.Lines()
	return slices.Index(lines, line) < slices.Index(lines, than)
}

// ForEngine returns the check as the engine evaluates it, on the trace of a scenario.
func (c Check) ForEngine(rule engine.Rule, scenario Scenario) engine.Check {
	id := requirements.ClientPrefix + c.ID
	return engine.Check{
		ID: id, Requirement: id[:strings.LastIndex(id, ".")], Rule: rule, Scenarios: []string{scenario.ID}, Features: c.Needs.features(),
		WithFaults: true, Verify: decide(c.Verify), Labels: slices.Concat(scenario.Needs, c.Needs).labels(),
	}
}
