package conformance_test

import (
	"os"
	"path/filepath"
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
	"github.com/nacos-tck/nacos-tck/internal/test/golden"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/checkid"
)

// TestAllChecksHaveAVersion compares the ids in the order of their addition with the suites. Checks are never removed.
func TestAllChecksHaveAVersion(t *testing.T) {
	plan, err := conformance.Plan(conformance.Options{Source: fixtures.NewRemote(&fixtures.Target{Line: fixtures.DefaultLine}), Sweep: true})
	if err != nil {
		t.Fatal(err)
	}
	ids := checkid.Since(0)
	for _, check := range plan.Checks() {
		if !slices.Contains(ids, check.ID) {
			ids = append(ids, check.ID)
		}
	}
	golden.Check(t, "../reports/checkid/checks.txt", []byte(strings.Join(ids, "\n")+"\n"))
}

func TestNewChecksCountAfterARenewal(t *testing.T) {
	const newCheck, oldCheck = "config.published.v1", "naming.errors.missing-parameter.v1"
	g, file := gomega.NewWithT(t), filepath.Join(t.TempDir(), "known.yaml")
	load := func() *fixtures.Expectations {
		known, err := fixtures.LoadExpectations(file)
		g.Expect(err).To(gomega.Succeed())
		return known
	}
	g.Expect(os.WriteFile(file, []byte("about: Written by nacos-tck 0.3.0\n"), 0o600)).To(gomega.Succeed())
	old := load()

	g.Expect(runMutant(t, "config.publications-lost", newCheck, &fixtures.Expectations{}).Exit).To(gomega.Equal(reports.ExitFailed))
	g.Expect(runMutant(t, "errors.port-optional", oldCheck, old).Exit).To(gomega.Equal(reports.ExitFailed))
	excused := runMutant(t, "config.publications-lost", newCheck, old)
	g.Expect(excused.Exit).To(gomega.Equal(reports.ExitExpected))
	g.Expect(excused.Statements).To(gomega.ContainElement(gomega.HaveField("Details", gomega.ConsistOf(gomega.HavePrefix(newCheck)))))

	g.Expect(fixtures.ExpectationsFrom(excused, old).Write(file)).To(gomega.Succeed())
	renewed := load()
	g.Expect(renewed.Known).To(gomega.ConsistOf(gomega.HaveField("Reason", gomega.HavePrefix("observed"))))
	g.Expect(runMutant(t, "config.publications-lost", newCheck, renewed).Exit).To(gomega.Equal(reports.ExitExpected))
	g.Expect(runMutant(t, "", newCheck, renewed).Exit).To(gomega.Equal(reports.ExitStale))
	g.Expect(runMutant(t, "config.removals-lost", "config.removed.v1", renewed).Exit).To(gomega.Equal(reports.ExitFailed))

	old.Known = []fixtures.KnownFailure{{Checks: []string{"*.v1"}, Reason: "a pattern that new checks match too"}}
	g.Expect(runMutant(t, "", newCheck, old).Exit).To(gomega.Equal(reports.ExitExpected))
}

func runMutant(t *testing.T, mutant, check string, known *fixtures.Expectations) (run *reports.Run) {
	synctest.Test(t, func(t *testing.T) {
		source, err := embedded.StartInMemory(embedded.Options{Line: fixtures.DefaultLine, Mutant: mutant})
		if err != nil {
			t.Fatal(err)
		}
		defer source.Close()
		log, err := conformance.Run(t.Context(), conformance.Options{
			Options: engine.Options{Select: []string{check}}, Source: source, Expectations: known.Reports(), Catalogue: known.Catalogue,
		})
		if err != nil {
			t.Fatal(err)
		}
		run = decision.Assemble(log)
	})
	return run
}
