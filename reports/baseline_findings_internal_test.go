package reports

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestAChangedAnswerHidesNoResultOfItsCheck(t *testing.T) {
	for _, verdict := range []Verdict{Fail, Inconclusive} {
		log := gateLog(lostProperty("port"), lostProperty("weight"))
		log.Results[0].Verdict = verdict
		log.Results[0].Code = "own"
		run := Assemble(log)

		g := NewWithT(t)
		g.Expect(run.Exit).To(Equal(ExitFailed))
		g.Expect(run.Findings).To(HaveLen(3))
		g.Expect(run.Checks[0].Findings).To(HaveExactElements(
			HaveField("Code", "own"), HaveField("Cause", "port is gone"), HaveField("Cause", "weight is gone")))
	}
}

func TestAKnownFailureHidesNoOpenedAPI(t *testing.T) {
	log := gateLog()
	log.Header.Baseline.Verdicts["cases"] = Fail
	log.Results[0] = Result{Check: "cases", Verdict: Inapplicable, Code: "setting", Obstacle: ObstacleOpenAPI}
	NewWithT(t).Expect(Assemble(log).Exit).To(Equal(ExitFailed))
}

func TestTheAdviceFitsTheRun(t *testing.T) {
	g := NewWithT(t)
	host := changed("Get", "Get", "host", "a", "b")
	host.Answer.MayVary = true
	log := gateLog(host)
	printed := func() string {
		var b strings.Builder
		g.Expect(WriteConsole(&b, Assemble(log), ConsoleOptions{})).To(Succeed())
		return b.String()
	}
	g.Expect(printed()).To(And(ContainSubstring("varying:"), ContainSubstring("add --write-expectations")))

	log.End.Confirmation = &Confirmation{HasBase: true}
	log.Header.Baseline.Run.WritesExpectations = true
	g.Expect(printed()).NotTo(Or(ContainSubstring("varying:"), ContainSubstring("add --write-expectations")))
}

func TestThePageShowsQuotationsAsCode(t *testing.T) {
	g := NewWithT(t)
	var page strings.Builder
	g.Expect(WriteHTML(&page, Assemble(gateLog(newStatus("<a>", success, errorSide(500, AnswerServerError, "disk is full")))))).To(Succeed())
	g.Expect(page.String()).To(ContainSubstring("<strong>GET /&lt;a&gt; answers 500 instead of 200 in some cases (<code>disk is full</code>)</strong>"))
}
