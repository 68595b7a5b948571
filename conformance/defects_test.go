package conformance

import (
	"testing"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestOnlyOfficialReleasesAreExcused(t *testing.T) {
	const check = "naming.errors.greatest-lengths.v1"
	status := func(target fixtures.Target, o engine.Options, verdict reports.Verdict) reports.Status {
		known, err := knownDefects(Options{Options: o, Source: fixtures.NewRemote(&target)})
		if err != nil {
			t.Fatal(err)
		}
		results := []reports.CheckResult{{ID: check, Verdict: verdict}}
		reports.Apply(known, results)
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
