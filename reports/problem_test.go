package reports_test

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

var otherText = reports.Deviation{Kind: reports.WrongSuccess, Step: "register", Route: "POST /instance", Subject: "Registrations",
	Text: "answer `done` in place of `ok`"}

// blockedLog has a failure of its own, a wrong text that blocks two checks, and missing routes that block four.
func blockedLog() *reports.Log {
	log := &reports.Log{End: &reports.End{}}
	fail := func(check string, verdict reports.Verdict, d *reports.Deviation) {
		add(log, "area", reports.Must, reports.Result{Check: check, Verdict: verdict, Reason: "wrong", Deviation: d})
	}
	blocking := otherText
	blocking.Blocks = true
	fail("area.own.v1", reports.Fail, nil)
	fail("area.first.v1", reports.Fail, &blocking)
	fail("area.second.v1", reports.Fail, &blocking)
	fail("area.answer.v1", reports.Fail, &otherText)
	for i, route := range []string{"GET /b", "GET /a", "GET /b"} {
		fail(fmt.Sprintf("area.route%d.v1", i), reports.Fail, &reports.Deviation{Kind: reports.MissingRoute, Route: route, Blocks: true})
	}
	fail("area.ended.v1", reports.Untestable,
		&reports.Deviation{Kind: reports.MissingRoute, Route: "GET /b", FurtherRoutes: []string{"GET /a"}, Blocks: true})
	fail("area.feature.v2", reports.Undeclared, nil)
	return log
}

func TestBlockedChecksAreCountedBelowTheirCause(t *testing.T) {
	g := NewWithT(t)
	run := decision.Assemble(blockedLog())
	g.Expect(run.Summary.Outcomes).To(Equal(reports.Outcomes{Failed: 2, Blocked: 6, NotExamined: 1}))
	g.Expect(run.Findings).To(HaveLen(4))
	g.Expect(run.Findings[0].Title).To(Equal("The server lacks GET /b and GET /a"))
	g.Expect(run.Findings[0].Items).To(Equal([]string{"GET /b (3 checks)", "GET /a (2 checks)"}))
	g.Expect(run.Findings[1].Checks).To(Equal([]string{"area.answer.v1"}))
	g.Expect(run.Findings[1].Blocks).To(Equal([]string{"area.first.v1", "area.second.v1"}))
	g.Expect(validate(t, rendered(t, "report.json", blockedLog()))).To(Succeed())

	var console strings.Builder
	g.Expect(reports.WriteConsole(&console, run, reports.ConsoleOptions{})).To(Succeed())
	g.Expect(console.String()).To(ContainSubstring("FAILED: 4 findings; 0 of 9 checks passed, 9 failed"))
	g.Expect(console.String()).To(ContainSubstring("Registrations answer `done` in place of `ok` (1 check, blocks 2 more)"))
	for _, file := range []string{"report.html", "summary.md", "annotations.txt"} {
		g.Expect(rendered(t, file, blockedLog())).To(ContainSubstring("blocks 4 checks"), file)
	}
	g.Expect(rendered(t, "junit.xml", blockedLog())).To(ContainSubstring(`<failure message="blocked: The server lacks GET /a"`))
}

func TestBlockedChecksFailARunUnlessTheyAreListed(t *testing.T) {
	g := NewWithT(t)
	log := blockedLog()
	for _, check := range []string{"area.own", "area.answer", "area.feature", "area.route*", "area.ended"} {
		log.Expectations = append(log.Expectations, reports.Expectation{Check: check, Reason: "known"})
	}
	g.Expect(decision.Assemble(log).Exit).To(Equal(reports.ExitFailed))
	for _, check := range []string{"area.first", "area.second"} {
		log.Expectations = append(log.Expectations, reports.Expectation{Check: check, Verdict: reports.Fail, Reason: "known"})
	}
	g.Expect(decision.Assemble(log).Exit).To(Equal(reports.ExitExpected))
}

// TestToleratedStepKeepsAnExpectation: earlier releases failed such checks, so the files of users list them.
func TestToleratedStepKeepsAnExpectation(t *testing.T) {
	for want, tolerated := range map[int]*reports.Deviation{reports.ExitExpected: &otherText, reports.ExitStale: nil} {
		log := &reports.Log{End: &reports.End{}, Expectations: []reports.Expectation{{Check: "area.a", Verdict: reports.Fail, Reason: "text"}}}
		add(log, "area", reports.Must, reports.Result{Check: "area.a.v1", Verdict: reports.Pass, Deviation: tolerated})
		NewWithT(t).Expect(decision.Assemble(log).Exit).To(Equal(want))
	}
}

func TestFewRequirementsWithOneSymptomKeepTheirHeadlines(t *testing.T) {
	g := NewWithT(t)
	log := &reports.Log{End: &reports.End{}}
	stays := &reports.Deviation{Kind: reports.WrongContent, Text: "Instances stay listed"}
	for i, findings := range []int{1, 2, 1} {
		add(log, "area", reports.Must, reports.Result{Check: fmt.Sprintf("area.r%d.v1", i), Verdict: reports.Fail, Deviation: stays})
		log.Plan.Checks[i].Violation = fmt.Sprint("Violation ", i)
		g.Expect(decision.Assemble(log).Findings).To(HaveLen(findings))
	}
	g.Expect(decision.Assemble(log).Findings[0].Items).To(Equal([]string{"Violation 0", "Violation 1", "Violation 2"}))
}

func TestRefusalsThatQuoteOtherValuesAreOneFinding(t *testing.T) {
	log := &reports.Log{End: &reports.End{}}
	for i, route := range []string{"PUT /cluster", "PUT /cluster", "PUT /service"} {
		refusal := &reports.Deviation{Kind: reports.Refused, Route: route, Text: fmt.Sprintf(`are refused with cannot parse "value %d"`, i)}
		add(log, "area", reports.Must, reports.Result{Check: fmt.Sprintf("area.r%d.v1", i), Verdict: reports.Fail, Deviation: refusal})
	}

	NewWithT(t).Expect(decision.Assemble(log).Findings).To(HaveExactElements(HaveField("Checks", HaveLen(2)), HaveField("Checks", HaveLen(1))))
}

func TestFailuresWithOtherCausesAreOtherFindings(t *testing.T) {
	after := func(write string) reports.Deviation {
		return reports.Deviation{Kind: reports.WrongContent, Text: "Instances stay listed", AfterWrite: write}
	}
	deviations := []reports.Deviation{after("POST /instance"), after("DELETE /instance"), {Kind: reports.Accepted, Text: "Requests are accepted"}}

	log := &reports.Log{End: &reports.End{}}
	for i := range 3 * len(deviations) {
		add(log, "area", reports.Must, reports.Result{Check: fmt.Sprintf("area.r%d.v1", i), Verdict: reports.Fail, Deviation: &deviations[i/3]})
		log.Plan.Checks[i].Violation = fmt.Sprint("Violation ", i)
	}

	NewWithT(t).Expect(decision.Assemble(log).Findings).To(HaveExactElements(
		HaveField("Title", "Instances stay listed, after POST /instance"), HaveField("Title", "Instances stay listed, after DELETE /instance"),
		HaveField("Title", "Violation 6"), HaveField("Title", "Violation 7"), HaveField("Title", "Violation 8"),
	))
}
