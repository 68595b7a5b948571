package reports

import (
	_ "embed"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/nacos-tck/nacos-tck/internal/page"
)

//go:embed compare.html
var comparisonText string

var comparisonParts = page.Parse(nil, comparisonText)

// WriteHTML writes the comparison as a page that needs no other files.
func (c *Comparison) WriteHTML(w io.Writer) error {
	data := struct {
		Servers     []Server
		Rows, Total []row
		Areas       []comparedArea
	}{c.Servers, c.byArea(), c.total(), c.areas()}
	slices.SortStableFunc(data.Rows, func(a, b row) int { return b.notPassed() - a.notPassed() })

	report := page.Report{
		Subject: c.kind().title() + " of " + Number(len(c.Servers), c.kind().subject()), Outcome: page.Passed,
		List: "Checks", Counts: page.Counts{}, Parts: comparisonParts, Data: data,
	}
	for _, area := range data.Areas {
		for outcome, number := range area.Counts {
			report.Counts[outcome] += number
		}
	}

	runs := page.Counts{}
	for _, s := range c.Servers {
		runs[s.pageOutcome()]++
		report.Builds = append(report.Builds, page.Fact{Label: s.Name, Text: testedAt(s.Conclusion()+" as version "+s.Line, s.Start)})
	}
	if worstFirst := runs.WorstFirst(); len(worstFirst) > 0 {
		worst := worstFirst[0]
		report.Outcome = worst.Outcome
		report.Verdict = fmt.Sprintf("%s: %d of %s", capitalize(string(worst.Outcome)), worst.Number, Number(len(c.Servers), c.kind().subject()))
	}
	return report.Write(w)
}

// notPassed counts the checks of all servers.
func (r row) notPassed() (count int) {
	for _, s := range r.Cells {
		count += s.Ran - s.Passed
	}
	return count
}

// comparedArea has the results of all servers for the requirements of an area.
type comparedArea struct {
	Name         string
	Counts       page.Counts
	Requirements []*comparedRequirement
}

type comparedRequirement struct {
	ID, Sentence string
	Level        Level
	Cells        []share
	Checks       []*comparedCheck
}

// comparedCheck has the results of the servers that do not pass.
type comparedCheck struct {
	ID, Name string
	// Outcome is the worst outcome on any server.
	Outcome  page.Outcome
	Failures []comparedFailure
}

type comparedFailure struct {
	Server, Reason string
}

// areas groups the requirements by area, without the checks that have run on no server.
func (c *Comparison) areas() []comparedArea {
	requirements := map[string]*comparedRequirement{}
	checks := map[string]*comparedCheck{}
	for _, r := range c.shares(func(c CheckResult) string { return c.Requirement }) {
		requirements[r.Name] = &comparedRequirement{ID: r.Name, Cells: r.Cells}
	}
	index := map[string]int{}
	var areas []comparedArea
	for _, s := range c.Servers {
		for _, result := range s.Checks {
			if !ran(result.Verdict) {
				continue
			}
			at, known := index[result.Area]
			if !known {
				at = len(areas)
				index[result.Area] = at
				areas = append(areas, comparedArea{Name: result.Area, Counts: page.Counts{}})
			}
			r := requirements[result.Requirement]
			if len(r.Checks) == 0 {
				r.Sentence = result.Sentence
				r.Level = result.Level
				areas[at].Requirements = append(areas[at].Requirements, r)
			}
			check := checks[result.ID]
			if check == nil {
				check = &comparedCheck{ID: result.ID, Name: strings.TrimPrefix(result.ID, result.Requirement+"."), Outcome: page.Passed}
				checks[result.ID] = check
				r.Checks = append(r.Checks, check)
			}
			check.add(s.Name, result)
		}
	}

	for _, area := range areas {
		for _, r := range area.Requirements {
			for _, check := range r.Checks {
				area.Counts[check.Outcome]++
			}
		}
	}
	return areas
}

func (c *comparedCheck) add(server string, result CheckResult) {
	if result.Verdict == Pass {
		return
	}

	c.Failures = append(c.Failures, comparedFailure{server, result.Reason})
	if outcome := result.pageOutcome(); outcome.Rank() < c.Outcome.Rank() {
		c.Outcome = outcome
	}
}
