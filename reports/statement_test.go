package reports_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

func TestLongWarningsLeaveRoomForTheFindings(t *testing.T) {
	warning := reports.Statement{Kind: reports.StatementWarning, Text: "There are 30 known defects."}
	for i := range 30 {
		warning.Details = append(warning.Details, fmt.Sprintf("Defect %d.", i+1))
	}
	g, run := NewWithT(t), &reports.Run{Statements: []reports.Statement{warning}}
	var short, verbose, page bytes.Buffer
	g.Expect(reports.WriteConsole(&short, run, reports.ConsoleOptions{})).To(Succeed())
	g.Expect(reports.WriteConsole(&verbose, run, reports.ConsoleOptions{Verbose: true})).To(Succeed())
	g.Expect(reports.WriteHTML(&page, run)).To(Succeed())
	g.Expect(short.String()).To(And(ContainSubstring("Defect 3."), ContainSubstring("and 27 more"), Not(ContainSubstring("Defect 4."))))
	g.Expect(verbose.String()).To(ContainSubstring("Defect 30."))
	g.Expect(page.String()).To(MatchRegexp(`Defect 5\..*<summary>25 more</summary>.*Defect 30\.`))
}

func TestALongStepOfARunbookIsPrintedWhole(t *testing.T) {
	step := "CREATE TABLE a (" + strings.Repeat("name varchar(255) NOT NULL, ", 100) + "PRIMARY KEY (id));"
	g, run := NewWithT(t), &reports.Run{Statements: []reports.Statement{{Kind: reports.StatementNote, Text: "Runbook.", Details: []string{step}}}}
	var console bytes.Buffer
	g.Expect(reports.WriteConsole(&console, run, reports.ConsoleOptions{Verbose: true})).To(Succeed())
	g.Expect(strings.Join(strings.Fields(console.String()), " ")).To(ContainSubstring(step))
}

func TestOnlyTheVerboseConsoleNamesTheRoutesThatWereNotSwept(t *testing.T) {
	g := NewWithT(t)
	note := reports.Statement{Topic: reports.TopicSweep, Kind: reports.StatementNote, Details: []string{"2 routes: no login (GET /a, GET /b)"}}
	note.ShortText = "1 of 3 routes was tested."
	run := &reports.Run{Statements: []reports.Statement{note}}

	var short, verbose bytes.Buffer
	g.Expect(reports.WriteConsole(&short, run, reports.ConsoleOptions{})).To(Succeed())
	g.Expect(reports.WriteConsole(&verbose, run, reports.ConsoleOptions{Verbose: true})).To(Succeed())

	g.Expect(short.String()).To(And(ContainSubstring("1 of 3 routes"), Not(ContainSubstring("GET /a"))))
	g.Expect(verbose.String()).To(ContainSubstring("GET /a, GET /b"))
}

func TestAPassedRunFitsOneScreen(t *testing.T) {
	g := NewWithT(t)
	many := strings.Split(strings.Repeat("a detail,", 30), ",")
	run := runOf(1, "2.5.1", reports.Pass, reports.Pass, reports.NotRun)
	run.Summary.Verdicts = map[reports.Verdict]int{reports.Pass: 2, reports.NotRun: 1}
	run.Cleanup = &reports.Cleanup{RaftSnapshot: "Restart only one node at a time."}
	run.Statements = []reports.Statement{
		{Topic: reports.TopicKnownDefects, Kind: reports.StatementWarning, Text: "It has 30 known defects.", Details: many},
		{Topic: "settings", Kind: reports.StatementWarning, Text: "These settings differ:", Details: many},
		{Topic: reports.TopicRecordedAgain, Kind: reports.StatementNote, Text: "Scenarios were repeated.", Details: many},
		{Topic: reports.TopicSweep, Kind: reports.StatementNote, Text: "It has left out:", ShortText: "The sweep has tested 1 route.", Details: many},
		{Topic: "not-tested", Kind: reports.StatementNote, Text: "Some checks could not be run:", Details: many},
	}

	var short, verbose bytes.Buffer
	g.Expect(reports.WriteConsole(&short, run, reports.ConsoleOptions{})).To(Succeed())
	g.Expect(reports.WriteConsole(&verbose, run, reports.ConsoleOptions{Verbose: true})).To(Succeed())

	g.Expect(strings.Count(short.String(), "\n")).To(BeNumerically("<=", 24), short.String())
	for _, text := range []string{"PASSED", "30 known", "settings differ", "Skipped checks", "1 route.", "not be run", "one node", "--verbose"} {
		g.Expect(short.String()).To(ContainSubstring(text))
	}
	g.Expect(strings.Count(verbose.String(), "a detail")).To(Equal(5 * 30))
}

func TestAFailedRunFitsTwoScreens(t *testing.T) {
	g := NewWithT(t)
	log := &reports.Log{End: &reports.End{}}
	for i := range 60 {
		add(log, "a", reports.Must, reports.Result{Check: fmt.Sprintf("a.r%d.v1", i), Verdict: reports.Fail, Reason: strings.Repeat("wrong ", 100)})
	}
	add(log, "auth", reports.Must, reports.Result{Check: "auth.open.v1", Verdict: reports.Fail, Deviation: &reports.Deviation{Kind: reports.Accepted}})
	add(log, "a", reports.Must, reports.Result{Check: "a.slow.v1", Verdict: reports.NotRun, Code: "slow"})

	text := rendered(t, "console.txt", log)
	g.Expect(strings.Count(text, "\n")).To(BeNumerically("<=", 48), text)
	g.Expect(text).To(MatchRegexp(`(?s)FAILED: 61 findings.*more findings.*1 without --all.*What to do next.*--select auth.open.v1\n`))
}
