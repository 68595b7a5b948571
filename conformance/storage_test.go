package conformance

import (
	"os"
	"testing"
	"testing/synctest"

	"github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/conformance/engine"
	"github.com/nacos-tck/nacos-tck/fixtures"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestStoredDataNeedsADataDirectory(t *testing.T) {
	const check = "naming.lifecycle.persistent-survives.restart"
	temporary := t.TempDir()
	t.Setenv("TMPDIR", temporary)
	synctest.Test(t, func(t *testing.T) {
		g := gomega.NewWithT(t)
		with, err := embedded.StartInMemory(embedded.Options{Line: "2.5"})
		g.Expect(err).NotTo(gomega.HaveOccurred())
		defer with.Close()
		without := struct{ fixtures.Source }{with}
		for want, source := range map[reports.Verdict]fixtures.Source{reports.Pass: with, reports.Inapplicable: without} {
			log, err := Run(t.Context(), Options{Source: source, Options: engine.Options{Select: []string{check, "naming.redo.batch-restored"}}})
			g.Expect(err).NotTo(gomega.HaveOccurred())
			g.Expect(log.Results).To(gomega.ContainElement(gomega.And(gomega.HaveField("Check", check), gomega.HaveField("Verdict", want))))
			g.Expect(hadStorage(log)).To(gomega.Equal(want == reports.Pass))
		}
		g.Expect(os.ReadDir(temporary)).To(gomega.BeEmpty())
	})
}
