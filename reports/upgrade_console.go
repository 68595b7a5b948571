package reports

import (
	"fmt"
	"slices"
	"strings"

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

func (r *Run) isPassedUpgrade() bool {
	return r.Upgrade != nil && r.Exit == ExitExpected && len(r.Problems()) == 0
}

// hasShortUpgradeReport is false for a real upgrade that has not passed, because nobody can repeat that run with --verbose.
func (r *Run) hasShortUpgradeReport() bool {
	return r.isPassedUpgrade() || (r.Upgrade != nil && r.Upgrade.Rehearsal && r.Exit == ExitFailed)
}

// onOneScreen returns a copy of an upgrade without its time line, and with only the beginning of each list.
func (r *Run) onOneScreen() *Run {
	const mostDetails = 2

	short := *r
	short.Timelines = nil
	short.Statements = nil
	for i, s := range r.Statements {
		isAboutDefects := func(other Statement) bool { return other.Topic == TopicKnownDefects }
		switch more := len(s.Details) - mostDetails; {
		case isAboutDefects(s) && slices.ContainsFunc(r.Statements[i+1:], isAboutDefects): // the cluster has left that version
			continue
		case s.Topic == TopicRunbook || s.Topic == TopicKnownDefects:
			s.Details = nil
		case more > 1:
			s.Details = append(slices.Clone(s.Details[:mostDetails]), fmt.Sprintf("and %d more", more))
		}
		short.Statements = append(short.Statements, s)
	}

	// These notes name the APIs that have closed, and what the run has not tried.
	for _, t := range r.Timelines {
		if t.Overview != nil && len(t.Overview.Notes) > 0 {
			short.Statements = append(short.Statements, Statement{Kind: StatementNote, Text: strings.Join(t.Overview.Notes, " ")})
		}
	}

	return &short
}
