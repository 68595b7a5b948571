package reports

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/nacos-tck/nacos-tck/internal/page"
	"github.com/nacos-tck/nacos-tck/internal/plaintext"
)

// cover is the top of the page of an upgrade. It prints on one sheet, so its lists and texts are limited. The details have them whole.
type cover struct {
	Findings, Warnings []string
	Facts              []page.Fact
	Next               []NextStep
}

const (
	mostFindingsOnCover = 4
	mostWarningsOnCover = 5
	longestFact         = 500
	longestLeftovers    = 750
	longestItem         = 170
)

// cover returns nil unless the run is an upgrade.
func (r *Run) cover(problems []Problem) *cover {
	if r.Upgrade == nil {
		return nil
	}

	var findings, warnings []string
	if r.Stop != nil {
		findings = append(findings, capitalize(r.Stop.Reason)+".")
	}
	for _, p := range problems {
		findings = append(findings, p.withProof())
	}
	for _, s := range without(r.statements(StatementWarning), topicRestart) {
		warnings = append(warnings, s.Text)
	}

	return &cover{
		Findings: firstItems(findings, mostFindingsOnCover), Warnings: firstItems(warnings, mostWarningsOnCover),
		Facts: r.coverFacts(), Next: r.Upgrade.Next,
	}
}

// IsDense reports whether the cover needs a smaller print to fit on its sheet.
func (c *cover) IsDense() bool {
	const roomyLength = 2400

	length := len(strings.Join(c.Findings, "")) + len(strings.Join(c.Warnings, ""))
	for _, f := range c.Facts {
		length += len(f.Text)
	}
	for _, step := range c.Next {
		length += len(step.Text) + len(step.Command)
	}
	return length > roomyLength
}

func (p Problem) withProof() string {
	proof := p.Checks[0].proof()
	if proof == p.Title {
		return capitalize(p.Title)
	}
	return capitalize(p.Title) + " – " + proof
}

func firstItems(all []string, most int) (items []string) {
	for _, item := range all[:min(most, len(all))] {
		items = append(items, plaintext.Cut(item, longestItem))
	}

	if others := len(all) - most; others > 0 {
		items = append(items, Number(others, "further item")+": see the details.")
	}
	return items
}

func (r *Run) coverFacts() []page.Fact {
	u := r.Upgrade

	kind := "The real upgrade of " + r.Target.Name + "."
	if u.Rehearsal {
		kind = "A rehearsal on " + r.Target.Name + ". No server of yours was upgraded."
	}

	length := Duration(time.Duration(r.Summary.Seconds * float64(time.Second)))
	when := capitalize(r.upgradeTime()) + ". With its checks, the run took " + length + "."

	var notShown []string
	for _, s := range r.about(topicRestart, topicNotCompared) {
		notShown = append(notShown, capitalize(cmp.Or(s.ShortText, s.Text)))
	}
	if u.ReadOnly {
		notShown = append(notShown, "The run has only read, so it does not show that writes work.")
	}

	facts := []page.Fact{
		{Label: "What", Text: kind},
		{Label: "When", Text: when},
		{Label: "Nodes", Text: u.Nodes},
		{Label: "Your data", Text: u.Data},
		{Label: "Clients not served", Text: u.NotServed},
		{Label: "Shown", Text: capitalize(u.Shown)},
	}
	label := "Not shown"
	for _, text := range notShown {
		facts = append(facts, page.Fact{Label: label, Text: text})
		label = ""
	}

	for i := range facts {
		facts[i].Text = plaintext.Cut(facts[i].Text, longestFact)
	}
	facts = append(facts, page.Fact{Label: "Left on the server", Text: plaintext.Cut(r.leftOnServer(), longestLeftovers)})
	return slices.DeleteFunc(facts, func(f page.Fact) bool { return f.Text == "" })
}
