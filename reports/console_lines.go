package reports

import (
	"fmt"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

const (
	width  = 119 // the longest line, except for addresses and commands
	indent = 12  // the column in which the evidence of a finding begins
	margin = "    "
)

// line writes one line and cuts it at the width.
func (c *console) line(format string, args ...any) {
	c.out.WriteString(plaintext.Cut(plaintext.Line(fmt.Sprintf(format, args...)), width))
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

// paragraphs writes the texts that are not empty.
func (c *console) paragraphs(texts ...string) {
	for _, text := range texts {
		if strings.TrimSpace(text) != "" {
			c.wrapped(text, 0)
		}
	}
}

func (c *console) bullets(items []string) {
	lines := mostLinesOfItem
	if !c.Verbose {
		lines = 4
	}

	for _, item := range items {
		c.out.WriteString("  - ")
		c.wrappedUpTo(lines, item, len("  - "))
	}
}

// gap writes an empty line, unless the last line is empty.
func (c *console) gap() {
	if !strings.HasSuffix(c.out.String(), "\n\n") {
		c.line("")
	}
}
