//go:build unix

package main

import (
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/chaos"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestReleasedBaselineExcusesItsFailureAndAcceptedChanges(t *testing.T) {
	testenv.Repetitive(t)
	t.Parallel()
	eachReleased(t, "baseline", func(t *testing.T, dir string) {
		gate := func(flags ...string) result {
			const checks = "naming.sweep.get-service.v1,naming.compat.operations.servers"
			args := []string{"conformance", "--defects", "--tier", "core,complete", "--select", checks, "--baseline", dir}
			return run(t, append(args, flags...)...)
		}

		expectOutput(t, gate(), reports.ExitExpected, "1 known failure")
		expectOutput(t, gate("--line", "1.4"), reports.ExitFailed, "The status 400 became 500")
		expectOutput(t, gate("--line", "1.4", "--expectations", filepath.Join(dir, "accepted.yaml")), reports.ExitExpected, "PASSED")
	})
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
		g.Expect(chaos.Judge(recording)).To(HaveField("Exit", reports.ExitFailed))

		recording.Log.Expectations = known.Reports()
		g.Expect(chaos.Judge(recording)).To(HaveField("Exit", reports.ExitExpected))
	})
}
