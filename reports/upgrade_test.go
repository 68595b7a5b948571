package reports_test

import (
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/nacos-tck/nacos-tck/reports"
)

// upgradeRun is a real upgrade that has failed, with a text in all places that servers and users can fill.
func upgradeRun(text string) *reports.Run {
	began := time.Date(2026, 3, 1, 23, 10, 0, 0, time.FixedZone("", 2*60*60))

	run := chaosRun("clients")
	run.Kind = reports.UpgradeRun
	run.Timelines[0].Overview.Start = began
	run.Timelines[0].Overview.Planned = true
	run.Statements = []reports.Statement{{Topic: reports.TopicUpgrade, Kind: reports.StatementSummary, Text: text}}
	run.Upgrade = &reports.UpgradeResult{
		From: "1.4.8", To: "2.0.4", Began: began, Ended: began.Add(90 * time.Second),
		Nodes: text, Data: text, NotServed: text, Shown: text, Next: []reports.NextStep{{Text: text, Command: text}},
	}
	return run
}

func written(t *testing.T, write func(io.Writer, *reports.Run) error, run *reports.Run) string {
	t.Helper()
	var text strings.Builder
	if err := write(&text, run); err != nil {
		t.Fatal(err)
	}
	return text.String()
}

func writeConsole(w io.Writer, run *reports.Run) error {
	return reports.WriteConsole(w, run, reports.ConsoleOptions{})
}

func TestTheFirstScreenOfAnUpgrade(t *testing.T) {
	g := NewWithT(t)
	text := written(t, writeConsole, upgradeRun("words"))

	g.Expect(text).To(ContainSubstring("\nwords\nReal upgrade, 2026-03-01 21:10:00 to 21:11:30 UTC.\nShown: words\n"))
	g.Expect(text).To(ContainSubstring("\nWhat to do next:\n  words\n    words\n"))
	g.Expect(text).To(MatchRegexp(`time in UTC +\|21:14:10 +\|21:14:35`))
	g.Expect(text).NotTo(MatchRegexp(`\bfaults?\b`))
}

func TestAPassedUpgradeFitsOneScreen(t *testing.T) {
	g := NewWithT(t)
	many := slices.Repeat([]string{"a detail"}, 30)
	failed := upgradeRun("words")
	run := runOf(1, "2.5.1", reports.Pass, reports.Pass)
	run.Kind = reports.UpgradeRun
	run.Upgrade = failed.Upgrade
	run.Timelines = failed.Timelines
	run.Timelines[0].Overview.Notes = []string{"APIs that have closed: v1."}
	run.Statements = failed.Statements
	run.Statements = append(run.Statements,
		reports.Statement{Topic: reports.TopicKnownDefects, Kind: reports.StatementWarning, Text: "It has 30 known defects.", Details: many},
		reports.Statement{Topic: "upgrade-settings", Kind: reports.StatementWarning, Text: "These properties have changed.", Details: many},
		reports.Statement{Topic: reports.TopicRunbook, Kind: reports.StatementNote, Text: "Runbook: runbook.md.", Details: many,
			Files: []string{reports.RunbookFile}})

	short := written(t, writeConsole, run)
	g.Expect(strings.Count(short, "\n")).To(BeNumerically("<=", 24), short)
	g.Expect(short).To(MatchRegexp(`(?s)PASSED.*\nwords.*30 known.*have changed.*and 27 more.*closed.*runbook.md.*What to do next.*--verbose`))

	var verbose strings.Builder
	g.Expect(reports.WriteConsole(&verbose, run, reports.ConsoleOptions{Verbose: true})).To(Succeed())
	g.Expect(verbose.String()).To(ContainSubstring("Time line of"))
	g.Expect(strings.Count(verbose.String(), "a detail")).To(Equal(3 * 30))
}

func TestAFailedRehearsalHasItsWholeTimeAndNoTimeLine(t *testing.T) {
	run := upgradeRun("words")
	run.Exit = reports.ExitFailed
	run.Upgrade.Rehearsal = true
	run.Preparation = time.Minute
	run.Start = run.Upgrade.Began.Add(run.Preparation)
	run.Summary.Seconds = 196

	text := written(t, writeConsole, run)
	NewWithT(t).Expect(text).To(And(MatchRegexp(`(?s)21:10:00 to 21:13:16.*--verbose`), Not(ContainSubstring("Time line of"))))
}

func TestOnlyARehearsalCanBeRunAgain(t *testing.T) {
	for _, write := range []func(io.Writer, *reports.Run) error{
		renderings["console-verbose.txt"], reports.WriteMarkdown, reports.WriteJUnit, reports.WriteAnnotations, reports.WriteHTML,
	} {
		for _, isRehearsal := range []bool{false, true} {
			run := upgradeRun("words")
			run.Upgrade.Rehearsal = isRehearsal
			if text := written(t, write, run); strings.Contains(text, "--select") != isRehearsal {
				t.Errorf("expected a command that repeats a check: %t, found %s", isRehearsal, text)
			}
		}
	}
}

func TestTheTitleOfAnUpgrade(t *testing.T) {
	for expected, result := range map[string]reports.UpgradeResult{
		"Upgrade from 2.2.3 to 2.5.1": {From: "2.2.3", To: "2.5.1"},
		"Upgrade from 2.2.3":          {From: "2.2.3"},
		"Upgrade rehearsal from 1.4.8 via 2.0.4 to 2.5.1 and back": {
			Rehearsal: true, From: "1.4.8", Via: []string{"2.0.4"}, To: "2.5.1", WentBack: true,
		},
	} {
		run := upgradeRun("words")
		run.Upgrade = &result
		NewWithT(t).Expect(written(t, reports.WriteHTML, run)).To(ContainSubstring(`"subject">` + expected + "</p>"))
	}
}

func TestTextsOfAnUpgradeStayText(t *testing.T) {
	g := NewWithT(t)
	run := upgradeRun(hostile)
	run.Upgrade.To = hostile

	g.Expect(written(t, writeConsole, run)).NotTo(MatchRegexp("(?m)^\\s*::|##\\[|\x1b"))
	g.Expect(written(t, reports.WriteHTML, run)).NotTo(MatchRegexp("<script>alert|<img|\x1b"))
	g.Expect(written(t, reports.WriteMarkdown, run)).NotTo(MatchRegexp("(?m)^[^`\n]*(`[^`\n]*`[^`\n]*)*<script>"))
	g.Expect(validate(t, written(t, reports.WriteJSON, run))).To(Succeed())
}
