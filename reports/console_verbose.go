package reports

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// background prints what only the verbose console has: time lines, areas, known failures, and how the run was made.
func (c *console) background() {
	c.gap()
	c.overviews()
	c.areas()
	c.knownDefects()
	c.section("Known failures:", c.excused(knownFailure, expectationReason))
	c.section("Newer than the expectations file:", c.excused(newerThanFile, CheckResult.Cause))
	c.section("Not tested:", c.notTested())
	c.legend()

	c.paragraphs(c.run.notes()...)
	c.statements(slices.DeleteFunc(c.run.statements(StatementNote), Statement.isAboutCoverage))
}

func (c *console) knownDefects() {
	if defects := c.run.knownDefects(); len(defects) > 0 {
		c.line("%s:", knownDefectsTitle)
		c.bullets(defects)
		c.line("")
	}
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
	c.gap()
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

// excused lists the checks of a group whose failures do not fail the run.
func (c *console) excused(g group, reason func(CheckResult) string) []string {
	var lines []string
	for _, check := range c.run.Checks {
		if groupOf(check) == g {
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
