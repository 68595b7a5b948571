package conformance

import (
	"testing"
	"testing/synctest"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/fixtures/embedded"
	"github.com/nacos-tck/nacos-tck/reports"
)

func TestTheExcuseForOneFieldOfAPushCoversNoOtherField(t *testing.T) {
	const check = "naming.connection.request-fields.push-grpc"
	resultOn := func(mutant string) (result reports.CheckResult) {
		synctest.Test(t, func(t *testing.T) {
			g := NewWithT(t)
			source, err := embedded.StartInMemory(embedded.Options{Line: "2.5", Mutant: mutant})
			g.Expect(err).To(Succeed())
			defer source.Close()

			o := Options{Source: source}
			o.Select = []string{check}
			log, err := Run(t.Context(), o)
			g.Expect(err).To(Succeed())
			g.Expect(decision.Assemble(log).Checks).To(ContainElement(HaveField("ID", check), &result))
		})
		return result
	}

	g := NewWithT(t)
	withoutHeaders := resultOn("connection.null-headers")
	withoutChecksum := resultOn("connection.push-without-checksum")

	known := decision.Expecting(check, withoutHeaders.Observed())
	g.Expect(decision.Unexcused(withoutHeaders, known)).To(BeEmpty())
	g.Expect(decision.Unexcused(withoutChecksum, known)).To(ConsistOf(HaveField("Property", "serviceInfo.checksum")))

	ofRelease070 := decision.Expecting(check, []reports.Symptom{{Code: "wrong-body", Case: "wrong-content"}})
	g.Expect(decision.Unexcused(withoutChecksum, ofRelease070)).To(BeEmpty())
}
