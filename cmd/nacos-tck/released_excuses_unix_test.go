//go:build unix

package main

import (
	"path/filepath"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/chaos/scenario"
	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/upgrade/watch"
)

func TestReleasedBaselineExcusesItsFailureAndAcceptedChanges(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	t.Parallel()
	eachReleased(t, "baseline", func(t *testing.T, dir string) {
		gate := func(flags ...string) result {
			const checks = "naming.sweep.get-service.v1,naming.compat.operations.servers"
			args := []string{"conformance", "--defects", "--tier", "core,complete", "--select", checks, "--baseline", dir}
			return run(t, append(args, flags...)...)
		}

		expectOutput(t, gate(), reports.ExitExpected, "1 known failure")
		expectOutput(t, gate("--line", "1.4"), reports.ExitFailed, "answers 500 instead of 400")
		expectOutput(t, gate("--line", "1.4", "--expectations", filepath.Join(dir, "accepted.yaml")), reports.ExitExpected, "PASSED")
	})
}

func TestReleasedBaselineComparesOldData(t *testing.T) {
	testenv.Long(t)
	testenv.Repetitive(t)
	t.Parallel()
	mutants := map[string]string{
		"naming.sweep.old-data.heartbeats":               "jobs.beat-check.does-not-run",
		"naming.sweep.old-data.edited-instance":          "jobs.metadata-cleaner.does-not-run",
		"naming.sweep.old-data.emptied-service":          "jobs.service-cleaner.does-not-run",
		"naming.sweep.old-data-restarted.unused-service": "jobs.service-cleaner.runs-after-restart",
		"config.sweep.old-data.beta":                     "jobs.dump.ignores-group",
	}

	eachReleased(t, "old-data", func(t *testing.T, dir string) {
		g := NewWithT(t)
		for check, mutant := range testenv.SomeNamed(t, mutants, 1) {
			unchanged := compareInVirtualTime(t, dir, check, "")
			g.Expect(unchanged.Findings).To(BeEmpty(), check)
			g.Expect(passedChecks(unchanged)).To(ConsistOf(check))
			g.Expect(compareInVirtualTime(t, dir, check, mutant).Exit).To(Equal(reports.ExitFailed), mutant)
		}
	})
}

// compareInVirtualTime runs one check on a reference server, against the baseline in a directory.
func compareInVirtualTime(t *testing.T, dir, check, mutant string) (compared *reports.Run) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		baseline, err := conformance.ReadBaseline(dir)
		g.Expect(err).To(Succeed())

		source, err := embedded.StartInMemory(embedded.Options{Line: "2.5", Mutant: mutant})
		g.Expect(err).To(Succeed())
		defer source.Close()

		o := conformance.Options{Source: source, Sweep: true, Baseline: baseline}
		o.Select = []string{check}
		o.NamedDefects = true
		log, err := conformance.Run(t.Context(), o)
		g.Expect(err).To(Succeed())

		compared = decision.Assemble(log)
	})
	return compared
}

func TestReleasedChaosExpectationsExcuseTheirFailures(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	eachReleased(t, "chaos-failed", func(t *testing.T, dir string) {
		g := NewWithT(t)
		known, err := fixtures.LoadExpectations(filepath.Join(dir, "known.yaml"))
		g.Expect(err).To(Succeed())

		recording, err := reports.OpenRecording(filepath.Join(dir, reports.LogFile))
		g.Expect(err).To(Succeed())
		defer recording.Close()
		g.Expect(chaos.Judge(recording, watch.Watcher{})).To(HaveField("Exit", reports.ExitFailed))

		recording.Log.Expectations = known.Reports()
		run, err := chaos.Judge(recording, watch.Watcher{})
		g.Expect(err).To(Succeed())

		if known.Format == 0 { // its entries have no symptoms, so they cover the loss only after a renewal
			g.Expect(run.Exit).To(Equal(reports.ExitFailed))

			known.Known = append(known.Known, chaos.KnownFailures(run, scenario.Shipped(), known.Known)...)
			recording.Log.Expectations = known.Reports()
		}
		g.Expect(chaos.Judge(recording, watch.Watcher{})).To(HaveField("Exit", reports.ExitExpected))
	})
}
