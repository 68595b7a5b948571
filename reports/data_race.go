package reports

import (
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// stacks returns the lines of the data race that has ended the client of a check, or nothing.
func (c CheckResult) stacks() (lines []string) {
	if c.Deviation == nil {
		return nil
	}

	for line := range strings.Lines(c.Deviation.Stacks) {
		lines = append(lines, plaintext.Line(strings.TrimSuffix(line, "\n")))
	}
	return lines
}

// stacks prints them in full, because a rare race may not come again for a second look.
func (c *console) stacks(check CheckResult) {
	label := "stacks"
	for _, line := range check.stacks() {
		fmt.Fprintf(&c.out, "  %-*s%s\n", indent-2, label, line)
		label = ""
	}
}

// stacksMarkdown returns an indented block of code, which no text of the client can end.
func stacksMarkdown(check CheckResult) string {
	lines := check.stacks()
	if len(lines) == 0 {
		return ""
	}
	return "    " + strings.Join(lines, "\n    ") + "\n\n"
}
