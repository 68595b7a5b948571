package selftest

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/release"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

// The server of recordAs fails each of these checks wherever they apply, so it can stand for a later release that lacks a change.
const (
	announcedValue = "auth.unknown-user-status.v3"   // since 3.3.0, but not in its SNAPSHOT
	announcedFix   = "config.id-within-namespace.v3" // since 3.2.3
	confirmedValue = "auth.refusal-format.v3"        // since 3.2.0
	confirmedFix   = "naming.health.set-by-hand.v3"  // since 3.2.0
)

// TestOnlyUnconfirmedChangesAreExcused tests a server of line 3.0 that claims to be a later release.
func TestOnlyUnconfirmedChangesAreExcused(t *testing.T) {
	for name, test := range map[string]struct {
		version, check string
		// byLine is true if the user has named the version with --line.
		byLine, defects bool
		// warning is a part of the report, empty if the run fails.
		warning string
	}{
		"announced value":            {version: "3.3.1", check: announcedValue, warning: "announced; no run has confirmed it"},
		"announced value, --line":    {version: "3.3.0", check: announcedValue, byLine: true, warning: "no run has confirmed it"},
		"announced fix":              {version: "3.3.1", check: announcedFix, warning: "suggest that 3.3.0 fixes it; no run has confirmed that"},
		"announced fix, 3.2":         {version: "3.2.3", check: announcedFix, warning: "Nacos 3.2.3 seems to still have the defect"},
		"announced fix, --line":      {version: "3.3.1", check: announcedFix, byLine: true},
		"announced fix, --defects":   {version: "3.3.1", check: announcedFix, defects: true},
		"announced fix, a fork":      {version: "3.3.1-OEM", check: announcedFix},
		"confirmed value":            {version: "3.2.4", check: confirmedValue},
		"confirmed fix":              {version: "3.2.4", check: confirmedFix},
		"confirmed fix, new release": {version: "3.4.0", check: confirmedFix},
	} {
		t.Run(name, func(t *testing.T) {
			g := gomega.NewWithT(t)
			selection := engine.Options{Select: []string{test.check}, Defects: test.defects}
			run := decision.Assemble(recordAs(t, test.version, !test.byLine, selection))
			result := run.Checks[slices.IndexFunc(run.Checks, func(c reports.CheckResult) bool { return c.ID == test.check })]
			g.Expect(result.Verdict).To(gomega.Equal(reports.Fail), result.Reason)
			if test.warning == "" {
				g.Expect(run.Exit).To(gomega.Equal(reports.ExitFailed))
				g.Expect(unconfirmedWarning(run)).To(gomega.BeEmpty())
				return
			}
			g.Expect(run.Exit).To(gomega.Equal(reports.ExitExpected))
			g.Expect(unconfirmedWarning(run)).To(gomega.ContainSubstring(test.warning))
		})
	}
}

// recordAs runs checks against a mutant of line 3.0, which is taken for another version.
func recordAs(t *testing.T, version string, isRelease bool, o engine.Options) (log *reports.Log) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		g := gomega.NewWithT(t)
		login := refserver.WithAuthentication(withSwitches(true, true))
		server, err := embedded.StartInMemory(embedded.Options{
			Line: string(behaviour.Line30), Mutant: "auth.unknown-is-administrator", Options: []refserver.Option{login},
		})
		g.Expect(err).To(gomega.Succeed())
		defer server.Close()
		target := *server.Target()
		target.User = "nacos"
		target.Password = adminPassword
		g.Expect(target.LogIn(t.Context())).To(gomega.Succeed())
		tested, _ := release.Find(version)
		target.Version = version
		target.Release = tested.Version
		target.Line = tested.Line
		target.IsRelease = isRelease
		log = record(t, conformance.Options{Source: fixtures.NewRemote(&target), Options: o})
	})
	return log
}

func unconfirmedWarning(run *reports.Run) string {
	for _, s := range run.Statements {
		if s.Topic == "unconfirmed" && s.Kind == reports.StatementWarning {
			return strings.Join(s.Details, "\n")
		}
	}
	return ""
}
