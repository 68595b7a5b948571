package conformance_test

import (
	"slices"
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance"
	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/conformance/requirements"
	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/internal/test/testenv"
	"github.com/nacos-tck/nacos-tck/reports"
	"github.com/nacos-tck/nacos-tck/reports/checkid"
)

func TestAnEntryWithoutSymptomsCoversNoOpenAccess(t *testing.T) {
	testenv.Repetitive(t)
	broad := &fixtures.Expectations{
		Catalogue: checkid.Version(), Known: []fixtures.KnownFailure{{Checks: []string{"auth.*"}, MayPass: true, Reason: "any"}},
	}

	for _, row := range []struct {
		mutant, check string
		exit          int
	}{
		{"auth.anonymous-served", "auth.no-token", reports.ExitFailed},
		{"auth.token-unchecked", "auth.wrong-token", reports.ExitFailed},
		{"auth.password-unchecked", "auth.wrong-password", reports.ExitFailed},
		{"auth.unknown-is-administrator", "auth.unknown-user", reports.ExitFailed},
		{"auth.action-unchecked", "auth.read-only", reports.ExitFailed},
		{"auth.nobody-writes", "auth.permitted", reports.ExitExpected},
	} {
		run := runMutant(t, row.mutant, row.check, broad)

		g := NewWithT(t)
		g.Expect(run.Summary.Verdicts[reports.Fail]).NotTo(BeZero(), row.mutant)
		g.Expect(run.Exit).To(Equal(row.exit), row.mutant)
	}
}

// An official release would fail its own run if a defect had a severe symptom without the key severe.
func TestEachSimulatedDefectSaysWhetherItIsSevere(t *testing.T) {
	testenv.Long(t)
	areas, err := requirements.Load()
	NewWithT(t).Expect(err).To(Succeed())

	for _, line := range []string{"1.4", "2.0", "2.2", "2.5", "3.0", "3.2"} {
		var checks []string
		for _, d := range requirements.Defects(areas) {
			if !d.Severe && slices.Contains(d.SimulatedIn, line) {
				checks = slices.Concat(checks, d.Checks, d.AlsoFails)
			}
		}

		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			source, err := embedded.StartInMemory(embedded.Options{Line: line})
			g.Expect(err).To(Succeed())
			defer source.Close()

			log, err := conformance.Run(t.Context(), conformance.Options{Options: engine.Options{Select: checks, Defects: true, All: true}, Source: source})
			g.Expect(err).To(Succeed())

			for _, c := range decision.Assemble(log).Checks {
				if c.Verdict == reports.Fail && decision.SeverityOf(c.ID, c.Observed()...) != decision.Ordinary {
					t.Errorf("line %s: expected the key severe at the defect of %s, which fails with %v", line, c.ID, c.Observed())
				}
			}
		})
	}
}
