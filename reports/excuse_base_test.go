package reports_test

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/decision"
	"github.com/nacos-tck/nacos-tck/reports"
)

const lossCheck = "chaos.configurations.kill"

func lostItems(count int) reports.Symptom {
	return reports.Symptom{Code: "lost", Case: "added items", Count: count, Total: 60}
}

// failedOnBoth is the log of a chaos run with one failed check, in which the old build has shown some symptoms.
func failedOnBoth(onNew, onOld []reports.Symptom) *reports.Log {
	log := &reports.Log{Header: reports.Header{Kind: reports.ChaosRun, Line: "2.5"}}
	add(log, "kill", reports.Must, reports.Result{Check: lossCheck, Verdict: reports.Fail, Code: onNew[0].Code, Symptoms: onNew})

	log.End = &reports.End{Confirmation: &reports.Confirmation{
		HasBase:  true,
		Suspects: []reports.Suspect{{Check: lossCheck, Decision: reports.DecisionKnown}},
		Excuses:  decision.Expecting(lossCheck, onOld),
	}}
	return log
}

func TestOnlyTheSymptomsOfTheOldBuildClearAChaosRun(t *testing.T) {
	type symptoms = []reports.Symptom
	late := reports.Symptom{Code: "stale", Case: "configurations"}

	for name, c := range map[string]struct {
		onNew, onOld, inFile symptoms
		exit                 int
	}{
		"a similar loss":       {onNew: symptoms{lostItems(4)}, onOld: symptoms{lostItems(2)}},
		"a much larger loss":   {onNew: symptoms{lostItems(30)}, onOld: symptoms{lostItems(2)}, exit: reports.ExitFailed},
		"a further symptom":    {onNew: symptoms{lostItems(2), late}, onOld: symptoms{lostItems(2)}, exit: reports.ExitFailed},
		"the rest is known":    {onNew: symptoms{lostItems(2), late}, onOld: symptoms{lostItems(2)}, inFile: symptoms{late}},
		"the old build passes": {onNew: symptoms{late}, exit: reports.ExitFailed},
	} {
		log := failedOnBoth(c.onNew, c.onOld)
		for _, e := range decision.Expecting(lossCheck, c.inFile) {
			log.Append(e)
		}

		run := decision.Assemble(log)

		g := NewWithT(t)
		g.Expect(run.Exit).To(Equal(c.exit), name)
		g.Expect(run.Suspects[0].Decision.Clears()).To(Equal(c.exit == reports.ExitExpected), name)
	}
}

func TestTheConsoleNamesManyKnownDefectsByTheirIDs(t *testing.T) {
	loss := []reports.Symptom{lostItems(2)}
	run := decision.Assemble(failedOnBoth(loss, loss))

	for _, kind := range []reports.StatementKind{reports.StatementSummary, reports.StatementWarning} {
		run.Statements = []reports.Statement{{
			Topic: reports.TopicKnownFailuresMet, Kind: kind, Text: "Known defects have occurred:",
			Details: strings.Fields("one two three four five"), ShortText: "Known defects have occurred: a, b, c, d, e.",
		}}

		g := NewWithT(t)
		var console strings.Builder
		g.Expect(reports.WriteConsole(&console, run, reports.ConsoleOptions{})).To(Succeed())
		g.Expect(console.String()).To(ContainSubstring("a, b, c, d, e."), string(kind))
	}
}

func TestAPassedChaosReportHasTheVerdictThenItsLimitsThenKnownDefects(t *testing.T) {
	loss := []reports.Symptom{lostItems(2)}
	run := decision.Assemble(failedOnBoth(loss, loss))
	run.Timelines = chaosRun("node 0").Timelines
	run.Statements = []reports.Statement{
		{Topic: reports.TopicKnownFailuresMet, Kind: reports.StatementSummary, Text: "Known defects have occurred."},
		{Topic: "missing-parts", Kind: reports.StatementSummary, Text: "Accounts are left out."},
		{Topic: reports.TopicNotCovered, Kind: reports.StatementSummary, Text: "Locks were not written."},
	}

	g := NewWithT(t)
	var console, summary, page strings.Builder
	g.Expect(reports.WriteConsole(&console, run, reports.ConsoleOptions{})).To(Succeed())
	g.Expect(reports.WriteMarkdown(&summary, run)).To(Succeed())
	g.Expect(reports.WriteHTML(&page, run)).To(Succeed())

	const rest = `.*Locks were not written.*Accounts are left out.*Known defects have occurred`
	g.Expect(console.String()).To(MatchRegexp(`(?s)PASSED.*Accounts are left out.*Known defects have occurred.*Locks were not written`))
	g.Expect(summary.String()).To(MatchRegexp(`(?s): passed` + rest))
	g.Expect(page.String()).To(MatchRegexp(`(?s)<h1>Passed</h1>` + rest))

	g.Expect(page.String()).To(ContainSubstring(`id="timeline-kill">`), "the charts are closed")
	g.Expect(page.String()).NotTo(ContainSubstring(`class="failed"`))
}
