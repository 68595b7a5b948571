// The race detector can crash when many timers fire in virtual time: https://go.dev/issue/78156.

//go:build unix && !race

package main

import (
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/fixtures/launch/archive"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/refserver"
	"github.com/nacos-tck/nacos-tck/refserver/behaviour"
	"github.com/nacos-tck/nacos-tck/reports"
)

// comparison has a baseline of line 2.2, and the accepted changes of line 2.5, as a release has written them.
type comparison struct {
	baseline *conformance.Baseline
	known    *fixtures.Expectations
}

func comparisonFiles(t *testing.T) []string {
	files, _ := filepath.Glob(filepath.Join("testdata", "*", "comparison.tar.gz"))
	NewWithT(t).Expect(len(files)).To(BeNumerically(">=", 2))
	return files
}

func eachComparison(t *testing.T, files []string, test func(*testing.T, comparison)) {
	for _, file := range files {
		t.Run(filepath.Base(filepath.Dir(file)), func(t *testing.T) {
			g := NewWithT(t)
			dir := t.TempDir()
			g.Expect(archive.Extract(t.Context(), file, dir)).To(Succeed())

			baseline, err := conformance.ReadBaseline(dir)
			g.Expect(err).To(Succeed())
			known, err := fixtures.LoadExpectations(filepath.Join(dir, "accepted.yaml"))
			g.Expect(err).To(Succeed())

			test(t, comparison{baseline, known})
		})
	}
}

// expectExit tests line 2.5 in virtual time.
func (c comparison) expectExit(t *testing.T, exit int, selected string, defects ...behaviour.Rewrite) (run *reports.Run) {
	const line = "2.5"
	t.Helper()
	build, _ := behaviour.ForLine(line)
	build.Mutation.Rewrites = defects

	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		source, err := embedded.StartInMemory(embedded.Options{Line: line, Options: []refserver.Option{refserver.WithBehaviour(build)}})
		g.Expect(err).To(Succeed())
		defer source.Close()

		log, err := conformance.Run(t.Context(), conformance.Options{
			Options: engine.Options{Select: strings.Split(selected, ","), Tiers: c.baseline.Tiers()},
			Source:  source, Sweep: true, Header: reports.Header{Line: line},
			Baseline: c.baseline, Accepted: c.known.Acceptances(), Expectations: c.known.Reports(),
		})
		g.Expect(err).To(Succeed())
		run = decision.Assemble(log)
	})

	if run.Exit != exit {
		t.Fatalf("expected exit code %d, found %d:\n%s", exit, run.Exit, unexpectedIn(run))
	}
	return run
}

func unexpectedIn(run *reports.Run) (lines string) {
	for _, c := range run.Checks {
		if c.Expectation.Status != reports.Expected {
			lines += c.ID + ": " + c.Reason + "\n"
		}
	}
	return lines
}

func TestReleasedComparisonsAcceptOnlyTheirChanges(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	eachComparison(t, testenv.Some(t, comparisonFiles(t), 1), func(t *testing.T, c comparison) {
		const search = "config.sweep.search-configs.v1"
		run := c.expectExit(t, reports.ExitExpected, search)

		renewed := comparison{c.baseline, fixtures.ExpectationsFrom(run, nil)}
		NewWithT(t).Expect(renewed.known.Accepted).NotTo(BeEmpty())
		renewed.expectExit(t, reports.ExitExpected, search)

		defect := behaviour.Rewrite{When: `^GET.*search=`, InResponse: true, Old: `"old-app"`, New: `"wrong"`}
		run = c.expectExit(t, reports.ExitFailed, search, defect)
		NewWithT(t).Expect(unexpectedIn(run)).To(ContainSubstring(`appName was "old-app", and is "wrong"`))
	})
}

// TestReleasedComparisonsPassWithAllCases needs over a minute for each release, so its sample for -short is empty.
func TestReleasedComparisonsPassWithAllCases(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	eachComparison(t, testenv.Some(t, comparisonFiles(t), 0), func(t *testing.T, c comparison) {
		run := c.expectExit(t, reports.ExitExpected, "sweep")

		compared := 0
		for _, check := range run.Checks {
			if check.Baseline != nil {
				compared += check.Baseline.Compared
			}
		}

		t.Logf("compared %d of %d cases", compared, run.Baseline.Cases)
		NewWithT(t).Expect(compared).To(BeNumerically(">", run.Baseline.Cases*9/10))
	})
}
