package page

import (
	_ "embed"
	"html/template"
	"io"
	"slices"
)

var (
	//go:embed layout.html
	layout string
	//go:embed script.js
	script string
)

// Report is the page of a run. Every kind of run has the same layout: the verdict and the builds, the findings with their evidence,
// and then the details, which end with a list that readers can filter.
type Report struct {
	// Subject is the kind of run, such as "Load test everyday". Verdict is the heading, such as "Failed: 7 changes".
	Subject, Verdict string
	Outcome          Outcome
	Builds           []Fact
	// List is the title of the list, such as "Checks". Without it, the page has no list.
	List string
	// Counts has the outcomes of the items in the list.
	Counts Counts
	// Facts end the page. They say how the run was made.
	Facts []Fact

	// Parts comes from Parse, and is executed with Data.
	Parts *template.Template
	Data  any
}

// Fact is a text with its label. A fact without a label continues the fact before it.
type Fact struct{ Label, Text string }

// Parse returns the layout with the parts of one kind of page, and panics if a text is no template.
//
// The texts can define "summary", which ends the header, "findings", "details" and "list". They can use the other templates of
// layout.html. The filter acts on the elements with the attribute data-outcome, and hides an element of the class "group" if it has
// hidden all of them in it.
func Parse(functions template.FuncMap, texts ...string) *template.Template {
	parts := template.Must(template.New("layout").Funcs(functions).Parse(layout))
	for _, text := range texts {
		template.Must(parts.Parse(text))
	}
	return parts
}

// Write writes the page.
func (r Report) Write(w io.Writer) error {
	return Page{Title: r.Verdict + " – " + r.Subject, Content: r.Parts, Data: r, Script: script}.Write(w)
}

// Outcome is the result of a run, a check or a figure, as people see it.
type Outcome string

// The outcomes. Known is a failure that does not fail the run, because it is known, accepted or flaky.
const (
	Failed       Outcome = "failed"
	Inconclusive Outcome = "inconclusive"
	Known        Outcome = "known"
	Passed       Outcome = "passed"
	Skipped      Outcome = "skipped"
)

var worstFirst = []Outcome{Failed, Inconclusive, Known, Passed, Skipped}

// Rank is smaller for an outcome that needs more attention.
func (o Outcome) Rank() int { return slices.Index(worstFirst, o) }

// Counts has the number of items with each outcome.
type Counts map[Outcome]int

// Count is an entry of Counts.
type Count struct {
	Outcome Outcome
	Number  int
}

// WorstFirst returns the outcomes that occur.
func (c Counts) WorstFirst() (all []Count) {
	for _, outcome := range worstFirst {
		if c[outcome] > 0 {
			all = append(all, Count{outcome, c[outcome]})
		}
	}
	return all
}
