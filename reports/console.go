package reports

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

const (
	width  = 119 // the longest line, except for addresses and commands
	indent = 12  // the column in which the texts of a problem begin

	mostProblems  = 10 // listed on the first screen
	mostExplained = 3  // of them with details
	mostItems     = 12 // routes or violations in the details of one
	mostIDs       = 3  // checks in the details of one
)

// ConsoleOptions are the options of WriteConsole.
type ConsoleOptions struct {
	// Color prints verdicts in ANSI colours.
	Color bool
	// Verbose prints all problems with their details and checks, known failures, and the reasons why checks did not run.
	Verbose bool
}

// WriteConsole prints the run for people: the outcome, the most important problems, the numbers by area, and then details. Texts of
// the server are escaped.
func WriteConsole(w io.Writer, run *Run, o ConsoleOptions) error {
	if run.hasShortUpgradeReport() && !o.Verbose {
		run = run.onOneScreen()
	}

	c := &console{run: run, ConsoleOptions: o}
	problems := run.Problems()
	c.heading()
	isShort := c.isShort(problems)
	if run.Baseline != nil {
		problems = nil // the list of changes has them
	}

	switch {
	case isShort:
		c.passed()
	case run.Baseline != nil && !o.Verbose:
		c.gate()
	default:
		c.whole(problems)
	}
	c.ending(problems)

	_, err := io.WriteString(w, plaintext.WithoutCommands(c.out.String()))
	return err
}

func (c *console) whole(problems []Problem) {
	if c.run.Upgrade != nil {
		c.upgrade(problems)
	} else {
		c.conclusion()
		c.headlines(problems)
	}
	c.overviews()
	c.changes()
	c.areas()
	c.details(problems)
	c.knownDefects()
	c.section("Known failures:", c.excused(knownFailure, expectationReason))
	c.section("Newer than the expectations file:", c.excused(newerThanFile, CheckResult.Cause))
	if c.Verbose {
		c.section("Not tested:", c.notTested())
		c.legend()
	}
	c.notes()
}

type console struct {
	ConsoleOptions
	run *Run
	out strings.Builder
}

// line writes one line and cuts it at the width.
func (c *console) line(format string, args ...any) { c.lineFrom(0, format, args...) }

// lineFrom writes the rest of a line, from a column on.
func (c *console) lineFrom(column int, format string, args ...any) {
	c.out.WriteString(plaintext.Cut(plaintext.Line(fmt.Sprintf(format, args...)), width-column))
	c.out.WriteByte('\n')
}

// wrapped writes a text on several lines if necessary. It does not break words, so that addresses can be copied.
func (c *console) wrapped(text string, column int) { c.wrappedUpTo(mostLines, text, column) }

func (c *console) wrappedUpTo(lines int, text string, column int) {
	for i, line := range wrap(plaintext.Escape(text), width-column, lines) {
		if i > 0 {
			fmt.Fprintf(&c.out, "%*s", column, "")
		}
		c.out.WriteString(line + "\n")
	}
}

// field writes a labelled text, indented under its label.
func (c *console) field(label, text string) {
	fmt.Fprintf(&c.out, "  %-*s", indent-2, label)
	c.wrapped(text, indent)
}

// section writes a title and lines, or nothing when there are no lines.
func (c *console) section(title string, lines []string) {
	if len(lines) == 0 {
		return
	}
	c.line("%s", title)
	for _, line := range lines {
		c.line("  %s", line)
	}
	c.line("")
}

func (c *console) heading() {
	r := c.run
	parts := []string{r.Tool.Title(), r.Target.title(), "line " + r.Line}
	for _, port := range sortedKeys(r.Target.Addresses) {
		parts = append(parts, port+" "+r.Target.Addresses[port])
	}
	c.line("%s", strings.Join(parts, " · "))
	c.line("")
}

func (c *console) conclusion() {
	c.verdict()
	c.clients()
	c.statements(c.run.statements(StatementSummary))
	c.counts()
	c.statements(c.run.statements(StatementWarning))
	c.line("")
}

func (c *console) verdict() {
	c.out.WriteString(c.paint(strings.ToUpper(c.run.Conclusion()), conclusionColors[c.run.Exit]) + "\n")
}

// counts prints the numbers of the checks, and what limits their worth.
func (c *console) counts() {
	if c.run.Upgrade == nil || c.run.Summary.Ran() > 0 {
		c.wrapped(c.run.counts(), 0)
	}
	for _, doubt := range c.run.doubts() {
		c.wrapped(doubt, 0)
	}
}

func (c *console) statements(all []Statement) {
	for _, s := range all {
		c.wrapped(s.Text, 0)
		details := s.attached()
		if more := len(s.MoreDetails()); more > 0 && !c.Verbose {
			details = slices.Concat(s.FirstDetails(), []string{fmt.Sprintf("and %d more, which --verbose and %s list", more, HTMLFile)})
		}
		if len(s.ShortDetails) > 0 && !c.Verbose {
			details = slices.Concat(s.ShortDetails, []string{fmt.Sprintf("--verbose and %s name them", HTMLFile)})
		}
		c.bullets(details)
	}
}

func (c *console) bullets(items []string) {
	for _, item := range items {
		c.out.WriteString("  - ")
		c.wrappedUpTo(mostLinesOfItem, item, len("  - "))
	}
}

func (c *console) knownDefects() {
	if defects := c.run.knownDefects(); len(defects) > 0 {
		c.line("%s:", knownDefectsTitle)
		c.bullets(defects)
		c.line("")
	}
}

// conclusionColors have the colours of verdicts.
var conclusionColors = map[int]Verdict{
	ExitExpected: Pass, ExitFailed: Fail, ExitTarget: Fail, ExitDefect: HarnessError,
	ExitInconclusive: Inconclusive, ExitStale: Inconclusive, ExitUsage: Inconclusive, ExitInterrupted: Inconclusive,
}

// areas prints a table of the areas in which checks ran, with a bar for each, and the sum.
func (c *console) areas() {
	rows := c.run.tallies()
	total := c.run.total()
	if len(rows) > 1 {
		longest := 0
		for _, row := range append(rows, total) {
			longest = max(longest, len(c.run.Kind.areaName()), utf8.RuneCountInString(plaintext.Line(row.Name)))
		}
		header := fmt.Sprintf("%-*s  checks", longest, c.run.Kind.areaName())
		for _, g := range total.groups() {
			header += "  " + string(g)
		}
		c.line("%s", header)
		for _, row := range append(rows, total) {
			fmt.Fprintf(&c.out, "%-*s  %6d", longest, plaintext.Line(row.Name), row.Checks)
			for _, g := range total.groups() {
				fmt.Fprintf(&c.out, "  %*s", len(g), cmp.Or(row.shown(g), "."))
			}
			c.out.WriteString("  " + c.bar(row) + "\n")
		}
	}
	leftOut := c.run.leftOut()
	if leftOut != "" {
		c.wrapped(leftOut, 0)
	}
	if len(rows) > 1 || leftOut != "" {
		c.line("")
	}
}

// bar draws the shares of a tally. Each group has its own sign, for output without colours, and at least one.
func (c *console) bar(t tally) string {
	const length = 20
	groups := t.groups()
	var bar strings.Builder
	drawn, sum := 0, 0
	for i, g := range groups {
		sum += t.Counts[g]
		end := min(max(length*sum/t.Checks, drawn+1), length-(len(groups)-1-i))
		bar.WriteString(c.paint(strings.Repeat(looks[g].sign, end-drawn), looks[g].color))
		drawn = end
	}
	return bar.String()
}

// knownFailures returns the failures that the expectations explain.
// excused lists the checks of a group whose failures do not fail the run.
func (c *console) excused(g group, reason func(CheckResult) string) []string {
	var lines []string
	for _, check := range c.run.Checks {
		if c.Verbose && groupOf(check) == g {
			lines = append(lines, fmt.Sprintf("%s  %s: %s", check.ID, check.Verdict, reason(check)))
		}
	}
	return lines
}

// notTested counts the checks without a result for the server by reason.
func (c *console) notTested() []string {
	counts := map[string]int{}
	for _, check := range c.run.Checks {
		if groupOf(check) == "" {
			counts[fmt.Sprintf("%s: %s", check.label(), check.Reason)]++
		}
	}
	var lines []string
	for _, reason := range sortedKeys(counts) {
		lines = append(lines, fmt.Sprintf("%3d %s", counts[reason], reason))
	}
	return lines
}

// legend explains the verdicts that occur.
func (c *console) legend() {
	for _, v := range c.run.occurring() {
		c.line("%-13s %s", v, c.run.Kind.Meaning(v))
	}
	c.line("")
}

// notes says how the run was made.
func (c *console) notes() {
	for _, note := range c.run.notes() {
		c.wrapped(note, 0)
	}
	c.statements(c.run.statements(StatementNote))
}

func (c *console) ending(problems []Problem) {
	if !c.Verbose && len(problems) > mostExplained {
		c.line("Details of all findings: --verbose, or %s in the directory of --out", HTMLFile)
	}
	if c.run.hasShortUpgradeReport() && !c.Verbose {
		c.line("Time line, steps and details: --verbose, or %s in the directory of --out", HTMLFile)
	}
	if c.run.Upgrade != nil && (c.Verbose || !c.run.isPassedUpgrade()) { // a terminal shows only the end
		c.line("The result and what to do next are at the top of this report.")
	}
	c.line("%s after %.1f s, exit %d: %s", capitalize(c.run.Conclusion()), c.run.Summary.Seconds, c.run.Exit, ExitMeaning(c.run.Exit))
}
