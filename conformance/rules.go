package conformance

import (
	"errors"
	"fmt"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/internal/client"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// addRules sets the rule of every check for a line or a release.
func addRules(suites []Suite, areas []requirements.Area, name string) error {
	tested, _ := release.Find(name)
	failing := simulatedFailures(areas, tested)
	unused := map[string]requirements.Requirement{} // by the id of the check
	sources := map[string][]reports.Source{}        // by the id of the requirement
	for _, area := range areas {
		for _, r := range area.Requirements {
			sources[r.ID] = sourcesOf(r)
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
			missing, err := missingFeature(tested, features, *check)
			problems = append(problems, err)
			check.Rule = rule(r, name, check.ID, missing)
			check.Rule.Sources = sources[r.ID]
			if check.Rule.Applies && slices.Contains(failing, check.ID) {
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

// simulatedFailures returns the checks that fail on a release because of defects that the reference server of its line has too.
func simulatedFailures(areas []requirements.Area, tested release.Release) (checks []string) {
	for _, d := range requirements.Defects(areas) {
		if slices.Contains(d.SimulatedIn, tested.Line) && d.Affects(tested.Version) {
			checks = slices.Concat(checks, d.Checks, d.AlsoFails)
		}
	}
	return checks
}

// missingFeature returns the first feature that the check or its scenarios need and that the release does not serve by default,
// empty if it serves all.
func missingFeature(tested release.Release, features map[string][]string, check engine.Check) (string, error) {
	needed := slices.Clone(check.Features)
	for _, scenario := range check.Scenarios {
		needed = append(needed, features[scenario]...)
	}
	for _, feature := range needed {
		switch {
		case feature == client.FeatureSetUp: // every release has a way
		case !release.IsFeature(feature):
			return "", fmt.Errorf("check %s needs the feature %q: add it to internal/release/features.go", check.ID, feature)
		case !tested.Has(feature):
			return feature, nil
		}
	}
	return "", nil
}

// rule returns the rule of a requirement for one line or release and one of its checks, without the sources.
func rule(r requirements.Requirement, name, check, missingFeature string) engine.Rule {
	value := r.On(name)
	reason := ""
	notExamined := false
	subject := "Nacos " + name
	if slices.Contains(release.Lines(), name) {
		subject = "line " + name
	}
	switch {
	case value.NotApplicable != "":
		reason = fmt.Sprintf("the requirement does not apply to %s: %s", subject, value.Qualified(value.NotApplicable))
	case value.NotTested != "":
		reason = fmt.Sprintf("the requirement is not tested on %s: %s", subject, value.NotTested)
		notExamined = true
	case slices.Contains(value.ExceptChecks, check):
		reason = fmt.Sprintf("the check does not apply to %s: %s", subject, value.Expected)
	case missingFeature != "":
		reason = fmt.Sprintf("the check does not apply to %s: %s is not served by default", subject, missingFeature)
	}

	var obstacle reports.Obstacle
	if reason != "" && !notExamined {
		obstacle = reports.ObstacleRelease
	}

	return engine.Rule{
		Description:         r.Description,
		Violation:           r.Violation,
		Level:               reports.Level(r.Level),
		Tier:                string(r.Tier),
		Expected:            value.Qualified(value.Expected),
		Window:              engine.Window(value.Window),
		Values:              value.Values,
		Applies:             reason == "",
		NotApplicableReason: reason,
		Obstacle:            obstacle,
		NotExamined:         notExamined,
	}
}

func sourcesOf(r requirements.Requirement) (sources []reports.Source) {
	for _, source := range r.Sources {
		text, url := requirements.Link(source)
		sources = append(sources, reports.Source{Text: text, URL: url})
	}
	return slices.Clip(sources)
}
