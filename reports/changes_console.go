package reports

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/plaintext"
	"github.com/nacos-tck/nacos-tck/reports/changes"
)

// listChanges prints the list of a run with a baseline. Without Verbose, harmless changes are listed only if there is nothing else.
func (c *console) listChanges() {
	parts, harmless := partsOf(c.changes)
	c.listParts(parts)
	if len(parts) > 0 {
		c.gap()
		c.offerAccepting()
		c.offerVarying(parts)
	}

	if len(harmless) > 0 && (c.Verbose || len(parts) == 0) {
		c.gap()
		c.listParts([]part{{Title: impactTitles[changes.NoImpact], Entries: harmless}})
	}
}

func (c *console) listParts(parts []part) {
	var listed, more int
	for _, p := range parts {
		for i, e := range p.Entries {
			if !c.isWithin(listed, c.layout.findings) {
				more++
				continue
			}

			if i == 0 {
				c.line("%s:", p.Title)
			}
			c.entry(e, listed)
			listed++
		}
	}

	if more > 0 {
		c.line("%sand %s", margin, Number(more, "more change"))
	}
}

func (c *console) offerAccepting() {
	if c.run.Baseline.WritesExpectations || !slices.ContainsFunc(c.changes, entry.Fails) {
		return
	}

	text := "To accept intended changes, add " + c.run.acceptFlag()
	if c.run.acceptsByID() {
		text += ", with --accept ID for only one of them"
	}
	c.wrapped(text+".", 0)
}

// entry prints the title, and an example if the layout has room for it.
func (c *console) entry(e entry, index int) {
	fmt.Fprintf(&c.out, "%2d  ", e.Number)
	c.wrapped(plaintext.Line(strings.ToUpper(e.Word)+": "+e.Title), len(margin))

	switch {
	case c.Verbose:
		c.also(e, len(e.Differences))
		c.explainEntry(e)
		return
	case e.Impact == changes.NoImpact:
		return
	case index < c.layout.examples:
		c.also(e, mostAlso)
		c.exampleOfEntry(e)
	}

	if index < withStacks && len(e.Differences) == 0 {
		c.stacks(e.Checks[0])
	}
}

func (c *console) also(e entry, most int) {
	for _, sentence := range e.Also(most) {
		c.out.WriteString(margin)
		c.wrapped("And: "+plaintext.Line(sentence), len(margin))
	}
}

func (c *console) exampleOfEntry(e entry) {
	const leastProof = 60
	start := margin
	if len(e.Differences) > 0 {
		start += plaintext.Cut(e.Case(), width-leastProof) + ": "
	}
	c.line("%s%s", start, e.Proof(width-len([]rune(start))))

	facts := []string{e.Extent()}
	if e.Decided != "" {
		facts = append(facts, e.Decided)
	}
	if e.Fails() && c.run.acceptsByID() {
		facts = append(facts, "id "+e.IDs()[0])
	}
	c.out.WriteString(margin)
	c.wrapped(plaintext.Line(strings.Join(facts, "; ")), len(margin))
}

func (c *console) explainEntry(e entry) {
	if len(e.Differences) == 0 {
		if e.Fails() && c.run.acceptsByID() {
			c.field("id", e.IDs()[0])
		}
		if e.Decided != "" {
			c.field("decided", e.Decided)
		}
		c.explain(Problem{Title: e.Title, Checks: e.Checks})
		return
	}

	c.field("request", plaintext.Line(e.Case()))
	c.field("found", plaintext.Line(e.Proof(4*width)))
	c.field("extent", e.Extent())
	if e.Decided != "" {
		c.field("decided", e.Decided)
	}
	if reason := e.Differences[0].Accepted; reason != "" {
		c.field("accepted", reason)
	}
	c.list("includes", e.Causes(), mostItems)
	c.list("endpoints", e.Routes(), mostItems)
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
