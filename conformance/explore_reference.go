package conformance

import (
	"fmt"
	"maps"
	"regexp"
	"slices"

	"github.com/nacos-tck/nacos-tck/conformance/internal/explore"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/reports"
)

// shownSettings has the switches whose only effect on a sequence is a property that repeats them, with the pattern for that property.
// An empty pattern stands for no effect: sequences have no instance that a health check changes.
var shownSettings = map[string]string{
	"defaultPushCacheMillis": `cacheMillis`,
	"defaultCacheMillis":     `cacheMillis`,
	"clientBeatInterval":     `clientBeatInterval`,
	"lightBeatEnabled":       `lightBeatEnabled`,
	"checkTimes":             ``,
	"tcpHealthParams":        ``,
	"httpHealthParams":       ``,
	"mysqlHealthParams":      ``,
}

// knownDifferences returns the differences between a target and the reference server that are no findings.
func knownDifferences(target *fixtures.Target, d requirements.Deployment) ([]explore.Known, error) {
	known, err := differencesOfDefects(target, d)
	if err != nil {
		return nil, err
	}

	for name, value := range target.Settings.Changed {
		if property := shownSettings[name]; property != "" {
			reason := fmt.Sprintf("The server has the setting %s=%s.", name, value)
			known = append(known, newKnown(reason, requirements.ExploreExemption{Differences: `.*\.` + property}))
		}
	}

	tolerances, err := requirements.LoadTolerances()
	for _, t := range tolerances {
		// Another implementation may give either answer, whichever deployment it reports.
		mustBeEqual := target.IsRelease && slices.ContainsFunc(t.Unless, func(c requirements.Condition) bool { return d[c] })
		if mustBeEqual || !t.HoldsFor(target.TestedAs()) {
			continue
		}
		for _, e := range t.Exemptions.Explore {
			known = append(known, newKnown(t.Reason, e))
		}
	}
	return known, err
}

// differencesOfDefects returns the differences for the defects that only one of the two servers has.
func differencesOfDefects(target *fixtures.Target, d requirements.Deployment) (known []explore.Known, err error) {
	add := func(server string, defect requirements.KnownDefect, ofReference bool) {
		for _, e := range defect.Exemptions.Explore {
			if e.OfReference == ofReference {
				known = append(known, newKnown(fmt.Sprintf("%s has the defect %s: %s", server, defect.ID, defect.Effect), e))
			}
		}
	}

	ofTarget, err := requirements.DefectsOf(target, d)
	if err != nil {
		return nil, err
	}
	for _, defect := range ofTarget {
		add("The server", defect, false)
	}

	ofLine, err := requirements.KnownDefects(target.Line)
	for _, defect := range ofLine {
		mayBeFree := !target.IsRelease || len(defect.Only) > 0 // another implementation, or a release with other storage
		if mayBeFree && slices.Contains(defect.SimulatedIn, target.Line) {
			add("The reference server", defect, true)
		}
	}
	return known, err
}

func newKnown(reason string, e requirements.ExploreExemption) explore.Known {
	steps := "(" + e.Steps + ")"
	if e.LastStep != "" {
		steps += `.*(` + e.LastStep + `)[^)]*\)$`
	}

	return explore.Known{
		Reason: reason, Found: e.Found, Expected: e.Expected,
		Differences: regexp.MustCompile("^(" + e.Differences + ")$"), Steps: regexp.MustCompile(steps),
	}
}

// doubtAboutReference returns why the reference server may differ from a healthy target, "" if it must not.
func doubtAboutReference(target *fixtures.Target) (string, reports.Obstacle) {
	for _, name := range slices.Sorted(maps.Keys(target.Settings.Changed)) {
		if _, isOnlyShown := shownSettings[name]; !isOnlyShown {
			return fmt.Sprintf("the server has the setting %s=%s, and the reference server has the default", name, target.Settings.Changed[name]), ""
		}
	}
	simulated, _ := release.Find(target.Line)
	switch {
	case !target.IsRelease:
		return "", ""
	case !simulated.Is(target.Version):
		return fmt.Sprintf("the reference server simulates Nacos %s, and not %s; with --line %s, the differences count",
			simulated.Version, target.Version, target.Line), ""
	case target.Cluster != nil:
		return "the reference server simulates a single server, and not a cluster; with --line " + target.Line + ", the differences count",
			reports.ObstacleSingleReference
	}
	return "", ""
}

// featuresAs returns the features of a reference server without those that the release of the target lacks: 3.1 belongs to line 3.0,
// but has no v1.
func featuresAs(target *fixtures.Target, reference fixtures.Source) func(string) fixtures.Support {
	tested, _ := release.Find(target.TestedAs())
	return func(feature string) fixtures.Support {
		if !tested.Has(feature) {
			return fixtures.Unanswered
		}
		return reference.Feature(feature)
	}
}
