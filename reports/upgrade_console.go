package reports

import (
	"fmt"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// upgrade prints the first screen of an upgrade, from the verdict to the warnings. The next steps come before all that can be long.
func (c *console) upgrade(problems []Problem) {
	c.verdict()
	c.statements(c.run.about(TopicUpgrade))
	c.wrapped(c.run.occasion(), 0)
	if shown := c.run.Upgrade.Shown; shown != "" {
		c.wrapped("Shown: "+shown, 0)
	}
	c.counts()
	c.line("")

	c.nextSteps()
	c.paragraph(c.run.about(topicRestart))
	c.headlines(problems)
	c.paragraph(without(c.run.statements(StatementSummary, StatementWarning), TopicUpgrade, topicRestart))
}

// paragraph prints nothing without statements.
func (c *console) paragraph(statements []Statement) {
	if len(statements) > 0 {
		c.statements(statements)
		c.line("")
	}
}

// nextSteps never breaks or cuts a command, so that it can be copied.
func (c *console) nextSteps() {
	const column = len("  1. ")

	c.line("What to do next:")
	for i, step := range c.run.Upgrade.Next {
		fmt.Fprintf(&c.out, "%3d. ", i+1)
		c.wrapped(step.Text, column)

		if step.Command != "" {
			fmt.Fprintf(&c.out, "%*s%s\n", column+2, "", plaintext.Line(step.Command))
		}
	}
	c.line("")
}
