// The race detector can crash when many timers fire in virtual time: https://go.dev/issue/78156.

//go:build unix && !race

package main

import (
	"path/filepath"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/reports"
)

// testLine32 tests the reference server in virtual time, as if it were a distribution with some jars.
func testLine32(t *testing.T, o conformance.Options, jars ...string) (run *reports.Run) {
	const line = "3.2"

	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		source, err := embedded.StartInMemory(embedded.Options{Line: line})
		g.Expect(err).To(Succeed())
		defer source.Close()

		source.Target().Jars = jars
		o.Source = source
		o.Sweep = true
		o.Header.Line = line
		log, err := conformance.Run(t.Context(), o)
		g.Expect(err).To(Succeed())

		run = decision.Assemble(log)
	})
	return run
}

func TestReleasedBaselineComparesDeclaredRoutes(t *testing.T) {
	t.Parallel()
	eachReleased(t, "routes", func(t *testing.T, dir string) {
		g := NewWithT(t)
		baseline, err := conformance.ReadBaseline(dir)
		g.Expect(err).To(Succeed())

		o := conformance.Options{Baseline: baseline}
		o.Select = []string{"ops.sweep.routes"}
		g.Expect(testLine32(t, o, filepath.Join(dir, "protected.jar")).Exit).To(Equal(reports.ExitExpected))

		opened := testLine32(t, o, filepath.Join(dir, "open.jar"))
		g.Expect(opened.Exit).To(Equal(reports.ExitFailed))
		g.Expect(unexpectedIn(opened)).To(ContainSubstring("/v1/cs/orders"))
	})
}

func TestReleasedOperationsAreComparedWithTheirBaseline(t *testing.T) {
	t.Parallel()
	eachReleased(t, "operations", func(t *testing.T, dir string) {
		g := NewWithT(t)
		baseline, err := conformance.ReadBaseline(dir)
		g.Expect(err).To(Succeed())
		operations, err := conformance.ReadOperations(filepath.Join(dir, "operations.yaml"))
		g.Expect(err).To(Succeed())

		o := conformance.Options{Baseline: baseline, Operations: operations}
		o.Select = []string{"custom"}
		run := testLine32(t, o)
		g.Expect(run.Exit).To(Equal(reports.ExitExpected), unexpectedIn(run))

		compared := 0
		for _, c := range run.Checks {
			if c.Baseline != nil {
				compared += c.Baseline.Compared
			}
		}
		g.Expect(compared).To(Equal(run.Baseline.Cases))
	})
}
