package reports

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// gate prints a run with a baseline that has not passed: the verdict, the list, and little else.
func (c *console) gate() {
	c.verdict()
	c.clients()
	c.counts()
	c.line("")
	c.changes()

	for _, s := range c.run.gateStatements() {
		c.shortWarning(s)
	}
	for _, note := range c.run.gateNotes() {
		c.wrapped(note, 0)
	}

	further := "Requests with their set-up, all cases"
	if c.run.Kind.info().testsClient {
		further = "The calls and requests of each change,"
	}
	c.line("%s and what was not tested: --verbose, or %s in the directory of --out", further, HTMLFile)
}

// gateStatements returns what follows the list. It leaves out the rating for clients, which is no comparison with the baseline.
func (r *Run) gateStatements() []Statement {
	return slices.DeleteFunc(r.statements(StatementSummary, StatementWarning), func(s Statement) bool { return s.Topic == topicClients })
}

// gateNotes returns the results of the repetitions, the share of tested routes, and what stays on the server.
func (r *Run) gateNotes() (notes []string) {
	for _, s := range r.Statements {
		if s.Topic == TopicSweep || s.Topic == topicSuspects {
			notes = append(notes, s.shortNote())
		}
	}
	return slices.DeleteFunc(append(notes, r.Cleanup.shortNotes()...), func(note string) bool { return note == "" })
}

// changes prints the list of a run with a baseline. Without Verbose, harmless changes are listed only if there is nothing else.
func (c *console) changes() {
	parts, harmless := partsOf(c.run.changes())
	for _, p := range parts {
		c.line("%s:", p.Title)
		for _, e := range p.Entries {
			c.entry(e)
		}
	}

	if len(parts) > 0 {
		c.line("")
		c.out.WriteString("To repeat a change, add its --select to: " + plaintext.Line(c.run.Command) + "\n")
		c.offerAccepting()
		c.offerVarying(parts)
	}
	if len(harmless) > 0 && (c.Verbose || len(parts) == 0) {
		c.harmless(harmless)
	}
}

func (c *console) offerAccepting() {
	if c.run.Baseline.WritesExpectations {
		return
	}

	text := "To accept changes, add " + c.run.acceptFlag() + " to your command"
	if c.run.acceptsByID() {
		text += ", and --accept ID for only one of them"
	}
	c.wrapped(text+". "+afterAccepting, 0)
}

func (c *console) harmless(entries []entry) {
	c.line("%s:", impactTitles[changes.NoImpact])
	for i, e := range entries {
		if i == mostProblems && !c.Verbose {
			c.line("    and %d more, which --verbose and %s list", len(entries)-i, HTMLFile)
			break
		}
		c.entry(e)
	}
	c.line("")
}

// entry prints the title, an example for the first entries, and how to repeat the entry.
func (c *console) entry(e entry) {
	const margin, leastProof, mostExamples = "    ", 60, 18
	fmt.Fprintf(&c.out, "%2d  ", e.Number)
	c.wrapped(plaintext.Line(strings.ToUpper(e.Word)+": "+e.Title), len(margin))

	most := mostAlso
	if c.Verbose {
		most = len(e.Differences)
	}
	for _, sentence := range e.Also(most) {
		c.out.WriteString(margin)
		c.wrapped("And: "+plaintext.Line(sentence), len(margin))
	}

	if c.Verbose {
		c.explainEntry(e)
		return
	}
	if e.Impact == changes.NoImpact {
		return
	}

	if e.Number <= mostExamples {
		start := margin
		if len(e.Differences) > 0 {
			start += plaintext.Cut(e.Case(), width-leastProof) + ": "
		}
		c.line("%s%s", start, e.Proof(width-len([]rune(start))))
	}
	if e.Number <= mostExplained && len(e.Differences) == 0 {
		c.stacks(e.Checks[0])
	}

	flags := cmp.Or(e.selection(c.run), "no --select")
	if e.Fails() && c.run.acceptsByID() {
		flags += "; id " + e.IDs()[0]
	}
	c.out.WriteString(margin + plaintext.Line(e.Extent()+"; "+flags) + "\n")
	if e.Decided != "" {
		c.line("%s%s", margin, e.Decided)
	}
}

func (c *console) explainEntry(e entry) {
	if len(e.Differences) == 0 {
		c.explain(Problem{Title: e.Title, Checks: e.Checks})
		return
	}

	c.field("case", plaintext.Line(e.Case()))
	c.field("found", plaintext.Line(e.Proof(4*width)))
	c.field("extent", e.Extent())
	if e.Decided != "" {
		c.field("decided", e.Decided)
	}
	if reason := e.Differences[0].Accepted; reason != "" {
		c.field("accepted", reason)
	}
	c.list("includes", e.Causes(), mostItems)
	c.list("routes", e.Routes(), mostItems)
	c.list("checks", idsOf(e.Checks), mostIDs)

	if e.Fails() {
		c.commands("script", e.Script()...)
		c.commands("again", e.Again(c.run))
		c.commands("accept", e.Accept(c.run))
		if warning := e.AlsoAccepted(); warning != "" {
			c.field("warning", warning)
		}
	}
	c.line("")
}

// commands prints each command on one line, so that it can be copied.
func (c *console) commands(label string, all ...string) {
	for _, command := range all {
		fmt.Fprintf(&c.out, "  %-*s%s\n", indent-2, label, command)
		label = ""
	}
}
