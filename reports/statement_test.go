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
	g.Expect(short.String()).To(And(ContainSubstring("Defect 5."), ContainSubstring("and 25 more"), Not(ContainSubstring("Defect 6."))))
	g.Expect(verbose.String()).To(ContainSubstring("Defect 30."))
	g.Expect(page.String()).To(MatchRegexp(`Defect 5\..*<summary>25 more</summary>.*Defect 30\.`))
}

func TestALongStepOfARunbookIsPrintedWhole(t *testing.T) {
	step := "CREATE TABLE a (" + strings.Repeat("name varchar(255) NOT NULL, ", 100) + "PRIMARY KEY (id));"
	g, run := NewWithT(t), &reports.Run{Statements: []reports.Statement{{Kind: reports.StatementNote, Text: "Runbook.", Details: []string{step}}}}
	var console bytes.Buffer
	g.Expect(reports.WriteConsole(&console, run, reports.ConsoleOptions{})).To(Succeed())
	g.Expect(strings.Join(strings.Fields(console.String()), " ")).To(ContainSubstring(step))
}

func TestOnlyTheVerboseConsoleNamesTheRoutesThatWereNotSwept(t *testing.T) {
	g := NewWithT(t)
	note := reports.Statement{Topic: reports.TopicSweep, Kind: reports.StatementNote, Details: []string{"2 routes: no login (GET /a, GET /b)"}}
	run := &reports.Run{Statements: []reports.Statement{note}}

	var short, verbose bytes.Buffer
	g.Expect(reports.WriteConsole(&short, run, reports.ConsoleOptions{})).To(Succeed())
	g.Expect(reports.WriteConsole(&verbose, run, reports.ConsoleOptions{Verbose: true})).To(Succeed())

	g.Expect(short.String()).To(And(ContainSubstring("2 routes: no login"), Not(ContainSubstring("GET /a"))))
	g.Expect(verbose.String()).To(ContainSubstring("GET /a, GET /b"))
}
