package reports

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// headlines lists what is wrong, the most important first.
func (c *console) headlines(problems []Problem) {
	listed := problems
	if !c.Verbose {
		listed = problems[:min(mostProblems, len(problems))]
	}
	for i, p := range listed {
		c.headline(i+1, p)
	}
	checks := 0
	for _, p := range problems[len(listed):] {
		checks += len(p.Checks)
	}
	if checks > 0 {
		c.line("    and %s with %s", number(len(problems)-len(listed), "more finding"), number(checks, "check"))
	}
	if len(problems) > 0 {
		c.line("")
	}
}

func (c *console) headline(at int, p Problem) {
	check := p.Checks[0]
	word := outcomeWord(check)
	before := fmt.Sprintf("%2d  ", at)
	after := "  " + plaintext.Line(string(check.Level)) + "  "
	c.out.WriteString(before + c.paint(word, outcomeColor(check)) + after)
	title := p.Title
	if len(p.Checks) > 1 {
		title += " (" + p.extent() + ")"
	}
	c.wrapped(title, utf8.RuneCountInString(before+word+after))
}

// details explains the most important problems.
func (c *console) details(problems []Problem) {
	if !c.Verbose {
		problems = problems[:min(mostExplained, len(problems))]
	}
	for i, p := range problems {
		c.headline(i+1, p)
		c.explain(p)
	}
}

// explain prints the details of the first check of a problem.
func (c *console) explain(p Problem) {
	check := p.Checks[0]
	if len(check.Evidence) > 0 { // otherwise the cause is not what the requirement is about
		c.field("requires", check.Sentence)
		if check.Expected != "" {
			c.field("expected", check.Expected)
		}
	}
	if p.Title != actualText(check) {
		c.field("found", actualText(check))
	}
	if check.Expectation.Reason != "" {
		c.field("known", expectationReason(check))
	}
	label := "exchanges"
	for _, line := range evidence(check, width-indent) {
		c.line("  %-*s%s", indent-2, label, line)
		label = ""
	}
	c.checks(p.Checks)
	fmt.Fprintf(&c.out, "  %-*s%s\n\n", indent-2, "again", runAgain(c.run, check))
}

// checks prints the ids of the checks, unless verbose only the first ones.
func (c *console) checks(checks []CheckResult) {
	const most = 3
	label := "checks"
	for i, check := range checks {
		if i == most && len(checks) > most+1 && !c.Verbose {
			c.line("  %-*sand %d more", indent-2, "", len(checks)-most)
			return
		}
		c.line("  %-*s%s", indent-2, label, check.ID)
		label = ""
	}
}

// runAgain returns the command that repeats the check, always on one line.
func runAgain(run *Run, check CheckResult) string {
	return plaintext.Line(strings.TrimSpace(run.Command + " " + check.Select + " " + run.CommandEnd))
}

func outcomeWord(check CheckResult) string {
	if check.Expectation.Status == Stale {
		return "STALE"
	}
	return strings.ToUpper(string(check.Verdict))
}

// outcomeColor is the verdict whose colour the outcome has.
func outcomeColor(check CheckResult) Verdict {
	if check.Expectation.Status == Stale {
		return Inconclusive
	}
	return check.Verdict
}

func actualText(check CheckResult) string {
	if check.Expectation.Status == Stale {
		return fmt.Sprintf("%s, although the expectations say that it fails: remove the expectation", check.Verdict)
	}
	return check.Reason
}

func expectationReason(check CheckResult) string {
	return strings.TrimSpace(check.Expectation.Reason + " " + check.Expectation.Link)
}

// evidence returns the last events of the evidence. The last response with a value that the reason mentions is shown in several
// lines. If no response has one, the last response is.
func evidence(check CheckResult, width int) []string {
	const most = 6
	events := check.Evidence
	decisive := len(events) - 1
	for i, event := range slices.Backward(events) {
		if namesValue(event, check.Reason) {
			decisive = i
			break
		}
	}
	var lines []string
	left := len(events) - most
	if left > 0 {
		lines = append(lines, fmt.Sprintf("(%d earlier events are in the JSON report)", left))
	}
	for i, event := range events {
		switch {
		case i == decisive:
			lines = append(lines, describe(event, check.Reason, width, 4)...)
		case i >= left:
			lines = append(lines, describe(event, check.Reason, width, 1)...)
		}
	}
	return lines
}
