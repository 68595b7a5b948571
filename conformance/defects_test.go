package conformance

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestOnlyOfficialReleasesAreExcused(t *testing.T) {
	const check = "naming.errors.greatest-lengths.v1"
	status := func(target fixtures.Target, o engine.Options, verdict reports.Verdict) reports.Status {
		defects, err := requirements.DefectsOf(&target, nil)
		if err != nil {
			t.Fatal(err)
		}
		known := excuses(Options{Options: o, Source: fixtures.NewRemote(&target)}, defects)
		results := []reports.CheckResult{{ID: check, Verdict: verdict}}
		decision.Apply(known, results)
		return results[0].Expectation.Status
	}
	release := fixtures.Target{Version: "1.4.8", IsRelease: true}
	for name, c := range map[string]struct{ got, want reports.Status }{
		"the defect shows":    {status(release, engine.Options{}, reports.Fail), reports.Expected},
		"it does not show":    {status(release, engine.Options{}, reports.Pass), reports.Expected},
		"its area":            {status(release, engine.Options{Select: []string{"errors"}, NamedDefects: true}, reports.Fail), reports.Expected},
		"another verdict":     {status(release, engine.Options{}, reports.Untestable), reports.Unexpected},
		"--defects":           {status(release, engine.Options{Defects: true}, reports.Fail), reports.Unexpected},
		"--select":            {status(release, engine.Options{Select: []string{check}, NamedDefects: true}, reports.Fail), reports.Unexpected},
		"--line":              {status(fixtures.Target{Version: "1.4.8"}, engine.Options{}, reports.Fail), reports.Unexpected},
		"a version of a fork": {status(fixtures.Target{Version: "1.4.8-x", IsRelease: true}, engine.Options{}, reports.Fail), reports.Unexpected},
	} {
		if c.got != c.want {
			t.Errorf("%s: expected %s, found %s", name, c.want, c.got)
		}
	}
}

func TestAKnownDefectHidesNoWorseFailureThanInTheBaseline(t *testing.T) {
	const check = "naming.errors.greatest-lengths.v1"
	target := &fixtures.Target{Version: "1.4.8", IsRelease: true}
	defects, err := requirements.DefectsOf(target, nil)
	if err != nil {
		t.Fatal(err)
	}

	earlier := NewBaseline()
	earlier.file.Verdicts = map[string]reports.Verdict{check: reports.Fail}
	earlier.file.Symptoms = map[string][]reports.Symptom{check: {{Code: "refused"}}}
	known := excuses(Options{Source: fixtures.NewRemote(target), Baseline: earlier}, defects)

	for code, want := range map[string]reports.Status{"refused": reports.Expected, "lost": reports.Unexpected} {
		results := []reports.CheckResult{{ID: check, Verdict: reports.Fail, Code: code}}
		decision.Apply(known, results)
		if got := results[0].Expectation.Status; got != want {
			t.Errorf("%s: expected %s, found %s", code, want, got)
		}
	}
}

// namedDefects returns the statement about the defects of a release, as one text.
func namedDefects(t *testing.T, version string, d requirements.Deployment, selection ...string) string {
	t.Helper()
	target := &fixtures.Target{Version: version, Release: version, IsRelease: true}
	defects, err := requirements.DefectsOf(target, d)
	if err != nil {
		t.Fatal(err)
	}
	all, err := Suites(version)
	if err != nil {
		t.Fatal(err)
	}
	o := Options{Options: engine.Options{Select: selection}}
	plan, err := engine.NewPlan(all, o.Options)
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprint(requirements.DefectStatements(version, defectsToName(o, defects, plan.Record())))
}

func TestOnlyDefectsThatCanConcernTheRunAreNamed(t *testing.T) {
	const (
		ofClusters = "serve the content of a compare-and-set that has failed"
		ofDerby    = "is acknowledged and lost. Fixed in 3.1.0."
		ofLogins   = "A deleted user keeps its roles"
		ofHealth   = "Nobody can set the health"
	)
	single := requirements.Deployment{requirements.Cluster: false, requirements.Authentication: false}
	onMySQL := requirements.Deployment{requirements.Cluster: true, requirements.EmbeddedStorage: false}
	for name, c := range map[string]struct {
		named string
		want  []string
	}{
		"nothing is known": {namedDefects(t, "2.5.1", nil), []string{ofClusters, ofDerby, ofLogins, ofHealth}},
		"a single server":  {namedDefects(t, "2.5.1", single), []string{ofDerby, ofHealth}},
		"MySQL":            {namedDefects(t, "2.5.1", onMySQL), []string{ofLogins, ofHealth}},
		"one area":         {namedDefects(t, "2.5.1", nil, "health"), []string{ofHealth}},
	} {
		for _, effect := range []string{ofClusters, ofDerby, ofLogins, ofHealth} {
			if want := slices.Contains(c.want, effect); strings.Contains(c.named, effect) != want {
				t.Errorf("%s: expected %q to be named: %t, found %s", name, effect, want, c.named)
			}
		}
	}
}
