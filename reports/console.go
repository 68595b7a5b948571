package reports

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

const (
	width  = 119 // the longest line, except for addresses and commands
	indent = 12  // the column in which the texts of a problem begin

	mostProblems  = 10 // listed on the first screen
	mostExplained = 3  // of them with details
)

// ConsoleOptions are the options of WriteConsole.
type ConsoleOptions struct {
	// Color prints verdicts in ANSI colours.
	Color bool
	// Verbose prints all problems with their details and checks, known failures, and the reasons why checks did not run.
	Verbose bool
}

// WriteConsole prints the run for people: the outcome, the numbers by area and the most important problems. Texts of the server are
// escaped.
func WriteConsole(w io.Writer, run *Run, o ConsoleOptions) error {
	c := &console{run: run, ConsoleOptions: o}
	problems := run.Problems()
	c.heading()
	c.conclusion(problems)
	c.areas()
	c.problems(problems)
	c.overviews()
	c.section("Known failures, as expected:", c.knownFailures())
	c.section("Not tested:", c.notTested())
	if o.Verbose {
		c.legend()
	}
	c.statements(run.statements(StatementNote))
	c.ending(problems)
	_, err := io.WriteString(w, jobCommand.ReplaceAllStringFunc(c.out.String(), func(start string) string {
		return strings.NewReplacer("::", `\x3a:`, "##", `\x23#`).Replace(start)
	}))
	return err
}

// jobCommand matches the start of texts that CI systems run as a command when a job prints them.
var jobCommand = regexp.MustCompile(`(?m)^\s*::|##\w*\[`)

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
func (c *console) wrapped(text string, column int) {
	for i, line := range wrap(plaintext.Escape(text), width-column) {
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
	parts := []string{r.Tool.Name + " " + r.Tool.Version, r.Target.title(), "line " + r.Line}
	for _, port := range sortedKeys(r.Target.Addresses) {
		parts = append(parts, port+" "+r.Target.Addresses[port])
	}
	c.line("%s", strings.Join(parts, " · "))
	for _, note := range r.notes() {
		c.wrapped(note, 0)
	}
	c.line("")
}

func (c *console) conclusion(problems []Problem) {
	c.out.WriteString(c.paint(strings.ToUpper(c.run.Conclusion()), conclusionColors[c.run.Exit]) + "\n")
	c.wrapped(c.run.counts(problems), 0)
	for _, doubt := range c.run.doubts() {
		c.wrapped(doubt, 0)
	}
	c.statements(c.run.leadingStatements())
	c.line("")
}

func (c *console) statements(all []Statement) {
	for _, s := range all {
		c.wrapped(s.Text, 0)
		for _, detail := range s.Details {
			c.out.WriteString("  - ")
			c.wrapped(detail, len("  - "))
		}
	}
}

// conclusionColors have the colours of verdicts.
var conclusionColors = map[int]Verdict{
	ExitExpected: Pass, ExitFailed: Fail, ExitTarget: Fail, ExitDefect: HarnessError,
	ExitInconclusive: Inconclusive, ExitStale: Inconclusive, ExitUsage: Inconclusive, ExitInterrupted: Inconclusive,
}

// areas prints a table of areas, with a column for each verdict that occurs. Unless verbose, it leaves out areas without a result.
func (c *console) areas() {
	rows := slices.DeleteFunc(c.run.areas(), func(a Area) bool {
		return !c.Verbose && a.Verdicts[NotRun]+a.Verdicts[Inapplicable] == a.Checks
	})
	longest := len("area")
	for _, row := range rows {
		longest = max(longest, len(row.Name))
	}
	header := fmt.Sprintf("%-*s  checks", longest, "area")
	for _, v := range c.run.occurring() {
		header += "  " + string(v)
	}
	c.line("%s", header)
	for _, row := range rows {
		text := fmt.Sprintf("%-*s  %6d", longest, row.Name, row.Checks)
		for _, v := range c.run.occurring() {
			text += fmt.Sprintf("  %*d", len(v), row.Verdicts[v])
		}
		c.line("%s", text)
	}
	c.line("")
}

// problems lists the problems, the first ones with details.
func (c *console) problems(problems []Problem) {
	if len(problems) == 0 {
		return
	}
	listed, explained := mostProblems, mostExplained
	if c.Verbose {
		listed, explained = len(problems), len(problems)
	}
	if len(problems) > 1 {
		c.line("Reasons, the most important first:")
		c.line("")
	}
	for i, p := range problems[:min(listed, len(problems))] {
		c.problem(i+1, p, i < explained)
	}
	checks := 0
	for _, p := range problems[min(listed, len(problems)):] {
		checks += len(p.Checks)
	}
	if checks > 0 {
		c.line("    and %s for %d other reasons", number(checks, "check"), len(problems)-listed)
	}
	if explained < len(problems) {
		c.line("")
	}
}

// knownFailures returns the failures that the expectations explain.
func (c *console) knownFailures() []string {
	var lines []string
	for _, check := range c.run.Checks {
		if c.Verbose && failed(check.Verdict) && check.Expectation.Status == Expected {
			lines = append(lines, fmt.Sprintf("%s  %s: %s", check.ID, check.Verdict, expectationReason(check)))
		}
	}
	return lines
}

// notTested counts the checks without a result for the server by reason. Unless verbose, it leaves out those that no option of the
// run would test.
func (c *console) notTested() []string {
	counts := map[string]int{}
	for _, check := range c.run.Checks {
		if check.Verdict == NotRun && (c.Verbose || check.Code != "selection") || c.Verbose && (check.Verdict == Inapplicable || check.Verdict == Unsupported) {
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
		c.line("%-13s %s", v, v.Meaning())
	}
	c.line("")
}

func (c *console) ending(problems []Problem) {
	if s := c.run.Summary; s.NotExamined > 0 {
		c.line("not examined: %d of the inapplicable, because it is not known what servers of line %s do", s.NotExamined, c.run.Line)
	}
	if !c.Verbose && len(problems) > mostExplained {
		c.line("All reasons and checks: --verbose, or %s in the directory of --out", HTMLFile)
	}
	c.line("%d checks in %.1f s, exit %d: %s", c.run.Summary.Checks, c.run.Summary.Seconds, c.run.Exit, ExitMeaning(c.run.Exit))
}
