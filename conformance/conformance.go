// Package conformance tests whether a server behaves like Nacos. Run runs the scenarios of all suites against the server
// and evaluates the checks for each requirement of the catalogue.
package conformance

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/conformance/suites/cluster"
	"github.com/nacos-tck/nacos-tck/conformance/suites/compat"
	"github.com/nacos-tck/nacos-tck/conformance/suites/connection"
	"github.com/nacos-tck/nacos-tck/conformance/suites/details"
	"github.com/nacos-tck/nacos-tck/conformance/suites/discovery"
	errorsuite "github.com/nacos-tck/nacos-tck/conformance/suites/errors"
	"github.com/nacos-tck/nacos-tck/conformance/suites/exclusivity"
	"github.com/nacos-tck/nacos-tck/conformance/suites/health"
	"github.com/nacos-tck/nacos-tck/conformance/suites/heartbeat"
	"github.com/nacos-tck/nacos-tck/conformance/suites/lifecycle"
	"github.com/nacos-tck/nacos-tck/conformance/suites/metadata"
	"github.com/nacos-tck/nacos-tck/conformance/suites/operator"
	"github.com/nacos-tck/nacos-tck/conformance/suites/protection"
	"github.com/nacos-tck/nacos-tck/conformance/suites/push"
	"github.com/nacos-tck/nacos-tck/conformance/suites/redo"
	"github.com/nacos-tck/nacos-tck/conformance/suites/selection"
	"github.com/nacos-tck/nacos-tck/conformance/suites/service"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/checkid"
	"github.com/nacos-tck/nacos-tck/internal/mutants"
	"github.com/nacos-tck/nacos-tck/reports"
)

// Suite is a suite whose scenarios run against a Nacos server.
type Suite = engine.Suite[*fixtures.Target]

// Suites returns all suites, with the rules for the release line. It fails if the line is unknown, or if the suites and the
// catalogue do not have the same checks.
func Suites(line string) ([]Suite, error) {
	if err := fixtures.CheckLine(line); err != nil {
		return nil, err
	}
	areas, err := requirements.Load()
	if err != nil {
		return nil, err
	}
	suites := slices.Clone(withoutRules())
	for i := range suites {
		suites[i].Checks = slices.Clone(suites[i].Checks)
	}
	if err := addRules(suites, areas, line); err != nil {
		return nil, err
	}
	return suites, nil
}

// withoutRules returns the suites as they are for all lines. It makes them once, because that rehearses all scenarios.
var withoutRules = sync.OnceValue(func() []Suite {
	suites := []Suite{
		lifecycle.Suite(), heartbeat.Suite(), discovery.Suite(), protection.Suite(), metadata.Suite(),
		selection.Suite(),
		service.Suite(),
		connection.Suite(),
		redo.Suite(),
		operator.Suite(),
		errorsuite.Suite(),
		health.Suite(),
		exclusivity.Suite(),
		push.Suite(),
		compat.Suite(),
		details.Suite(),
		cluster.Suite(),
	}
	groupByArea(suites)
	labelChecksWithoutMutant(suites)
	return suites
})

// groupByArea moves checks to the suite of their requirement. They can read scenarios of other suites.
func groupByArea(suites []Suite) {
	var checks []engine.Check
	for i := range suites {
		checks = append(checks, suites[i].Checks...)
		suites[i].Checks = nil
	}
	for _, check := range checks {
		for i, suite := range suites {
			if strings.HasPrefix(check.ID, checkid.Prefix(suite.Area)) {
				suites[i].Checks = append(suites[i].Checks, check)
			}
		}
	}
}

// LabelNoMutant is the label of checks that no mutant makes fail.
const LabelNoMutant = "unproven"

func labelChecksWithoutMutant(suites []Suite) {
	killed := map[string]bool{}
	for _, mutant := range mutants.All() {
		for _, check := range mutant.Kills {
			killed[check] = true
		}
	}
	for _, suite := range suites {
		for i := range suite.Checks {
			if check := &suite.Checks[i]; !killed[check.ID] {
				check.Labels = append(check.Labels, LabelNoMutant)
			}
		}
	}
}

// addRules sets the rule of every check.
func addRules(suites []Suite, areas []requirements.Area, line string) error {
	unused := map[string]requirements.Requirement{} // by the id of the check
	for _, area := range areas {
		for _, r := range area.Requirements {
			for _, check := range r.Checks {
				unused[check] = r
			}
		}
	}
	features := map[string][]string{} // by scenario
	for _, suite := range suites {
		for _, scenario := range suite.Scenarios {
			features[scenario.ID] = scenario.Features
		}
	}
	var problems []error
	for _, suite := range suites {
		for i := range suite.Checks {
			check := &suite.Checks[i]
			r, listed := unused[check.ID]
			if !listed || r.ID != check.Requirement {
				problems = append(problems, fmt.Errorf("check %s is for requirement %q, the catalogue lists it under %q", check.ID, check.Requirement, r.ID))
				continue
			}
			delete(unused, check.ID)
			missing, err := missingFeature(line, features, *check)
			problems = append(problems, err)
			check.Rule = rule(r, line, check.ID, missing)
			if check.Rule.Applies && r.FailsOn(line, check.ID) {
				check.Labels = append(slices.Clip(check.Labels), reports.LabelDefect)
			}
		}
	}
	for check, r := range unused {
		problems = append(problems, fmt.Errorf("requirement %s lists check %s, which no suite has", r.ID, check))
	}
	if err := errors.Join(problems...); err != nil {
		return fmt.Errorf("suites and catalogue disagree:\n%w", err)
	}
	return nil
}

// missingFeature returns the first feature that the check or its scenarios need and that the line does not serve by default,
// empty if the line serves all.
func missingFeature(line string, features map[string][]string, check engine.Check) (string, error) {
	needed := slices.Clone(check.Features)
	for _, scenario := range check.Scenarios {
		needed = append(needed, features[scenario]...)
	}
	for _, feature := range needed {
		switch served := fixtures.LinesWith(feature); {
		case len(served) == 0:
			return "", fmt.Errorf("check %s needs the feature %q: add it to fixtures/features.go", check.ID, feature)
		case !slices.Contains(served, line):
			return feature, nil
		}
	}
	return "", nil
}

// rule returns the rule of a requirement for one line and one of its checks.
func rule(r requirements.Requirement, line, check, missingFeature string) engine.Rule {
	value, reason, notExamined := r.Lines[line], "", false
	switch {
	case value.NotApplicable != "":
		reason = fmt.Sprintf("the requirement does not apply to line %s: %s", line, value.NotApplicable)
	case value.NotTested != "":
		reason, notExamined = fmt.Sprintf("the requirement is not tested on line %s: %s", line, value.NotTested), true
	case slices.Contains(value.ExceptChecks, check):
		reason = fmt.Sprintf("the check does not apply to line %s: %s", line, value.Expected)
	case missingFeature != "":
		reason = fmt.Sprintf("the check does not apply to line %s: %s is not served by default", line, missingFeature)
	}
	var sources []reports.Source
	for _, source := range r.Sources {
		text, url := requirements.Link(source)
		sources = append(sources, reports.Source{Text: text, URL: url})
	}
	return engine.Rule{
		Description:         r.Description,
		Level:               reports.Level(r.Level),
		Tier:                string(r.Tier),
		Sources:             sources,
		Expected:            value.Expected,
		Window:              engine.Window(value.Window),
		Values:              value.Values,
		Applies:             reason == "",
		NotApplicableReason: reason,
		NotExamined:         notExamined,
	}
}
